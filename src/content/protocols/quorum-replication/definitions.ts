import type { NodeBootInfo, Micros, NodeId, OpOutcome, Value } from '../../../core/engine/protocol.ts'
import type { ClientRequestMessage, ClientResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { defaultClientSpec } from '../../../core/protocol-kit/default-client.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ProtocolConfigOf, HandlerResult, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'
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
  readonly members: readonly NodeId[]
  /** The writer id used in version tags. Changes on every restart, so that no tag is used for two values. */
  readonly incarnation: string
  /** The highest version number or, on a client, request serial number that this node has issued. */
  readonly counter: number
  /** The reads and writes that this node has in progress, by operation id. */
  readonly tasks: Readonly<Record<string, InFlightQuorumOp>>
  /** The operations that the last step completed. Read by invariants and metrics. */
  readonly completed: readonly CompletedQuorumOp[]
  /** `null` on a client, which is not a replica. */
  readonly disk: QuorumDisk | null
  /** The server that a client contacts if the operation does not name one. */
  readonly defaultServer: NodeId
}

export type QuorumOpName = 'read' | 'write' | 'cas' | 'add'

export interface QuorumClientRequest {
  readonly id: string
  readonly op: QuorumOpName
  readonly key: string
  /** The value to write. For a compare-and-set, the pair `[expected, next]`. */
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
  /** Whether the operation timed out and continues without a quorum. Such a read does not write its value back. */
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

/** Asks a replica for its copy of a key, for the operation `task`. A write uses this to learn the version. */
interface GetRequest {
  readonly type: 'get'
  readonly task: string
  readonly op: QuorumOpName
  readonly key: string
}

export interface ReplicaGetResponse extends Omit<GetRequest, 'type'> {
  readonly type: 'got'
  readonly stored: VersionedValue | null
}

/** Asks a replica to store a value. `why: 'handoff'` covers both hinted handoff and anti-entropy. */
export interface ReplicaPutRequest {
  readonly type: 'put'
  readonly task: string
  readonly key: string
  readonly stored: VersionedValue
  readonly why: 'write' | 'repair' | 'handoff'
}

/** A replica's acknowledgement that it has this version or a newer one. */
interface PutAck extends Pick<ReplicaPutRequest, 'task' | 'key' | 'why'> {
  readonly type: 'kept'
  readonly version: VersionTag
}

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
      label: 'Read quorum (R)',
      help: 'The number of replicas that a read waits for. With a larger R, reads are slower and tolerate fewer failed replicas.',
    },
    writeQuorum: {
      ...quorumSize,
      label: 'Write quorum (W)',
      help: 'The number of replicas that a write waits for. With a larger W, writes are slower and tolerate fewer failed replicas.',
    },
    repair: {
      kind: 'choice',
      default: 'none',
      choices: ['none', 'after-answer', 'before-answer'],
      choiceLabels: { 'after-answer': 'asynchronous', 'before-answer': 'write-back' },
      label: 'Read repair',
      help: 'A read that finds stale replicas sends them the newest value. “asynchronous” repairs after the response and costs extra messages. “write-back” repairs before the response, so it also adds a round trip to the read.',
    },
    withoutQuorum: {
      kind: 'choice',
      default: 'refuse',
      choices: ['refuse', 'answer'],
      choiceLabels: { refuse: 'reject', answer: 'respond anyway' },
      label: 'Behavior without a quorum',
      help: 'Applies when too few replicas respond in time. With “reject”, the request fails. With “respond anyway”, reads may be stale, and writes on the two sides of a partition may conflict.',
    },
    quorumTimeoutMs: {
      ...duration,
      min: 1,
      default: 200,
      label: 'Quorum timeout',
      help: 'How long a coordinator waits for a quorum. A short timeout treats slow replicas as failed. A long one keeps clients waiting for crashed replicas.',
    },
    askAgainMs: {
      ...duration,
      min: 0,
      default: 0,
      label: 'Retry interval',
      help: 'How often a coordinator resends a request to replicas that have not responded. A shorter interval costs more messages. 0 disables retries, so one lost message can prevent a quorum.',
    },
    versionsFrom: {
      kind: 'choice',
      default: 'quorum',
      choices: ['quorum', 'own-count'],
      choiceLabels: { 'own-count': 'local counter' },
      label: 'Source of version numbers',
      help: 'With “quorum”, a write first asks a quorum for the highest version, which costs a second round trip. With “local counter”, the writer uses its own counter, which is safe only with a single writer.',
    },
    coordination: {
      kind: 'choice',
      default: 'server',
      choices: ['server', 'client'],
      label: 'Coordinator',
      help: 'The node that sends each request to the replicas. “server” adds one network hop. “client” requires every client to know all replicas.',
    },
    lists: {
      kind: 'choice',
      default: 'replace',
      choices: ['replace', 'join'],
      choiceLabels: { replace: 'overwrite', join: 'union' },
      label: 'List conflict resolution',
      help: 'With “overwrite”, a newer list replaces the stored list. With “union”, the replica keeps the items of both, so a removed item can reappear.',
    },
    handoffEveryMs: {
      ...duration,
      min: 0,
      default: 0,
      label: 'Hinted handoff interval',
      help: 'How often a server resends a write to replicas that missed it (0 disables this). A shorter interval sends more messages to crashed replicas. A longer one leaves a recovered replica stale for longer.',
    },
    scrubEveryMs: {
      ...duration,
      min: 0,
      default: 0,
      label: 'Anti-entropy interval',
      help: 'How often a server sends all its data to the other replicas (0 disables this). A shorter interval costs more messages, even when nothing changes.',
    },
    clientTimeoutMs: defaultClientSpec.settings.clientTimeoutMs,
  },
  safety: {
    'newest-stays': {
      title: 'A replica keeps the newest version, regardless of arrival order',
      why: 'A delayed old write can overwrite a newer value, so replicas that received the same writes can diverge.',
      source: abd,
    },
    'newest-answers': {
      title: 'A read returns the newest version among the responses',
      why: 'A read can return an older value even though one of the responses contains the newest value.',
      source: abd,
    },
    'count-replicas-once': {
      title: 'Each replica counts only once toward a quorum',
      why: 'A duplicated response counts as a second replica, so quorums may not overlap.',
      source: 'Gifford 1979, Weighted Voting for Replicated Data',
    },
    'stored-before-ack': {
      title: 'A replica writes a value to disk before acknowledging it',
      why: 'A replica that crashes loses writes that it acknowledged, so a write can end up on fewer replicas than the coordinator counted.',
      source: 'DeCandia et al. 2007, Dynamo, §6.1 (durable writes)',
    },
    'serve-once': {
      title: 'A server ignores duplicate requests',
      why: 'A duplicate request rewrites an old value as a new version.',
      source: 'Lee et al. 2015, Implementing Linearizability at Large Scale and Low Latency',
    },
  },
  sentences: {
    // Replica notes
    shows: '{from} requests {key}, so {node} responds with what it has stored: {value}.',
    keeps:
      '{from} sends {key} = {value}, which is newer than what {node} has ({own}), so {node} stores and acknowledges it.',
    takesOlder:
      '{from} sends {key} = {value}, which is older than what {node} has ({own}), but {node} stores it anyway.',
    isRepaired: '{from} sends {key} = {value} as a read repair, and {node} stores it in place of what it had ({own}).',
    catchesUp: '{node} missed the write {key} = {value}. It now receives the value from {from} and stores it.',
    joins: '{from} sends {key} = {value}, and {node} merges it with its own copy. The result is {all}.',
    isNewer:
      '{from} sends {key} = {value}, which is not newer than what {node} has ({own}), so {node} keeps its own version.',

    // Coordinator notes
    acknowledges:
      '{node} has acknowledgements for {key} = {value} from {copies} of {members} replicas. That is a write quorum, so the write succeeds.',
    writesBack:
      '{node} found {key} = {value} on too few replicas, so it writes the value back to the replicas before completing the read.',
    asksAgain:
      '{node} is still waiting for responses to the {op} of {key}, so it resends the request to the replicas that have not responded.',
    refuses:
      '{node} received only {count} of {needed} required responses within {waitedMs} ms, so the {op} of {key} fails.',
    goesOnAlone:
      '{node} received only {count} of {needed} required responses within {waitedMs} ms but continues the {op} of {key} anyway. Its data may be stale.',
    acknowledgesAlone:
      '{node} received only {count} of {needed} required acknowledgements within {waitedMs} ms but reports the {op} of {key} as successful anyway.',
    leavesOpen:
      '{node} received only {count} of {needed} required acknowledgements within {waitedMs} ms. It can neither acknowledge nor undo the {op} of {key}, so the outcome is unknown.',
    handedOff: '{to} has acknowledged the handoff for {key}, so {node} deletes its hint.',
    recognises: '{node} has already handled this {op} or a later request from {from}, so it ignores the request.',
    clientGaveUp: '{node} received no response within {waitedMs} ms, so the outcome of its {op} is unknown.',
  },
})

export type QuorumConfig = ProtocolConfigOf<typeof quorumSpec>
export type QuorumInputEvent = ProtocolEventOf<typeof quorumSpec>
export type QuorumEventOf<Type extends QuorumInputEvent['type']> = Extract<QuorumInputEvent, { readonly type: Type }>
export type QuorumHandlerResult = HandlerResult<QuorumNodeState>
