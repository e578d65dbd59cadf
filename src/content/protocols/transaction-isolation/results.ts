import {
  describeLossCause,
  describeSlowLink,
  describeUnreachable,
  getNotesOfRequest,
  isClockFault,
  type ComparedResult,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { State } from './database.ts'
import type { Config } from './spec.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  clocks: () =>
    'the database orders transactions by locks and commit numbers, and uses its clock only to roll back idle ones',

  explain(result, context) {
    const { kind, fact } = result
    switch (kind) {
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
