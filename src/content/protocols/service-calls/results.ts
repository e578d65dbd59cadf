import {
  describeLossCause,
  describeSlowLink,
  describeStopped,
  explainUnmetNeed,
  findLasting,
  getDriftPpm,
  getNewNotes,
  getNotesOfRequest,
  isClockFault,
  msToMicros,
  type ComparedResult,
  type Result,
  type ResultRules,
} from '#kit'
import {
  findLastingOverload,
  findLateRecovery,
  findRemedyCost,
  getFinalSends,
  getPool,
  keepsFailing,
  type Context,
} from './overload-results.ts'
import type { State } from './server.ts'
import type { Config } from './spec.ts'

export const results: ResultRules<State, Config> = {
  clocks: () =>
    'the balancer picks servers without a clock. A clock only times the calls and, in this model, a server’s work',

  find(context) {
    const overload = findLastingOverload(context)
    const found = overload ? [overload] : findMilderResults(context)
    return [findOutage(context), ...found].flatMap((result) => result ?? [])
  },

  explain(result, context) {
    const { kind, fact, at, undelivered } = result

    // The fate of all requests says more than that of one, unless its client is cut off.
    const isClientCutOff = undelivered.some(({ from, to }) => result.nodes.includes(from) || result.nodes.includes(to))
    const isAboutService = ['blocked', 'rejected', 'recovered'].includes(kind) && !isClientCutOff
    if (isAboutService && (findLastingOverload(context) ?? findLateRecovery(context))) return null

    switch (kind) {
      case 'rejected':
        return getNotesOfRequest(result, context, 'failsFast').length > 0 ? null : undefined
      case 'blocked':
        return (
          explainUnmetNeed(result, { request: 'every request goes through the balancer' }, context) ??
          explainEarlyTimeouts(result, context)
        )
      case 'delayed': {
        // Any fault changes the queues, and so the response times, by chance.
        const [lost] = undelivered
        const reason = lost
          ? `${describeLossCause(lost, context)}, so the balancer timed out and retried`
          : describeSlowLink(at, context)
        return reason ? `${fact}, because ${reason}` : null
      }
      case 'tolerated':
      case 'recovered':
        return isClockFault(context) ? undefined : explainSuccess(result, context)
      default:
        return undefined
    }
  },
}

function findMilderResults(context: Context): readonly (Result | undefined)[] {
  if (!context.isRepair) return [findRemedyCost(context), findOverload(context), findRetry(context)]

  if (keepsFailing(context)) return [findRemedyCost(context) ?? findOverload(context) ?? findAbandonedCall(context)]
  return [findAvoidedServer(context), findLateRecovery(context) ?? findResponse(context)]
}

function findAbandonedCall({ run, names }: Context): Result | undefined {
  const [note] = run.notes('givenUp')
  return (
    note && {
      kind: 'rejected',
      at: note.at,
      text: `requests still fail, because some of ${names(note.node)}’s calls time out`,
    }
  )
}

function explainEarlyTimeouts(result: ComparedResult, context: Context): Partial<Result> | undefined {
  const [timeout] = getNotesOfRequest(result, context, 'silent', 'backsOff', 'givenUp')
  if (!timeout || result.undelivered.length > 0 || getDriftPpm(timeout.node, timeout.at, context) <= 0) return undefined
  const text = `${result.fact}, because the balancer’s fast clock makes its calls time out before the servers can respond`
  return { text, at: Math.max(result.at, timeout.at) }
}

function findOutage(context: Context): Result | undefined {
  const { from, names } = context
  const { balancer, pool, reachable } = getPool(from, context)
  if (!balancer) return undefined

  const obstacle = describeStopped([balancer.id], from, context)
  if (obstacle)
    return {
      kind: 'blocked',
      at: from,
      text: `every request goes through the balancer, a single point of failure, and ${obstacle}`,
    }
  if (reachable.length > 0 || pool.length === 0) return undefined
  return {
    kind: 'blocked',
    at: from,
    text: `${names(balancer.id)} reaches none of its ${pool.length} servers, so no retry can succeed`,
  }
}

function findOverload(context: Context): Result | undefined {
  const { run, baseline, from, config, names } = context
  const [note] = run.notes('refusedToo')
  if (!note || baseline.notes('refusedToo').length > 0) return undefined
  // A queue that fills only slowly must not hide the retries until then.
  if (note.at > from + msToMicros(config.callTimeoutMs) && findRetry(context)) return undefined

  const { pool, reachable } = getPool(note.at, context)
  const capacity =
    reachable.length < pool.length ? `, with only ${reachable.length} of ${pool.length} servers to carry the load` : ''
  const text = `${names(note.node)} rejects a request, because ${names(String(note.values['peer']))}’s queue is full${capacity}`
  return { kind: 'rejected', at: note.at, text }
}

function findRetry(context: Context): Result | undefined {
  const { run, names } = context
  const [note] = getNewNotes(context, 'silent', 'backsOff')
  if (!note) return undefined
  const { peer, next, waitedMs = context.config.callTimeoutMs } = note.values

  // The timeout is long, so the result shows when a message is lost.
  const lost = run.undelivered.find(({ message }) => message.type === 'call' || message.type === 'answer')
  if (lost) {
    const text = `one of the requests waits, because ${describeLossCause(lost, context)}. The balancer tries another server only after its timeout of ${waitedMs} ms`
    return { kind: 'delayed', at: lost.at, text }
  }
  if (note.note === 'backsOff') {
    const text = `one of the calls to ${names(String(peer))} fails, so the balancer schedules a retry after a backoff`
    return { kind: 'delayed', at: note.at, text }
  }

  const isEarly = getDriftPpm(note.node, note.at, context) > 0
  const cause =
    describeStopped([String(peer)], note.at, context) ??
    (isEarly ? 'the balancer’s fast clock shortens the timeout' : '')
  const timeout = `one of the calls to ${names(String(peer))} times out${cause ? `, because ${cause}` : ` after ${waitedMs} ms`}`
  const text = `${timeout}, so the balancer retries that call with ${next}`
  return { kind: 'delayed', at: note.at, text }
}

function findAvoidedServer(context: Context): Result | undefined {
  const { names } = context
  const called = getFinalSends('call', context).map(({ messageId }) => messageId.to)
  const lasting = findLasting(context, (at) => {
    const { balancer, reachable } = getPool(at, context)
    const avoided = reachable.find((id) => balancer?.context.suspected.includes(id) && !called.includes(id))
    if (!balancer || avoided === undefined) return undefined
    return `${names(balancer.id)} avoids ${names(avoided)}, because a call to it timed out and no health check shows that it is back`
  })
  return lasting && { kind: 'declared-dead', ...lasting }
}

function findResponse(context: Context): Result | undefined {
  const { balancer, pool, reachable } = getPool(context.from, context)
  const response = context.run.events.find(
    (event) => event.kind === 'deliver' && event.node === balancer?.id && event.message.type === 'answer',
  )
  const text = `requests are served, because the balancer reaches ${reachable.length} of ${pool.length} servers, and any of them can handle a request`
  return response && { kind: 'recovered', at: response.at, text }
}

function explainSuccess({ fact, request, at }: ComparedResult, context: Context): string | undefined {
  const { pool, reachable } = getPool(at, context)
  if (!request || reachable.length === 0) return undefined
  if (context.action.do === 'duplicate')
    return `${fact}, because the balancer matches responses to calls by ID, and ignores a second one`
  const count = reachable.length === pool.length ? 'every server' : `${reachable.length} of ${pool.length}`
  return `${fact}, because any server can handle a request, and the balancer reaches ${count}`
}
