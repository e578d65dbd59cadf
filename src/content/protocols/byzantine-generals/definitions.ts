import type { BootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

export type Plan = 'attack' | 'retreat'

// ---------------------------------------------------------------- what generals say

/** The commander's word. Its orders are numbered, so that nobody takes an old one for a new one. */
interface Order {
  readonly type: 'order'
  readonly number: number
  readonly plan: Plan
}

/** An officer tells the others what the commander has told it, or says that it did. */
interface Report {
  readonly type: 'report'
  readonly number: number
  readonly plan: Plan
}

export type GeneralsMessage = Order | Report

/** Whatever a liar says that is no plan counts as “retreat”. */
export const planIn = ({ plan }: GeneralsMessage): Plan => (plan === 'attack' ? 'attack' : 'retreat')

// ---------------------------------------------------------------- what a general knows

/** The first of the servers commands, the others are its officers. */
export interface General {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  /** The commander's: the number of its last order. */
  readonly disk: { readonly number: number }
  /** The order that it is at. */
  readonly number: number
  /** An officer's: who has told it what of that order. */
  readonly voices: Readonly<Record<NodeId, Plan>>
  /** Null: it has not made up its mind. */
  readonly does: Plan | null
}

export function boot({ self, members, disk: left }: BootInfo<never>): General {
  const disk = (left as General['disk'] | undefined) ?? { number: 0 }
  return { self, members, disk, number: disk.number, voices: {}, does: null }
}

export const commanderOf = ({ members, self }: General): NodeId => members[0] ?? self

export const officersOf = ({ members }: General): readonly NodeId[] => members.slice(1)

/** As many voices for one plan as for the other: whom to believe cannot be known. */
export function isTied({ voices }: General): boolean {
  const plans = Object.values(voices)
  return plans.length > 0 && 2 * plans.filter((plan) => plan === 'attack').length === plans.length
}

// ---------------------------------------------------------------- what can be set, and what is told

export const generals = protocolSpec({
  types: {} as { state: General; messages: GeneralsMessage },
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

export type Event = EventOf<typeof generals>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<General>
