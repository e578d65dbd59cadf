import type { MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type ItemState } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import { isCommander } from './rules.ts'
import { isTied } from './definitions.ts'
import type { General, GeneralsMessage, BattlePlan } from './definitions.ts'

const DECISION_LABELS = { attack: 'ATTACKS', retreat: 'RETREATS' } as const

export const view = ({ context }: NodeState<General>): View => ({
  kind: isCommander(context) ? 'leader' : 'follower',
  label: context.decision === null ? 'waits' : DECISION_LABELS[context.decision],
})

/** Returns the visual that lists the plan that a lieutenant received from each general. */
export const visuals = ({ context: general }: NodeState<General>): readonly Visual[] => [
  createRow(
    'voices',
    'Was told',
    general.members.flatMap((id) => {
      const plan = general.receivedOrders[id]
      if (plan === undefined) return []
      return [{ at: id, text: plan, state: getItemState(general, plan), description: `${id} says: ${plan}.` }]
    }),
  ),
]

function getItemState(general: General, plan: BattlePlan): ItemState {
  if (general.decision === null) return 'open'
  if (isTied(general)) return 'doubt'
  return plan === general.decision ? 'plain' : 'out'
}

export function label(message: GeneralsMessage | ClientMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'order':
      return { text: `${message.plan}!`, routine: false }
    case 'report':
      return { text: `I was told: ${message.plan}`, routine: false }
    default:
      return undefined
  }
}
