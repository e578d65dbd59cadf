import { getReachableNodes } from '../engine/network/reachability.ts'
import type { Micros, NodeId } from '../engine/protocol.ts'
import type { ComparedResult, Result, ResultContext } from '../engine/protocol/results.ts'
import type { TraceEventOf } from '../engine/trace.ts'
import { isClockFault } from './results.ts'

/** The reasons that protocols with clients have in common. */

type Context = ResultContext<unknown, unknown>

/** Returns the notes with these names up to `at`. */
export const getNotesUntil = (at: Micros, { run }: Context, ...names: string[]): readonly TraceEventOf<'note'>[] =>
  run.notes(...names).filter((note) => note.at <= at)

/** Returns the notes with these names from the time at which the result's request was open. */
export function getNotesOfRequest({ request }: ComparedResult, { run }: Context, ...names: string[]) {
  const { calledAt = Infinity, returnedAt = Infinity } = request ?? {}
  return run.notes(...names).filter(({ at }) => at >= calledAt && at <= returnedAt)
}

/** Returns the running servers that `node` can reach. */
export function getReachableServers(node: NodeId, at: Micros, { run }: Context): readonly NodeId[] {
  const ids = run.serversAt(at).map(({ id }) => id)
  return getReachableNodes(run.worldAt(at), node, ids)
}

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

/** Explains a tolerated drop or duplicate, or a fault of a link that carries no messages. */
export function explainToleratedMessage(
  { fact, at }: Pick<ComparedResult, 'fact' | 'at'>,
  context: Context,
  { lost, duplicated }: MessageReasons,
): Partial<Result> | undefined {
  const { action, run, names, formatMessage } = context
  if (action.do !== 'drop' && action.do !== 'duplicate' && action.do !== 'cut' && action.do !== 'slowLink')
    return undefined

  if (action.do === 'drop') {
    const dropped = run.undelivered.find(({ why, to }) => why === 'dropped' && to === action.to)
    const reason = dropped && lost[dropped.message.type]
    if (!dropped || reason === undefined) return undefined
    const subject = `${names(dropped.from)}’s ${formatMessage(dropped.message)} to ${names(dropped.to)}`
    return { text: `${subject} is lost, but ${reason}`, detail: fact, at: Math.max(at, dropped.at) }
  }

  const isTwoWay = action.do !== 'duplicate' && !action.oneWay
  const isOnLink = ({ from, to }: { from: NodeId; to: NodeId }) =>
    (from === action.from && to === action.to) || (isTwoWay && from === action.to && to === action.from)
  if (!run.events.some((event) => event.kind === 'send' && isOnLink(event.messageId))) {
    const [from, to] = [names(action.from), names(action.to)]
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

  const retry = getNotesOfRequest(result, context, 'clientAsksAgain', 'retries').find(
    ({ node }) => node === request.client,
  )
  if (retry) {
    const { server } = retry.values
    const source = server === undefined ? '' : ` from ${names(String(server))}`
    return `${fact}, because ${names(retry.node)} got no response${source} in time and had to retry`
  }

  const deliveries = run.events.filter((event) => event.kind === 'deliver' && event.at >= request.calledAt)
  const slowLink = run
    .worldAt(at)
    .links.filter(({ slowUs }) => slowUs > 0)
    .find(({ from, to }) =>
      deliveries.some(
        (event) => event.at <= at && 'messageId' in event && event.messageId.from === from && event.node === to,
      ),
    )
  if (!slowLink || isClockFault(context)) return undefined
  return `${fact}, because it waits for a message on the slow link from ${names(slowLink.from)} to ${names(slowLink.to)}`
}

/** Returns `S2 has crashed`, `S2 is paused` or `S1 cannot reach S2`, or `undefined` if `node` reaches `peer`. */
export function describeUnreachable(node: NodeId, peer: NodeId, at: Micros, context: Context): string | undefined {
  const { run, names } = context
  if (getReachableServers(node, at, context).includes(peer)) return undefined

  const up = run.serversAt(at).find(({ id }) => id === peer)?.up
  if (up === 'up') return `${names(node)} is cut off from ${names(peer)}`
  return `${names(peer)} ${up === 'paused' ? 'is paused' : 'has crashed'}`
}

/** Explains a request to a replica that its client cannot reach, if the client does not try another replica. */
export function explainUnreachableReplica(result: ComparedResult, context: Context): string | undefined {
  const { fact, request, at } = result
  const replica = request?.op.to
  const hasRetried = getNotesOfRequest(result, context, 'clientAsksAgain').some(({ node }) => node === request?.client)
  if (!request || replica === undefined || hasRetried) return undefined

  const reason = describeUnreachable(request.client, replica, at, context)
  return reason && `${fact}, because it went only to ${context.names(replica)}, and ${reason}`
}

/** Returns why `watcher` timed out on `peer` at `at`, such as `S2 crashed`. `signal` is what `peer` sends regularly. */
export function describeTimeoutCause(
  { watcher, peer, signal }: { readonly watcher: NodeId; readonly peer: NodeId; readonly signal: string },
  at: Micros,
  { run, names }: Context,
): string | undefined {
  const { nodes, links } = run.worldAt(at)
  const getNode = (id: NodeId) => nodes.find(({ state }) => state.id === id)
  const [name, watcherName] = [names(peer), names(watcher)]

  const up = getNode(peer)?.state.up
  if (up !== 'up') return `${name} ${up === 'paused' ? 'is paused' : 'crashed'}`
  if (run.events.some((event) => event.kind === 'start' && event.node === peer && event.at <= at))
    return `${name} restarted`
  if (run.undelivered.some((message) => message.from === peer && message.to === watcher && message.at <= at))
    return `${name}’s ${signal} did not reach ${watcherName} in time`
  if (links.some(({ from, to, slowUs }) => from === peer && to === watcher && slowUs > 0))
    return `the slow link delayed ${name}’s ${signal}`
  if ((getNode(watcher)?.clock.driftPpm ?? 0) > 0) return `${watcherName}’s fast clock made it time out early`
  if ((getNode(peer)?.clock.driftPpm ?? 0) < 0) return `${name}’s slow clock delayed its ${signal}`
  return undefined
}
