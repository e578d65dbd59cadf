import type { MessageLabel, NodeState, NodeRoleDisplay } from '../../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionItemStatus,
} from '../../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../../core/protocol-kit/client-messages.ts'
import { isCommander } from './rules.ts'
import { isAttackRetreatTie, type SingleRelayState, type SingleRelayMessage } from './definitions.ts'
import type { BattlePlan } from '../oral-message-tree.ts'

export const BATTLE_DECISION_LABELS = { attack: 'ATTACKS', retreat: 'RETREATS' } as const

export const viewSingleRelayGeneral = ({ context }: NodeState<SingleRelayState>): NodeRoleDisplay => ({
  kind: isCommander(context) ? 'leader' : 'follower',
  label: context.decision === null ? 'undecided' : BATTLE_DECISION_LABELS[context.decision],
})

export const getSingleRelayVisuals = ({ context: general }: NodeState<SingleRelayState>): readonly ProtocolVisual[] => [
  createCollectionRowVisual(
    'voices',
    'Orders received',
    general.members.flatMap((id) => {
      const plan = general.receivedOrders[id]
      if (plan === undefined) return []
      return [
        { at: id, text: plan, state: getBattlePlanDisplayStatus(general, plan), description: `${id} sent “${plan}”.` },
      ]
    }),
  ),
]

export function getBattlePlanDisplayStatus(general: SingleRelayState, plan: BattlePlan): CollectionItemStatus {
  if (general.decision === null) return 'open'
  if (isAttackRetreatTie(general)) return 'doubt'
  return plan === general.decision ? 'plain' : 'out'
}

export function labelSingleRelayMessage(message: SingleRelayMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'order':
      return { text: `${message.plan}!`, routine: false }
    case 'report':
      return { text: `relay: ${message.plan}`, routine: false }
    default:
      return undefined
  }
}
