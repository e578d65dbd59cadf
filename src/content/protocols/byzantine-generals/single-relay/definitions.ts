import type { NodeBootInfo, NodeId } from '../../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolEventOf } from '../../../../core/protocol-kit/protocol-spec.ts'
import type { BattlePlan } from '../oral-message-tree.ts'

/**
 * A simplified OM(1) for the scenario F11 and for old links. It has no rounds, so a lieutenant keeps waiting for a
 * missing message, and a lie is a message that was altered in flight.
 */

export const ONLY_SINGLE_RELAY = { algorithm: ['relay'] } as const

export type SingleRelayMessage =
  /** The commander's order. Orders are numbered so that a stale one can be recognized. */
  | { readonly type: 'order'; readonly number: number; readonly plan: BattlePlan }
  /** A lieutenant relays the order that it received, or claims to have received, to the other lieutenants. */
  | { readonly type: 'report'; readonly number: number; readonly plan: BattlePlan }

/** Returns the plan (attack or retreat) in a general's message. An invalid value counts as `retreat`. */
export const getBattlePlan = ({ plan }: SingleRelayMessage): BattlePlan => (plan === 'attack' ? 'attack' : 'retreat')

/** The state of a general. The first server is the commander, and the others are its lieutenants. */
export interface SingleRelayState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  /** The number of the last order issued. Used only by the commander. */
  readonly disk: { readonly number: number }
  /** The sequence number of the commander's order that this general is deciding on. */
  readonly number: number
  /** The plan that each other general has sent for the current order. Used only by lieutenants. */
  readonly receivedOrders: Readonly<Record<NodeId, BattlePlan>>
  /** The plan that this general follows, or `null` while it is undecided. */
  readonly decision: BattlePlan | null
}

export function initSingleRelayGeneral({ self, members, disk: stored }: NodeBootInfo<never>): SingleRelayState {
  const disk = (stored as SingleRelayState['disk'] | undefined) ?? { number: 0 }
  return { self, members, disk, number: disk.number, receivedOrders: {}, decision: null }
}

export const isSingleRelayState = (state: object): state is SingleRelayState => 'receivedOrders' in state

export const getCommander = ({ members, self }: SingleRelayState): NodeId => members[0] ?? self

export const getLieutenants = ({ members }: SingleRelayState): readonly NodeId[] => members.slice(1)

export function isAttackRetreatTie({ receivedOrders }: SingleRelayState): boolean {
  const plans = Object.values(receivedOrders)
  return plans.length > 0 && 2 * plans.filter((plan) => plan === 'attack').length === plans.length
}

export const relayGeneralsSpec = defineProtocolSpec({
  types: {} as { state: SingleRelayState; messages: SingleRelayMessage },
  timers: [],
  settings: {
    tie: {
      kind: 'choice',
      choices: ['retreat', 'obey'],
      choiceLabels: { obey: 'obey commander' },
      default: 'retreat',
      only: ONLY_SINGLE_RELAY,
      label: 'Tie-breaking rule',
      help: 'How a lieutenant breaks a tie. With “retreat”, one lying lieutenant can overturn a loyal commander’s order. With “obey commander”, a lying commander can make the lieutenants disagree.',
    },
  },
  safety: {},
  sentences: {
    orders: 'At a client’s request, {node} orders {officers} to {plan}.',
    passesOn: '{node} receives the order “{plan}” from {from} and relays it to {others}.',
    follows:
      '{node} counts {attack} for “attack” and {retreat} for “retreat”, so it follows the majority and decides to {plan}.',
    cannotTell:
      '{node} sees a tie between “attack” and “retreat” and cannot tell who is lying, so it uses the agreed default and retreats.',
    believes:
      '{node} sees a tie between “attack” and “retreat” and cannot tell who is lying, so it obeys {commander} and decides to {plan}.',
  },
})

export type SingleRelayEvent = ProtocolEventOf<typeof relayGeneralsSpec>
export type SingleRelayEventOf<Type extends SingleRelayEvent['type']> = Extract<
  SingleRelayEvent,
  { readonly type: Type }
>
export type SingleRelayHandlerResult = HandlerResult<SingleRelayState>
