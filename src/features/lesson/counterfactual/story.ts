import { getUserEdits, isAuthoredRun } from '../../../core/engine/user-edits.ts'
import { msToMicros } from '../../../core/engine/protocol.ts'
import type { RunEntry } from '../../../runtime/player/run-list.ts'
import type { Player } from '../../../runtime/player/player.ts'
import type { Run } from '../../../runtime/run.ts'
import type { Workspace } from '../../../ui/state/workspace.ts'
import { hasFixApplied } from '../../../ui/state/variant-runs.ts'
import { strings } from './strings.ts'

/** A fix may have words of its own; it is the story's, and not the story. */
const isStory = ({ run }: RunEntry, work: Workspace): boolean => isAuthoredRun(run.plan) && !hasFixApplied(run, work)

/** The story that a run belongs to: that of a fix is the one that it was made of. */
function toldOf(entry: RunEntry, work: Workspace): string {
  const { runs } = work.player.getState()
  const parent = hasFixApplied(entry.run, work) ? runs.find(({ id }) => id === entry.parent) : undefined
  return parent ? toldOf(parent, work) : JSON.stringify(entry.run.plan.authored)
}

interface Places {
  /** Undefined: it is not there, or out of sight. */
  readonly story: number | undefined
  readonly other: number | undefined
}

/** The story that the shown run belongs to, and what has become of it: the shown one, or else the latest. */
export function placesIn(work: Workspace): Places {
  const { runs, shown } = work.player.getState()
  const present = runs[shown]
  if (!present) return { story: undefined, other: undefined }
  const placeOf = (isIt: (entry: RunEntry) => boolean): number | undefined => {
    if (isIt(present)) return shown
    const told = toldOf(present, work)
    const place = runs.findLastIndex((entry) => !entry.isHidden && isIt(entry) && toldOf(entry, work) === told)
    return place < 0 ? undefined : place
  }
  return { story: placeOf((entry) => isStory(entry, work)), other: placeOf((entry) => !isStory(entry, work)) }
}

/** The run as it is told, at the same moment. */
export function showStory(work: Workspace): void {
  const { player } = work
  const { story } = placesIn(work)
  if (story !== undefined) showAt(player, story)
  else addStory(player, hasFixApplied(player.run(), work) ? player.run().derive(work.origin) : toldRun(player.run()))
}

/** That for which the words of a run were written, with all that somebody has written since. */
export const toldRun = (run: Run): Run =>
  run.derive({ ...run.plan.authored, stops: run.plan.scenario.stops ?? [] }, run.plan.authored)

/** Beside what has taken its place. */
export const addStory = (player: Player, story: Run): void => player.addRun(story, { title: strings.story() })

/** To where the story was left by one’s first act, so that it goes on from there. */
export function backToStory(work: Workspace): void {
  const { player } = work
  const [first] = getUserEdits(player.run().plan)
  showStory(work)
  if (!first) return
  player.seek(msToMicros(first.intervention.atMs))
  // To play on from a question is to pass it by.
  if (player.getState().status !== 'asking') player.play()
}

export function showAt(player: Player, place: number): void {
  const { at } = player.getState()
  player.show(place)
  // As far as no question is in the way.
  player.seek(at)
}
