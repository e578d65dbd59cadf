import { Suspense, memo, use, type CSSProperties } from 'react'
import { Icon } from '../../../ui/components/Icon.tsx'
import { readInlinedAsset } from '../../../ui/browser/inlined-asset.ts'
import { useProgress } from '../../lesson/progress/store.ts'
import { isDone } from '../completion.ts'
import { strings } from '../strings.ts'
import { thumbnail, type Thumbnail } from './thumbnail.ts'
import './pictures.css'

/** A scenario's picture in its frame, with a tick once it is done. */
export function ScenarioPicture({ id, className = '' }: { id: string; className?: string }) {
  const done = useProgress(({ scenarios }) => isDone(id, scenarios[id]))
  return (
    <span className={`relative block aspect-[20/11] overflow-hidden rounded-card border border-line ${className}`}>
      <Suspense>
        <SmallPicture id={id} />
      </Suspense>
      {done && (
        <span className="absolute end-[4%] top-[6%] rounded-pill bg-committed p-0.5 text-bg">
          <Icon name="check" size={16} />
          <span className="sr-only">{strings.done()}</span>
        </span>
      )}
    </span>
  )
}

type Pictures = Readonly<Record<string, Thumbnail>>

/** They stand beside the built page, and packed within the one that is a single file. */
async function load(): Promise<Pictures> {
  try {
    const own = await readInlinedAsset<Pictures>('pictures')
    if (own) return own
    const answer = await fetch('./pictures.json')
    return answer.ok ? ((await answer.json()) as Pictures) : {}
  } catch {
    return {}
  }
}
const pictures = load()

/** The stage of a scenario at its first question. It says nothing that the card does not say. */
const SmallPicture = ({ id }: { id: string }) => <Small picture={use(pictures)[id]} />

/** Drawn once, and one after the other: the page answers meanwhile. */
export const Small = memo(function Small({ picture }: { picture: Thumbnail | undefined }) {
  if (!picture) return null
  const { markup, unit, small } = picture
  const style = { '--u': unit, '--small': small } as CSSProperties
  return (
    <svg
      aria-hidden="true"
      className="stage small-picture"
      data-resting=""
      viewBox={`0 0 ${thumbnail.width} ${thumbnail.height}`}
      style={style}
      ref={(svg) => {
        const timer = setTimeout(() => {
          if (svg) svg.innerHTML = markup
        })
        return () => clearTimeout(timer)
      }}
    />
  )
})
