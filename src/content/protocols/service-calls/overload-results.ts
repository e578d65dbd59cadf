import { countWithNoun, getReachableNodes, type Micros, type NodeState, type Result, type ResultContext } from '#kit'
import type { State } from './server.ts'
import type { Config } from './spec.ts'

/** The results that concern the whole stream of requests: a lasting overload, an open breaker, and the recovery. */

/** `clientTimeoutMs` is a setting of the default client. */
export type Context = ResultContext<State, Config & { readonly clientTimeoutMs: number }>

/** The notes with which a caller ends a request without success. */
const FAILURE_NOTES = ['givenUp', 'refusedToo', 'failsFast']

/**
 * Returns the server that every request goes through, if there is one. If it spreads its calls over equivalent servers,
 * also returns these, and those of them that it can reach.
 */
export function getPool(at: Micros, { run }: Context) {
  const servers = run.serversAt(at)
  const getCallees = ({ context: { disk } }: NodeState<State>) =>
    [...disk.spec.asks.flat(), disk.spec.splitsTo ?? []].flat()
  const called = new Set(servers.flatMap(getCallees))
  const entries = servers.filter((server) => !called.has(server.id) && getCallees(server).length > 0)
  const front = entries.length === 1 ? entries[0] : undefined

  const [group = [], ...others] = front?.context.disk.spec.asks ?? []
  const pool = others.every((other) => other.join() === group.join()) ? group : []
  return { front, pool, reachable: getReachableNodes(run.worldAt(at), front?.id ?? '', pool) }
}

/** Returns the start of the last quarter of the observed time. What still happens then counts as lasting. */
const getFinalPeriodStart = ({ run, from }: Context): Micros => run.to - Math.floor((run.to - from) / 4)

/** Returns the messages of one type that are sent in the last quarter of the observed time. */
export function getFinalSends(type: string, context: Context) {
  const start = getFinalPeriodStart(context)
  return context.run.events.flatMap((event) =>
    event.kind === 'send' && event.at >= start && event.message.type === type ? event : [],
  )
}

export const keepsFailing = (context: Context): boolean =>
  context.run.notes(...FAILURE_NOTES).some(({ at }) => at >= getFinalPeriodStart(context))

/** Returns the failures before the first one that other faults cause anyway. */
function getOwnFailures({ run, baseline, second }: Context) {
  const [usual] = baseline.notes(...FAILURE_NOTES)
  return run.notes(...FAILURE_NOTES).filter(({ at }) => at < (usual?.at ?? Infinity) - second)
}

/** Returns true if requests fail until the end, and would not without the user's fault. */
export const hasLastingFailures = (context: Context): boolean =>
  getOwnFailures(context).some(({ at }) => at >= getFinalPeriodStart(context))

/** Returns true if every reachable server has more queued work than it can finish within this many timeouts. */
function isBacklogged(at: Micros, context: Context, timeouts = 1): boolean {
  const { reachable } = getPool(at, context)
  const servers = context.run.serversAt(at).filter(({ id }) => reachable.includes(id))
  const waitsMs = servers.map(({ context: { queue, disk } }) => queue.length * disk.spec.workMs)
  return servers.length > 0 && Math.min(...waitsMs) > timeouts * context.config.callTimeoutMs
}

/** Finds an overload that lasts. It is a retry storm if the servers are fast enough for the first attempts alone. */
export function findLastingOverload(context: Context): Result | undefined {
  const { run, baseline, config, isRepair } = context
  const isLasting = keepsFailing(context) && isBacklogged(run.to, context)
  if (!isLasting || run.notes('failsFast').length > 0) return undefined

  // While the queues are shorter, most requests still get a late response during a retry.
  const failures = run.notes(...FAILURE_NOTES)
  const findOnset = (timeouts: number) => failures.find(({ at }) => isBacklogged(at, context, timeouts))
  const onset = findOnset(Math.max(1, config.callRetries)) ?? findOnset(1)
  if (!onset) return undefined

  const { pool, reachable } = getPool(run.to, context)
  const calls = getFinalSends('call', context).filter(({ messageId }) => pool.includes(messageId.to))
  const requestCount = countFinalRequests(context)
  const handledCount = getFinalSends('answer', context).filter(({ node }) => pool.includes(node)).length
  const isUsual = keepsFailing({ ...context, run: baseline })
  const result = {
    kind: 'blocked',
    at: onset.at,
    nodes: reachable,
    detail: isUsual ? 'Requests fail without this fault too.' : '',
  } as const

  // The two counts can differ by the calls that are under way.
  if (requestCount + pool.length >= handledCount) {
    // A balancer that has lost its disk may know fewer servers.
    const total = getPool(context.from, { ...context, run: baseline }).pool.length
    const servers = reachable.length < total ? `with ${reachable.length} of ${total} servers, ` : ''
    return {
      ...result,
      text: `calls time out in long queues, because ${servers}there is no spare capacity, even without retries`,
    }
  }
  if (calls.length < handledCount) return undefined

  const subject = isRepair ? 'a retry storm goes on after the repair' : 'a retry storm has begun'
  const text = `${subject}. Calls time out in long queues, and their retries keep the queues long`
  const remark = config.remedy === 'backoff' ? ' Backoff only delays the retries.' : ''
  return { ...result, text, detail: result.detail || `The servers could handle the first attempts alone.${remark}` }
}

/** Counts the first attempts in the last quarter of the observed time. */
function countFinalRequests(context: Context): number {
  const { front } = getPool(context.from, context)
  const firstSentAt = new Map<unknown, Micros>()
  for (const event of context.run.events.toReversed()) {
    const isCall = event.kind === 'send' && event.node === front?.id && event.message.type === 'call'
    if (isCall && 'id' in event.message) firstSentAt.set(event.message.id, event.at)
  }

  const start = getFinalPeriodStart(context)
  return [...firstSentAt.values()].filter((at) => at >= start).length
}

/** Finds the first request that fails because of the breaker or the budget. */
export function findRemedyCost({ run, names }: Context): Result | undefined {
  const [note] = run.notes('failsFast', 'budgetSpent')
  if (!note) return undefined

  const text =
    note.note === 'failsFast'
      ? `${names(note.node)} opened its circuit breaker after too many failed calls. While it is open, new requests fail at once`
      : `${names(note.node)} used up its retry budget, so it gave up on a failed call`
  return { kind: 'rejected', at: note.at, nodes: [note.node], text }
}

/** Finds the end of the failures that follow a repair. */
export function findLateRecovery(context: Context): Result | undefined {
  const { run, from, isRepair, formatDuration } = context
  const failures = getOwnFailures(context)
  const last = failures.at(-1)
  if (!isRepair || !last || hasLastingFailures(context)) return undefined

  const hasSucceeded = (at: Micros) => getPool(at, context).front?.context.results[0]?.outcome === 'answered'
  const success = run.events.find(({ kind, at }) => kind === 'deliver' && at > last.at && hasSucceeded(at))
  if (!success) return undefined

  return {
    kind: 'recovered',
    at: success.at,
    nodes: [],
    text: `requests stopped failing ${formatDuration(last.at - from)} after the repair${describeRemedy(success.at, context)}`,
    detail: `${countWithNoun(failures.length, 'request')} failed in that time.`,
  }
}

function describeRemedy(at: Micros, { run, history }: Context): string {
  const isEarlier = (note: { readonly at: Micros }) => note.at <= at
  if (run.notes('breakerCloses').some(isEarlier)) return '. A trial request succeeded, so the circuit breaker closed'
  if (history.notes('budgetSpent').some(isEarlier)) return '. The retry budget had stopped the retries'
  return ', because later calls get their responses before the timeout'
}
