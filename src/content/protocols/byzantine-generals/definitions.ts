import type { NodeBootInfo, NodeEventBase, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolConfigOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import type { RoundSchedule } from '../../../core/engine/system-model.ts'
import { EMPTY_ORAL_MESSAGE_TREE, type BattlePlan, type OralMessageTree, type RelayPath } from './oral-message-tree.ts'

export interface RelayedBattleOrder {
  readonly path: RelayPath
  readonly value: BattlePlan
}

/** An order with k generals on its path belongs to round k. In SM(m), each of them has signed it. */
export interface GeneralsOrderMessage extends RelayedBattleOrder {
  readonly type: 'order'
  readonly isSigned?: true
}

export interface ByzantineGeneralState {
  readonly self: NodeId
  readonly commander: NodeId
  readonly lieutenants: readonly NodeId[]
  readonly isSigned: boolean
  /** The round in progress, or 0 before the first. */
  readonly round: number
  /** The order that the commander gives in round 1. It is null for a lieutenant. */
  readonly order: BattlePlan | null
  /** The values that a lieutenant has received in OM(m). */
  readonly tree: OralMessageTree
  /** The set V of SM(m): the first message that the lieutenant accepted for each order. */
  readonly signedOrders: readonly RelayedBattleOrder[]
  readonly decision: BattlePlan | null
  readonly hasCrashed: boolean
}

/** The first server is the commander. It orders an attack unless an operator chooses a retreat before round 1. */
export function initByzantineGeneral({
  self,
  members,
  config,
  previousContext,
}: NodeBootInfo<GeneralsConfig>): ByzantineGeneralState {
  const [commander = self, ...lieutenants] = members
  const hasCrashed = previousContext !== undefined
  return {
    self,
    commander,
    lieutenants,
    isSigned: config.algorithm === 'signed',
    round: 0,
    order: self === commander && !hasCrashed ? 'attack' : null,
    tree: EMPTY_ORAL_MESSAGE_TREE,
    signedOrders: [],
    decision: null,
    hasCrashed,
  }
}

export const generalsSpec = defineProtocolSpec({
  types: {} as { state: ByzantineGeneralState; messages: GeneralsOrderMessage },
  timers: ['round'],
  settings: {
    algorithm: {
      kind: 'choice',
      choices: ['oral', 'signed'],
      choiceLabels: { oral: 'oral, OM(m)', signed: 'signed, SM(m)' },
      default: 'oral',
      isFixed: true,
      label: 'Messages',
    },
    m: {
      kind: 'number',
      default: 1,
      min: 0,
      max: 3,
      step: 1,
      isFixed: true,
      label: 'Relay rounds, m',
      help: 'The algorithm takes m + 1 rounds and is designed for m traitors. With oral messages, it also needs more than 3m generals.',
    },
    roundMs: {
      kind: 'number',
      default: 100,
      min: 20,
      max: 60_000,
      step: 1,
      unit: 'ms',
      isFixed: true,
      label: 'Round length',
      help: 'Must be at least the longest message delay. An ORDER that arrives after its round is discarded.',
    },
  },
  safety: {
    'majority-at-every-level': {
      title: 'A lieutenant takes a majority at every level of its tree',
      why: 'For m ≥ 2, most paths can contain a traitor. In one vote over all received values, the traitors then outvote a loyal commander.',
      source: 'Lamport, Shostak & Pease 1982, The Byzantine Generals Problem, §3',
      only: { algorithm: ['oral'] },
    },
    'unforgeable-signatures': {
      title: 'A loyal general’s signature cannot be forged',
      why: 'A traitor can invent a second order in the name of a loyal commander, and the lieutenants then retreat.',
      source: 'Lamport, Shostak & Pease 1982, The Byzantine Generals Problem, §4, assumption A4',
      only: { algorithm: ['signed'] },
    },
  },
  sentences: {
    choosesOrder: '{node} will give the order “{value}” in round 1.',
    ignoresCommand: '{node} ignores the command. Only the commander can choose the order, and only before round 1.',
    commands: '{node} sends the order “{value}” to every lieutenant.',
    signsAndCommands: '{node} signs the order “{value}” and sends it to every lieutenant.',
    receivesOrder: '{node} receives the order “{value}” from {from}.',
    receivesRelay: '{node} receives “{value}” from {from}, with the path {path}.',
    discardsMalformed: '{node} discards an ORDER from {from}, because its path or its value is invalid.',
    discardsLate: '{node} discards an ORDER from {from}, because its round, round {round}, has ended.',
    discardsRepeated: '{node} already has a value for the path {path}, so it discards “{value}”.',
    assumesRetreat: '{node} received no ORDER for {paths} in round {round}, so it uses the default, “retreat”.',
    relaysOrder: '{node} relays “{value}” to every other lieutenant.',
    relaysRound: '{node} relays each value of round {round} to the lieutenants that are not on its path.',
    takesInnerMajorities: '{node} takes a majority at each level of its tree, from the leaves up, and gets {vector}.',
    usesOnlyValue: '{node} has only the value “{value}”, so it decides to {value}.',
    followsMajority: '{node} has {attack} for “attack” and {retreat} for “retreat”, so it decides to {value}.',
    findsNoMajority:
      '{node} has {attack} for “attack” and {retreat} for “retreat”. Neither value has a majority, so it decides to retreat.',
    votesOnce: '{node} holds one vote over all values in its tree, instead of one at each level.',
    acceptsSigned: '{node} receives {order} and adds “{value}” to its set V.',
    knowsOrder: '{node} receives {order} and ignores it, because “{value}” is already in its set V.',
    signsAndRelays: '{node} adds its signature and sends {order} to {others}.',
    obeysSigned: '{node} has only “{value}” in its set V, so it decides to {value}.',
    hasTwoOrders: '{node} has two different orders with the signature of {commander}, so it decides to retreat.',
    hasNoOrder: '{node} has received no signed order, so it decides to retreat.',
    staysOut: '{node} lost its state in the crash, so it takes no further part.',
  },
})

export type GeneralsConfig = ProtocolConfigOf<typeof generalsSpec>
export type GeneralsEvent = NodeEventBase<GeneralsConfig>
type TypedEvent = ProtocolEventOf<typeof generalsSpec>
export type GeneralsEventOf<Type extends TypedEvent['type']> = Extract<TypedEvent, { readonly type: Type }>
export type GeneralsHandlerResult = HandlerResult<ByzantineGeneralState>

export const getGeneralsRoundSchedule = ({ m, roundMs }: GeneralsConfig): RoundSchedule => ({
  startsAtMs: 50,
  roundMs,
  count: m + 1,
})

/** Returns the number of messages that OM(m) sends among n generals in each round: n − 1, (n − 1)(n − 2), … */
export function countOralMessagesByRound(n: number, m: number): readonly number[] {
  let product = 1
  return Array.from({ length: m + 1 }, (_, k) => (product *= Math.max(0, n - 1 - k)))
}

/** Returns the paper's notation for a signed order, such as `attack:n1:n3`. */
export const formatSignedOrder = ({ value, path }: RelayedBattleOrder): string => [value, ...path].join(':')
