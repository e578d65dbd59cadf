import { getInterventionName, interventionStartsFault } from '#core/checkers/learner-edits.ts'
import { getPermission, mayAddFault } from '#core/checkers/learner-goal.ts'
import { toMessageRef } from '#core/engine/network/message-id.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import type { Micros } from '#core/engine/protocol.ts'
import type { LearnerGoalSpec } from '#core/engine/scenario/schema.ts'
import { getAddedInterventions } from '#core/engine/scenario/user-edits.ts'
import type { MessageId } from '#core/engine/trace.ts'
import { partitionPoint } from '#lib/lists.ts'
import type { Player } from '#runtime/player/player.ts'
import type { InterventionMenuAction } from '#ui/stage/input/actions/menu-action.ts'
import { applyUserInterventions } from '#ui/state/actions/interventions.ts'
import { messageIdToKey } from '#view-model/scene/network/packet-model.ts'
import { formatMessageLabel } from '#view-model/scene/protocol-view-cache.ts'
import { formatTime, getNodeName } from '#view-model/scene/text/format.ts'

/** Returns true if a menu entry belongs beside the goal. Moves and partitions have controls of their own there. */
export function isGoalAction({ intervention }: InterventionMenuAction, goal: LearnerGoalSpec, plan: RunPlan): boolean {
  const entry = { ...intervention, atMs: 0 }
  const permission = getPermission(goal, getInterventionName(entry))
  if (entry.do === 'partition' || permission === 'move') return false

  if (interventionStartsFault(entry)) return permission === 'alter' || mayAddFault(goal, entry.do)
  if (permission) return true

  if (entry.do !== 'restart' || getPermission(goal, 'crash')) return false
  return getAddedInterventions(plan).some((own) => own.do === 'crash' && own.node === entry.node)
}

interface MessageOption {
  readonly id: string
  readonly title: string
  readonly messageId: MessageId
  /** A time at which the message is in flight. */
  readonly at: Micros
}

const MAX_MESSAGES = 80

/** Lists the messages of the run as far as it is simulated. Of a busy run, lists those around the playhead. */
export function listMessageOptions(player: Player): { options: readonly MessageOption[]; isPartial: boolean } {
  const { plan, timeline } = player.run()
  const sends = timeline.trace.filter((event) => event.kind === 'send').filter(({ at, arrivesAt }) => arrivesAt > at)
  const lost = new Set(timeline.trace.flatMap((event) => (event.kind === 'undelivered' ? event.send : [])))

  const sentCount = partitionPoint(sends, ({ at }) => at < player.getState().at)
  const first = Math.max(0, Math.min(sentCount - MAX_MESSAGES / 4, sends.length - MAX_MESSAGES))

  const getName = (id: string) => getNodeName(plan, id)
  const options = sends.slice(first, first + MAX_MESSAGES).map(({ id: send, at, arrivesAt, messageId, message }) => {
    const route = `${getName(messageId.from)} → ${getName(messageId.to)}`
    // The status tells copies of a message apart. It comes first, because a narrow list cuts off the end of a title.
    const status = lost.has(send) ? '(lost) ' : ''
    const title = `${status}${formatTime(at, plan)}, ${route}: ${formatMessageLabel(plan.protocol, message, getName)}`
    return { id: messageIdToKey(messageId), title, messageId, at: Math.floor((at + arrivesAt) / 2) }
  })
  return { options, isPartial: sends.length > MAX_MESSAGES }
}

/** Moves the playhead to a message, and delays or drops it there. */
export function applyToMessage(
  player: Player,
  { messageId, at }: MessageOption,
  fault: { do: 'drop' } | { do: 'hold'; forMs: number },
): void {
  player.seek(at)
  applyUserInterventions(player, { ...fault, ...toMessageRef(messageId) })
}
