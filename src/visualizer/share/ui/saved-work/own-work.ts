import { offers } from '#engine/simulator/capabilities.ts'
import { getUserScriptEdits } from '#engine/simulator/scenario/user-edits.ts'
import { getUserPausePoints } from '#visualizer/player/pause-points.ts'
import type { RunListEntry } from '#visualizer/player/run-list.ts'
import { isLectureWorkspace } from '#visualizer/player/ui/state/lecture-position.ts'
import type { Workspace } from '#visualizer/player/ui/state/workspace.ts'
import { hasPausePointDrafts } from '#visualizer/lessons/ui/pause-points/store.ts'

/** A user can quickly repeat this many faults and changes of settings. */
const MAX_CASUAL_EDITS = 4

/** Returns true if the user would miss the changes. The introduction, a course's goal or a few faults do not count. */
export function hasOwnWork(workspace: Workspace): boolean {
  const { player, isPreset, isWelcome, parentPage } = workspace
  const { runs } = player.getState()
  if (hasPausePointDrafts(player) || runs.some(hasOwnText)) return true
  if (isWelcome || parentPage) return false
  if (!isPreset || isLectureWorkspace(workspace)) return true

  const experiments = runs.filter(({ kind, title }) => !kind && !title)
  return experiments.length > 1 || experiments.some((entry) => countEdits(entry) > MAX_CASUAL_EDITS)
}

function hasOwnText({ name, run: { plan } }: RunListEntry): boolean {
  const hasOwnTitle = name !== '' || plan.scenario.title !== plan.authored.title
  return hasOwnTitle || offers(plan.protocol, 'ownCode') || getUserPausePoints(plan).length > 0
}

const countEdits = ({ run }: RunListEntry): number =>
  getUserScriptEdits(run.plan).filter(({ intervention }) => intervention.do !== 'op').length
