import {
  defineMessageCards,
  getNoteNames,
  getNotesEmittedInStep,
  type ByNote,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableInput,
  type StateTableRow,
} from '#kit'
import type { ClientState } from '../client.ts'
import { isActive, usesSnapshotReads, type RowVersion, type State, type Transaction } from '../database.ts'
import { formatRowValue, formatStatement, type AbortReason, type Config, type Message, type NoteName } from '../spec.ts'

const READS_SNAPSHOT = 'only:level=repeatable_read,snapshot,serializable'
const SSI = 'only:level=serializable'

/** Shows only the lines of the configured isolation level. One line stands for transactions that began at another. */
const listing = `
# Reads and writes of a transaction T
on begin, give T the next number                  @ note:begins show:began
on T’s first statement                            @ line:snapshot ${READS_SNAPSHOT}
  T.snapshot := the number of commits
on read(x), or for each row x of a query, return T’s own write, or else   @ line:read
  the latest version, even if uncommitted         @ line:readLatest only:level=read_uncommitted
  the latest committed version                    @ line:readCommitted only:level=read_committed
  the latest version in T.snapshot                @ line:readSnapshot ${READS_SNAPSHOT}
on write(x) or read(x) for update                 @ line:write
  wait while another transaction locks x          @ line:waits rule:write-locks
    if this is a deadlock, abort T                @ note:abortsDeadlock show:deadlock
  if x changed after T.snapshot, abort T          @ check:first-updater-wins only:level=snapshot,serializable
  lock x until T ends                             @ line:locked rule:write-locks
  ignore T.snapshot, as MySQL does (textbook repeatable read uses read locks instead)   @ line:ignoresSnapshot only:level=repeatable_read
  to write, add an uncommitted version            @ note:writes show:written

# Commit and abort
on commit                                         @ note:commits
  mark T’s versions as committed                  @ line:committed
  write them to disk                              @ rule:commit-is-durable
  acknowledge the commit
on abort, discard T’s versions                    @ line:aborted show:aborted
when T ends, release its locks                    @ set:finished
  resume the statements that waited               @ line:resumed

# Serializable snapshot isolation (SSI)
when T’s read of x misses an earlier or later write of a concurrent U   @ line:missesWrite ${SSI}
  record the rw-conflict T → U                    @ line:rwConflict
if In → Pivot → Out, and Out committed first      @ note:dooms show:dangerousStructure rule:pivots-abort ${SSI}
  unless In committed without writes, and its snapshot precedes Out’s commit
  mark Pivot, or In if Pivot has committed        @ show:marked
abort a marked T instead of continuing it         @ note:abortsPivot ${SSI}

## Other isolation levels
a T that began at another level follows the rules of that level   @ line:otherLevel

## Failures
on the idle timer                                 @ do:abortIdleTransactions routine
  abort each T that is idle for too long          @ note:abortsIdle
on start, load the committed rows                 @ on:start routine
  open transactions are lost                      @ note:comesBack
reject a statement of an unknown transaction      @ do:replyUnknown
as client, on a rollback, run T again             @ client do:retry show:retried only:runsAgain
as client, on timeout                             @ client do:giveUp
  if commit was sent, the outcome is unknown      @ note:givesUpCommit
  otherwise send abort                            @ note:givesUp
`

const REASON_BY_NOTE: ByNote<NoteName, string> = {
  rollsBack: 'the client’s request',
  abortsChanged: 'write conflict',
  abortsDeadlock: 'deadlock',
  abortsPivot: 'serialization failure',
  abortsIdle: 'idle timeout',
  abortsMalformed: 'invalid statement',
}

type Step = PseudocodeHandledEvent<State, unknown, NoteName>
type NoteValues = ReturnType<typeof getNotesEmittedInStep<NoteName>>[number]

/** Returns a function that formats the step's notes with these names. A line can run several times in one step. */
const showNotes = (names: readonly NoteName[], format: (note: NoteValues, step: Step) => string) => (step: Step) =>
  getNotesEmittedInStep(step, ...names)
    .map((note) => format(note, step))
    .join('; ')

const values = {
  began: showNotes(['begins'], ({ txn, client, level }) => `T${txn} for ${client}, at ${level}`),
  deadlock: showNotes(['abortsDeadlock'], ({ txn, key }) => `T${txn} needs ${key}, whose holder waits for T${txn}`),
  written: showNotes(['writes'], ({ txn, rows }) => `T${txn} writes ${rows}`),
  aborted: showNotes(getNoteNames(REASON_BY_NOTE), ({ note, txn }) => `T${txn}: ${REASON_BY_NOTE[note]}`),
  dangerousStructure: showNotes(['dooms'], ({ txn, reader }, { before, after }) => {
    const txns = [...after.txns, ...before.txns]
    const { earliestOutCommit } = txns.find(({ number }) => number === Number(txn)) ?? {}
    const out = txns.find(({ committedAt }) => committedAt !== null && committedAt === earliestOutCommit)
    return `T${reader} → T${txn} → ${out ? `T${out.number}` : 'a committed transaction'}`
  }),
  marked: showNotes(['dooms'], ({ victim }) => `T${victim} must not commit`),
  retried: ({ after }: PseudocodeHandledEvent<ClientState>) => `retries left: ${after.current?.retriesLeft ?? 0}`,
}

export const pseudocode: Pseudocode<NoteName, typeof listing> = {
  model: () => ({
    timing: 'asynchronous; one database runs one statement at a time',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery; a crash aborts all open transactions',
  }),
  text: listing,
  values,
}

const MAX_ROWS = 40
const MAX_VERSIONS = 8
/** Finished transactions are listed only while the table has fewer rows than this. */
const MIN_TRANSACTIONS = 3

function getVersionCell({ value, txn, committedAt }: RowVersion): StateTableCell {
  const text = value === null ? 'deleted' : formatRowValue(value)
  if (committedAt === null) return { text, detail: `by T${txn}`, status: 'open' }
  return { text, detail: txn === 0 ? 'from disk' : `commit ${committedAt}`, status: 'confirmed' }
}

function getVersionTable({ versions, txns }: State): StateTable {
  const rows = Object.keys(versions)
    .toSorted()
    .slice(0, MAX_ROWS)
    .map((key) => [key, (versions[key] ?? []).slice(-MAX_VERSIONS)] as const)
  const length = Math.max(2, ...rows.map(([, row]) => row.length))
  return {
    title: 'Row versions, oldest first',
    columns: [
      ...Array.from({ length }, (_, i) => ({ label: String(i + 1), isSeries: true as const })),
      { label: 'lock' },
    ],
    rows: rows.map(([key, row]) => ({
      label: key,
      cells: [
        ...Array.from({ length }, (_, i) => (row[i] ? getVersionCell(row[i]) : null)),
        formatTxns(txns.filter(({ locks }) => locks.includes(key)).map(({ number }) => number)),
      ],
    })),
    legend: { confirmed: 'committed', open: 'uncommitted' },
  }
}

const formatTxns = (numbers: readonly number[]): string => numbers.map((number) => `T${number}`).join(' ') || '–'

function getStatus({ waiting, doomed }: Transaction): string {
  if (waiting) return `waits for ${waiting.remainingKeys[0] ?? 'a lock'}`
  return doomed ? 'must abort' : 'open'
}

function getTransactionTable({ txns, finished }: State, isSerializable: boolean): StateTable {
  const active = txns.filter(isActive).slice(-MAX_ROWS)
  const ended = finished.slice(Math.max(0, finished.length + active.length - MIN_TRANSACTIONS))
  const hasConflicts = isSerializable || txns.some(({ level }) => level === 'serializable')
  const getRow = (number: number, status: string): StateTableRow => {
    const txn = txns.find((other) => other.number === number)
    const snapshot = txn && usesSnapshotReads(txn.level) ? txn.snapshot : null
    const conflicts = hasConflicts ? [formatTxns(txn?.outConflicts ?? [])] : []
    return { label: `T${number}`, cells: [txn?.client ?? '–', status, String(snapshot ?? '–'), ...conflicts] }
  }
  return {
    title: 'Transactions',
    columns: ['client', 'status', 'snapshot', ...(hasConflicts ? ['rw →'] : [])].map((label) => ({ label })),
    rows: [
      ...ended.map(({ number, committed }) => [number, committed ? 'committed' : 'rolled back'] as const),
      ...active.map((txn) => [txn.number, getStatus(txn)] as const),
    ]
      .toSorted(([a], [b]) => a - b)
      .map(([number, status]) => getRow(number, status)),
  }
}

const ABORT_REASONS: Readonly<Record<AbortReason, string>> = {
  changed: 'write conflict',
  pivot: 'serialization failure',
  deadlock: 'deadlock',
  idle: 'idle timeout',
  malformed: 'invalid statement',
}

const formatTxn = (txn: number): string => (txn === 0 ? 'new' : `T${txn}`)

const messageFields = defineMessageCards<Message>({
  statement: (message) => ({
    transaction: formatTxn(message.txn),
    statement: message.whole ? 'the whole transaction' : formatStatement(message),
  }),
  result: ({ txn, told }) => ({ transaction: formatTxn(txn), result: told.map(formatRowValue).join(', ') || 'OK' }),
  aborted: ({ txn, reason }) => ({ transaction: formatTxn(txn), reason: ABORT_REASONS[reason] }),
  unknown: ({ txn }) => ({ transaction: formatTxn(txn) }),
})

export const stateTables: StateTableDefinition = {
  tables({ servers, selected, config }: StateTableInput<State, Config>) {
    const database = (servers.find(({ id }) => id === selected) ?? servers[0])?.context
    return database ? [getVersionTable(database), getTransactionTable(database, config.level === 'serializable')] : []
  },
  messageFields,
}
