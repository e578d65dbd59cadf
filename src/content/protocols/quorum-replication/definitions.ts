import type { BootInfo, Micros, NodeId, Outcome, Value } from '../../../core/engine/protocol.ts'
import type { RequestMessage, ResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { clientSpec } from '../../../core/protocol-kit/client.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import type { Stored, Version } from './versions.ts'

// ---------------------------------------------------------------- what a node knows

/** What survives a server's crash. */
export interface Disk {
  readonly copies: Readonly<Record<string, Stored>>
  /** The keys whose writes a replica may have missed, by replica. */
  readonly hints: Readonly<Record<NodeId, readonly string[]>>
  /** The latest request served of each life of a client. */
  readonly served: Readonly<Record<string, number>>
}

export interface Node {
  readonly self: NodeId
  /** The replicas. */
  readonly members: readonly NodeId[]
  /** The name that it writes under: another one after a restart, so that no version is given to two values. */
  readonly life: string
  /** The highest number that it has given to a version, or as a client to a request. */
  readonly count: number
  /** Operations under way, by their id. */
  readonly tasks: Readonly<Record<string, Task>>
  /** Those that the last step has ended. */
  readonly ended: readonly Ending[]
  /** Null: no replica itself. */
  readonly disk: Disk | null
  /** The server that a client asks unless the operation names one. */
  readonly near: NodeId
}

export type OpName = 'read' | 'write' | 'cas' | 'add'

/** What a client has asked for. */
export interface Asked {
  readonly id: string
  readonly op: OpName
  readonly key: string
  /** Of a cas: [expected, next]. */
  readonly value: Value
  /** Whom a server answers; null: the coordinator asks for itself. */
  readonly client: NodeId | null
}

export interface Task extends Asked {
  /**
   * - `delegated`: a server coordinates, and the client waits for its answer.
   * - `gather`: waits for the copies of R replicas.
   * - `store`: waits until W replicas have kept `storing`.
   * - `linger`: the client has its answer; what comes late still says who is behind.
   */
  readonly phase: 'delegated' | 'gather' | 'store' | 'linger'
  readonly answers: readonly Answer[]
  readonly storing: Stored | null
  readonly kept: readonly NodeId[]
  /** A quorum was waited for in vain, and it goes on without: there is nobody to bring anything to. */
  readonly alone: boolean
  readonly deadline: Micros
  /** When it asks again those that have not answered. Left out: it does not. */
  readonly againAt?: Micros
}

interface Answer {
  readonly from: NodeId
  readonly stored: Stored | null
}

/** How an operation ended, as its coordinator sees it; `answered` and `kept` tell which replicas that rests on. */
export interface Ending extends Pick<Asked, 'id' | 'op' | 'key'> {
  readonly outcome: Outcome
  readonly value: Value
  /** Of what was read or written; null where there was nothing, or nothing is known. */
  readonly version: Version | null
  /** Of what a cas compared with; null: nothing had been written, or it is no cas that won. */
  readonly replaced: Version | null
  readonly answered: readonly NodeId[]
  readonly kept: readonly NodeId[]
}

const NEW_DISK: Disk = { copies: {}, hints: {}, served: {} }

/** A server: a replica, and a coordinator for the clients that ask it. */
export const bootServer = ({ self, members, disk }: BootInfo<never>): Node => ({
  ...newNode(self, members),
  disk: (disk as Disk | undefined) ?? NEW_DISK,
})

/** A client, which coordinates its operations itself or leaves that to a server. It is no replica. */
export const bootClient = ({ self, members, clients }: BootInfo<never>): Node => ({
  ...newNode(self, members),
  near: members[clients.indexOf(self) % members.length] ?? members[0] ?? self,
})

const newNode = (self: NodeId, members: readonly NodeId[]): Node => ({
  self,
  members,
  near: self,
  life: self,
  count: 0,
  tasks: {},
  ended: [],
  disk: null,
})

export const DEFAULT_KEY = 'x'

// ---------------------------------------------------------------- what is said

/** A coordinator asks a replica for its copy, for the operation `task`: what does not read wants to know the version. */
interface Get {
  readonly type: 'get'
  readonly task: string
  readonly op: OpName
  readonly key: string
}

export interface Got {
  readonly type: 'got'
  readonly task: string
  readonly op: OpName
  readonly key: string
  readonly stored: Stored | null
}

/** `write` and `repair` are answered for their task, `handoff` for a write that is long over. */
export interface Put {
  readonly type: 'put'
  readonly task: string
  readonly key: string
  readonly stored: Stored
  readonly why: 'write' | 'repair' | 'handoff'
}

/** The replica has this version, or a newer one. */
interface Kept {
  readonly type: 'kept'
  readonly task: string
  readonly key: string
  readonly version: Version
  readonly why: Put['why']
}

/** What the client is told, and which version that is about. */
interface AnswerMessage extends ResponseMessage {
  readonly version?: Version
}

type ReplicaMessage = Get | Got | Put | Kept
export type QuorumMessage = ReplicaMessage | RequestMessage | AnswerMessage

// ---------------------------------------------------------------- what can be set, and what is told

const copies = { kind: 'number', default: 2, min: 1, max: 7, step: 1 } as const
const duration = { kind: 'number', max: 60_000, unit: 'ms' } as const

const abd = 'Attiya, Bar-Noy & Dolev 1995, Sharing Memory Robustly in Message-Passing Systems'

export const quorum = protocolSpec({
  types: {} as { state: Node; messages: QuorumMessage },
  timers: ['deadline', 'again', 'handoff', 'scrub'],
  settings: {
    readQuorum: {
      ...copies,
      label: 'R: replicas that a read waits for',
      costs: 'More: a read is as slow as the slowest of them, and has no quorum while fewer answer.',
    },
    writeQuorum: {
      ...copies,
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
    clientTimeoutMs: clientSpec.definitions.settings.clientTimeoutMs,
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
    // What a replica does
    shows: '{from} asks for {key}, so {node} sends its copy: {value}.',
    keeps: '{from} sends {key} = {value}, newer than {own} on {node}, so {node} keeps it and confirms.',
    takesOlder: '{from} sends {key} = {value}, older than {own} on {node}, and {node} keeps it all the same.',
    isRepaired: '{from} sends {key} = {value}, which {node} lacks, and {node} keeps it in place of {own}.',
    catchesUp: '{node} had missed {key} = {value}; now {from} hands it over, and {node} keeps it.',
    joins: '{from} sends {key} = {value}, so {node} joins it with what it has: {all}.',
    isNewer: '{from} sends {key} = {value}, which is no newer than {own} on {node}, so {node} keeps what it has.',

    // What a coordinator does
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

export type Config = ConfigOf<typeof quorum>
export type Event = EventOf<typeof quorum>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Node>
