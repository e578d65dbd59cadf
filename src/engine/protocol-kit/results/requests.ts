import type { Message, Micros, NodeId } from '#engine/simulator/protocol.ts'
import type { Finding, Sentence, Statement, Wording } from '#engine/simulator/protocol/results.ts'
import type { OperationRecord } from '#engine/simulator/world.ts'
import { because, describeLossCause } from './causes.ts'
import { getNextActionTime, type Context } from './context.ts'
import { getEvents, getField } from './messages.ts'
import { getNotesOfRequest } from './notes.ts'
import { getResponsePath } from './response-path.ts'

/** The reasons for the results of requests and milestones. */

/** Returns a request as it ends without the latest action. */
export const findUsualRequest = ({ op }: OperationRecord, { previous }: Context): OperationRecord | undefined =>
  previous.worldAt(previous.to).operations.find((other) => other.op.id === op.id)

/** Returns the end of a request's wait, or the time just before the next action if that is sooner. */
export function getEndOfWait({ at, request }: Finding, context: Context): Micros {
  const nextActionAt = getNextActionTime(Math.max(at, context.from), context)
  return Math.max(at, Math.min(request?.returnedAt ?? Infinity, nextActionAt - 1))
}

const carries = (message: Message, { op }: OperationRecord): boolean =>
  message.type === 'request' && getField(message, 'id') === op.id

/** Returns the servers that have received a request by `until`, once for each arrival. */
export const getRequestReceivers = (request: OperationRecord, until: Micros, context: Context): readonly NodeId[] =>
  getEvents({ since: request.calledAt, until }, context).flatMap((event) =>
    event.kind === 'deliver' && carries(event.message, request) ? event.node : [],
  )

/** Explains a request that no server receives after its client's message was stopped. `getRole` may return `the leader`. */
export function explainLostRequest(
  { fact, request, undelivered, at }: Statement,
  context: Context,
  getRole?: (server: NodeId, at: Micros) => string | undefined,
): Sentence | undefined {
  const lost = undelivered.findLast(({ from, message }) => from === request?.client && carries(message, request))
  if (!request || !lost) return undefined

  const countArrivals = (until: Micros) => getRequestReceivers(request, until, context).length
  if (countArrivals(getNextActionTime(at, context)) > countArrivals(lost.sentAt)) return undefined

  const server = [getRole?.(lost.to, lost.sentAt), context.names(lost.to)].filter(Boolean).join(', ')
  return { text: because(fact, `it went to ${server}, and ${describeLossCause(lost, context)}`), missing: [lost] }
}

/** Explains a request that a server has answered, but whose response does not reach the client. */
export function explainLostResponse({ request, undelivered }: Statement, context: Context): Wording | undefined {
  const { names, formatRequest } = context
  const lost = undelivered.find(
    ({ message }) => message.type === 'response' && getField(message, 'id') === request?.op.id,
  )
  if (!request || !lost || lost.why === 'refused') return undefined

  const client = names(request.client)
  return {
    text: `${names(lost.from)} has answered ${client}’s ${formatRequest(request)}, but ${describeLossCause(lost, context)}`,
    remark: `To ${client}, that looks like a lost request`,
    missing: [lost],
  }
}

/** Explains a delay by a retry that the client does not need without the action. */
export function explainDelay(statement: Statement, context: Context): string | undefined {
  const { fact, request } = statement
  const { previous, names } = context
  if (!request) return undefined

  const getRetries = (record: OperationRecord | undefined, side: Context) =>
    getNotesOfRequest({ ...statement, request: record }, side, 'clientAsksAgain', 'retries').filter(
      ({ node }) => node === request.client,
    )
  const usual = getRetries(findUsualRequest(request, context), { ...context, run: previous })
  const retry = getRetries(request, context)[usual.length]
  if (!retry) return undefined

  // The response may be that to an earlier attempt.
  const attempt = getResponsePath(request, context).find(
    (event) => event.kind === 'send' && event.node === request.client,
  )
  if (attempt && attempt.at < retry.at) return undefined

  const { server } = retry.values
  const wait = server === undefined ? '' : ` waiting for ${names(String(server))}`
  return because(fact, `${names(retry.node)} timed out${wait} and retried`)
}

/** Returns `{fact}: {need}, but {cause}` for the latest undelivered message whose type has an entry in `needs`. */
export function explainUnmetNeed(
  { fact, undelivered }: Statement,
  needs: Readonly<Record<string, string>>,
  context: Context,
): Sentence | undefined {
  const lost = undelivered.findLast(({ message }) => message.type in needs)
  if (!lost) return undefined

  const text = `${fact}: ${needs[lost.message.type]}, but ${describeLossCause(lost, context, undelivered)}`
  return { text, missing: [lost] }
}
