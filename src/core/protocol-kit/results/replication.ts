import { capitalize } from '#lib/format-text.ts'
import type { Micros, NodeId } from '#core/engine/protocol.ts'
import type { ComparedResult, Result } from '#core/engine/protocol/results.ts'
import type { OperationRecord } from '#core/engine/world.ts'
import { describeLossCause, describeStopped, describeUnreachable } from './causes.ts'
import { isClockFault, type Context } from './context.ts'
import { explainToleratedMessage, type MessageReasons } from './requests.ts'

/** Reasons that the replicated stores share, with or without a leader. */

/** Returns the read that succeeds at `at`, which is the one that a consistency check has just rejected. */
export const findReadAt = (at: Micros, { run }: Context): OperationRecord | undefined =>
  run
    .worldAt(at)
    .operations.find(({ op, outcome, returnedAt }) => op.op === 'read' && outcome === 'ok' && returnedAt === at)

/** Returns a request as it ends without the latest action. */
export const findUsualRequest = ({ op }: OperationRecord, { previous }: Context): OperationRecord | undefined =>
  previous.worldAt(previous.to).operations.find((other) => other.op.id === op.id)

/** The steps that the correct algorithm never takes, by the names of their notes. The likeliest cause is first. */
export type UnsafeSteps = Readonly<Record<string, string | false>>

/** Follows a failure of safety with the unsafe step before it: `S1 committed an entry without a majority`. */
export function explainUnsafeStep(
  { fact, at, nodes }: Pick<ComparedResult, 'fact' | 'at' | 'nodes'>,
  steps: UnsafeSteps,
  context: Context,
): string | undefined {
  // A wrong read follows from the latest step. Other damage begins with the first.
  const index = findReadAt(at, context) ? -1 : 0

  for (const [name, step] of Object.entries(steps)) {
    const notes = step ? context.history.notes(name).filter((note) => note.at <= at) : []
    const note = notes.filter(({ node }) => nodes.includes(node)).at(index) ?? notes.at(index)
    if (note) return `${fact}. ${context.names(note.node)} ${step}`
  }
  return undefined
}

/** Explains a request that did not reach the server that its client chose. `getRole` may return `the leader`. */
export function explainLostRequest(
  { fact, request, undelivered }: ComparedResult,
  getRole: (server: NodeId, at: Micros) => string | undefined,
  context: Context,
): string | undefined {
  const [lost] = undelivered
  if (lost?.message.type !== 'request' || lost.from !== request?.client) return undefined

  const server = [getRole(lost.to, request.calledAt), context.names(lost.to)].filter(Boolean).join(', ')
  return `${fact}, because it went to ${server}, and ${describeLossCause(lost, context)}`
}

/** Explains a fault of a message or a link that no request shows. */
export function explainIdleMessage(
  result: ComparedResult,
  reasons: MessageReasons,
  context: Context,
): Partial<Result> | undefined {
  const { action, run, from } = context
  if (action.do === 'drop' || action.do === 'duplicate') {
    // Only a reason about the message itself has the fact as its detail.
    const reason = explainToleratedMessage(result, context, reasons)
    return reason?.detail === undefined ? undefined : { ...reason, kind: 'tolerated', detail: '' }
  }

  // An earlier cut may stop only one direction.
  const hasCut = run.worldAt(from - 1).links.some(({ cut }) => cut)
  if ((action.do !== 'cut' && action.do !== 'slowLink') || hasCut || context.isRepair) return undefined

  const obstacle =
    describeStopped([action.from], from - 1, context) ??
    describeUnreachable(action.from, [action.to], from - 1, context)
  return obstacle === undefined
    ? undefined
    : { kind: 'unchanged', text: `that link was already out of use: ${obstacle}` }
}

/** Explains a fault that no request shows. `rule` says what a request would need. */
export function explainIdle(
  result: ComparedResult,
  reasons: MessageReasons,
  rule: string | undefined,
  context: Context,
): Partial<Result> | undefined {
  const { run, from, isRepair } = context
  if (isClockFault(context) || isRepair) return undefined

  const aboutMessage = explainIdleMessage(result, reasons, context)
  const later = run.worldAt(run.to).operations.filter(({ returnedAt = run.to }) => returnedAt >= from)
  if (aboutMessage || later.some(({ outcome }) => outcome === 'ok')) return aboutMessage

  const idle =
    later.length === 0
      ? 'no request follows this fault'
      : 'the remaining requests do not succeed without this fault either'
  return { text: rule ? `${idle}. ${capitalize(rule)}` : idle }
}
