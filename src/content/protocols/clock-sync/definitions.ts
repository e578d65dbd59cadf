import type { Micros, NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolConfigOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

/** `origin` identifies a request, or a Berkeley round. It is the time of sending on the requester's monotonic clock. */
export type ClockSyncMessage = { readonly origin: Micros } & (
  | { readonly type: 'timeRequest' }
  /** `t3` is the sender's clock when it responds. NTP adds `t2`, its clock when the request arrived. */
  | { readonly type: 'time'; readonly t2?: Micros; readonly t3: Micros }
  | { readonly type: 'adjust'; readonly byUs: Micros }
)

/** One measurement of another node's clock. */
export interface ClockOffsetSample {
  readonly peer: NodeId
  readonly origin: Micros
  /** The round-trip time. In NTP it is δ, which excludes the server's processing time. */
  readonly delay: Micros
  /** The peer's clock minus this node's clock when the response arrived: θ in NTP. */
  readonly offset: Micros
  /** The peer's clock minus this node's monotonic clock. Later corrections of this node's clock do not change it. */
  readonly offsetFromMono: Micros
}

/** A request that is answered after the processing time. The times are on the monotonic clock. */
interface PendingTimeRequest {
  readonly from: NodeId
  readonly origin: Micros
  readonly receivedAt: Micros
}

/** The result of a Berkeley round. The offsets are relative to the coordinator's clock before its adjustment. */
interface BerkeleyAverage {
  readonly average: Micros
  readonly clocks: readonly { readonly node: NodeId; readonly offset: Micros; readonly isUsed: boolean }[]
}

export interface ClockSyncState {
  readonly self: NodeId
  /** The first node is the time server, or the coordinator in Berkeley. */
  readonly members: readonly NodeId[]
  readonly algorithm: 'cristian' | 'ntp' | 'berkeley'
  /** The origin of the latest request that this node sent, or that a Berkeley member received. */
  readonly origin: Micros | null
  readonly pending: readonly PendingTimeRequest[]
  /** The latest sample in Cristian's algorithm, the last eight in NTP, and those of the latest round in Berkeley. */
  readonly samples: readonly ClockOffsetSample[]
  /** The sample by which a client last set its clock, and the error bound at that time. */
  readonly estimate: { readonly sample: ClockOffsetSample; readonly bound: Micros } | null
  readonly result: BerkeleyAverage | null
  /** The latest correction. `until` is the time on the monotonic clock at which it is complete. */
  readonly correction: { readonly byUs: Micros; readonly until: Micros } | null
}

export const initClockSyncNode = ({ self, members, config }: NodeBootInfo<ClockSyncConfig>): ClockSyncState => ({
  self,
  members,
  algorithm: config.algorithm,
  origin: null,
  pending: [],
  samples: [],
  estimate: null,
  result: null,
  correction: null,
})

export const clockSyncSpec = defineProtocolSpec({
  types: {} as { state: ClockSyncState; messages: ClockSyncMessage },
  timers: ['poll', 'processing', 'round'],
  settings: {
    algorithm: {
      kind: 'choice',
      default: 'cristian',
      choices: ['cristian', 'ntp', 'berkeley'],
      choiceLabels: { cristian: 'Cristian', ntp: 'NTP', berkeley: 'Berkeley' },
      isFixed: true,
      label: 'Algorithm',
      help: 'The first node is the time server, or the coordinator in the Berkeley algorithm.',
    },
    pollMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 3_600_000,
      unit: 'ms',
      isFixed: true,
      label: 'Poll interval',
      help: 'The time between synchronizations. With 0, a node synchronizes only when you tell it to.',
    },
    processingMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 60_000,
      unit: 'ms',
      label: 'Processing time',
      help: 'The time between receiving a request and responding. It is t3 − t2 in NTP, the only algorithm that subtracts it from the round trip.',
    },
    minDelayMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 60_000,
      unit: 'ms',
      label: 'Known minimum delay',
      help: 'The nodes assume that a message takes at least this long, and subtract it from their error bound.',
    },
    minDelays: {
      kind: 'choice',
      default: 'equal',
      choices: ['equal', 'different'],
      only: { algorithm: ['cristian'] },
      label: 'Minimum delays of request and response',
      help: 'If they differ, the known minimum delay is the request’s (min1), and the response has its own (min2).',
    },
    minResponseDelayMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 60_000,
      unit: 'ms',
      only: { algorithm: ['cristian'], minDelays: ['different'] },
      label: 'Known minimum delay of a response',
      help: 'The client sets its clock to t + (RTT + min2 − min1)/2. The error is at most (RTT − min1 − min2)/2.',
    },
    maxDriftPpm: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 100_000,
      unit: 'ppm',
      isFixed: true,
      label: 'Known maximum drift',
      help: 'The nodes assume that no clock drifts faster than this. Their error bound grows by about twice this rate.',
    },
    correction: {
      kind: 'choice',
      default: 'step',
      choices: ['step', 'slew'],
      label: 'Clock correction',
      help: 'A step takes effect at once, but can set the clock back. A slew changes the clock’s rate until the error is gone.',
    },
    slewPpm: {
      kind: 'number',
      default: 500,
      min: 1,
      max: 500_000,
      unit: 'ppm',
      only: { correction: ['slew'] },
      label: 'Slew rate',
      help: 'At 500 ppm, a correction of 100 ms takes 200 s.',
    },
    toleranceMs: {
      kind: 'number',
      default: 100,
      min: 0,
      max: 86_400_000,
      unit: 'ms',
      only: { algorithm: ['berkeley'] },
      label: 'Tolerance',
      help: 'A clock that differs by more than this is an outlier. It is left out of the average, but is still adjusted.',
    },
    toleranceFrom: {
      kind: 'choice',
      default: 'group',
      choices: ['group', 'coordinator'],
      choiceLabels: { group: 'each other', coordinator: 'the coordinator' },
      only: { algorithm: ['berkeley'] },
      label: 'Clocks are compared with',
      help: 'The paper averages the largest group of clocks that are within the tolerance of each other. Some courses compare each clock with the coordinator’s, which fails if that clock is the faulty one.',
    },
    timeoutMs: {
      kind: 'number',
      default: 1000,
      min: 1,
      max: 600_000,
      unit: 'ms',
      only: { algorithm: ['berkeley'] },
      label: 'Response timeout',
      help: 'After this time, the coordinator averages the clocks of the nodes that have responded.',
    },
  },
  safety: {
    'half-round-trip': {
      title: 'Add half the round-trip time to the time in a response',
      why: 'The time in a response is out of date when it arrives, so the estimate is behind by the response’s delay.',
      source: 'Cristian 1989, Probabilistic clock synchronization',
      only: { algorithm: ['cristian', 'berkeley'] },
    },
    'best-sample': {
      title: 'Clock filter: of the last eight samples, use the one with the least delay',
      why: 'One delayed message moves an accurate clock by half of that delay.',
      source: 'RFC 5905, §10',
      only: { algorithm: ['ntp'] },
    },
    'discard-outliers': {
      title: 'Fault-tolerant average: leave out the clocks that are beyond the tolerance',
      why: 'One faulty clock moves the average, and with it every other clock, arbitrarily far.',
      source: 'Gusella & Zatti 1989, The accuracy of the clock synchronization achieved by TEMPO',
      only: { algorithm: ['berkeley'] },
    },
  },
  sentences: {
    requests: '{node} asks {server} for the time. Its own clock reads {clock}.',
    polls: '{node} starts a round and asks every other node for the time.',
    responds: '{node} responds to {to} with the time on its clock, {clock}.',
    measures:
      '{node} receives the time {time} from {from} after a round trip of {rtt} ms. It estimates that {from}’s clock now reads {estimate}, an offset of {offset} ms.',
    shiftsT1: '{node} has corrected its clock since it sent this request, so it shifts t1 by the same amount.',
    measuresNtp:
      '{node} has the clock readings t1 = {t1}, t2 = {t2}, t3 = {t3} and t4 = {t4}. They give the delay δ = {delay} ms and the offset θ = {offset} ms.',
    keepsSample:
      'An earlier sample has a lower delay ({best} ms instead of {delay} ms), so {node} uses that sample for its clock.',
    keepsOutdatedSample:
      'The newest sample contradicts an earlier one, so the server’s clock has probably jumped. But the earlier sample has a lower delay ({best} ms instead of {delay} ms), so {node} keeps using it for now.',
    usesWorseSample:
      '{node} uses the newest sample, with a delay of {delay} ms, although it has one with a delay of only {best} ms.',
    corrects: '{node} {action}. It claims an error of at most {bound} ms.',
    discards:
      '{outlier}’s clock (offset {offset} ms) is more than {tolerance} ms from a clock that {node} averages, so it is left out as an outlier.',
    timesOut: '{node} has no response from {missing}, so it continues with the other clocks.',
    averages: '{node} averages the offsets {offsets} and gets {average} ms. It {action}.',
    adjusts: '{node} receives the adjustment {by} ms and {action}.',
    ignoresOld: '{node} ignores a message from {from}, because it is a duplicate or has arrived too late.',
    isBusy: '{node} is still waiting for responses, so it does not start another round.',
    isServer: '{node} is the time server, so it has no other clock to synchronize with.',
    isMember: 'Only the coordinator, {coordinator}, can start a round, so {node} does nothing.',
  },
})

export type ClockSyncConfig = ProtocolConfigOf<typeof clockSyncSpec>
export type ClockSyncEvent = ProtocolEventOf<typeof clockSyncSpec>
export type ClockSyncEventOf<Type extends ClockSyncEvent['type']> = Extract<ClockSyncEvent, { readonly type: Type }>
export type ClockSyncHandlerResult = HandlerResult<ClockSyncState>
