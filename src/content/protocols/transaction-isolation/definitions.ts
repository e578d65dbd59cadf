import * as v from 'valibot'
import type { NodeBootInfo, Micros, NodeId, Op, Value } from '../../../core/engine/protocol.ts'
import type { RowPredicate } from '../../../core/engine/row-predicate.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ProtocolConfigOf, HandlerResult, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

/**
 * One statement of a transaction.
 * - `read`: reads `key`, and also locks it if `value` is `for update`.
 * - `select`: returns the rows that match the predicate in `value`.
 * - `write`: sets `key` to `value`. Without a key, `value` is [predicate, value] and applies to all matching rows. The
 * value ['+', n] adds n, and `null` deletes the row.
 * - `begin`: `value` names the isolation level.
 */
export interface TxnStatement {
  /** The id of this attempt at the transaction: the operation's id, plus the attempt number on a retry. */
  readonly run: string
  /** The transaction number returned by `begin`, or 0 before that. */
  readonly txn: number
  /** The statement's sequence number in the transaction. `begin` is 0. */
  readonly n: number
  readonly op: string
  readonly do: NonNullable<Op['txn']>[number]['do']
  readonly key?: string
  readonly value?: Value
}

export interface TxnStatementMessage extends TxnStatement {
  readonly type: 'statement'
  /** How many transactions the client has attempted. The database uses it to detect a duplicated `begin`. */
  readonly serial: number
  /** Set on a `begin` that carries the whole transaction. The database runs it and replies only at the end. */
  readonly whole?: Op
}

/** One read, write or select of a transaction: [read | write, key, value] or [select, predicate, [[key, value], …]]. */
export type TxnMicroOp = readonly Value[]

export interface StatementResultMessage {
  readonly type: 'result'
  readonly run: string
  readonly txn: number
  readonly n: number
  /** The reads and writes that the statement performed. */
  readonly told: readonly TxnMicroOp[]
  /** For a read, the row's numeric value. Otherwise the number of rows selected or written. */
  readonly count: number
}

export type TxnAbortReason = 'changed' | 'pivot' | 'deadlock' | 'idle' | 'malformed'

interface AbortedMessage {
  readonly type: 'aborted'
  readonly run: string
  readonly txn: number
  readonly reason: TxnAbortReason
}

/** Reports that the database does not know the transaction. In reply to a commit, the outcome is unknown. */
interface UnknownMessage {
  readonly type: 'unknown'
  readonly run: string
  readonly txn: number
  readonly n: number
}

type ReplyMessage = StatementResultMessage | AbortedMessage | UnknownMessage
export type MvccMessage = TxnStatementMessage | ReplyMessage

export const formatRowValue = (value: Value): string =>
  value === null ? 'none' : Array.isArray(value) ? value.map(formatRowValue).join(' ') : String(value)

export const mvccIsolationLevels = [
  'read uncommitted',
  'read committed',
  'repeatable read',
  'snapshot',
  'serializable',
] as const
export type MvccIsolationLevel = (typeof mvccIsolationLevels)[number]

/** One version of a row. The database keeps several (MVCC), as PostgreSQL and InnoDB do. */
export interface RowVersion {
  /** `null` if the row is deleted or does not exist. */
  readonly value: Value
  /** The writing transaction's number and operation id. 0 and '' for an initial row. */
  readonly txn: number
  readonly op: string
  /** The position of the writing transaction in commit order, or `null` while it is uncommitted. */
  readonly committedAt: number | null
}
/** The versions of each row, oldest first. */
type VersionsByKey = Readonly<Record<string, readonly RowVersion[]>>

/** A statement that is waiting for a row lock, with the work that it has done so far. */
export interface BlockedStatement {
  readonly statement: TxnStatement
  readonly remainingKeys: readonly string[]
  readonly changes: readonly LockedRowChange[]
  readonly since: Micros
}

/** The old and new value of a locked row. They are equal if the statement only locked it. */
export interface LockedRowChange {
  readonly key: string
  readonly from: Value
  readonly to: Value
}

export interface TxnProgress {
  readonly op: Op
  /** The index of the current step in `op.txn`, or -1 for an implicit `begin`. */
  readonly stepIndex: number
  readonly results: readonly TxnMicroOp[]
  /** The number that each step returned (a value read or a row count), by step index. Later steps can use it. */
  readonly counts: Readonly<Record<number, number>>
}

export interface ServerSideTxn {
  readonly number: number
  readonly op: string
  readonly attemptId: string
  readonly client: NodeId
  readonly level: MvccIsolationLevel
  /** The progress of a transaction that was sent as one message. Omitted for an interactive transaction. */
  readonly whole?: TxnProgress
  /** The sequence number of the transaction's last accepted statement. */
  readonly n: number
  /** The time of the last statement or reply, used for the idle timeout. */
  readonly lastActiveAt: Micros
  /** The number of commits visible to the transaction. `null` until its first statement. */
  readonly snapshot: number | null
  readonly locks: readonly string[]
  readonly writeSet: readonly string[]
  readonly waiting: BlockedStatement | null
  /** The commit sequence number, or `null` while the transaction is active. */
  readonly committedAt: number | null
  /** The keys that the transaction read. Tracked only at `serializable` (Ports & Grittner 2012, §5.2). */
  readonly readSet: readonly string[]
  readonly predicateReads: readonly RowPredicate[]
  /** The concurrent transactions that did not see this one's writes (incoming rw-antidependencies, §5.3). */
  readonly inConflicts: readonly number[]
  /** The concurrent transactions whose writes this one did not see. */
  readonly outConflicts: readonly number[]
  /** The earliest commit among the transactions whose writes this one did not see, or `null` if none. */
  readonly earliestOutCommit: number | null
  /** True if the transaction will be aborted at its next statement. */
  readonly doomed: boolean
}

export interface MvccDatabaseDisk {
  readonly begun: number
  readonly commits: number
  /** The committed value of each row. For each row, `by` below holds the id of the operation that wrote it. */
  readonly rows: Readonly<Record<string, Value>>
  readonly by: Readonly<Record<string, string>>
}

export const mvccDiskSchema = () =>
  v.strictObject({ rows: v.record(v.string(), v.union([v.string(), v.number(), v.boolean()])) })

export interface FinishedTxn {
  readonly number: number
  readonly op: string
  readonly committed: boolean
}

export interface MvccDatabaseState {
  readonly self: NodeId
  readonly disk: MvccDatabaseDisk
  readonly commits: number
  /** All versions of each row, including uncommitted ones. A crash leaves only the committed values in `disk.rows`. */
  readonly versions: VersionsByKey
  /** The active transactions and the committed ones that they may still conflict with, ordered by number. */
  readonly txns: readonly ServerSideTxn[]
  readonly finished: readonly FinishedTxn[]
  /** The number of each client's latest transaction attempt, used to ignore a duplicated `begin`. */
  readonly serials: Readonly<Record<NodeId, number>>
}

const EMPTY_DISK: MvccDatabaseDisk = { begun: 0, commits: 0, rows: {}, by: {} }

/**
 * Restores the committed rows from disk; transactions that were active are lost. `serials` survives, to model that a
 * crash closes the connections: a duplicate of an old `begin` must not start a transaction.
 */
export function initMvccDatabase({ self, disk: stored, previousContext }: NodeBootInfo<never>): MvccDatabaseState {
  const disk: MvccDatabaseDisk = { ...EMPTY_DISK, ...(stored as Partial<MvccDatabaseDisk> | undefined) }
  return {
    self,
    disk,
    commits: disk.commits,
    versions: Object.fromEntries(
      Object.entries(disk.rows).map(([key, value]) => [
        key,
        [{ value, txn: 0, op: disk.by[key] ?? '', committedAt: disk.commits }],
      ]),
    ),
    txns: [],
    finished: [],
    serials: (previousContext as MvccDatabaseState | undefined)?.serials ?? {},
  }
}

export const isTxnActive = ({ committedAt }: ServerSideTxn): boolean => committedAt === null

export const getLatestCommittedVersion = (row: readonly RowVersion[]): RowVersion | undefined =>
  row.findLast(({ committedAt }) => committedAt !== null)

/** A client's session, which runs one transaction and one statement at a time. */
export interface MvccClientSession {
  readonly self: NodeId
  readonly servers: readonly NodeId[]
  readonly current: ClientSideTxn | null
  readonly serial: number
}

export interface ClientSideTxn extends TxnProgress {
  readonly database: NodeId
  /** The id of this attempt at the transaction. `serial` counts all attempts in the session. */
  readonly attemptId: string
  readonly serial: number
  readonly retriesLeft: number
  /** The transaction number assigned by the database, or 0 until `begin` returns. */
  readonly txn: number
  readonly sentCount: number
  readonly sentAt: Micros
}

/** Creates a client session. Its attempt counter survives a restart, or its `begin`s would look like duplicates. */
export function initMvccClientSession({ self, members, previousContext }: NodeBootInfo<never>): MvccClientSession {
  const serial = (previousContext as MvccClientSession | undefined)?.serial ?? 0
  return { self, servers: members, current: null, serial }
}

export const transactionIsolationSpec = defineProtocolSpec({
  types: {} as { state: MvccDatabaseState; messages: MvccMessage },
  timers: ['idle', 'request', 'step'],
  settings: {
    level: {
      kind: 'choice',
      default: 'read committed',
      choices: mvccIsolationLevels,
      choiceLabels: { snapshot: 'snapshot isolation' },
      label: 'Isolation level',
      help: 'At higher isolation levels, more transactions wait or are rolled back. At lower levels, more anomalies are possible.',
    },
    sentAs: {
      kind: 'choice',
      default: 'statements',
      choices: ['statements', 'whole'],
      choiceLabels: { statements: 'interactive', whole: 'one-shot' },
      label: 'Transaction submission',
      help: 'Interactive: each statement is a round trip, and locks are held in between. One-shot: the transaction is sent in one message, so the client cannot make decisions between statements.',
    },
    runsAgain: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 10,
      step: 1,
      label: 'Retries after a rollback',
      help: 'A retry runs the whole transaction again, including its reads and decisions.',
    },
    idleMs: {
      kind: 'number',
      default: 5000,
      min: 1,
      max: 600_000,
      unit: 'ms',
      label: 'Idle transaction timeout',
      help: 'The database rolls back a transaction that is idle for this long. Shorter: slow clients lose their work. Longer: a crashed client’s locks are held for longer.',
    },
    clientTimeoutMs: {
      kind: 'number',
      default: 2000,
      min: 1,
      max: 600_000,
      unit: 'ms',
      label: 'Client timeout per statement',
      help: 'With a shorter timeout, the client gives up on statements that are only waiting for a lock. With a longer one, the client is blocked for longer.',
    },
  },
  safety: {
    'write-locks': {
      title: 'A transaction holds its write locks until it commits or rolls back',
      why: 'If two transactions write the same two rows, each row can end up with a different transaction’s value (a dirty write).',
      source: 'Berenson et al. 1995, A Critique of ANSI SQL Isolation Levels, §3 (P0, dirty write)',
    },
    'first-updater-wins': {
      title: 'First updater wins: a transaction must not overwrite a row that changed after its snapshot',
      why: 'Two transactions increment the same value based on their own snapshots, and one update is lost.',
      source: 'Berenson et al. 1995, A Critique of ANSI SQL Isolation Levels, §4.2 (first committer wins)',
    },
    'pivots-abort': {
      title: 'SSI: one transaction in each dangerous structure is rolled back',
      why: 'Transactions can form a cycle in which each one misses the next one’s write. No serial order could produce this result.',
      source:
        'Cahill, Röhm & Fekete 2008, Serializable Isolation for Snapshot Databases, §3; Ports & Grittner 2012, §3.3',
    },
    'commit-is-durable': {
      title: 'A commit is written to disk before it is acknowledged',
      why: 'A crash can lose commits that the database has already acknowledged.',
      source: 'Mohan et al. 1992, ARIES, §1.1 (write-ahead logging, force-log-at-commit)',
    },
  },
  sentences: {
    begins: '{client} begins transaction T{txn} on {node}, at isolation level “{level}”.',
    looks: '{client}’s query in T{txn} returns {rows}.',
    writes: '{client} writes {rows} in T{txn}, which has not committed yet.',
    waits: 'T{holder} holds the lock on “{key}”, so {client}’s transaction T{txn} waits.',
    goesOn: 'The lock is released, so {client}’s transaction T{txn} continues after waiting {waitedMs} ms.',
    commits: '{client} requests a commit, and {node} commits T{txn}.',
    rollsBack: '{client} requests a rollback, so {node} undoes all of T{txn}’s changes.',
    dooms:
      'T{txn} did not see a concurrent write, and T{reader} did not see a write by T{txn}. These transactions may not be serializable, so {client}’s transaction T{victim} must not commit.',
    abortsPivot:
      '{client}’s transaction T{txn} may not be serializable with the other transactions, so {node} rolls it back.',
    abortsChanged:
      'Row “{key}” changed after {client}’s transaction T{txn} took its snapshot, so {node} rolls T{txn} back instead of overwriting the change.',
    abortsDeadlock:
      '{client}’s transaction T{txn} needs the lock on “{key}”, but the lock’s holder is waiting, directly or indirectly, for T{txn}. This is a deadlock, so {node} rolls T{txn} back.',
    abortsIdle: '{client} has been idle for too long, so {node} rolls back T{txn}.',
    abortsMalformed: '{node} receives an invalid statement from {client}, so it rolls T{txn} back.',
    comesBack:
      '{node} restarts and reads its log. Transactions started: {begun}. Committed: {commits}. Any others are rolled back.',

    skips: '{node} skips the step “{step}” because the data read in T{txn} does not meet the step’s condition.',
    runsAgain: 'T{txn} was rolled back, so {node} retries it from the beginning.',
    isForgotten: '{server} no longer has a record of T{txn}, so {node} abandons the transaction.',
    givesUp:
      '{node} times out after waiting {waitedMs} ms for {server}. It had not requested a commit, so the transaction has no effect.',
    givesUpCommit:
      '{node} times out after waiting {waitedMs} ms for {server} to acknowledge its commit. It cannot tell whether the transaction committed.',
  },
})

export type MvccConfig = ProtocolConfigOf<typeof transactionIsolationSpec>
export type MvccInputEvent = ProtocolEventOf<typeof transactionIsolationSpec>
export type MvccEventOf<Type extends MvccInputEvent['type']> = Extract<MvccInputEvent, { readonly type: Type }>
export type MvccHandlerResult = HandlerResult<MvccDatabaseState>
export type MvccClientHandlerResult = HandlerResult<MvccClientSession>
