import type { NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ProtocolConfigOf, HandlerResult, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

export type PaymentOrMarker =
  | { readonly type: 'payment'; readonly amount: number }
  /** The marker of the snapshot with id `count`. Separates a channel's pre-snapshot messages from later ones. */
  | { readonly type: 'marker'; readonly count: string; readonly starter: NodeId }

export type ChandyLamportMessage =
  /** A payment or snapshot marker. `nth` is its 0-based sequence number between this sender and receiver. */
  | (PaymentOrMarker & { readonly nth: number })
  /** Asks the sender to resend the sequence numbers from `nth` up to, but not including, `until`. */
  | { readonly type: 'missing'; readonly nth: number; readonly until: number }
  /** Reports the money that one bank recorded to the bank that started the snapshot. */
  | { readonly type: 'report'; readonly count: string; readonly sum: number }

/** One bank's part of a snapshot: its recorded balance and the state of its incoming channels. */
export interface BankLocalSnapshot {
  readonly id: string
  readonly starter: NodeId
  readonly recordedBalance: number
  /** The money in flight: payments received after the balance was recorded but before the sender's marker. */
  readonly channelState: number
  /** The banks whose snapshot marker has not arrived yet. Payments from them still count as in flight. */
  readonly openChannels: readonly NodeId[]
}

/** A snapshot that this bank initiated, with the sum of the reports so far. */
export interface GlobalSnapshotProgress {
  readonly id: string
  readonly client: NodeId
  readonly requestId: string
  readonly awaitedBanks: readonly NodeId[]
  readonly sum: number
}

export interface BankChannelMessage {
  readonly from: NodeId
  readonly nth: number
  readonly message: PaymentOrMarker
}

export interface ChandyLamportDisk {
  readonly balance: number
  /** Every message sent to each other bank, kept for retransmission. */
  readonly sent: Readonly<Record<NodeId, readonly PaymentOrMarker[]>>
  /** The number of messages delivered from each bank, which is also the next expected sequence number. */
  readonly delivered: Readonly<Record<NodeId, number>>
  /** Messages that arrived out of order and are waiting for earlier ones. */
  readonly buffered: readonly BankChannelMessage[]
  readonly localSnapshots: readonly BankLocalSnapshot[]
  readonly globalSnapshots: readonly GlobalSnapshotProgress[]
}

export interface ChandyLamportNodeState {
  readonly self: NodeId
  readonly others: readonly NodeId[]
  /** All mutable state. A bank persists every change before it sends any message. */
  readonly disk: ChandyLamportDisk
}

export const initChandyLamportNode = ({
  self,
  members,
  disk,
  config,
}: NodeBootInfo<ChandyLamportConfig>): ChandyLamportNodeState => ({
  self,
  others: members.filter((id) => id !== self),
  disk: (disk as ChandyLamportDisk | undefined) ?? {
    balance: config.startsWith,
    sent: {},
    delivered: {},
    buffered: [],
    localSnapshots: [],
    globalSnapshots: [],
  },
})

const paper = (section: string) => `Chandy & Lamport 1985, Distributed Snapshots, ${section}`

export const chandyLamportSpec = defineProtocolSpec({
  types: {} as { state: ChandyLamportNodeState; messages: ChandyLamportMessage },
  timers: [],
  settings: {
    startsWith: {
      kind: 'number',
      default: 100,
      min: 0,
      max: 1_000_000,
      step: 1,
      unit: 'euros',
      label: 'Initial balance per bank',
    },
  },
  safety: {
    markers: {
      title: 'Every bank sends a marker to all other banks as soon as it records its balance',
      why: 'The banks cannot tell which payments were in flight when the snapshot was taken.',
      source: paper('§3.2'),
    },
    'count-what-arrives': {
      title: 'After recording its balance, a bank records each incoming channel until a marker arrives on it',
      why: 'A payment in flight is in neither the sender’s nor the receiver’s recorded balance, so the snapshot misses it.',
      source: paper('§3.2'),
    },
    'in-order': {
      title: 'FIFO channels: messages between two banks are delivered in the order they were sent',
      why: 'A marker can overtake a payment, so the receiver stops recording the channel too early.',
      source: paper('§2'),
    },
  },
  sentences: {
    pays: '{node} deducts {amount} from its balance and sends the payment to {to}.',
    refuses: '{node}’s balance is only {balance}, so it rejects the payment of {amount}.',
    getsPaid: '{node} receives a payment of {amount} from {from}. Its balance is now {balance}.',
    countsArrival:
      '{node} has recorded its balance but has not yet received a marker from {from}, so it records the payment of {amount} as in flight.',
    begins: '{node} starts a snapshot. It records its balance of {balance} and sends a marker to the other banks.',
    isCounted:
      '{node} receives its first marker for this snapshot from {from}, so it records its balance of {balance}.',
    waits:
      'An earlier message from {from} has not arrived, so {node} buffers the new message and requests a retransmission.',
    finds: '{node} has every bank’s report, so the snapshot is complete. The total is {sum}.',
  },
})

export type ChandyLamportConfig = ProtocolConfigOf<typeof chandyLamportSpec>
type Event = ProtocolEventOf<typeof chandyLamportSpec>
export type ChandyLamportEventOf<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type ChandyLamportHandlerResult = HandlerResult<ChandyLamportNodeState>
