import { isAuthoredRun } from '../../core/engine/user-edits.ts'
import { findAuthoredRunIndex } from '../../runtime/lecture/slides.ts'
import type { Player } from '../../runtime/player/player.ts'
import type { Run } from '../../runtime/run.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { toldRun } from '../lesson/counterfactual/story.ts'

/** The run that each piece of work was opened to show, whatever becomes of it. */
const stories = new WeakMap<Player, Run>()

export const tellsOf = ({ player }: Workspace, story: Run): void => void stories.set(player, story)

/** Where nobody has said it, the run that its words were written for. */
export function storyOf(work: Workspace): Run {
  const { player } = work
  const first = player.getState().runs[0]?.run ?? player.run()
  const story = stories.get(player) ?? (isAuthoredRun(first.plan) ? first : toldRun(first))
  stories.set(player, story)
  return story
}

/** Among the runs that there are; -1: an act took its place. */
export const storyPlace = (work: Workspace): number => findAuthoredRunIndex(work.player.getState().runs, storyOf(work))
