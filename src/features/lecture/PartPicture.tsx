import { Suspense, use } from 'react'
import { ScenarioError } from '../../core/engine/errors.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import type { LecturePart } from '../../runtime/lecture/lecture.ts'
import { enqueueBackgroundJob, recordRun, createRun } from '../../ui/state/time-slicing.ts'
import { ScenarioPicture, Small } from '../library/thumbnails/Picture.tsx'
import type { Thumbnail } from '../library/thumbnails/thumbnail.ts'
import { playedIn, type About } from './part-info.ts'

interface PartPictureProps {
  readonly part: LecturePart
  /** Null where it cannot be opened, undefined until it is known. */
  readonly about: About | null | undefined
  readonly className?: string
}

/** The picture that the library has of a part; of a run that is in no library, one that is drawn when it is first seen. */
export function PartPicture({ part, about, className = '' }: PartPictureProps) {
  if (about?.id !== undefined) return <ScenarioPicture id={about.id} className={`${className} [&_text]:hidden`} />
  return (
    <span
      className={`block aspect-[20/11] overflow-hidden rounded-card border border-line ${className} [&_text]:hidden`}
    >
      {about && (
        <Suspense>
          <Own part={part} />
        </Suspense>
      )}
    </span>
  )
}

const Own = ({ part }: { part: LecturePart }) => <Small picture={use(drawnOf(part))} />

const drawn = new Map<string | undefined, Promise<Thumbnail | undefined>>()

function drawnOf(part: LecturePart): Promise<Thumbnail | undefined> {
  const known = drawn.get(part.run) ?? enqueueBackgroundJob(() => draw(part))
  drawn.set(part.run, known)
  return known
}

/** None of a run that may never end: an older program may have kept one. */
async function draw(part: LecturePart): Promise<Thumbnail | undefined> {
  const { scenario } = await playedIn(part)
  try {
    const run = createRun(scenario, await loadProtocolFor(scenario))
    await recordRun(run)
    const { thumbnailOf } = await import('../library/thumbnails/draw.ts')
    return thumbnailOf(run)
  } catch (error) {
    if (error instanceof ScenarioError) return undefined
    throw error
  }
}
