import { countWithNoun, plural, type Micros, type NodeId, type NodeState, type NoteEvent } from '#kit'
import {
  aboutEvent,
  because,
  getNextActionTime,
  getNotesUntil,
  type OwnFinding,
  type ResultContext,
  type Wording,
} from '#result-kit'
import type { State } from '../server.ts'
import type { Config, NoteName } from '../spec.ts'

/** The results that concern the whole stream of requests: a lasting overload, an open breaker, and the recovery. */

/** `clientTimeoutMs` is a setting of the default client. */
export type Context = ResultContext<State, Config & { readonly clientTimeoutMs: number }, NoteName>
type Note = NoteEvent<NoteName>

export const SERVICE = { type: 'service' }

/** The notes with which a caller ends a request without success. */
const FAILURE_NOTES: readonly NoteName[] = ['givenUp', 'refusedToo', 'failsFast']

/**
 * Returns the server that every request goes through, if there is one. If it spreads its calls over equivalent servers,
 * also returns these.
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
  return { front, pool }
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

/** Returns the responses to its calls that `caller` receives from `since` on. */
export const getAnswers = (caller: NodeId | undefined, since: Micros, { run }: Context) =>
  run.events
    .filter((event) => event.kind === 'deliver')
    .filter(({ node, at, message }) => node === caller && at >= since && message.type === 'answer')

/** Returns true if each of these servers has more queued work than it can finish within this many timeouts. */
function isBacklogged(ids: readonly NodeId[], at: Micros, timeouts: number, { run, config }: Context): boolean {
  const servers = run.serversAt(at).filter(({ id }) => ids.includes(id))
  const waitsMs = servers.map(({ context: { queue, disk } }) => queue.length * disk.spec.workMs)
  return servers.length > 0 && Math.min(...waitsMs) > timeouts * config.callTimeoutMs
}

/** Finds an overload that lasts. It is a retry storm if the servers are fast enough for the first attempts alone. */
export function findLastingOverload(context: Context): OwnFinding | undefined {
  const { run, config } = context
  if (!keepsFailing(context) || run.notes('failsFast').length > 0) return undefined

  const { front, pool } = getPool(run.to, context)
  const answers = getAnswers(front?.id, getFinalPeriodStart(context), context)
  const nodes = pool.filter((id) => answers.some(({ messageId }) => messageId.from === id))
  if (!isBacklogged(nodes, run.to, 1, context)) return undefined

  // While the queues are shorter, most requests still get a late response during a retry.
  const failures = run.notes(...FAILURE_NOTES)
  const findFailure = (timeouts: number) => failures.find(({ at }) => isBacklogged(nodes, at, timeouts, context))
  const onset = findFailure(Math.max(1, config.callRetries)) ?? findFailure(1)
  if (!onset) return undefined

  const labels = [{ text: 'overloaded', detail: 'calls time out' }]
  const overload = { kind: 'blocked', at: onset.at, subject: SERVICE, nodes, events: [onset.id], labels } as const
  // The two counts can differ by the calls that are under way.
  const lacksCapacity = countFinalRequests(context) + pool.length >= answers.length
  if (lacksCapacity) return { ...overload, describe: () => describeShortage(nodes, context) }

  const calls = getFinalSends('call', context).filter(({ messageId }) => pool.includes(messageId.to))
  return calls.length < answers.length ? undefined : { ...overload, describe: () => describeStorm(context) }
}

const describeUsualFailures = (context: Context): string | undefined =>
  keepsFailing({ ...context, run: context.baseline }) ? 'Requests fail without this fault too' : undefined

function describeShortage(servers: readonly NodeId[], context: Context): Wording {
  const shortage = `${context.names(...servers)} ${plural(servers.length, 'has', 'have')} no spare capacity`
  return {
    text: `calls time out in long queues, because ${shortage}, even without retries`,
    remark: describeUsualFailures(context),
  }
}

function describeStorm(context: Context): Wording {
  const storm = context.actionIsRepair ? 'a retry storm goes on after the repair' : 'a retry storm has begun'
  const backoff = context.run.notes('backsOff').length > 0 ? ', and backoff only delays the retries' : ''
  return {
    text: `${storm}: calls time out in long queues, and their retries keep the queues long`,
    remark: describeUsualFailures(context) ?? `The servers could handle the first attempts alone${backoff}`,
  }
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

export const toRejection = (note: Note, describe: () => Wording): OwnFinding => ({
  ...aboutEvent(note, SERVICE),
  kind: 'rejected',
  describe,
  labels: [{ text: 'failed a request' }],
})

/** Finds the first request that fails because of the breaker or the budget. */
export function findRemedyCost({ run, names }: Context): OwnFinding | undefined {
  const [note] = run.notes('failsFast', 'budgetSpent')
  if (!note) return undefined

  return toRejection(note, () =>
    note.note === 'failsFast'
      ? `${names(note.node)} opened its circuit breaker after too many failed calls, and rejects new requests at once while it is open`
      : `${names(note.node)} used up its retry budget, so it gave up on a failed call`,
  )
}

/** Finds the end of the failures that follow a repair. */
export function findLateRecovery(context: Context): OwnFinding | undefined {
  const { run, from, actionIsRepair, formatDuration } = context
  const failures = getOwnFailures(context)
  const last = failures.at(-1)
  if (!actionIsRepair || !last || hasLastingFailures(context)) return undefined

  const hasSucceeded = (at: Micros) => getPool(at, context).front?.context.results[0]?.outcome === 'answered'
  const success = run.events.find(({ kind, at }) => kind === 'deliver' && at > last.at && hasSucceeded(at))
  if (!success) return undefined

  const shownUntil = getNextActionTime(success.at, context)
  if (getNotesUntil(shownUntil, context, ...FAILURE_NOTES).some(({ at }) => at > last.at)) return undefined

  const describe = () => ({
    text: because(
      `requests stopped failing ${formatDuration(last.at - from)} after the repair`,
      describeRemedy(success.at, context),
    ),
    remark: `${countWithNoun(failures.length, 'request')} failed in that time`,
  })
  return { kind: 'recovered', at: success.at, subject: SERVICE, nodes: [], events: [success.id], describe }
}

function describeRemedy(at: Micros, { run, history }: Context): string | undefined {
  const isEarlier = (note: { readonly at: Micros }) => note.at <= at
  if (run.notes('breakerCloses').some(isEarlier)) return 'a trial request succeeded and the circuit breaker closed'
  return history.notes('budgetSpent').some(isEarlier) ? 'the retry budget had stopped the retries' : undefined
}
