import {
  defineSpec,
  message,
  type ConfigOf,
  type EventOf,
  type MessageLabel,
  type MessageOf,
  type NoteNameOf,
  type Op,
  type Value,
} from '#kit'

/**
 * One statement of a transaction.
 * - `read`: reads `key`, and also locks it if `value` is `for update`.
 * - `select`: returns the rows that match the predicate in `value`.
 * - `write`: sets `key` to `value`. Without a key, `value` is [predicate, value] and applies to all matching rows. The
 * value ['+', n] adds n, and `null` deletes the row.
 * - `begin`: `value` names the isolation level.
 */
export interface Statement {
  /** The id of this attempt at the transaction: the operation's id, plus the attempt number on a retry. */
  readonly run: string
  /** The transaction number returned by `begin`, or 0 before that. */
  readonly txn: number
  /** The statement's sequence number in the transaction. `begin` is 0. */
  readonly n: number
  readonly op: string
  readonly do: Step['do']
  readonly key?: string
  readonly value?: Value
}

interface StatementMessage extends Statement {
  /** How many transactions the client has attempted. The database uses it to detect a duplicated `begin`. */
  readonly serial: number
  /** Set on a `begin` that carries the whole transaction. The database runs it and replies only at the end. */
  readonly whole?: Op
}

/** One read, write or select of a transaction: [read | write, key, value] or [select, predicate, [[key, value], …]]. */
export type MicroOp = readonly Value[]

export interface Result {
  readonly run: string
  readonly txn: number
  readonly n: number
  /** The reads and writes that the statement performed. */
  readonly told: readonly MicroOp[]
  /** For a read, the row's numeric value. Otherwise the number of rows selected or written. */
  readonly count: number
}

export type AbortReason = 'changed' | 'pivot' | 'deadlock' | 'idle' | 'malformed'

export const isolationLevels = [
  'read uncommitted',
  'read committed',
  'repeatable read',
  'snapshot',
  'serializable',
] as const
export type IsolationLevel = (typeof isolationLevels)[number]

export const spec = defineSpec({
  messages: {
    statement: message<StatementMessage>('statement', labelStatement),
    result: message<Result>('result', labelResult),
    aborted: message<{ run: string; txn: number; reason: AbortReason }>('rollback', () => 'rollback'),
    /** Reports that the database does not know the transaction. In reply to a commit, the outcome is unknown. */
    unknown: message<{ run: string; txn: number; n: number }>('unknown transaction', ({ txn }) => `T${txn}?`),
  },
  timers: ['idle', 'request', 'step'],
  settings: {
    level: {
      kind: 'choice',
      default: 'read committed',
      choices: isolationLevels,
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
      only: { level: ['snapshot', 'serializable'] },
    },
    'pivots-abort': {
      title: 'SSI: one transaction in each dangerous structure is rolled back',
      why: 'Transactions can form a cycle in which each one misses the next one’s write. No serial order could produce this result.',
      source:
        'Cahill, Röhm & Fekete 2008, Serializable Isolation for Snapshot Databases, §3; Ports & Grittner 2012, §3.3',
      only: { level: ['serializable'] },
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

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type On<Type = string> = EventOf<typeof spec, Type>

// The steps of a transaction. The client follows them, or the database does if it gets them in one message.

export type Step = NonNullable<Op['txn']>[number]

export interface Progress {
  readonly op: Op
  /** The index of the current step in `op.txn`, or -1 for an implicit `begin`. */
  readonly stepIndex: number
  readonly results: readonly MicroOp[]
  /** The number that each step returned (a value read or a row count), by step index. Later steps can use it. */
  readonly counts: Readonly<Record<number, number>>
}

export const DEFAULT_KEY = 'x'

/** Returns the steps of an operation. A single read or write is a transaction with one step. */
function getSteps({ op, key = DEFAULT_KEY, value = null, txn }: Op): readonly Step[] {
  if (txn) return txn
  if (op === 'read') return [{ do: 'read', key }]
  return op === 'write' ? [{ do: 'write', key, value }] : []
}

/** Returns the index of the `commit` or `abort` step, or the number of steps if the commit is implicit. */
export function getLastStepIndex(op: Op): number {
  const steps = getSteps(op)
  const end = steps.findIndex(isCommitOrAbort)
  return end < 0 ? steps.length : end
}

export const getFirstStepIndex = (op: Op): number => (getSteps(op)[0]?.do === 'begin' ? 0 : -1)

/** Returns a transaction's current step, with any computed value filled in. `begin` and `commit` may be implicit. */
export function getCurrentStep({ op, stepIndex, counts }: Progress): Step {
  if (stepIndex < 0) return { do: 'begin' }
  const step = getSteps(op)[stepIndex] ?? { do: 'commit' }
  const sum = step.do === 'write' ? evaluateStepSum(step.value, counts) : undefined
  return sum === undefined ? step : { ...step, value: sum }
}

/**
 * Evaluates `['step', 1, '+', 5]` as the result of step 1 plus 5. The client computes this, as an application would, so
 * the database receives a plain number and cannot see that it depends on a read.
 */
function evaluateStepSum(value: Value | undefined, counts: Progress['counts']): number | undefined {
  if (!Array.isArray(value) || value.length !== 4) return undefined
  const [tag, step, sign, addend] = value as readonly Value[]
  if (tag !== 'step' || typeof step !== 'number' || sign !== '+' || typeof addend !== 'number') return undefined
  return (counts[step] ?? 0) + addend
}

export const isCommitOrAbort = ({ do: kind }: Pick<Step, 'do'>): boolean => kind === 'commit' || kind === 'abort'

function meetsCondition({ if: condition }: Step, { counts }: Progress): boolean {
  if (!condition) return true
  const count = counts[condition.step] ?? 0
  return count >= (condition.min ?? -Infinity) && count <= (condition.max ?? Infinity)
}

/** Records a step's result and advances to the next step whose condition holds. */
export function advance<P extends Progress>(
  progress: P,
  { told, count }: Pick<Result, 'told' | 'count'>,
): { readonly next: P; readonly skipped: readonly Step[] } {
  const counts = { ...progress.counts, [progress.stepIndex]: count }
  const updated = { ...progress, results: [...progress.results, ...told], counts }
  const skipped: Step[] = []
  for (let stepIndex = progress.stepIndex + 1; ; stepIndex++) {
    const next = { ...updated, stepIndex }
    const step = getCurrentStep(next)
    if (meetsCondition(step, next)) return { next, skipped }
    skipped.push(step)
  }
}

/** Returns the fields of a step that are sent to the database, omitting its timing and condition. */
export function toStatementFields({ do: kind, key, value }: Step) {
  return { do: kind, ...(key !== undefined && { key }), ...(value !== undefined && { value }) }
}

export const formatStep = ({ do: kind, key }: Step): string => (key === undefined ? kind : `${kind} ${key}`)

// Labels

function labelStatement(statement: StatementMessage): MessageLabel {
  if (statement.whole) return { text: formatTransaction(statement.whole), routine: false }
  return { text: formatStatement(statement), routine: statement.do === 'begin' }
}

function labelResult({ told }: Result): MessageLabel {
  const last = told.at(-1)
  return last === undefined ? { text: 'done', routine: true } : { text: formatResult(last), routine: false }
}

export const formatRowValue = (value: Value): string =>
  value === null ? 'none' : Array.isArray(value) ? value.map(formatRowValue).join(' ') : String(value)

const formatTransaction = (op: Op): string =>
  [...getSteps(op).filter(({ do: kind }) => kind !== 'begin' && kind !== 'commit'), { do: 'commit' } as const]
    .map(formatStatement)
    .join(', ')

export function formatStatement({ do: kind, key, value }: Pick<Statement, 'do' | 'key' | 'value'>): string {
  if (key === undefined) return kind === 'select' && value !== undefined ? `select ${formatPredicate(value)}` : kind
  if (kind !== 'write') return `${kind} ${key}`
  const [sign, addend] = Array.isArray(value) ? (value as readonly Value[]) : []
  if (sign !== '+' || typeof addend !== 'number') return `${key} = ${formatRowValue(value ?? null)}`
  return addend < 0 ? `${key} − ${-addend}` : `${key} + ${addend}`
}

const formatPredicate = (value: Value): string =>
  Array.isArray(value) ? `value ${value.map(formatRowValue).join(' ')}` : 'all'

/** Formats a result as `key = value`, or as a row count for a select. */
export function formatResult([kind, key = null, value = null]: readonly Value[]): string {
  if (kind === 'select') return `${Array.isArray(value) ? value.length : 0} found`
  return `${formatRowValue(key)} = ${formatRowValue(value)}`
}
