import type { NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { Decision as DecisionOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

export type BattlePlan = 'attack' | 'retreat'

/** The commander's order. Orders are numbered so that a stale one can be recognized. */
interface Order {
  readonly type: 'order'
  readonly number: number
  readonly plan: BattlePlan
}

/** A lieutenant relays the order that it received, or claims to have received, to the other lieutenants. */
interface Report {
  readonly type: 'report'
  readonly number: number
  readonly plan: BattlePlan
}

export type GeneralsMessage = Order | Report

/** Returns the plan in a message. Any invalid value from a traitor counts as `retreat`. */
export const getMessageBattlePlan = ({ plan }: GeneralsMessage): BattlePlan =>
  plan === 'attack' ? 'attack' : 'retreat'

/** The state of a general. The first server is the commander, and the others are its lieutenants. */
export interface GeneralState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  /** The number of the last order issued. Used only by the commander. */
  readonly disk: { readonly number: number }
  /** The number of the current order. */
  readonly number: number
  /** The plan that each other general has sent for the current order. Used only by lieutenants. */
  readonly receivedOrders: Readonly<Record<NodeId, BattlePlan>>
  /** The plan that this general follows, or `null` while it is undecided. */
  readonly decision: BattlePlan | null
}

export function initGeneralState({ self, members, disk: stored }: NodeBootInfo<never>): GeneralState {
  const disk = (stored as GeneralState['disk'] | undefined) ?? { number: 0 }
  return { self, members, disk, number: disk.number, receivedOrders: {}, decision: null }
}

export const getCommander = ({ members, self }: GeneralState): NodeId => members[0] ?? self

export const getLieutenants = ({ members }: GeneralState): readonly NodeId[] => members.slice(1)

/** Returns true if the general has received equally many `attack` and `retreat` values. */
export function isAttackRetreatTie({ receivedOrders }: GeneralState): boolean {
  const plans = Object.values(receivedOrders)
  return plans.length > 0 && 2 * plans.filter((plan) => plan === 'attack').length === plans.length
}

export const byzantineGeneralsSpec = defineProtocolSpec({
  types: {} as { state: GeneralState; messages: GeneralsMessage },
  timers: [],
  settings: {
    tie: {
      kind: 'choice',
      choices: ['retreat', 'obey'],
      default: 'retreat',
      label: 'An officer who hears one plan as often as the other will',
      costs: 'Retreat: one lying officer undoes a true order. Obey: a lying commander can divide its officers.',
    },
  },
  safety: {},
  sentences: {
    orders: 'A client asks for it, so {node} orders {officers}: {plan}.',
    passesOn: '{from} orders: {plan}. {node} passes that on to {others}.',
    follows: '{node} has heard {attack} × “attack” and {retreat} × “retreat”, and does what most say: {plan}.',
    cannotTell:
      '{node} has heard “attack” as often as “retreat”, and cannot know who lies. For this case it was agreed to retreat.',
    believes:
      '{node} has heard “attack” as often as “retreat”, and cannot know who lies. So it believes {commander}: {plan}.',
  },
})

export type Event = ProtocolEventOf<typeof byzantineGeneralsSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<GeneralState>
