import { emptyChunkedList } from '../../../core/engine/chunked-list.ts'
import type { ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { NodeBootInfo, Micros, NodeId, Value } from '../../../core/engine/protocol.ts'
import { hashId } from '../../../core/engine/random.ts'
import type { ClientResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'

/** A one-way message in a stream. The sender does not wait for a response. */
export interface StreamDataMessage {
  readonly type: 'data'
  /** The id that the acknowledgement refers to. */
  readonly id: string
  /** The 1-based sequence number between this sender and receiver. Omitted if the `numbers` rule is off. */
  readonly n?: number
  readonly value: Value
}

interface Ack {
  readonly type: 'ack'
  readonly id: string
}

/** A request to charge an account. The client waits for the response. */
export interface ChargeRequest {
  readonly type: 'charge'
  /** The id that the response refers to. */
  readonly id: string
  readonly account: string
  readonly amount: number
  /** The idempotency key, which is the same in every retry. Omitted if the `keys` rule is off. */
  readonly key?: string
  /** The sender's signature over the other fields. Omitted if requests are not signed. */
  readonly seal?: number
}

export type DeliveryProtocolMessage = StreamDataMessage | Ack | ChargeRequest | ClientResponseMessage

/** A delivered message or an applied charge. An operation that takes effect twice has two entries. */
export interface AppliedMessageOrCharge {
  /** The operation's id. */
  readonly id: string
  readonly from: NodeId
  readonly kind: 'message' | 'charge'
  /** The charged account, or `''` for a message. */
  readonly key: string
  readonly value: Value
  /** The message's sequence number, if it has one. */
  readonly n?: number
}

/** A receiver's state for the numbered messages from one sender. */
export interface ReceiverStreamState {
  readonly highest: number
  /** The sequence numbers below `highest` that have not arrived. They may be lost or only late. */
  readonly missing: readonly number[]
  /** The out-of-order messages that wait for a missing one, sorted by sequence number. */
  readonly buffered: readonly AppliedMessageOrCharge[]
}

/** The stored response for an idempotency key. */
export interface IdempotencyRecord {
  readonly key: string
  readonly balance: number
  readonly storedAt: Micros
}

/** A request whose idempotency key is stored but whose charge has not been applied yet. */
export interface UnappliedCharge {
  readonly from: NodeId
  readonly message: ChargeRequest
  readonly startedAt: Micros
}

export interface DeliveryServerDisk {
  readonly effects: ChunkedList<AppliedMessageOrCharge>
  readonly streams: Readonly<Record<NodeId, ReceiverStreamState>>
  /** The total amount charged to each account. */
  readonly charged: Readonly<Record<string, number>>
  readonly keys: readonly IdempotencyRecord[]
}

export interface DeliveryServerState {
  readonly self: NodeId
  readonly disk: DeliveryServerDisk
  /** The known idempotency keys. They are also on disk, unless they are recorded after the charge. */
  readonly keys: readonly IdempotencyRecord[]
  /** The unapplied charges, in order of arrival. */
  readonly pendingCharges: readonly UnappliedCharge[]
  /** The in-memory count of charges, or `null` before counting starts. */
  readonly liveCount: number | null
  /** The number of acknowledgements sent. */
  readonly transmissions: number
}

const EMPTY_SERVER_DISK: DeliveryServerDisk = { effects: emptyChunkedList(), streams: {}, charged: {}, keys: [] }

export function initDeliveryServer({ self, disk: stored }: NodeBootInfo<never>): DeliveryServerState {
  const disk = (stored as DeliveryServerDisk | undefined) ?? EMPTY_SERVER_DISK
  return { self, disk, keys: disk.keys, pendingCharges: [], liveCount: null, transmissions: 0 }
}

export interface OutgoingStreamMessage {
  readonly id: string
  readonly to: NodeId
  readonly n: number
  readonly value: Value
}

export interface UnackedMessage extends OutgoingStreamMessage {
  readonly sentAt: Micros
}

export interface UnansweredChargeRequest {
  readonly id: string
  readonly to: NodeId
  readonly account: string
  readonly amount: number
  readonly sentAt: Micros
  readonly retriesLeft: number
}

/** A client's durable state. Without it, a restarted client would retry under a different idempotency key. */
interface ClientDisk {
  readonly sent: ChunkedList<OutgoingStreamMessage>
  /** The last sequence number sent to each receiver. */
  readonly lastSeq: Readonly<Record<NodeId, number>>
  /** The unacknowledged messages, earliest retransmission first. Empty if acknowledgements are off. */
  readonly unacked: readonly UnackedMessage[]
  readonly pending: UnansweredChargeRequest | null
}

export interface DeliveryClientState {
  readonly self: NodeId
  readonly servers: readonly NodeId[]
  readonly disk: ClientDisk
  /** The number of stream messages sent, including retransmissions. */
  readonly transmissions: number
}

const EMPTY_CLIENT_DISK: ClientDisk = { sent: emptyChunkedList(), lastSeq: {}, unacked: [], pending: null }

export const initDeliveryClient = ({ self, members, disk }: NodeBootInfo<never>): DeliveryClientState => ({
  self,
  servers: members,
  disk: (disk as ClientDisk | undefined) ?? EMPTY_CLIENT_DISK,
  transmissions: 0,
})

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const DAY_MS = 86_400_000

export const messageDeliverySpec = defineProtocolSpec({
  types: {} as { state: DeliveryServerState; messages: DeliveryProtocolMessage },
  timers: ['resend', 'answer', 'charge', 'recount'],
  settings: {
    acks: {
      kind: 'flag',
      default: false,
      label: 'The receiver acknowledges, and the sender repeats what stays unacknowledged',
      costs: 'A second message for each one, and a sender that keeps each until it is acknowledged.',
    },
    resendMs: {
      ...duration,
      default: 100,
      label: 'The sender repeats a message without an acknowledgement after',
      costs: 'Shorter than a round trip: it repeats what has arrived. Longer: a loss is mended later.',
    },
    early: {
      kind: 'choice',
      default: 'show',
      choices: ['show', 'wait'],
      label: 'A message that overtakes an earlier one is (show) shown at once, (wait) kept until that one has come',
      costs: 'wait: one lost message delays all that come after it.',
    },
    clientTimeoutMs: {
      ...duration,
      default: 1000,
      label: 'Time that a client waits for an answer',
      costs: 'Shorter: it doubts requests that were only slow. Longer: it is stuck for longer.',
    },
    clientRetries: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 10,
      step: 1,
      label: 'Times that a client asks the same server again',
      costs: 'A server that does not recognise a retry does the work twice.',
    },
    keepKeyMs: {
      kind: 'number',
      default: DAY_MS,
      min: 1,
      max: 30 * DAY_MS,
      unit: 'ms',
      label: 'A server remembers a key for',
      costs: 'Longer: more rows. Shorter: a late repetition is taken for a new request.',
    },
    keyComes: {
      kind: 'choice',
      default: 'after',
      choices: ['after', 'before'],
      label:
        'Where the key is not stored with the charge, it comes (after) after it, and only into memory, (before) half a second before it, onto the disk',
      costs: 'after: a crash in between can charge twice. before: it may never charge, yet the client is told OK.',
    },
    recountEveryMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: DAY_MS,
      unit: 'ms',
      label: 'A server counts charges in memory as they come, and again from its disk every (0: it does not count)',
      costs: 'Longer: what a crash has taken out of the quick count is missing for longer. Shorter: more work.',
    },
    signed: {
      kind: 'flag',
      default: false,
      label: 'Requests are signed, and one that was changed on its way is ignored',
      costs: 'Both sides must share a secret first.',
    },
    openingBalance: {
      kind: 'number',
      default: 1000,
      min: 0,
      max: 1_000_000,
      label: 'Opening balance of each account',
    },
  },
  safety: {
    numbers: {
      title: 'Messages are numbered',
      why: 'What was lost leaves no trace: the receiver’s screen looks complete.',
      source: 'RFC 9293, Transmission Control Protocol, 2022, §3.4',
    },
    keys: {
      title: 'A request carries an idempotency key, and is done once for each key',
      why: 'A request that is repeated because its answer was lost is done twice.',
      source: 'Helland 2012, Idempotence Is Not a Medical Condition',
    },
    'key-with-charge': {
      title: 'The key is stored in the same step as what was done',
      why: 'A server that crashes in between keeps one without the other: the request may be done twice, or never.',
      source: 'Helland 2012, Idempotence Is Not a Medical Condition',
    },
  },
  sentences: {
    sent: '{node} is asked to send {what} to {to}, so it does.',
    resent: 'No acknowledgement of {what} has come for {waitedMs} ms, so {node} sends it to {to} again.',
    acknowledged: '{from} has acknowledged {what}, so {node} need not send it again.',
    shown: '{what} has come from {from}, so {node} shows it.',
    gapSeen: '{what} has come, but {missing} has not, so {node} knows that something is missing: lost or late.',
    heldBack: '{what} has come before what was sent earlier, so {node} keeps it until {missing} has come.',
    gapFilled: '{what} has come late, so {node} shows {shown}.',
    repetition: '{what} has come from {from} again, and {node} has it already, so it is not shown twice.',

    charged: 'A request from {from} has come, so {node} takes {amount} from {account}: {balance} is left.',
    forged: 'The request from {from} does not match its signature: it was changed on its way, so {node} ignores it.',
    recognised: '{node} knows the key of this request from {from}, so it gives the same answer and takes nothing.',
    keyFirst: 'A request from {from} has come, so {node} stores its key; taking {amount} from {account} comes next.',
    stillAtIt:
      'The request from {from} has come again, but {node} is still working on it, so it does not begin a second time.',
    takenForDone:
      '{node} knows the key of this request from {from}, so it believes that the charge was made: it says OK and takes nothing.',
    recounted: '{node} counts the charges on its disk: {charges}. In memory it had {live}.',
    keyExpired: 'A key is older than {keptMs} ms, so {node} forgets it.',
    askedAgain: '{node} has no answer from {to} after {waitedMs} ms, so it asks for the same again.',
    gaveUp:
      '{node} has no answer from {to} after {waitedMs} ms, so it gives up and cannot tell whether it was done: the outcome is unknown.',
    resumed: '{node} finds on its disk a request without an answer, so it asks {to} again, under the same key.',
  },
})

export type Config = ProtocolConfigOf<typeof messageDeliverySpec>
export type Event = ProtocolEventOf<typeof messageDeliverySpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<DeliveryServerState>
export type DeliveryClientDecision = DecisionOf<DeliveryClientState>

/** Returns a hash of the request's fields, which stands in for a signature. */
export const signCharge = ({ id, account, amount, key = '' }: Omit<ChargeRequest, 'type' | 'seal'>): number =>
  hashId([id, account, amount, key].join())

export const formatPayload = (value: Value): string =>
  Array.isArray(value) ? value.map(formatPayload).join(',') : String(value)

/** Formats a list as `a`, `a and b` or `a, b and c`. */
export const joinWithAnd = (items: readonly string[]): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`

/** Formats sequence numbers as `number 2` or `numbers 2 and 3`. */
export const formatSeqNumbers = (list: readonly number[]): string =>
  `number${list.length === 1 ? '' : 's'} ${joinWithAnd(list.map(String))}`
