import { isUneditedRun } from '#engine/simulator/scenario/user-edits.ts'
import { findAuthoredRunIndex } from '#teach/lecture/slides.ts'
import type { Player } from '#visualizer/player/player.ts'
import type { Run } from '#engine/run/run.ts'
import type { Workspace } from '#visualizer/player/ui/state/workspace.ts'
import { deriveRunWithoutEdits } from '#visualizer/lessons/ui/lesson/result/original-run.ts'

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
