import type { NodeId } from '#core/engine/protocol.ts'
import type { ComparedResult, Result } from '#core/engine/protocol/results.ts'
import { describeLoss, describeLossCause, describeUnreachable, formatSlowLink } from './causes.ts'
import { getReachableServers, getServerIds, isClockFault, type Context } from './context.ts'
import { getField } from './messages.ts'
import { getNotesOfRequest } from './notes.ts'

/** Adds reasons to the results of requests and milestones, for `explain`. */

/** Explains a request whose client reaches no running server. */
export function explainCutOffClient({ fact, request, at }: ComparedResult, context: Context): string | undefined {
  if (!request || getReachableServers(request.client, at, context).length > 0) return undefined
  return `${fact}, because ${context.names(request.client)} cannot reach any running server`
}

/** Why single messages do no harm. Each reason follows “but”, and is `undefined` if it does not apply. */
export interface MessageReasons {
  /** By message type. */
  readonly lost: Readonly<Record<string, string | undefined>>
  readonly duplicated: string | undefined
}

const DUPLICATED_CLIENT_MESSAGES: Readonly<Record<string, string>> = {
  request: 'the copy has the same request ID, so it does not count as a new request',
  response: 'a client ignores a second response to the same request',
  redirect: 'a client ignores a second response to the same request',
}

/** Explains a tolerated drop, delay or duplicate, or a fault of a link that carries no messages. */
export function explainToleratedMessage(
  { fact, at }: Pick<ComparedResult, 'fact' | 'at'>,
  context: Context,
  { lost, duplicated }: MessageReasons,
): Partial<Result> | undefined {
  const { action, run, delayed, names, formatMessage } = context

  if (delayed) {
    // Work that is complete before the message arrives would also survive its loss.
    const reason = at < delayed.at ? lost[delayed.message.type] : undefined
    const text = `${delayed.name} is delayed, but ${reason}`
    return reason === undefined ? {} : { text, detail: fact }
  }

  const isMessageOrLinkFault =
    action.do === 'drop' || action.do === 'duplicate' || action.do === 'cut' || action.do === 'slowLink'
  if (!isMessageOrLinkFault) return undefined

  if (action.do === 'drop') {
    const dropped = run.undelivered.find(({ why, to }) => why === 'dropped' && to === action.to)
    const reason = dropped && lost[dropped.message.type]
    if (!dropped || reason === undefined) return undefined

    return { text: `${describeLoss(dropped, context)}, but ${reason}`, detail: fact, at: Math.max(at, dropped.at) }
  }

  const isTwoWay = action.do !== 'duplicate' && !action.oneWay
  const isOnLink = ({ from, to }: { from: NodeId; to: NodeId }) =>
    (from === action.from && to === action.to) || (isTwoWay && from === action.to && to === action.from)
  const isLinkUsed = run.events.some((event) => event.kind === 'send' && isOnLink(event.messageId))

  if (!isLinkUsed) {
    // A client's next request may go to another server.
    const servers = getServerIds(at, context)
    const isBetweenServers = servers.includes(action.from) && servers.includes(action.to)
    if (!isBetweenServers) return { text: `${fact}, because none of this request’s messages uses the faulty link` }

    const from = names(action.from)
    const to = names(action.to)
    const silence = isTwoWay ? `${from} and ${to} send each other no messages` : `${from} sends no messages to ${to}`
    return { text: `${fact} without this link, because ${silence}` }
  }

  const copy = run.events.find(
    (event) => event.kind === 'deliver' && event.messageId.copy > 0 && isOnLink(event.messageId),
  )
  if (action.do !== 'duplicate' || copy?.kind !== 'deliver' || duplicated === undefined) return undefined

  const subject = `${names(action.to)} receives ${names(action.from)}’s ${formatMessage(copy.message)} twice`
  return {
    text: `${subject}, but ${DUPLICATED_CLIENT_MESSAGES[copy.message.type] ?? duplicated}`,
    detail: fact,
    at: Math.max(at, copy.at),
  }
}

/** Explains a delay by the client's retry, or by a slow link that was in use. */
export function explainDelay(result: ComparedResult, context: Context): string | undefined {
  const { fact, request, at } = result
  const { run, names } = context
  if (!request) return undefined

  const retries = getNotesOfRequest(result, context, 'clientAsksAgain', 'retries')
  const retry = retries.find(({ node }) => node === request.client)
  if (retry) {
    const { server } = retry.values
    const source = server === undefined ? '' : ` from ${names(String(server))}`
    return `${fact}, because ${names(retry.node)} got no response${source} in time and had to retry`
  }

  const deliveries = run.events
    .filter((event) => event.kind === 'deliver')
    .filter((event) => event.at >= request.calledAt && event.at <= at)
  const isUsed = (from: NodeId, to: NodeId) =>
    deliveries.some(({ messageId, node }) => messageId.from === from && node === to)
  const slowLink = run.worldAt(at).links.find(({ from, to, slowUs }) => slowUs > 0 && isUsed(from, to))
  if (!slowLink || isClockFault(context)) return undefined
  return `${fact}, because ${formatSlowLink(slowLink, context)}`
}

/** Explains a request to a replica that its client cannot reach, if the client does not try another replica. */
export function explainUnreachableReplica(result: ComparedResult, context: Context): string | undefined {
  const { fact, request, at } = result
  const replica = request?.op.to
  const hasRetried = getNotesOfRequest(result, context, 'clientAsksAgain').some(({ node }) => node === request?.client)
  if (!request || replica === undefined || hasRetried) return undefined

  const reason = describeUnreachable(request.client, [replica], at, context)
  return reason && `${fact}, because it went only to ${context.names(replica)}, and ${reason}`
}

/** Returns `{fact}: {need}, but {loss}` for the first undelivered message whose type has an entry in `needs`. */
export function explainUnmetNeed(
  { fact, undelivered }: ComparedResult,
  needs: Readonly<Record<string, string>>,
  context: Context,
): string | undefined {
  const lost = undelivered.find(({ message }) => message.type in needs)
  return lost && `${fact}: ${needs[lost.message.type]}, but ${describeLossCause(lost, context)}`
}

/** Explains a delay, if the latest action is a slow link. `rule` says why the algorithm waits. */
export function explainSlowLink({ fact }: ComparedResult, rule: string, context: Context): string | undefined {
  const { action } = context
  return action.do === 'slowLink' ? `${fact}, because ${formatSlowLink(action, context)} and ${rule}` : undefined
}

/** Explains a request that a server has answered, but whose response does not reach the client. */
export function explainLostResponse({ request, at }: ComparedResult, context: Context): Partial<Result> | undefined {
  const { history, names, formatRequest } = context
  // After a wait in a queue, the response is not among the result's own messages.
  const lost = history.undelivered.find(
    ({ message }) => message.type === 'response' && getField(message, 'id') === request?.op.id,
  )
  if (!request || !lost || lost.why === 'refused') return undefined

  const client = names(request.client)
  const answer = `${names(lost.from)} has answered ${client}’s ${formatRequest(request)}`
  const text = `${answer}, but ${describeLossCause(lost, context)}. To ${client}, that looks like a lost request`
  return { text, at: Math.max(at, lost.at) }
}

/** Explains `unchanged`. `idle` is the reason if no message would have followed anyway. */
export function explainNoEffect({ undelivered, at }: ComparedResult, idle: string, context: Context) {
  const { previous, from, isRepair, names, formatRequest } = context
  if (isRepair || isClockFault(context)) return undefined
  if (previous.events.every(({ kind }) => kind !== 'send' && kind !== 'deliver')) return idle

  const stuck = previous
    .worldAt(previous.to)
    .operations.findLast(
      ({ calledAt, returnedAt = Infinity, outcome }) =>
        calledAt <= at && returnedAt > from && (outcome === 'open' || outcome === 'unknown'),
    )
  if (!stuck || undelivered.length === 0) return undefined
  return `${names(stuck.client)}’s ${formatRequest(stuck)} gets no response without this fault either`
}

/** The reasons for violations, by the IDs of the violated check and of the rule. */
type MissingRules = Readonly<Record<string, Readonly<Record<string, string>>>>

/** Explains a violation by a rule that is off. A `summary` moves a checker's long sentence to the second line. */
export function explainMissingRule(
  { fact, check = '', detail = '' }: ComparedResult,
  rules: Readonly<Record<string, boolean | undefined>>,
  reasons: MissingRules,
  summary?: string,
): Partial<Result> | undefined {
  const [, reason] = Object.entries(reasons[check] ?? {}).find(([id]) => rules[id] === false) ?? []
  if (reason === undefined) return undefined
  return { text: `${summary ?? fact}, because ${reason}`, detail: summary ? `${fact}. ${detail}` : detail }
}
