import type { NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'

interface Payment {
  readonly type: 'payment'
  readonly amount: number
}

/** The Chandy-Lamport marker for snapshot `count`. Separates a channel's pre-snapshot messages from later ones. */
interface Marker {
  readonly type: 'marker'
  readonly count: string
  readonly starter: NodeId
}

/** A message's sequence number on its channel, starting at 0. */
interface Sequenced {
  readonly nth: number
}

export type PaymentOrMarker = Payment | Marker

/** Asks the sender to resend the sequence numbers from `nth` up to, but not including, `until`. */
interface ResendRequest {
  readonly type: 'missing'
  readonly nth: number
  readonly until: number
}

/** The total of one bank's local snapshot, sent to the initiator. */
interface Report {
  readonly type: 'report'
  readonly count: string
  readonly sum: number
}

export type ChandyLamportMessage = (Payment & Sequenced) | (Marker & Sequenced) | ResendRequest | Report

/** One bank's part of a snapshot: its recorded balance and the state of its incoming channels. */
export interface BankLocalSnapshot {
  readonly id: string
  readonly starter: NodeId
  /** The bank's balance when it received its first marker or initiated the snapshot. */
  readonly recordedBalance: number
  /** The sum of the payments received after the balance was recorded, but before their channel's marker. */
  readonly channelState: number
  /** The senders whose marker has not arrived. Their channels are still being recorded. */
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

export interface OutOfOrderMessage {
  readonly from: NodeId
  readonly nth: number
  readonly message: PaymentOrMarker
}

export interface BankDisk {
  readonly balance: number
  /** Every message sent to each other bank, kept for retransmission. */
  readonly sent: Readonly<Record<NodeId, readonly PaymentOrMarker[]>>
  /** The number of messages delivered from each bank, which is also the next expected sequence number. */
  readonly delivered: Readonly<Record<NodeId, number>>
  /** Messages that arrived out of order and are waiting for earlier ones. */
  readonly buffered: readonly OutOfOrderMessage[]
  readonly localSnapshots: readonly BankLocalSnapshot[]
  readonly globalSnapshots: readonly GlobalSnapshotProgress[]
}

export interface BankNodeState {
  readonly self: NodeId
  readonly others: readonly NodeId[]
  /** All mutable state. A bank persists every change before it sends any message. */
  readonly disk: BankDisk
}

export const initBankNode = ({
  self,
  members,
  disk,
  config,
}: NodeBootInfo<ProtocolConfigOf<typeof chandyLamportSpec>>): BankNodeState => ({
  self,
  others: members.filter((id) => id !== self),
  disk: (disk as BankDisk | undefined) ?? {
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
  types: {} as { state: BankNodeState; messages: ChandyLamportMessage },
  timers: [],
  settings: {
    startsWith: {
      kind: 'number',
      default: 100,
      min: 0,
      max: 1_000_000,
      step: 1,
      unit: 'euros',
      label: 'Each bank begins with',
    },
  },
  safety: {
    markers: {
      title: 'A bank that is counted sends all others a marker at once',
      why: 'Nobody can tell which money was on its way when the banks were counted.',
      source: paper('§3.2'),
    },
    'count-what-arrives': {
      title: 'What was sent before the marker is counted where it arrives',
      why: 'Its sender no longer has it, and its receiver was counted before it came: nobody counts it.',
      source: paper('§3.2'),
    },
    'in-order': {
      title: 'Between two banks, what was sent first is taken first',
      why: 'A marker that overtakes a payment says that nothing more is on its way.',
      source: paper('§2'),
    },
  },
  sentences: {
    pays: '{node} was asked to pay {to} {amount}, so it takes {amount} from what it has, and sends it.',
    refuses: '{node} has only {balance}, so it does not pay {amount}.',
    getsPaid: '{from} has paid {node} {amount}, so {node} has {balance}.',
    countsArrival:
      '{node} has been counted, and {from} has not told it of the count yet, so the {amount} were on their way: {node} adds them to the count.',
    begins: '{node} is asked how much money there is. It writes down that it has {balance}, and tells the others.',
    isCounted: '{from} has told {node} of a count, so {node} writes down that it has {balance}.',
    waits:
      'Something that {from} sent earlier has not come yet, so {node} sets this aside, and asks for what is missing.',
    finds: 'All have told {node} what they found, so the count is over: {sum}.',
  },
})

type Event = ProtocolEventOf<typeof chandyLamportSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<BankNodeState>
