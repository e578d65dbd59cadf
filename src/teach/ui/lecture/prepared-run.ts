import { isUneditedRun } from '#core/engine/scenario/user-edits.ts'
import { findAuthoredRunIndex } from '#runtime/lecture/slides.ts'
import type { Player } from '#runtime/player/player.ts'
import type { Run } from '#runtime/run.ts'
import type { Workspace } from '#ui/state/workspace.ts'
import { deriveRunWithoutEdits } from '#features/course/lesson/result/original-run.ts'

/** For each player, the run that the lecturer prepared, before any edits made while presenting. */
const authoredRuns = new WeakMap<Player, Run>()

export const rememberPreparedRun = ({ player }: Workspace, authored: Run): void =>
  void authoredRuns.set(player, authored)

/** Returns the run that the lecturer prepared. If none was recorded, uses the first run minus user edits. */
export function getPreparedRun(workspace: Workspace): Run {
  const { player } = workspace
  const first = player.getState().runs[0]?.run ?? player.run()
  const authored = authoredRuns.get(player) ?? (isUneditedRun(first.plan) ? first : deriveRunWithoutEdits(first))
  authoredRuns.set(player, authored)
  return authored
}

/** Returns the index of the lecturer's prepared run among the open runs, or -1 if an edit replaced it. */
export const findPreparedRunIndex = (workspace: Workspace): number =>
  findAuthoredRunIndex(workspace.player.getState().runs, getPreparedRun(workspace))
