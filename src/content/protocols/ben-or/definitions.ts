import { createKeyedRng } from '../../../core/engine/keyed-rng.ts'
import type { NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { parseConsensusInputs } from '../../../core/protocol-kit/consensus-invariants-and-inputs.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolConfigOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

export type BenOrBit = 0 | 1
export type BenOrValue = BenOrBit | '?'

export type BenOrMessage =
  | { readonly type: 'report'; readonly round: number; readonly value: BenOrValue }
  | { readonly type: 'propose'; readonly round: number; readonly value: BenOrValue }

export type ReceivedBenOrMessage = BenOrMessage & { readonly from: NodeId }

export interface BenOrState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  /** The run's seed, from which all coins are drawn. */
  readonly seed: number
  readonly input: BenOrBit
  /** The variable x. */
  readonly estimate: BenOrBit
  /** 0 until the node starts. */
  readonly round: number
  /** The type of message that the node is counting, or null if it takes no part. */
  readonly awaits: BenOrMessage['type'] | null
  /** The messages of the current phase and of later phases. The node's own message comes first. */
  readonly received: readonly ReceivedBenOrMessage[]
  readonly decision: { readonly value: BenOrBit; readonly round: number } | null
  /** The estimates with which the node began its last few rounds. Only the state table uses them. */
  readonly recentEstimates: readonly BenOrBit[]
  readonly hasCrashed: boolean
}

/** Returns all inputs. By default, the largest possible minority has 0. */
export function getBenOrInputs({ inputs }: Pick<BenOrConfig, 'inputs'>, servers: number): readonly BenOrBit[] {
  const typed = parseConsensusInputs(inputs)
  return Array.from({ length: servers }, (_, i) => ((typed[i] ?? i >= (servers - 1) >> 1) ? 1 : 0))
}

export function initBenOrNode({ self, members, config, run, previousContext }: NodeBootInfo<BenOrConfig>): BenOrState {
  const input = getBenOrInputs(config, members.length)[members.indexOf(self)] ?? 0
  return {
    self,
    members,
    seed: run.seed >>> 0,
    input,
    estimate: input,
    round: 0,
    awaits: null,
    received: [],
    decision: null,
    recentEstimates: [],
    hasCrashed: previousContext !== undefined,
  }
}

/** Returns the coin of `node` at the end of `round`. It does not depend on the schedule, so undo cannot change it. */
export const getBenOrCoin = (seed: number, node: NodeId, round: number, { coin }: BenOrConfig): BenOrBit =>
  coin !== 'fixed' && createKeyedRng(seed).chance(`coin/${coin === 'shared' ? '' : node}/${round}`, 0.5) ? 1 : 0

/** Numbers the phases of all rounds consecutively. The reports of round 1 are phase 0. */
export const getBenOrPhaseIndex = ({ type, round }: Pick<BenOrMessage, 'type' | 'round'>): number =>
  2 * (round - 1) + Number(type === 'propose')

export const getBenOrQuorumSize = (servers: number, { f, rules }: BenOrConfig): number =>
  rules['wait-for-n-minus-f'] ? servers - f : servers

/** Returns the stored messages of one phase, by default the node's current phase. */
export const getBenOrPhaseMessages = (
  node: BenOrState,
  { type, round }: { readonly type: string | null; readonly round: number } = { type: node.awaits, round: node.round },
): readonly ReceivedBenOrMessage[] => node.received.filter((other) => other.type === type && other.round === round)

/** Returns true if the node will never count this message: its phase is over or has enough messages, or it is a copy. */
export function isBenOrMessageUnneeded(node: BenOrState, message: ReceivedBenOrMessage, config: BenOrConfig): boolean {
  if (node.awaits === null) return node.round > 0 || node.hasCrashed
  if (getBenOrPhaseIndex(message) < getBenOrPhaseIndex({ type: node.awaits, round: node.round })) return true
  const senders = getBenOrPhaseMessages(node, message).flatMap(({ from }) => (from === node.self ? [] : from))
  return senders.includes(message.from) || senders.length + 1 >= getBenOrQuorumSize(node.members.length, config)
}

export const formatBenOrMessage = ({ type, round, value }: BenOrMessage): string =>
  `${type.toUpperCase()}(${round}, ${value})`

export const benOrSpec = defineProtocolSpec({
  types: {} as { state: BenOrState; messages: BenOrMessage },
  timers: [],
  settings: {
    coin: {
      kind: 'choice',
      default: 'local',
      choices: ['fixed', 'local', 'shared'],
      choiceLabels: { fixed: 'always 0', local: 'random, one per node', shared: 'random, shared' },
      label: 'Coin',
      help: 'A coin that always gives 0 makes the protocol deterministic, so the FLP theorem applies. A shared coin gives all nodes the same bit in a round.',
    },
    inputs: {
      kind: 'text',
      default: '',
      isFixed: true,
      example: '0 1 1',
      label: 'Inputs',
      help: 'One bit per node. By default, the largest possible minority has 0 and the others have 1.',
    },
    f: {
      kind: 'number',
      default: 1,
      min: 0,
      max: 10,
      step: 1,
      isFixed: true,
      label: 'Tolerated crashes (f)',
      help: 'A node waits for n − f messages in each phase. The algorithm needs n > 2f.',
    },
    scheduler: {
      kind: 'choice',
      default: 'random',
      choices: ['random', 'splitting'],
      label: 'Scheduler',
      help: 'The random scheduler uses the network’s delays. The splitting scheduler replaces them, so that each node counts as even a mix of 0s and 1s as possible. To be the scheduler yourself, use manual delivery.',
    },
  },
  safety: {
    'majority-to-propose': {
      title: 'Propose a value only if a majority reported it',
      why: 'Otherwise a node proposes the most frequent value that it counted, and one round can have proposals of both 0 and 1.',
      source: 'Ben-Or 1983',
    },
    'f-plus-one-to-decide': {
      title: 'Decide only on f + 1 proposals',
      why: 'Otherwise a node decides on one proposal. The other nodes can miss that proposal and decide the other value.',
      source: 'Ben-Or 1983',
    },
    'adopt-proposed-value': {
      title: 'Adopt a proposed value',
      why: 'Otherwise a node takes its coin although another node may have decided, and the coins can lead to the other value.',
      source: 'Ben-Or 1983',
    },
    'wait-for-n-minus-f': {
      title: 'Wait for only n − f messages',
      why: 'Otherwise a node waits for all n nodes. The order of the messages then no longer matters, but one crash can block all nodes forever.',
      source: 'Fischer, Lynch and Paterson 1985',
    },
  },
  sentences: {
    reports: '{node} begins round {round} and reports its estimate, {value}.',
    counts: '{node} counts {message} from {from}. It has {count} of the {quorum} messages that it needs.',
    keepsForLater: '{node} has not reached the phase of {message} from {from}, so it keeps the message for later.',
    ignoresMessage: '{node} no longer needs {message} from {from}.',
    proposesValue:
      '{node} has the reports {values}. A majority of the {n} nodes reported {value}, so it proposes {value}.',
    proposesWithoutMajority:
      '{node} has the reports {values}. No value has a majority, but it proposes {value} anyway.',
    proposesNothing: '{node} has the reports {values}. No value has a majority of the {n} nodes, so it proposes “?”.',
    decides: '{node} has the proposals {values}, so it decides {value} in round {round}.',
    adopts:
      '{node} has the proposals {values}. It adopts {value}, but it would need {needed} such proposals to decide.',
    takesFixedCoin: '{node} has the proposals {values}, so it takes its coin, which always gives 0.',
    flipsCoin: '{node} has the proposals {values}, so it flips its coin and gets {value}.',
    halts: '{node} has decided and has sent its messages for one more round, so it halts.',
    staysOut: '{node} lost its state in the crash, so it takes no further part.',
  },
})

export type BenOrConfig = ProtocolConfigOf<typeof benOrSpec>
export type BenOrEvent = ProtocolEventOf<typeof benOrSpec>
export type BenOrMessageEvent = Extract<BenOrEvent, { readonly type: BenOrMessage['type'] }>
export type BenOrHandlerResult = HandlerResult<BenOrState>
