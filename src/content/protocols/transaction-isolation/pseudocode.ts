import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { getLatestCommittedVersion } from './definitions.ts'
import type { MvccIsolationLevel, MvccClientSession, MvccDatabaseState } from './definitions.ts'
import { getExecutedTxnStatements, getTxnIsolationLevel, type MvccHandledEvent as Step } from './executed-statements.ts'
import { usesSnapshotReads, usesSnapshotIsolation } from './mvcc-store.ts'

const READS_SNAPSHOT = 'only:level=repeatable_read,snapshot,serializable'
const SSI = 'only:level=serializable'

/** Shows only the lines of the configured isolation level. One line stands for transactions that began at another. */
const text = `
# Reads and writes of a transaction T
on begin, give T the next number                  @ note:begins eval:began
on T’s first statement                            @ eval:tookSnapshot ${READS_SNAPSHOT}
  T.snapshot := the number of commits
on read(x), return T’s own write, or else         @ eval:hasRead
  the latest version, even if uncommitted         @ eval:readLatest only:level=read_uncommitted
  the latest committed version                    @ eval:readCommitted only:level=read_committed
  the latest version in T.snapshot                @ eval:readSnapshot ${READS_SNAPSHOT}
on write(x) or read(x) for update                 @ eval:needsLock
  wait while another transaction locks x          @ note:waits | note:abortsDeadlock eval:waitsFor rule:write-locks
    if this is a deadlock, abort T                @ note:abortsDeadlock eval:deadlock
  if x changed after T.snapshot, abort T          @ eval:hasChanged rule:first-updater-wins only:level=snapshot,serializable
  lock x until T ends                             @ eval:locked rule:write-locks
  ignore T.snapshot, as MySQL does (textbook repeatable read uses read locks instead)   @ eval:ignoresSnapshot only:level=repeatable_read
  to write, add an uncommitted version            @ note:writes eval:written

# Commit and abort
on commit                                         @ note:commits
  mark T’s versions as committed                  @ eval:committed
  write them to disk                              @ rule:commit-is-durable
  acknowledge the commit
on abort, discard T’s versions                    @ eval:aborted
when T ends, release its locks                    @ eval:ended
  resume the statements that waited               @ eval:resumed

# Serializable snapshot isolation (SSI)
when T reads x but misses U’s write of x          @ eval:hasNewConflict ${SSI}
  record the rw-conflict T → U                    @ eval:newConflicts
if In → Pivot → Out, and Out committed first      @ note:dooms eval:dangerousStructure rule:pivots-abort ${SSI}
  mark Pivot, or In if Pivot has committed        @ eval:marked
abort a marked T instead of continuing it         @ note:abortsPivot ${SSI}

## Other isolation levels
a T that began at another level follows the rules of that level   @ eval:otherLevels

## Failures
on the idle timer                                 @ do:abortIdleTxns routine
  abort each T that is idle for too long          @ note:abortsIdle
on start, load the committed rows                 @ on:start routine
  open transactions are lost                      @ note:comesBack
reject a statement of an unknown transaction      @ do:replyUnknownTxn
as client, on a rollback, run T again             @ client do:retryTxn eval:retried only:runsAgain
as client, on timeout                             @ client do:handleStatementTimeout
  if commit was sent, the outcome is unknown      @ note:givesUpCommit
  otherwise send abort                            @ note:givesUp
`

const ABORT_REASONS: Readonly<Record<string, string>> = {
  rollsBack: 'the client’s request',
  abortsChanged: 'write conflict',
  abortsDeadlock: 'deadlock',
  abortsPivot: 'serialization failure',
  abortsIdle: 'idle timeout',
  abortsMalformed: 'invalid statement',
}

/** Joins the values of a line that can run several times in one step. Returns false if it did not run. */
const joinValues = (values: readonly string[]): string | false => values.length > 0 && values.join('; ')

const describeNotes = (step: Step, name: string, describe: (values: Readonly<Record<string, string>>) => string) =>
  joinValues(getNotesEmittedInStep(step, name).map((values) => describe(values as Readonly<Record<string, string>>)))

/** Returns a transaction's snapshot. A transaction without one takes it before any commit of this step. */
const getSnapshot = ({ before }: Step, number: number): number =>
  before.txns.find((txn) => txn.number === number)?.snapshot ?? before.commits

const getLockingStatements = (step: Step) => getExecutedTxnStatements(step).filter(({ isLocking }) => isLocking)

const describeReads = (step: Step, isLevel: (level: MvccIsolationLevel) => boolean) =>
  joinValues(
    getExecutedTxnStatements(step)
      .filter(({ isLocking, level }) => !isLocking && isLevel(level))
      .map(
        ({ txn, level, rows }) =>
          `T${txn}${usesSnapshotReads(level) ? ` (snapshot ${getSnapshot(step, txn)})` : ''} reads ${rows}`,
      ),
  )

const getConflicts = ({ txns }: MvccDatabaseState): readonly string[] =>
  txns.flatMap(({ number, inConflicts, outConflicts }) => [
    ...inConflicts.map((reader) => `T${reader} → T${number}`),
    ...outConflicts.map((writer) => `T${number} → T${writer}`),
  ])

function getNewConflicts({ before, after }: Step): readonly string[] {
  const known = new Set(getConflicts(before))
  return [...new Set(getConflicts(after))].filter((conflict) => !known.has(conflict))
}

const getEndedTxns = ({ before, after }: Step) => after.finished.filter((txn) => !before.finished.includes(txn))

const statementEvaluators = {
  began: (step: Step) =>
    describeNotes(step, 'begins', ({ txn, client, level }) => `T${txn} for ${client}, at ${level}`),
  tookSnapshot(step: Step) {
    const [first] = getNotesEmittedInStep(step, 'looks', 'writes', 'waits')
    const number = Number(first?.['txn'])
    if (!first || (step.before.txns.find((txn) => txn.number === number)?.snapshot ?? null) !== null) return false
    return usesSnapshotReads(getTxnIsolationLevel(step, number)) && `T${number}.snapshot is ${step.before.commits}`
  },
  hasRead: (step: Step) => getExecutedTxnStatements(step).some(({ isLocking }) => !isLocking),
  readLatest: (step: Step) => describeReads(step, (level) => level === 'read uncommitted'),
  readCommitted: (step: Step) => describeReads(step, (level) => level === 'read committed'),
  readSnapshot: (step: Step) => describeReads(step, usesSnapshotReads),
  needsLock: (step: Step) =>
    getLockingStatements(step).length + getNotesEmittedInStep(step, 'waits', 'abortsDeadlock', 'abortsChanged').length >
    0,
  waitsFor: (step: Step) =>
    describeNotes(step, 'waits', ({ txn, holder, key }) => `T${txn} waits for T${holder}’s lock on ${key}`) || true,
  deadlock: (step: Step) =>
    describeNotes(step, 'abortsDeadlock', ({ txn, key }) => `T${txn} needs ${key}, whose holder waits for T${txn}`),
  hasChanged(step: Step): PseudocodeLineEvaluation {
    const conflicts = describeNotes(step, 'abortsChanged', ({ txn, key = '' }) => {
      const commit = getLatestCommittedVersion(step.after.versions[key] ?? [])?.committedAt
      return `${key} ${commit ? `changed in commit ${commit}` : 'was deleted'}, T${txn}.snapshot is ${getSnapshot(step, Number(txn))}`
    })
    if (conflicts) return [true, conflicts]
    const unchanged = joinValues(
      getLockingStatements(step)
        .filter(({ level }) => usesSnapshotIsolation(level))
        .map(
          ({ txn, key }) => `no change${key ? ` to ${key}` : ''} after T${txn}’s snapshot ${getSnapshot(step, txn)}`,
        ),
    )
    return unchanged && [false, unchanged]
  },
  ignoresSnapshot: (step: Step) => getLockingStatements(step).some(({ level }) => level === 'repeatable read'),
  otherLevels: (step: Step) =>
    joinValues(
      getExecutedTxnStatements(step)
        .filter(({ level }) => level !== step.event.config.level)
        .map(({ txn, level, rows }) => `T${txn}, at ${level}: ${rows}`),
    ),
  locked: (step: Step) =>
    joinValues(getLockingStatements(step).map(({ txn, key }) => `T${txn} locks ${key ?? 'the rows'}`)),
  written: (step: Step) => describeNotes(step, 'writes', ({ txn, rows }) => `T${txn} writes ${rows}`),
}

const endEvaluators = {
  committed: (step: Step) =>
    joinValues(
      getNotesEmittedInStep(step, 'commits').map(
        ({ txn }, i) => `T${Number(txn)} is commit ${step.before.commits + i + 1}`,
      ),
    ),
  aborted: (step: Step) =>
    joinValues(
      getNotesEmittedInStep(step, ...Object.keys(ABORT_REASONS)).map(
        ({ note, txn }) => `T${Number(txn)}: ${ABORT_REASONS[String(note)]}`,
      ),
    ),
  ended: (step: Step) => getEndedTxns(step).length > 0,
  resumed: ({ before, after, event }: Step) =>
    joinValues(
      before.txns.flatMap(({ number, waiting }) => {
        const key = waiting?.remainingKeys[0]
        const isWaiting = after.txns.some((txn) => txn.number === number && txn.waiting?.remainingKeys[0] === key)
        const isCancelled = event.type === 'statement' && event.message.txn === number
        return key === undefined || isWaiting || isCancelled ? [] : [`T${number} waited for ${key}`]
      }),
    ),
  hasNewConflict: (step: Step) => getNewConflicts(step).length > 0,
  newConflicts: (step: Step) => joinValues(getNewConflicts(step)),
  dangerousStructure: (step: Step) =>
    describeNotes(step, 'dooms', ({ txn, reader }) => {
      const txns = [...step.after.txns, ...step.before.txns]
      const { earliestOutCommit } = txns.find(({ number }) => number === Number(txn)) ?? {}
      const out = txns.find(({ committedAt }) => committedAt !== null && committedAt === earliestOutCommit)
      return `T${reader} → T${txn} → ${out ? `T${out.number}` : 'a committed transaction'}`
    }),
  marked: (step: Step) => describeNotes(step, 'dooms', ({ victim }) => `T${victim} must not commit`),
  retried: ({ after }: PseudocodeHandledEvent<MvccClientSession>) => `retries left: ${after.current?.retriesLeft ?? 0}`,
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'asynchronous; one database runs one statement at a time',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery; a crash aborts all open transactions',
  }),
  text,
  evaluators: { ...statementEvaluators, ...endEvaluators },
}
