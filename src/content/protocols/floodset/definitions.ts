import type { NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import type { RoundSchedule } from '../../../core/engine/system-model.ts'
import { parseConsensusInputs } from '../../../core/protocol-kit/consensus-invariants-and-inputs.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolConfigOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

export interface FloodSetMessage {
  readonly type: 'values'
  readonly round: number
  readonly values: readonly number[]
}

export interface FloodSetState {
  readonly self: NodeId
  readonly others: readonly NodeId[]
  readonly input: number
  /** The set W, in ascending order. */
  readonly known: readonly number[]
  /** 0 before the first round. */
  readonly round: number
  /** Messages that arrived before their round began on this node's clock. */
  readonly early: readonly FloodSetMessage[]
  readonly decision: number | null
  /** W at the end of each finished round. Only the state table uses it, also after a crash. */
  readonly history: readonly (readonly number[])[]
  /** True for the first node with the smallest input, which is slow while the rule `synchronous-rounds` is off. */
  readonly canBeSlow: boolean
  readonly hasCrashed: boolean
}

export function initFloodSetNode({
  self,
  members,
  config,
  previousContext,
}: NodeBootInfo<FloodSetConfig>): FloodSetState {
  const typed = parseConsensusInputs(config.inputs)
  const inputs = members.map((_, i) => typed[i] ?? Math.min(i, 1))
  const input = inputs[members.indexOf(self)] ?? 0
  return {
    self,
    others: members.filter((id) => id !== self),
    input,
    known: [input],
    round: 0,
    early: [],
    decision: null,
    history: (previousContext as FloodSetState | undefined)?.history ?? [],
    canBeSlow: self === members[inputs.indexOf(Math.min(...inputs))],
    hasCrashed: previousContext !== undefined,
  }
}

export const getFloodSetRoundSchedule = ({ f, rounds, roundMs, rules }: FloodSetConfig): RoundSchedule => ({
  startsAtMs: roundMs / 2,
  roundMs,
  count: Math.ceil(rounds) || (rules['f-plus-one-rounds'] ? f + 1 : Math.max(1, f)),
})

export const formatFloodSetValues = (values: readonly number[]): string => `{${values.join(', ')}}`

export const floodSetSpec = defineProtocolSpec({
  types: {} as { state: FloodSetState; messages: FloodSetMessage },
  timers: ['round'],
  settings: {
    inputs: {
      kind: 'text',
      default: '',
      isFixed: true,
      example: '0 1 1 1',
      label: 'Inputs',
      help: 'One number from 0 to 99 per node. By default, the first node has 0 and the others have 1.',
    },
    f: {
      kind: 'number',
      default: 2,
      min: 0,
      max: 10,
      step: 1,
      isFixed: true,
      label: 'Tolerated crashes (f)',
      help: 'With f + 1 rounds, at least one round has no crash. After that round, all running nodes have the same W.',
    },
    rounds: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 12,
      step: 1,
      isFixed: true,
      label: 'Number of rounds',
      help: '0 is automatic: f + 1 rounds, or f rounds while the rule “Run f + 1 rounds” is off.',
    },
    roundMs: {
      kind: 'number',
      default: 20,
      min: 1,
      max: 10_000,
      step: 1,
      unit: 'ms',
      isFixed: true,
      label: 'Round length',
      help: 'It must be at least the longest message delay. A message that arrives after its round is discarded.',
    },
  },
  safety: {
    'f-plus-one-rounds': {
      title: 'Run f + 1 rounds',
      why: 'With only f rounds, a crash in every round can pass a value along a chain of nodes, so that only some survivors receive it.',
      source: 'Lynch 1996, §6.2',
    },
    'synchronous-rounds': {
      title: 'Messages arrive within their round',
      why: 'Otherwise the node with the smallest input is slow, and its messages miss their round. It can then decide differently without any crash.',
      source: 'Lynch 1996, §6.2',
    },
  },
  sentences: {
    floods: 'Round {round} begins, and {node} sends W = {known} to all other nodes.',
    floodsSlowly:
      'Round {round} begins. {node} sends W = {known}, but it is so slow that the messages will miss the round.',
    learns: '{node} receives {values} from {from}, so its W grows to {known}.',
    learnsNothing: '{node} receives {values} from {from}, which adds nothing to its W.',
    keepsForLater: 'Round {round} has not begun at {node}, so it keeps the message from {from} for later.',
    discardsLate: 'Round {round} is over at {node}, so it discards {values} from {from}.',
    decides: 'Round {round} was the last. {node} has W = {known} and decides its minimum, {value}.',
    staysOut: '{node} lost its state in the crash, so it takes no further part.',
  },
})

export type FloodSetConfig = ProtocolConfigOf<typeof floodSetSpec>
export type FloodSetEvent = ProtocolEventOf<typeof floodSetSpec>
export type FloodSetMessageEvent = Extract<FloodSetEvent, { readonly type: 'values' }>
export type FloodSetHandlerResult = HandlerResult<FloodSetState>
