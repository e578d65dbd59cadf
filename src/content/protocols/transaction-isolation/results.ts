import {
  describeLossCause,
  describeSlowLink,
  describeUnreachable,
  describeWipe,
  explainRuleOff,
  getNewNotes,
  getNotesOfRequest,
  isClockFault,
  msToMicros,
  type ComparedResult,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { State } from './database.ts'
import type { Config, IsolationLevel } from './spec.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  question: () => 'Do the transactions commit, and are they isolated?',

  clocks: () =>
    'the database orders transactions by locks and commit numbers, and uses its clock only to roll back idle ones',

  find: findStuckTransactions,

  explain(result, context) {
    const { kind, fact } = result
    switch (kind) {
      case 'violation':
        return explainViolation(result, context)
      case 'unchanged':
        return result.undelivered.length > 0 ? explainUnchanged(context) : undefined
      case 'blocked':
      case 'outcome-unknown':
        return explainUnknownCommit(result, context)
      case 'rejected':
        return explainAbort(result, context)
      case 'delayed': {
        const wait = findOwnNote(result, context, 'waits')
        const lock = wait && `it waited for T${wait.values['holder']}’s lock on ${wait.values['key']}`
        const slowLink = describeSlowLink(result.at, context)
        const reason = lock ?? (slowLink && `each statement takes a round trip, and ${slowLink}`)
        return reason && `${fact}, because ${reason}`
      }
      case 'tolerated':
      case 'recovered':
        return isClockFault(context) ? undefined : explainCommit(result, context)
      default:
        return undefined
    }
  },
}

function explainUnchanged(context: Context): string {
  const { baseline, names } = context
  const [timeout] = baseline.notes('givesUp')
  const usual = { ...context, run: baseline }
  const cause = timeout && describeUnreachable(timeout.node, [String(timeout.values['server'])], timeout.at, usual)
  return timeout && cause
    ? `${names(timeout.node)}’s transactions time out and abort anyway: ${cause}`
    : 'the lost messages belong to transactions that end the same way anyway'
}

/** A client that times out within this many seconds of playback has its result then. */
const MAX_TIMEOUT_SECONDS = 12

/** Finds the clients that wait a long time for the result of a statement, because a message is lost. */
function findStuckTransactions(context: Context): readonly Result[] {
  const { history, second, names } = context

  return getNewNotes(context, 'givesUp', 'givesUpCommit').flatMap(({ note, node, at, values }): Result | [] => {
    const sentAt = at - msToMicros(Number(values['waitedMs']))
    const lost = history.undelivered.find(
      (message) => message.at >= sentAt && [message.from, message.to].includes(node),
    )
    if (!lost || at - lost.at < MAX_TIMEOUT_SECONDS * second) return []

    const cause = describeLossCause(lost, context)
    const about = { at: lost.at, nodes: [node], detail: 'A client resends nothing, and gives up when it times out.' }
    if (note === 'givesUpCommit')
      return {
        ...about,
        kind: 'outcome-unknown',
        text: `${names(node)} cannot tell whether the commit took effect, because ${cause}`,
      }
    return {
      ...about,
      kind: 'blocked',
      text: `${names(node)}’s transaction cannot continue without the result of its last statement, but ${cause}`,
    }
  })
}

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

/** A longer description of an anomaly leaves no room for its reason in the headline. */
const MAX_ANOMALY_LENGTH = 110

function explainViolation({ check, fact, nodes, at, detail = '' }: ComparedResult, context: Context) {
  const { run, history, config } = context
  if (check === 'commits-stay') {
    const wipe = describeWipe(nodes, context)
    const reasons = { 'commit-is-durable': 'it acknowledged them before they were on disk' }
    return wipe ? `${fact}, because its only log was on the lost disk` : explainRuleOff(fact, reasons, context)
  }

  const hasOwnLevel = run
    .worldAt(at)
    .operations.some(({ op }) => op.txn?.some((step) => step.do === 'begin' && step.value !== undefined))
  const hasLostData = history.notes('comesBack').some((note) => note.at <= at && note.values['commits'] === 0)
  if (hasLostData) return undefined

  const isLong = fact.length > MAX_ANOMALY_LENGTH
  const subject = isLong ? 'the transactions are not isolated' : fact
  const level = hasOwnLevel ? undefined : LEVEL_REASONS[config.level]
  const text = explainRuleOff(subject, RULE_REASONS, context) ?? (level && `${subject}, because ${level}`)
  return text && { text, detail: isLong ? `${fact}. ${detail}`.trim() : detail }
}

/** Returns the latest of these notes about the result's transaction. */
const findOwnNote = (result: ComparedResult, context: Context, ...names: readonly string[]) =>
  getNotesOfRequest(result, context, ...names).findLast(
    ({ node, values }) => (values['client'] ?? node) === result.request?.client,
  )

function explainUnknownCommit(result: ComparedResult, context: Context): Partial<Result> | undefined {
  const note = findOwnNote(result, context, 'givesUpCommit', 'isForgotten')
  if (!note) return undefined
  const text = `${context.names(note.node)} requested a commit and got no acknowledgement, so the transaction may or may not have committed`
  const [lost] = result.undelivered
  return { kind: 'outcome-unknown', at: note.at, text, ...(lost && { detail: describeLossCause(lost, context) }) }
}

const ABORT_REASONS: Readonly<Record<string, string>> = {
  abortsIdle: 'the database saw no statement for too long, and rolled it back to free its locks',
  abortsChanged: 'another transaction changed the row after its snapshot',
  abortsPivot: 'it may not be serializable with a concurrent transaction',
  abortsDeadlock: 'it is the victim of a deadlock',
  isForgotten: 'the database no longer knows it: a restart keeps only committed transactions',
}

function explainAbort(result: ComparedResult, context: Context): string | Partial<Result> | undefined {
  const { fact, undelivered, at } = result
  const note = findOwnNote(result, context, 'givesUp', ...Object.keys(ABORT_REASONS))
  if (!note) return undefined
  if (note.note !== 'givesUp') return `${fact}, because ${ABORT_REASONS[note.note]}`

  const [lost] = undelivered
  const wait = findOwnNote(result, context, 'waits')
  const lock = wait && `T${wait.values['holder']} held the lock on ${wait.values['key']}`
  const cause =
    (lost && describeLossCause(lost, context)) ??
    describeUnreachable(note.node, [String(note.values['server'])], at, context) ??
    describeSlowLink(at, context) ??
    lock
  return {
    text: `${context.names(note.node)} gets no response in time and aborts the transaction before its commit${cause ? `, because ${cause}` : ''}`,
    detail: 'A transaction is atomic, so none of its writes takes effect.',
  }
}

function explainCommit({ fact, request }: ComparedResult, { action, isRepair }: Context): string | undefined {
  if (!request) return undefined
  if (action.do === 'duplicate') return `${fact}, because statements are numbered, so the database runs each only once`
  if (isRepair && action.do === 'restart')
    return `${fact}, because the database has recovered its committed rows from disk and rolled back the rest`
  return `${fact}, because its client reaches the database, and no other transaction keeps the locks that it needs`
}
