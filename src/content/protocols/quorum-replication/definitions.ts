import type { NodeBootInfo, Micros, NodeId, OpOutcome, Value } from '../../../core/engine/protocol.ts'
import type { ClientRequestMessage, ClientResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { defaultClientSpec } from '../../../core/protocol-kit/default-client.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'
import type { VersionedValue, VersionTag } from './versioned-values.ts'

export interface QuorumDisk {
  readonly copies: Readonly<Record<string, VersionedValue>>
  /** Hinted handoff: for each replica, the keys whose writes it may have missed. */
  readonly hints: Readonly<Record<NodeId, readonly string[]>>
  /** The highest request serial number served for each client session. */
  readonly lastSerials: Readonly<Record<string, number>>
}

export interface QuorumNodeState {
  readonly self: NodeId
  /** The ids of all replicas. */
  readonly members: readonly NodeId[]
  /** The writer id used in version tags. Changes on every restart, so that no tag is used for two values. */
  readonly incarnation: string
  /** The highest version number or, on a client, request serial number that this node has issued. */
  readonly counter: number
  /** The operations in progress, by id. */
  readonly tasks: Readonly<Record<string, InFlightQuorumOp>>
  /** The operations that the last step completed. Read by invariants and metrics. */
  readonly completed: readonly CompletedQuorumOp[]
  /** `null` on a client, which is not a replica. */
  readonly disk: QuorumDisk | null
  /** The server that a client contacts unless the operation names one. */
  readonly defaultServer: NodeId
}

export type QuorumOpName = 'read' | 'write' | 'cas' | 'add'

/** An operation requested by a client. */
export interface QuorumClientRequest {
  readonly id: string
  readonly op: QuorumOpName
  readonly key: string
  /** For `cas`: `[expected, next]`. */
  readonly value: Value
  /** The client to respond to, or `null` if the client coordinates the operation itself. */
  readonly client: NodeId | null
}

export interface InFlightQuorumOp extends QuorumClientRequest {
  /**
   * The progress of the operation:
   * - `delegated`: the client waits for a server that coordinates the operation.
   * - `gather`: waiting for the copies of R replicas.
   * - `store`: waiting for W replicas to acknowledge `storing`.
   * - `linger`: completed, but collecting late replies for read repair or hinted handoff.
   */
  readonly phase: 'delegated' | 'gather' | 'store' | 'linger'
  readonly replies: readonly GetReply[]
  readonly storing: VersionedValue | null
  readonly acks: readonly NodeId[]
  /** Whether the operation continues without a quorum after a timeout. Such a read skips the write-back. */
  readonly isDegraded: boolean
  readonly deadline: Micros
  /** The time to resend to replicas that have not replied. Absent if retries are off. */
  readonly retryAt?: Micros
}

interface GetReply {
  readonly from: NodeId
  readonly stored: VersionedValue | null
}

/** The result of an operation, with the replicas that it was read from and that acknowledged it. */
export interface CompletedQuorumOp extends Pick<QuorumClientRequest, 'id' | 'op' | 'key'> {
  readonly outcome: OpOutcome
  readonly value: Value
  /** The version that was read or written, or `null` if the key is empty or the version is unknown. */
  readonly version: VersionTag | null
  /** The version that a successful `cas` replaced. `null` if the key was empty, and for all other operations. */
  readonly replaced: VersionTag | null
  readonly readFrom: readonly NodeId[]
  readonly acks: readonly NodeId[]
}

const NEW_DISK: QuorumDisk = { copies: {}, hints: {}, lastSerials: {} }

/** Returns the initial state of a server, which is both a replica and a coordinator. */
export const initQuorumServer = ({ self, members, disk }: NodeBootInfo<never>): QuorumNodeState => ({
  ...newNode(self, members),
  disk: (disk as QuorumDisk | undefined) ?? NEW_DISK,
})

/** Returns the initial state of a client, which stores no data but can coordinate its own operations. */
export const initQuorumClient = ({ self, members, clients }: NodeBootInfo<never>): QuorumNodeState => ({
  ...newNode(self, members),
  defaultServer: members[clients.indexOf(self) % members.length] ?? members[0] ?? self,
})

const newNode = (self: NodeId, members: readonly NodeId[]): QuorumNodeState => ({
  self,
  members,
  defaultServer: self,
  incarnation: self,
  counter: 0,
  tasks: {},
  completed: [],
  disk: null,
})

export const DEFAULT_QUORUM_KEY = 'x'

/** A coordinator's request for a replica's copy, for operation `task`. A write uses it to learn the version. */
interface GetRequest {
  readonly type: 'get'
  readonly task: string
  readonly op: QuorumOpName
  readonly key: string
}

export interface ReplicaGetResponse {
  readonly type: 'got'
  readonly task: string
  readonly op: QuorumOpName
  readonly key: string
  readonly stored: VersionedValue | null
}

/** A request to store a copy: for a write, a read repair, or (`handoff`) a hinted handoff or anti-entropy. */
export interface ReplicaPutRequest {
  readonly type: 'put'
  readonly task: string
  readonly key: string
  readonly stored: VersionedValue
  readonly why: 'write' | 'repair' | 'handoff'
}

/** A replica's acknowledgement that it has this version or a newer one. */
interface PutAck {
  readonly type: 'kept'
  readonly task: string
  readonly key: string
  readonly version: VersionTag
  readonly why: ReplicaPutRequest['why']
}

/** A response to a client, with the version that was read or written. */
interface VersionedResponse extends ClientResponseMessage {
  readonly version?: VersionTag
}

type ReplicaMessage = GetRequest | ReplicaGetResponse | ReplicaPutRequest | PutAck
export type QuorumMessage = ReplicaMessage | ClientRequestMessage | VersionedResponse

const quorumSize = { kind: 'number', default: 2, min: 1, max: 7, step: 1 } as const
const duration = { kind: 'number', max: 60_000, unit: 'ms' } as const

const abd = 'Attiya, Bar-Noy & Dolev 1995, Sharing Memory Robustly in Message-Passing Systems'

export const quorumSpec = defineProtocolSpec({
  types: {} as { state: QuorumNodeState; messages: QuorumMessage },
  timers: ['deadline', 'again', 'handoff', 'scrub'],
  settings: {
    readQuorum: {
      ...quorumSize,
      label: 'R: replicas that a read waits for',
      costs: 'More: a read is as slow as the slowest of them, and has no quorum while fewer answer.',
    },
    writeQuorum: {
      ...quorumSize,
      label: 'W: replicas that a write waits for',
      costs: 'More: a write is as slow as the slowest of them, and has no quorum while fewer answer.',
    },
    repair: {
      kind: 'choice',
      default: 'none',
      choices: ['none', 'after-answer', 'before-answer'],
      label: 'Read repair: a reader that sees replicas differ sends the others the newest value',
      costs: 'after-answer: more messages. before-answer: a second round trip too, whenever they differ.',
    },
    withoutQuorum: {
      kind: 'choice',
      default: 'refuse',
      choices: ['refuse', 'answer'],
      label: 'Too few replicas answer in time: refuse, or answer all the same',
      costs: 'refuse: requests fail. answer: what is read may be old, and writes on two sides may conflict.',
    },
    quorumTimeoutMs: {
      ...duration,
      min: 1,
      default: 200,
      label: 'A coordinator waits for its quorum',
      costs: 'Shorter: slow replicas count as missing. Longer: clients wait for dead ones.',
    },
    askAgainMs: {
      ...duration,
      min: 0,
      default: 0,
      label: 'While it waits, a coordinator asks the silent replicas again every (0: never)',
      costs: 'Never: one lost message can cost the quorum, however long it waits. Shorter: more messages.',
    },
    versionsFrom: {
      kind: 'choice',
      default: 'quorum',
      choices: ['quorum', 'own-count'],
      label: 'A new version is one more than (quorum) a quorum knows of, (own-count) its writer has counted',
      costs: 'quorum: a write takes a second round trip. own-count: safe with a single writer only.',
    },
    coordination: {
      kind: 'choice',
      default: 'server',
      choices: ['server', 'client'],
      label: 'Who asks the replicas: the server that a client talks to, or the client itself',
      costs: 'server: one hop more. client: every client must know all replicas.',
    },
    lists: {
      kind: 'choice',
      default: 'replace',
      choices: ['replace', 'join'],
      label: 'A list that comes in (replace) takes the place of the old one, (join) is joined with it',
      costs: 'join: an item that was taken out can come back from another replica.',
    },
    handoffEveryMs: {
      ...duration,
      min: 0,
      default: 0,
      label: 'Hinted handoff: a server offers a write to replicas that missed it every (0: never)',
      costs: 'Shorter: more messages to dead replicas. Longer: one that comes back stays behind for longer.',
    },
    scrubEveryMs: {
      ...duration,
      min: 0,
      default: 0,
      label: 'Anti-entropy: a server sends the others all that it holds every (0: never)',
      costs: 'Shorter: more messages, even while nothing changes.',
    },
    clientTimeoutMs: defaultClientSpec.definitions.settings.clientTimeoutMs,
  },
  safety: {
    'newest-stays': {
      title: 'A replica keeps the newest version, not the last to arrive',
      why: 'A late message of an old write replaces a newer value, and replicas that got the same writes end up different.',
      source: abd,
    },
    'newest-answers': {
      title: 'A reader takes the newest of the answers',
      why: 'The newest value is among the answers, and the reader can return an older one all the same.',
      source: abd,
    },
    'count-replicas-once': {
      title: 'Each replica counts once',
      why: 'An answer that arrives twice counts as a second replica, and quorums need not overlap.',
      source: 'Gifford 1979, Weighted Voting for Replicated Data',
    },
    'stored-before-ack': {
      title: 'A copy is on disk before it is acknowledged',
      why: 'A replica that crashes forgets what it acknowledged, and the write is on fewer replicas than were counted.',
      source: 'DeCandia et al. 2007, Dynamo, §6.1 (durable writes)',
    },
    'serve-once': {
      title: 'A request that arrives twice is served once',
      why: 'The duplicate writes an old value again, as a new version.',
      source: 'Lee et al. 2015, Implementing Linearizability at Large Scale and Low Latency',
    },
  },
  sentences: {
    // Replica notes
    shows: '{from} asks for {key}, so {node} sends its copy: {value}.',
    keeps: '{from} sends {key} = {value}, newer than {own} on {node}, so {node} keeps it and confirms.',
    takesOlder: '{from} sends {key} = {value}, older than {own} on {node}, and {node} keeps it all the same.',
    isRepaired: '{from} sends {key} = {value}, which {node} lacks, and {node} keeps it in place of {own}.',
    catchesUp: '{node} had missed {key} = {value}; now {from} hands it over, and {node} keeps it.',
    joins: '{from} sends {key} = {value}, so {node} joins it with what it has: {all}.',
    isNewer: '{from} sends {key} = {value}, which is no newer than {own} on {node}, so {node} keeps what it has.',

    // Coordinator notes
    acknowledges:
      '{node} counts {copies} of {members} confirmations for {key} = {value} and needs no more: the write is OK.',
    writesBack:
      '{node} knows too few replicas that hold {key} = {value}, so it sends it to the others before it answers.',
    asksAgain: '{node} still lacks answers for the {op} of {key}, so it asks again those that have not answered.',
    refuses:
      '{node} got only {count} of the {needed} copies that it needs within {waitedMs} ms, so it refuses the {op} of {key}: it failed.',
    goesOnAlone:
      '{node} got only {count} of the {needed} copies that it needs within {waitedMs} ms, and goes on with the {op} of {key} all the same: what it knows may be old.',
    acknowledgesAlone:
      '{key} got only {count} of the {needed} confirmations that it needs within {waitedMs} ms, and {node} says OK to the {op} all the same.',
    leavesOpen:
      '{key} got only {count} of the {needed} confirmations that it needs within {waitedMs} ms, so {node} does not say OK. It cannot call the {op} off either: its outcome is unknown.',
    handedOff: '{to} has confirmed the write of {key} that it had missed, so {node} need not remember it any more.',
    recognises: '{node} has already served this {op} of {from}, or a later one, so it does not serve it again.',
    clientGaveUp:
      'No answer came for {waitedMs} ms, so {node} cannot tell what became of its {op}: the outcome is unknown.',
  },
})

export type Config = ProtocolConfigOf<typeof quorumSpec>
export type Event = ProtocolEventOf<typeof quorumSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<QuorumNodeState>
