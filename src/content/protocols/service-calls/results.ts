import {
  describeLossCause,
  describeSlowLink,
  describeStopped,
  describeUnreachable,
  describeWipe,
  explainLostResponse,
  explainMissingRule,
  explainNoEffect,
  explainToleratedMessage,
  findLasting,
  findNoteBeforeResult,
  getDriftPpm,
  getField,
  getNewLosses,
  getNewNotes,
  getNotesOfRequest,
  getServerIds,
  getTarget,
  isClockFault,
  msToMicros,
  type ComparedResult,
  type NodeId,
  type Result,
  type ResultRules,
} from '#kit'
import {
  findLastingOverload,
  findLateRecovery,
  findRemedyCost,
  getFinalSends,
  getPool,
  hasLastingFailures,
  keepsFailing,
  type Context,
} from './overload-results.ts'
import { getRequestId } from './caller.ts'
import type { State } from './server.ts'

export const results: ResultRules<State, Context['config']> = {
  question: ({ isRepair }) =>
    isRepair ? 'Are requests served in time after the repair?' : 'Are requests still served in time?',

  clocks: () =>
    'a server’s clock times only its own timeouts and, in this model, its work. No decision compares two clocks',

  find(context) {
    const overload = findLastingOverload(context)
    const isNew = overload && !keepsFailing({ ...context, run: context.baseline })
    const milder = isNew || (overload && context.isRepair) ? [] : findMilderResults(context)
    return [findOutage(context), overload, ...milder].flatMap((result) => result ?? [])
  },

  explain(result, context) {
    const { kind, fact, at, nodes, undelivered } = result

    // The fate of all requests says more than that of one, unless its client is cut off.
    const isClientCutOff = undelivered.some(({ from, to }) => nodes.includes(from) || nodes.includes(to))
    const isAboutService = ['blocked', 'rejected', 'recovered'].includes(kind) && !isClientCutOff
    if (isAboutService && (findLastingOverload(context) ?? findLateRecovery(context))) return null

    switch (kind) {
      case 'violation':
        return explainMissingRule(result, context.config.rules, MISSING_RULES)
      case 'rejected':
        return explainRejection(result, context)
      case 'blocked':
      case 'outcome-unknown':
        return explainLostResponse(result, context) ?? explainNoResponse(result, context)
      case 'different-result':
        return result.request?.op.op === 'look'
          ? `${fact}, because each server stores only the writes that it received`
          : undefined
      case 'delayed': {
        // Any fault changes the queues, and so the response times, by chance.
        const [lost] = undelivered
        const reason = lost
          ? `${describeLossCause(lost, context)}, so the caller timed out and retried`
          : describeSlowLink(at, context)
        return reason ? `${fact}, because ${reason}` : null
      }
      case 'tolerated':
      case 'recovered':
        return isClockFault(context) ? undefined : explainSuccess(result, context)
      case 'unchanged':
        // The server visibly works at another speed.
        if (isClockFault(context)) return { kind: 'tolerated' }
        return explainNoEffect(result, 'no request follows, and servers call each other only to serve one', context)
      default:
        return undefined
    }
  },
}

const MISSING_RULES = {
  'paid-once': {
    'know-repeats': 'a server takes a repeated call for another payment',
    'one-ledger': 'the retry went to a server that keeps its own records, without the first charge',
  },
}

function findMilderResults(context: Context): readonly (Result | undefined)[] {
  const stalled = findStalledCall(context)
  if (!context.isRepair) return [findRemedyCost(context), findOverload(context), stalled ?? findRetry(context)]

  if (hasLastingFailures(context))
    return [findRemedyCost(context) ?? findOverload(context) ?? findAbandonedCall(context)]
  return [findAvoidedServer(context), stalled, findLateRecovery(context) ?? findResponse(context)]
}

function findAbandonedCall({ run, names }: Context): Result | undefined {
  const [note] = run.notes('givenUp')
  return (
    note && {
      kind: 'rejected',
      at: note.at,
      nodes: [note.node],
      text: `requests still fail, because some of ${names(note.node)}’s calls time out`,
    }
  )
}

function explainRejection(result: ComparedResult, context: Context): string | null | undefined {
  if (getNotesOfRequest(result, context, 'failsFast').length > 0) return null
  const note = findNoteBeforeResult(result, context, 'lineFull')
  return note && `${result.fact}, because ${context.names(note.node)}’s queue is full, so it sheds load`
}

const getHeldRequests = ({ current, queue, open }: State) => [
  ...(current ? [current] : []),
  ...queue,
  ...open.map(({ request }) => request),
]

function explainNoResponse(result: ComparedResult, context: Context): string | Partial<Result> | undefined {
  const { fact, request, at, undelivered } = result
  const { run, history, from, action, names } = context
  const isOfRequest = (id: unknown) => getRequestId(String(id)) === request?.op.id
  const lost =
    undelivered[0] ?? history.undelivered.find((sent) => sent.at <= at && isOfRequest(getField(sent.message, 'id')))
  if (lost?.message.type === 'request') {
    const isFront = getPool(at, context).front?.id === lost.to
    const path = isFront ? 'every request goes through' : 'it was sent to'
    return `${fact}: ${path} ${names(lost.to)}, but ${describeLossCause(lost, context)}`
  }
  if (lost) {
    const [caller, callee] = lost.message.type === 'answer' ? [lost.to, lost.from] : [lost.from, lost.to]
    return `${fact}: ${names(caller)} waits for ${names(callee)}, but ${describeLossCause(lost, context)}`
  }

  const target = run.serversAt(from - 1).find(({ id }) => id === getTarget(context))
  const hasHeld = target && getHeldRequests(target.context).some(({ id }) => isOfRequest(id))
  if (hasHeld && ['crash', 'wipe', 'restart'].includes(action.do))
    return `${fact}, because ${names(target.id)} kept the request only in memory, and has lost it`

  const [timeout] = getNotesOfRequest(result, context, 'silent', 'backsOff', 'givenUp')
  if (!timeout || getDriftPpm(timeout.node, timeout.at, context) <= 0)
    return `${fact}, because ${describeSlowLink(at, context) ?? 'it is held up by a queue or by an unanswered call'}`

  const text = `${fact}, because ${names(timeout.node)}’s fast clock makes its calls time out before the servers can respond`
  return { text, at: Math.max(at, timeout.at) }
}

function findOutage(context: Context): Result | undefined {
  const { from, names } = context
  const { front, pool, reachable } = getPool(from, context)
  if (!front) return undefined

  const obstacle = describeStopped([front.id], from, context)
  if (!obstacle && (reachable.length > 0 || pool.length === 0)) return undefined
  const text = obstacle
    ? `every request goes through ${names(front.id)}, a single point of failure, and ${obstacle}`
    : `${names(front.id)} reaches none of its ${pool.length} servers, so no retry can succeed`
  return { kind: 'blocked', at: from, nodes: obstacle ? [front.id] : pool, text }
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
  return { kind: 'rejected', at: note.at, nodes: [note.node], text }
}

/** Returns an open call at the time of the action that its server has lost, or whose response is lost. */
function findForgottenCall({ run, from }: Context, isSuspect: (callee: NodeId) => boolean) {
  const servers = run.serversAt(from)
  const isAlive = (id: string, callee: NodeId) =>
    servers.some(
      (server) =>
        server.id === callee && server.up === 'up' && getHeldRequests(server.context).some((held) => held.id === id),
    ) ||
    run.events.some(
      (event) => event.kind === 'deliver' && event.messageId.from === callee && getField(event.message, 'id') === id,
    )

  for (const { id: caller, up, context } of servers) {
    for (const { id, callee } of context.open.flatMap(({ calls }) => calls))
      if (up === 'up' && callee !== null && isSuspect(callee) && !isAlive(id, callee)) return { caller, callee }
  }
  return undefined
}

/** After a repair, a wait of more than this many seconds of playback is worth a result. */
const LONG_TIMEOUT_SECONDS = 10

/** Finds a call that gets no response. The timeout can be long, so the result shows when the call is lost. */
function findStalledCall(context: Context): Result | undefined {
  const { run, action, from, isRepair, config, second, names, formatDuration } = context
  const timeout = `its timeout of ${formatDuration(msToMicros(config.callTimeoutMs))}`
  if (isRepair) {
    const isLong = msToMicros(config.callTimeoutMs) > LONG_TIMEOUT_SECONDS * second
    const old = isLong ? findForgottenCall(context, () => true) : undefined
    if (!old) return undefined
    const text = `the repair does not bring back ${names(old.caller)}’s lost call to ${names(old.callee)}, so that request waits for ${timeout}`
    return { kind: 'delayed', at: from, nodes: [old.caller], text }
  }

  const isLost = (id: NodeId) => (action.do === 'crash' || action.do === 'wipe') && id === action.node
  const forgotten = findForgottenCall(context, isLost)
  const lost = getNewLosses(context).find(
    ({ message, to }) => message.type === 'call' || (message.type === 'answer' && to !== getTarget(context)),
  )
  const ends =
    lost &&
    (lost.message.type === 'call' ? { caller: lost.from, callee: lost.to } : { caller: lost.to, callee: lost.from })
  const { caller, callee } = forgotten ?? ends ?? {}
  if (caller === undefined || callee === undefined) return undefined

  const at = forgotten || !lost ? from : lost.at
  const obstacle = describeUnreachable(caller, [callee], at, context)
  const cause = obstacle ?? describeWipe([callee], context) ?? (lost && describeLossCause(lost, context))
  const asks = run.serversAt(at).find(({ id }) => id === caller)?.context.disk.spec.asks ?? []
  const hasSpare = asks.some((group) => group.includes(callee) && group.length > 1)
  const about = { at, nodes: [caller] }
  if (obstacle && !hasSpare)
    return {
      ...about,
      kind: 'blocked',
      text: `${names(caller)} depends on ${names(callee)} and has no other server for this call, but ${cause}`,
    }
  if (config.callRetries === 0)
    return {
      ...about,
      kind: 'blocked',
      text: `one of ${names(caller)}’s calls gets no response and is not retried: ${cause}`,
    }

  const retry = `${names(caller)} ${hasSpare ? 'tries another server' : 'retries'} only after ${timeout}`
  const kind = config.callTimeoutMs < config.clientTimeoutMs ? 'delayed' : 'blocked'
  return { ...about, kind, text: `${cause}, so one call waits: ${retry}` }
}

/** Finds a retry that no lost message explains. */
function findRetry(context: Context): Result | undefined {
  const { baseline, names } = context
  const [note] = getNewNotes(context, 'silent', 'backsOff')
  const [usual] = baseline.notes('silent', 'backsOff')
  if (!note || (usual && usual.at <= note.at + context.second)) return undefined

  const { node, at, values } = note
  const call = `one of the calls to ${names(String(values['peer']))}`
  const about = { kind: 'delayed', at, nodes: [node] } as const
  if (note.note === 'backsOff')
    return { ...about, text: `${call} fails, so ${names(node)} schedules a retry after a backoff` }

  const isEarly = getDriftPpm(node, at, context) > 0
  const cause = isEarly ? `${names(node)}’s fast clock shortens the timeout` : describeSlowLink(at, context)
  const timeout = `${call} times out${cause ? `, because ${cause}` : ` after ${values['waitedMs']} ms`}`
  const next = String(values['next'])
  const callee = getServerIds(at, context).includes(next) ? names(next) : next
  return { ...about, text: `${timeout}, so ${names(node)} retries that call with ${callee}` }
}

function findAvoidedServer(context: Context): Result | undefined {
  const { names } = context
  const called = getFinalSends('call', context).map(({ messageId }) => messageId.to)
  const lasting = findLasting(context, (at) => {
    const { front, reachable } = getPool(at, context)
    const avoided = reachable.find((id) => front?.context.suspected.includes(id) && !called.includes(id))
    if (!front || avoided === undefined) return undefined
    return `${names(front.id)} avoids ${names(avoided)}, because a call to it timed out and no health check shows that it is back`
  })
  return lasting && { kind: 'declared-dead', nodes: [], ...lasting }
}

function findResponse(context: Context): Result | undefined {
  const { front, pool, reachable } = getPool(context.from, context)
  const response = context.run.events.find(
    (event) => event.kind === 'deliver' && event.node === front?.id && event.message.type === 'answer',
  )
  if (!front || !response || reachable.length === 0) return undefined

  const text = `requests are served, because ${context.names(front.id)} reaches ${reachable.length} of ${pool.length} servers, and each call needs only one of them`
  return { kind: 'recovered', at: response.at, nodes: [front.id], text }
}

const DUPLICATED_MIGRATIONS: Readonly<Record<string, string>> = {
  move: 'it adds a customer only once',
  movedIn: 'it ignores the second ack, because it is no longer moving that customer',
}

function explainSuccess(result: ComparedResult, context: Context): string | Partial<Result> | undefined {
  const { fact, request, at } = result
  const { run, isRepair, names } = context
  const copy = run.events.filter((event) => event.kind === 'deliver').find(({ messageId }) => messageId.copy > 0)
  const duplicated =
    DUPLICATED_MIGRATIONS[copy?.message.type ?? ''] ??
    'calls and responses carry an ID, so the caller uses only the first response'
  const harmless = isRepair ? undefined : explainToleratedMessage(result, context, { lost: {}, duplicated })
  if (harmless || !request) return harmless

  const { front, pool, reachable } = getPool(at, context)
  const target = getTarget(context)
  if (target !== undefined && !pool.includes(target) && describeStopped([target], at, context))
    return `${fact}, because it needs no further call to ${names(target)}`
  if (!front || reachable.length === 0) return `${fact}, because every server that it depends on responds`
  return `${fact}, because each call needs only one server, and ${names(front.id)} reaches ${reachable.length} of ${pool.length}`
}
