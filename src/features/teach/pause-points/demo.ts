import { isFault, isFaultOrRepair } from '#core/engine/faults/interventions.ts'
import { microsToMs, msToMicros } from '#core/engine/protocol.ts'
import { getAddedInterventions } from '#core/engine/scenario/user-edits.ts'
import { getUserPausePoints } from '#runtime/player/pause-points.ts'
import type { Player } from '#runtime/player/player.ts'
import { extendShownRunPastScript } from '#runtime/player/session.ts'
import { addPendingTraffic } from '#ui/state/actions/traffic.ts'
import { formatTime } from '#view-model/scene/text/format.ts'
import { toDraft } from './draft.ts'
import { getActionAnchor, type PausePointAnchor } from './placement.ts'
import { hasPausePointDrafts, requestTitleFocus, setPausePointDraft, showPausePointEditor } from './store.ts'
import { runOrRetryAsLongTask } from '#ui/state/scheduling/time-slicing.ts'

const MAX_OFFERED_FAULTS = 4

/** Opens the editor of the run's title and pause points. If the user has written none yet, starts a question. */
export function prepareDemo(player: Player): void {
  player.pause()
  addPendingTraffic(player)
  runOrRetryAsLongTask(() => player.setSession(extendShownRunPastScript(player.session()), false))

  const isStarted = hasPausePointDrafts(player) || getUserPausePoints(player.run().plan).length > 0
  if (!isStarted) setPausePointDraft(player, createQuestionDraft(player))

  showPausePointEditor()
  requestTitleFocus()
}

/** Returns a question at the user's last fault or action. At the playhead, the result is usually on the screen already. */
function createQuestionDraft(player: Player) {
  const { plan } = player.run()
  const added = getAddedInterventions(plan)
  const actions = added.length > 0 ? added : plan.script
  const chosen = actions.findLast(isFault) ?? actions.at(-1)

  const recent = actions.filter(isFaultOrRepair).slice(-MAX_OFFERED_FAULTS)
  const offered = actions.filter((action) => action === chosen || recent.includes(action))
  const toAnchor = (atMs: number): PausePointAnchor => ({ when: atMs, time: formatTime(msToMicros(atMs), plan) })
  const nowMs = microsToMs(player.getState().at)

  const anchors = new Map([[nowMs, toAnchor(nowMs)]])
  for (const action of offered) {
    anchors.set(action.atMs, getActionAnchor(action, plan))
  }
  return toDraft({ when: chosen?.atMs ?? nowMs, say: '' }, '', [...anchors.values()])
}
