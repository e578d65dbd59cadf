import { emptyChunkedList } from '../../../core/engine/chunked-list.ts'
import type { ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { BootInfo, Micros, NodeId, Value } from '../../../core/engine/protocol.ts'
import { hashId } from '../../../core/engine/random.ts'
import type { ResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

// ---------------------------------------------------------------- what is said

/** One of a stream: nobody waits for an answer to it. */
export interface Data {
  readonly type: 'data'
  /** Names it in an acknowledgement. */
  readonly id: string
  /** Its place in the stream from this sender to this receiver, counted from 1. Left out where messages are not numbered. */
  readonly n?: number
  readonly value: Value
}

interface Ack {
  readonly type: 'ack'
  readonly id: string
}

/** Somebody waits for the answer. */
export interface Charge {
  readonly type: 'charge'
  /** Names it in its answer. */
  readonly id: string
  readonly account: string
  readonly amount: number
  /** The same in every repetition. Left out where requests bear none. */
  readonly key?: string
  /** Made of all the rest by its sender, who alone can. Left out where requests are not signed. */
  readonly seal?: number
}

export type ChannelMessage = Data | Ack | Charge | ResponseMessage

// ---------------------------------------------------------------- what a server knows

/** Something that a message has brought about, once for each time that it has. */
export interface Effect {
  /** The operation's id. */
  readonly id: string
  readonly from: NodeId
  readonly does: 'message' | 'charge'
  /** The account that was charged; '' for a message. */
  readonly key: string
  readonly value: Value
  /** A message's number, if it bears one. */
  readonly n?: number
}

/** What a receiver knows of one sender's numbered messages. */
export interface Stream {
  readonly highest: number
  /** Numbers below `highest` that have not come so far. Lost or late: nobody here can tell. */
  readonly missing: readonly number[]
  /** What has come and waits for what is missing, by rising numbers. */
  readonly held: readonly Effect[]
}

/** The answer that belongs to a key. */
export interface KeptKey {
  readonly key: string
  readonly balance: number
  readonly since: Micros
}

/** A request whose key is stored, and whose charge is still to come. */
export interface Begun {
  readonly from: NodeId
  readonly message: Charge
  readonly since: Micros
}

/** What survives a crash. */
export interface ServerDisk {
  readonly effects: ChunkedList<Effect>
  readonly streams: Readonly<Record<NodeId, Stream>>
  /** By account, what has been taken from it. */
  readonly charged: Readonly<Record<string, number>>
  readonly keys: readonly KeptKey[]
}

export interface Server {
  readonly self: NodeId
  readonly disk: ServerDisk
  /** The keys that it recognises; on disk too, unless they come after the charge. */
  readonly keys: readonly KeptKey[]
  /** In the order in which they came. */
  readonly begun: readonly Begun[]
  /** Charges as it has counted them in memory; null: it has not begun to. */
  readonly live: number | null
  /** Acknowledgements that it has put on the wire. */
  readonly transmissions: number
}

const NEW_DISK: ServerDisk = { effects: emptyChunkedList(), streams: {}, charged: {}, keys: [] }

export function boot({ self, disk: left }: BootInfo<never>): Server {
  const disk = (left as ServerDisk | undefined) ?? NEW_DISK
  return { self, disk, keys: disk.keys, begun: [], live: null, transmissions: 0 }
}

// ---------------------------------------------------------------- what a client knows

/** A message of a stream, as its sender keeps it. */
export interface Outgoing {
  readonly id: string
  readonly to: NodeId
  readonly n: number
  readonly value: Value
}

/** Not acknowledged yet. */
export interface Unacked extends Outgoing {
  readonly sentAt: Micros
}

/** A request without an answer. */
export interface Pending {
  readonly id: string
  readonly to: NodeId
  readonly account: string
  readonly amount: number
  readonly askedAt: Micros
  readonly retriesLeft: number
}

/** What survives a crash: a client that forgot what it had asked would ask under another key. */
interface ClientDisk {
  readonly sent: ChunkedList<Outgoing>
  /** By receiver, how many messages it was sent. */
  readonly numbers: Readonly<Record<NodeId, number>>
  /** Whose time is up first comes first. Empty where nobody acknowledges. */
  readonly unacked: readonly Unacked[]
  readonly pending: Pending | null
}

export interface Client {
  readonly self: NodeId
  readonly servers: readonly NodeId[]
  readonly disk: ClientDisk
  /** Messages of streams that it has put on the wire, repetitions too. */
  readonly transmissions: number
}

const NEW_CLIENT: ClientDisk = { sent: emptyChunkedList(), numbers: {}, unacked: [], pending: null }

export const bootClient = ({ self, members, disk }: BootInfo<never>): Client => ({
  self,
  servers: members,
  disk: (disk as ClientDisk | undefined) ?? NEW_CLIENT,
  transmissions: 0,
})

// ---------------------------------------------------------------- what can be set, and what is told

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const DAY_MS = 86_400_000

export const channel = protocolSpec({
  types: {} as { state: Server; messages: ChannelMessage },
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
    // A stream of messages
    sent: '{node} is asked to send {what} to {to}, so it does.',
    resent: 'No acknowledgement of {what} has come for {waitedMs} ms, so {node} sends it to {to} again.',
    acknowledged: '{from} has acknowledged {what}, so {node} need not send it again.',
    shown: '{what} has come from {from}, so {node} shows it.',
    gapSeen: '{what} has come, but {missing} has not, so {node} knows that something is missing: lost or late.',
    heldBack: '{what} has come before what was sent earlier, so {node} keeps it until {missing} has come.',
    gapFilled: '{what} has come late, so {node} shows {shown}.',
    repetition: '{what} has come from {from} again, and {node} has it already, so it is not shown twice.',

    // Requests with an answer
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

export type Config = ConfigOf<typeof channel>
export type Event = EventOf<typeof channel>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Server>
export type ClientDecision = DecisionOf<Client>

/** In place of a signature: it changes with whatever it was made of. */
export const sealOf = ({ id, account, amount, key = '' }: Omit<Charge, 'type' | 'seal'>): number =>
  hashId([id, account, amount, key].join())

export const text = (value: Value): string => (Array.isArray(value) ? value.map(text).join(',') : String(value))

/** `a`, `a and b`, `a, b and c` */
export const listed = (items: readonly string[]): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`
