import { getNoteNames, type ByNote, type NoteEvent } from '#kit'
import {
  because,
  describeLossCause,
  describeNoteTiming,
  describeStopped,
  explainRuleOff,
  explainToleratedMessage,
  findNoteOnPath,
  findUsualRequest,
  getField,
  getNewNotes,
  getNotesOfRequest,
  getObstacle,
  type Finding,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
  type Revision,
  type Statement,
  type UndeliveredMessage,
  type Wording,
} from '#result-kit'
import type { ClientState } from '../client.ts'
import type { State } from '../database.ts'
import type { Config, IsolationLevel, NoteName } from '../spec.ts'

type Context = ResultContext<State, Config, NoteName>
type Note = NoteEvent<NoteName>

export const results: ResultRules<State, Config, NoteName> = {
  premises: {
    commits: { looks: ['txn'] },
    looks: {},
  },
  question: () => 'Do the transactions commit, and are they isolated?',

  clocks: () =>
    'the database orders transactions by locks and commit numbers, and uses its clock only to roll back idle ones',

  find: (context) => getNewNotes(context, 'givesUp', 'givesUpCommit').map((note) => findLongWait(note, context)),

  review: (finding, context) =>
    finding.kind === 'blocked' || finding.kind === 'outcome-unknown'
      ? reviewUnknownCommit(finding, context)
      : undefined,

  explain(statement, context) {
    switch (statement.kind) {
      case 'violation':
        return statement.check === 'commits-stay'
          ? explainLostCommits(statement, context)
          : explainAnomaly(statement, context)
      case 'rejected':
        return explainAbort(statement, context)
      case 'delayed':
        return explainLockWait(statement, context)
      case 'tolerated':
        return explainDuplicate(statement, context) ?? explainRestart(statement, context)
      case 'recovered':
        return explainRestart(statement, context)
      default:
        return undefined
    }
  },
}

// Timeouts

/** Returns the transaction that a client ends with this note. */
function getEndedTransaction({ node, at }: Note, { run }: Context) {
  const client = run.worldAt(at - 1).nodes.find(({ state }) => state.id === node)
  return (client?.state.context as ClientState | undefined)?.current
}

/** Returns the statement or the result that has not arrived when a client times out. */
function findAwaitedMessage(timeout: Note, context: Context): UndeliveredMessage | undefined {
  const { undelivered, late } = context.history
  const attemptId = getEndedTransaction(timeout, context)?.attemptId
  const missing = [...undelivered, ...late.filter(({ arrivedAt }) => arrivedAt > timeout.at)]
  return missing.find(({ message, at }) => at < timeout.at && getField(message, 'run') === attemptId)
}

function describeTimeout(timeout: Note, context: Context): string | undefined {
  const lost = findAwaitedMessage(timeout, context)
  if (lost && getObstacle(lost, context)) return describeLossCause(lost, context)

  const database = String(timeout.values['server'])
  return (
    describeStopped([database], timeout.at, context) ??
    describeOpenWait(timeout, context) ??
    describeNoteTiming(timeout, [database], context)
  )
}

function describeOpenWait({ node, at }: Note, { run, history }: Context): string | undefined {
  const transactions = run.serversAt(at).flatMap(({ context }) => context.txns)
  const waiter = transactions.find(({ client, waiting }) => client === node && waiting)
  const wait = history.notes('waits').findLast((note) => note.at <= at && note.values['txn'] === waiter?.number)
  return wait && `T${wait.values['holder']} held the lock on ${wait.values['key']}`
}

/** A client that times out within this many seconds of playback has its result then. */
const MAX_TIMEOUT_SECONDS = 12

/** Finds a client that waits a long time for the result of a statement, because a message is lost. */
function findLongWait(timeout: Note, context: Context): OwnFinding | undefined {
  const { from, second, names } = context
  const lost = findAwaitedMessage(timeout, context)
  if (!lost || timeout.at - lost.at < MAX_TIMEOUT_SECONDS * second) return undefined

  const isCommit = timeout.note === 'givesUpCommit'
  const describe = () => {
    const client = names(timeout.node)
    const cause = describeLossCause(lost, context)
    const text = isCommit
      ? `${client} cannot tell whether the commit took effect, because ${cause}`
      : `${client}’s transaction cannot continue without the result of its last statement, but ${cause}`
    return { text, remark: 'A client resends nothing, and gives up when it times out' }
  }
  const labels = [
    isCommit ? { text: 'outcome unknown', detail: 'of the commit' } : { text: 'waits for a result', until: timeout.at },
  ]
  return {
    kind: isCommit ? 'outcome-unknown' : 'blocked',
    at: Math.max(from, lost.at),
    subject: { type: 'transaction', id: getEndedTransaction(timeout, context)?.op.id },
    nodes: [timeout.node],
    events: [lost.send],
    describe,
    labels,
  }
}

function reviewUnknownCommit({ request }: Finding, context: Context): Revision | undefined {
  const note = findNoteOnPath(request, context, 'givesUpCommit', 'isForgotten')
  if (!note || request?.outcome !== 'unknown') return undefined

  const describe = () => ({
    text: `${context.names(note.node)} requested a commit and got no acknowledgement, so the transaction may or may not have committed`,
    remark: note.note === 'givesUpCommit' ? describeTimeout(note, context) : undefined,
  })
  return { kind: 'outcome-unknown', at: note.at, events: [note.id], describe }
}

// Violations

const LEVEL_REASONS: Partial<Record<IsolationLevel, string>> = {
  'read uncommitted': 'read uncommitted lets a transaction read writes that are not committed',
  'read committed': 'read committed lets other transactions commit between two statements',
  'repeatable read': 'repeatable read takes its reads from a snapshot, but does not check them at a write',
  snapshot: 'snapshot isolation detects a conflict only if two transactions write the same row',
}

const RULE_REASONS = {
  'write-locks': 'a write takes no lock',
  'first-updater-wins': 'a transaction may overwrite a row that has changed since its snapshot',
  'pivots-abort': 'the database does not roll back a transaction in a dangerous structure',
}

const getWipes = ({ run }: Context) => run.actions.filter(({ entry }) => entry.do === 'wipe')

function explainLostCommits(statement: Statement, context: Context): Wording | undefined {
  const { nodes, at } = statement
  const fact = `${context.names(...nodes)} lost committed transactions`
  if (getWipes(context).some((wipe) => wipe.at === at)) return because(fact, 'its only log was on the lost disk')

  return explainRuleOff(
    { ...statement, fact },
    { 'commit-is-durable': 'it acknowledged them before they were on disk' },
    context,
  )
}

/** The checker's description of an anomaly leaves no room for a reason, so it becomes the remark. */
function explainAnomaly(statement: Statement, context: Context): Wording | undefined {
  // A verdict has the anomaly's name only as the label of its description.
  const name = /^[A-Z][a-z -]+(?=:)/.exec(statement.fact)?.[0].toLowerCase()
  if (!name) return explainRuleOff(statement, RULE_REASONS, context)

  const fact = `the run shows the anomaly “${name}”`
  const ruleOff = explainRuleOff({ ...statement, fact }, RULE_REASONS, context)
  if (ruleOff) return { text: ruleOff, remark: statement.fact }

  const weakness = describeLevel(statement, context)
  const isMySql = weakness && context.config.level === 'repeatable read'
  return { text: because(fact, weakness), remark: isMySql ? `${MYSQL_REMARK}. ${statement.fact}` : statement.fact }
}

const MYSQL_REMARK = 'This is MySQL’s repeatable read, whereas the textbook’s holds read locks until the commit'

/** Returns the weakness of the isolation level, unless something else may have caused the anomaly. */
function describeLevel({ at }: Statement, context: Context): string | undefined {
  const { run, history, config } = context
  const steps = run.worldAt(at).operations.flatMap(({ op }) => op.txn ?? [])
  if (steps.some((step) => step.do === 'begin' && step.value !== undefined)) return undefined

  const losses = [...getWipes(context), ...(config.rules['commit-is-durable'] ? [] : history.notes('comesBack'))]
  return losses.some((loss) => loss.at <= at) ? undefined : LEVEL_REASONS[config.level]
}

// Aborts and commits

/** Returns the latest of these notes about the finding's transaction. */
const findOwnNote = (finding: Finding, context: Context, ...names: readonly NoteName[]) =>
  getNotesOfRequest(finding, context, ...names).findLast(
    ({ node, values }) => (values['client'] ?? node) === finding.request?.client,
  )

const ABORT_REASONS: ByNote<NoteName, string> = {
  abortsIdle: 'the database saw no statement for too long, and rolled it back to free its locks',
  abortsChanged: 'another transaction changed the row after its snapshot',
  abortsPivot: 'it may not be serializable with a concurrent transaction',
  abortsDeadlock: 'it is the victim of a deadlock',
}

function explainAbort(statement: Statement, context: Context): Wording | undefined {
  const { fact, request } = statement
  const end = findNoteOnPath(request, context, 'givesUp', 'isForgotten')
  if (end?.note === 'givesUp') {
    const abort = `${context.names(end.node)} times out and aborts the transaction before its commit`
    return {
      text: because(abort, describeTimeout(end, context)),
      remark: 'A transaction is atomic, so none of its writes takes effect',
    }
  }

  const whole = { ...context, run: context.history }
  if (end && getNotesOfRequest(statement, whole, 'comesBack').length > 0)
    return because(fact, 'the database no longer knows it: a restart keeps only committed transactions')

  const rollback = findOwnNote(statement, whole, ...getNoteNames(ABORT_REASONS))
  if (rollback) return because(fact, ABORT_REASONS[rollback.note])
  return end && because(fact, 'the database no longer knows it')
}

/** Explains a delay by a wait for a lock, if that takes longer than without the action. */
function explainLockWait(statement: Statement, context: Context): string | undefined {
  const { fact, request } = statement
  const { previous, second } = context
  const wait = findOwnNote(statement, context, 'waits')
  if (!request || !wait) return undefined

  const usual = measureLockWait(
    { ...statement, request: findUsualRequest(request, context) },
    { ...context, run: previous },
  )
  if (measureLockWait(statement, context) - usual < second) return undefined
  return because(fact, `it waited for T${wait.values['holder']}’s lock on ${wait.values['key']}`)
}

function measureLockWait(finding: Finding, context: Context): number {
  const start = findOwnNote(finding, context, 'waits')
  const end = findOwnNote(finding, context, 'goesOn')
  return start && end ? end.at - start.at : 0
}

const DUPLICATE_REASONS: Readonly<Record<string, string>> = {
  statement: 'statements are numbered, so the database runs each only once',
  result: 'results are numbered, so the client uses each only once',
}

const explainDuplicate = (statement: Statement, context: Context) =>
  explainToleratedMessage(statement, context, { duplicated: ({ message }) => DUPLICATE_REASONS[message.type] })

function explainRestart({ fact, request }: Statement, { run, from, config, delayed }: Context): string | undefined {
  if (request?.outcome !== 'ok' || delayed) return undefined

  const hasRecovered = run.notes('comesBack').some(({ at, values }) => at === from && Number(values['commits']) > 0)
  return hasRecovered && config.rules['commit-is-durable']
    ? because(fact, 'the database has recovered its committed rows from disk and rolled back the rest')
    : undefined
}
