import * as v from 'valibot'
import type { BootInfo, Micros, NodeId, Op, Value } from '../../../core/engine/protocol.ts'
import type { RowPredicate } from '../../../core/engine/row-predicate.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

// ---------------------------------------------------------------- what is said

/** Sessions and a database say one statement at a time, and what became of it. */

/**
 * A read takes a `key`, and with the value `for update` the row's lock · a select asks for the rows of the predicate in `value` ·
 * a write sets a row to `value`, or, without a key, does [predicate, value] to all rows that are so. There ['+', n] adds n to what
 * the row holds, and null deletes it · the value of a begin names the isolation level.
 */
export interface Statement {
  /** Of one run of an operation: the operation's id and, from the second run on, which it is. */
  readonly run: string
  /** What `begin` was told; before that 0. */
  readonly txn: number
  /** Counts the statements of a transaction, `begin` being 0. */
  readonly n: number
  readonly op: string
  readonly do: NonNullable<Op['txn']>[number]['do']
  readonly key?: string
  readonly value?: Value
}

export interface StatementMessage extends Statement {
  readonly type: 'statement'
  /** Counts the runs of a session, so that a `begin` that the network brings twice is recognised. */
  readonly serial: number
  /** With a `begin`: all that the transaction does, to be done at once, commit and all. Only the end is answered. */
  readonly whole?: Op
}

/** As the clients' histories have it: [read, key, value], [write, key, value] or [select, predicate, [[key, value], …]]. */
export type Told = readonly Value[]

export interface ResultMessage {
  readonly type: 'result'
  readonly run: string
  readonly txn: number
  readonly n: number
  readonly told: readonly Told[]
  /** The number in the row that was read; else how many rows were selected or written. */
  readonly count: number
}

/** Why the database rolls back a transaction on its own account. */
export type Reason = 'changed' | 'pivot' | 'deadlock' | 'idle' | 'malformed'

/** The database has rolled the transaction back: nothing of it has happened. */
interface AbortedMessage {
  readonly type: 'aborted'
  readonly run: string
  readonly txn: number
  readonly reason: Reason
}

/** The database knows of no such transaction, or no more: if this answers a commit, nobody can tell how it ended. */
interface UnknownMessage {
  readonly type: 'unknown'
  readonly run: string
  readonly txn: number
  readonly n: number
}

type AnswerMessage = ResultMessage | AbortedMessage | UnknownMessage
export type TransactionMessage = StatementMessage | AnswerMessage

export const valueText = (value: Value): string =>
  value === null ? 'none' : Array.isArray(value) ? value.map(valueText).join(' ') : String(value)

// ---------------------------------------------------------------- what a database knows

export const levels = ['read uncommitted', 'read committed', 'repeatable read', 'snapshot', 'serializable'] as const
export type Level = (typeof levels)[number]

/** Each server is a database of its own: rows in versions, as PostgreSQL and InnoDB keep them, and the transactions on them. */

export interface Version {
  /** null: the row is not there. */
  readonly value: Value
  /** The transaction's number, and the operation that it runs for; of what was there at first 0 and ''. */
  readonly txn: number
  readonly op: string
  /** How many transactions had committed with this one; null while it has not. */
  readonly at: number | null
}
/** Of each row its versions, the oldest first. */
type Rows = Readonly<Record<string, readonly Version[]>>

/** A statement in the middle of its work: what stands before the lock that it waits for is done. */
export interface Waiting {
  readonly statement: Statement
  readonly todo: readonly string[]
  readonly done: readonly Change[]
  readonly since: Micros
}

/** What a statement found in a row that it locked, and what it put there; the same, if it only locked it. */
export interface Change {
  readonly key: string
  readonly from: Value
  readonly to: Value
}

/** How far somebody has got with the steps of an operation. */
export interface Progress {
  readonly op: Op
  /** The step that is done now, by its place in `op.txn`; -1 is a `begin` that is not written there. */
  readonly place: number
  readonly told: readonly Told[]
  /** What the steps counted, by their places. */
  readonly counts: Readonly<Record<number, number>>
}

export interface Txn {
  readonly number: number
  readonly op: string
  readonly run: string
  readonly client: NodeId
  readonly level: Level
  /** Where it was sent whole. */
  readonly whole?: Progress
  /** The last statement taken. */
  readonly n: number
  /** When its client was last heard of. */
  readonly heardAt: Micros
  /** How many transactions had committed when it did its first statement: what it sees of the others. */
  readonly snapshot: number | null
  /** What it holds the locks of; those it has also written. */
  readonly locked: readonly string[]
  readonly wrote: readonly string[]
  readonly waiting: Waiting | null
  /** Which commit it was; null while it is open. */
  readonly committedAt: number | null
  /** Serializable ones only: what it has read (Ports & Grittner 2012, §5.2, SIREAD locks). */
  readonly reads: readonly string[]
  readonly selects: readonly RowPredicate[]
  /** Those that missed what it wrote, and the first to commit of those whose writes it missed (§5.3). */
  readonly missedBy: readonly number[]
  readonly misses: readonly number[]
  readonly firstMissedAt: number | null
  /** It must not commit; it learns of it with its next statement. */
  readonly doomed: boolean
}

export interface Disk {
  /** How many transactions were begun, and how many have committed. */
  readonly begun: number
  readonly commits: number
  /** What is committed, and which operation wrote it. */
  readonly rows: Readonly<Record<string, Value>>
  readonly by: Readonly<Record<string, string>>
}

/** A scenario says which rows there are at first. */
export const diskSchema = () =>
  v.strictObject({ rows: v.record(v.string(), v.union([v.string(), v.number(), v.boolean()])) })

/** How a transaction ended. */
export interface Ended {
  readonly number: number
  readonly op: string
  readonly committed: boolean
}

export interface Server {
  readonly self: NodeId
  readonly disk: Disk
  readonly commits: number
  /** All versions of each row, including uncommitted ones. After a crash, only the newest committed one is restored from `disk.rows`. */
  readonly versions: Rows
  /** By their numbers: those that are open, and committed ones with which open ones may still conflict. */
  readonly txns: readonly Txn[]
  /** The latest that are over. */
  readonly ended: readonly Ended[]
  /** Of each session the last run that was begun here. */
  readonly serials: Readonly<Record<NodeId, number>>
}

const NOTHING: Disk = { begun: 0, commits: 0, rows: {}, by: {} }

/**
 * Whoever was under way when the power went has never been. Copies of what the last life was sent come by connections that ended with it,
 * and begin nothing in this one.
 */
export function boot({ self, disk: left, previousContext: before }: BootInfo<never>): Server {
  const disk: Disk = { ...NOTHING, ...(left as Partial<Disk> | undefined) }
  return {
    self,
    disk,
    commits: disk.commits,
    versions: Object.fromEntries(
      Object.entries(disk.rows).map(([key, value]) => [
        key,
        [{ value, txn: 0, op: disk.by[key] ?? '', at: disk.commits }],
      ]),
    ),
    txns: [],
    ended: [],
    serials: (before as Server | undefined)?.serials ?? {},
  }
}

export const isOpen = ({ committedAt }: Txn): boolean => committedAt === null

/** The newest committed version of a row. */
export const committedOf = (row: readonly Version[]): Version | undefined => row.findLast(({ at }) => at !== null)

// ---------------------------------------------------------------- what a session knows

/** A client is one session of a database: it runs one transaction at a time, one statement after the other. */
export interface Session {
  readonly self: NodeId
  readonly servers: readonly NodeId[]
  readonly task: Task | null
  /** How many runs it has begun. */
  readonly serial: number
}

export interface Task extends Progress {
  readonly database: NodeId
  /** The name of this run of it, and which of the session's it is. */
  readonly run: string
  readonly serial: number
  readonly runsLeft: number
  /** Its number in the database; 0 until it is told. */
  readonly txn: number
  readonly sent: number
  readonly askedAt: Micros
}

/** Databases still know how far the last life had counted. */
export const bootSession = ({ self, members, previousContext: before }: BootInfo<never>): Session => ({
  self,
  servers: members,
  task: null,
  serial: (before as Session | undefined)?.serial ?? 0,
})

// ---------------------------------------------------------------- what can be set, and what is told

export const transactions = protocolSpec({
  types: {} as { state: Server; messages: TransactionMessage },
  timers: ['idle', 'request', 'step'],
  settings: {
    level: {
      kind: 'choice',
      default: 'read committed',
      choices: levels,
      label: 'Isolation level',
      costs: 'Higher: more transactions wait for each other or are rolled back. Lower: they disturb each other more.',
    },
    sentAs: {
      kind: 'choice',
      default: 'statements',
      choices: ['statements', 'whole'],
      label: 'A session sends a transaction as',
      costs:
        'Statements: each is a round trip, and locks are held meanwhile. Whole: one message, and nobody can stop to think in between.',
    },
    runsAgain: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 10,
      step: 1,
      label: 'Times that a session retries a transaction that was rolled back',
      costs: 'The work is done again, and every decision is made anew.',
    },
    idleMs: {
      kind: 'number',
      default: 5000,
      min: 1,
      max: 600_000,
      unit: 'ms',
      label: 'The database rolls back a transaction after a silence of',
      costs: 'Shorter: slow clients lose their work. Longer: what a dead client has locked stays locked.',
    },
    clientTimeoutMs: {
      kind: 'number',
      default: 2000,
      min: 1,
      max: 600_000,
      unit: 'ms',
      label: 'Time that a session waits for each answer',
      costs: 'Shorter: it gives up on statements that only wait for a lock. Longer: it is stuck for longer.',
    },
  },
  safety: {
    'write-locks': {
      title: 'A transaction that writes a row locks it until it ends',
      why: 'Two transactions that write the same two rows can each end up with one of them.',
      source: 'Berenson et al. 1995, A Critique of ANSI SQL Isolation Levels, §3 (P0, dirty write)',
    },
    'first-updater-wins': {
      title: 'A transaction on a snapshot does not overwrite what has changed since',
      why: 'Two transactions add to the same number, each as its snapshot shows it, and one addition is lost.',
      source: 'Berenson et al. 1995, A Critique of ANSI SQL Isolation Levels, §4.2 (first committer wins)',
    },
    'pivots-abort': {
      title: 'A dangerous structure is broken up: one of its transactions is rolled back',
      why: 'Each transaction can miss what the next one wrote, round in a circle: no serial order explains that.',
      source:
        'Cahill, Röhm & Fekete 2008, Serializable Isolation for Snapshot Databases, §3; Ports & Grittner 2012, §3.3',
    },
    'commit-is-durable': {
      title: 'A commit is on disk before it is answered',
      why: 'A database that crashes forgets what it told its clients was done.',
      source: 'Mohan et al. 1992, ARIES, §1.1 (write-ahead logging, force-log-at-commit)',
    },
  },
  sentences: {
    // The database
    begins: '{client} begins a transaction: {node} calls it T{txn}, at {level}.',
    looks: '{client} asks in T{txn}, and is shown {rows}.',
    writes: '{client} sets {rows} in T{txn}, which is not committed yet.',
    waits: 'T{holder} has locked {key}, so T{txn} of {client} waits.',
    goesOn: 'The lock is free, so T{txn} of {client} goes on after {waitedMs} ms.',
    commits: '{client} asks for it, and nothing speaks against it: {node} commits T{txn}.',
    rollsBack: '{client} asks for it, so {node} undoes all that T{txn} has done.',
    dooms:
      'T{txn} has missed a write, and T{reader} one of T{txn}: they may fit in no order, so T{victim} of {client} must not commit.',
    abortsPivot: 'T{txn} of {client} may fit in no order with the others, so {node} rolls it back.',
    abortsChanged:
      '{key} was changed after T{txn} of {client} took its snapshot, so {node} rolls it back rather than overwrite it unseen.',
    abortsDeadlock:
      'T{txn} of {client} would wait for {key}, and its holder waits, if only through others, for T{txn}: a deadlock, so {node} rolls T{txn} back.',
    abortsIdle: 'Nothing has been heard from {client} for a long time, so {node} rolls T{txn} back.',
    abortsMalformed: '{node} does not understand what {client} wants, so it rolls T{txn} back.',
    comesBack:
      '{node} is back and reads its log: of {begun} transactions that were begun, {commits} have committed. The others are rolled back.',

    // Sessions
    skips: 'What {node} has seen in T{txn} does not call for it, so it leaves out: {step}.',
    runsAgain: 'T{txn} was rolled back, so {node} runs it again from the start.',
    isForgotten: '{server} knows nothing of T{txn} any more, so {node} stops.',
    givesUp:
      '{node} has no answer from {server} after {waitedMs} ms, so it gives up. It had not asked for a commit: nothing has happened.',
    givesUpCommit:
      '{node} has no answer to its commit from {server} after {waitedMs} ms, so it cannot tell whether that happened: the outcome is unknown.',
  },
})

export type Config = ConfigOf<typeof transactions>
export type Event = EventOf<typeof transactions>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Server>
export type SessionDecision = DecisionOf<Session>
