import { offers } from '#core/engine/capabilities.ts'
import { getUserScriptEdits } from '#core/engine/scenario/user-edits.ts'
import { getUserPausePoints } from '#runtime/player/pause-points.ts'
import type { RunListEntry } from '#runtime/player/run-list.ts'
import { isLectureWorkspace } from '#ui/state/lecture-position.ts'
import type { Workspace } from '#ui/state/workspace.ts'
import { hasPausePointDrafts } from '#features/teach/pause-points/store.ts'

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
