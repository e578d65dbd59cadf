import { memoizeWeak } from '../../lib/memoize.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { toStandaloneScenario } from '../../core/engine/parse-scenario.ts'
import { toPortableRun } from '../../runtime/player/stops.ts'
import { LinkError } from '../../runtime/share-link/error.ts'
import { createShareLink } from '../../runtime/share-link/share-run.ts'
import type { RunEntry, RunSource } from '../../runtime/player/run-list.ts'
import type { Run } from '../../runtime/run.ts'
import { toLinkMoment } from '../../ui/state/link-moment.ts'
import { runTimeSliced } from '../../ui/state/time-slicing.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import type { Origin, SavedRun, WorkFile } from './file.ts'
import { ignoreScenarioError } from '../../core/engine/errors.ts'

/** All of a piece of work, as it is now. */
export function packWork(work: Workspace): WorkFile {
  const { runs, shown, moment } = work.player.getState()
  const places = new Map(runs.map(({ id }, place) => [id, place]))
  return {
    faultline: 1,
    origin: originOf(work),
    runs: runs.map((entry) => packRun(entry, work, places)),
    shown,
    moment: toLinkMoment(work.player.run().timeline, moment),
  }
}

/** The same, where a program may take turns to come to the checksums of its runs. */
export async function packInTurns(work: Workspace): Promise<WorkFile> {
  let file: WorkFile | undefined
  await runTimeSliced(() => (file = packWork(work)) !== undefined)
  return file as WorkFile
}

const originOf = ({ origin, isPreset }: Pick<RunSource, 'origin' | 'isPreset'>): Origin =>
  isPreset ? origin.id : origin

function packRun(entry: RunEntry, work: Workspace, places: ReadonlyMap<string, number>): SavedRun {
  const { run, variant, source, kind, title, name, parent, forkedAt, isHidden: isPruned, frontier } = entry
  const place = parent === undefined ? undefined : places.get(parent)
  return {
    plays: playsOf(run, source ?? work, variant),
    ...(variant !== undefined && { variant }),
    ...(source && { source: originOf(source) }),
    ...(kind && { kind }),
    ...(title !== undefined && { title }),
    ...(name !== '' && { name }),
    ...(place !== undefined && { parent: place }),
    ...(forkedAt !== undefined && { forkedAt }),
    ...(isPruned && { isPruned }),
    seen: toLinkMoment(run.timeline, frontier),
  }
}

/** A run stays what it is, and its link takes a while: a checksum plays it to its end. */
const playsOf = memoizeWeak(
  (run: Run, source: Pick<RunSource, 'origin' | 'isPreset'>, variant: string | undefined): string | Scenario =>
    linkOf(run, source, variant) ?? toStandaloneScenario(toPortableRun(run), source.isPreset),
)

/** Undefined for what is too large for any link. */
function linkOf(
  run: Run,
  { origin, isPreset }: Pick<RunSource, 'origin' | 'isPreset'>,
  variant: string | undefined,
): string | undefined {
  const { protocol } = run.plan
  const checksum = ignoreScenarioError(() => run.timeline.checksum())
  // A run that exceeds its budget has no checksum but must still be saved. The checksum of a version 1 link is not compared.
  const made = {
    protocolVersion: checksum === undefined ? 1 : protocol.version,
    checksum: checksum ?? 'AAAA',
  }
  const shared = {
    origin,
    isPreset,
    ...(variant !== undefined && { variant }),
    ...toPortableRun(run),
    ...made,
  }
  try {
    return createShareLink(shared, protocol)
  } catch (error) {
    if (!(error instanceof LinkError)) throw error
    return undefined
  }
}

/** The same runs under the same names; how far each was shown, and where the work stands, do not count. */
export const isSameWork = (one: WorkFile, other: WorkFile): boolean => essence(one) === essence(other)

const essence = ({ origin, runs }: WorkFile): string =>
  JSON.stringify([origin, runs.map((run) => ({ ...run, seen: undefined }))])
