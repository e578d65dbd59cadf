import { isBlocked } from '#engine/simulator/network/reachability.ts'
import type { Micros } from '#engine/simulator/protocol.ts'
import { uniqueBy } from '#engine/lib/lists.ts'
import { isLasting, withAside, type Candidate } from '../candidate.ts'
import { createContext, type Context } from '../context.ts'
import { findCandidates } from '../finding/candidates.ts'
import { compareWithoutFaults } from '../finding/comparison.ts'
import { getRequests } from '../finding/requests.ts'
import { selectResults } from '../ranking.ts'
import { MILD_KINDS, UNSAFE_KINDS } from '../result.ts'

/** The harm that outlasts the action, although the action has not caused it. */

/** Harm that shows more than this many seconds of playback after a result is not mentioned with it. */
const MAX_ASIDE_SECONDS = 15

/** If the user's faults keep the cluster broken, that replaces a harmless result. Any other harm becomes an aside. */
export function withLastingHarm(own: readonly Candidate[], found: readonly Candidate[], context: Context) {
  const last = own.at(-1)
  if (!last || own.some(({ kind }) => UNSAFE_KINDS.has(kind))) return own

  const harms = listLastingHarm(found, context)
  const [outage] = MILD_KINDS.has(last.kind) ? selectResults(harms.filter(breaksCluster)).slice(-1) : []
  if (outage) return withAside([{ ...outage, isOfCombinedFaults: true }], { is: 'hidden', other: last }, last.since)

  const ofAction = [...own, ...found.filter(({ occursInBaseline }) => !occursInBaseline)]
  const isNews = (other: Candidate) => !ofAction.some((result) => covers(result, other)) && !isOver(other, last.since)
  const harm = selectResults(harms.filter(isNews)).at(-1)
  return harm && isTimely(harm, last, context) ? withAside(own, { is: 'lasting', other: harm }, harm.since) : own
}

/** The harm of the user's faults as a whole. That of a scenario's own faults is marked as usual. */
function listLastingHarm(found: readonly Candidate[], context: Context): readonly Candidate[] {
  const withoutFaults = compareWithoutFaults(context)
  return selectLasting(withoutFaults ? findCandidates(createContext(withoutFaults)) : found)
}

/** Returns the most severe harm that does not end. */
export const findLastingHarm = (found: readonly Candidate[]): Candidate | undefined =>
  selectResults(selectLasting(found)).at(-1)

function selectLasting(candidates: readonly Candidate[]): readonly Candidate[] {
  const hasEnded = ({ kind }: Candidate) =>
    candidates.some((other) => other.kind === kind && other.duration !== undefined)
  return candidates.filter((harm) => (isLasting(harm) || isFailure(harm)) && !hasEnded(harm) && !isOvertaken(harm))
}

const isFailure = ({ kind }: Candidate): boolean => kind === 'rejected' || kind === 'outcome-unknown'

/** Returns true if the client has given up on a request, and succeeds with a later one of its type. */
function isOvertaken({ kind, request, context: { run } }: Candidate): boolean {
  if (!request || kind === 'unavailable-write') return false

  const { client, op, returnedAt = Infinity } = request
  return run
    .worldAt(run.to)
    .operations.filter((other) => other.client === client && other.op.op === op.op && other.calledAt >= returnedAt)
    .some(({ outcome }) => outcome === 'ok')
}

/** Returns true if by `at` a request has ended, and the partitions and cuts that stopped its messages have healed. */
function isOver({ request, undelivered, context }: Candidate, at: Micros): boolean {
  if ((request?.returnedAt ?? Infinity) > at || undelivered.length === 0) return false

  const world = context.run.worldAt(at)
  return undelivered.every(({ why, from, to }) => why === 'blocked' && !isBlocked(world, from, to))
}

export function breaksCluster(harm: Candidate): boolean {
  const { kind, request, occursInBaseline, context } = harm
  if (occursInBaseline) return false
  if (kind === 'split-brain' || kind === 'diverged') return true

  const nodesWait = kind === 'blocked' && !request
  return nodesWait || ((kind === 'blocked' || isFailure(harm)) && !servesAnyClient(context))
}

/** A client that sends no request after the action is judged by its requests since the one before. */
function servesAnyClient(context: Context): boolean {
  const from = context.run.actions.findLast(({ at }) => at < context.from)?.at ?? context.from
  const latest = uniqueBy(getRequests({ ...context, from }).toReversed(), ({ client }) => client)
  return latest.some(({ outcome }) => outcome === 'ok')
}

/** One blocked request stands for all those of its client, and one blocked transaction for all transactions. */
const covers = (own: Candidate, harm: Candidate): boolean =>
  own.kind === harm.kind && own.subject.type === harm.subject.type && own.request?.client === harm.request?.client

function isTimely(harm: Candidate, last: Candidate, { run, from, second }: Context): boolean {
  // “Recovered” alone would say that the system is healthy.
  if (last.kind !== 'recovered' && harm.since > last.since + MAX_ASIDE_SECONDS * second) return false

  // A protocol's words hold only until the next fault or repair.
  return harm.what.is !== 'own' || !run.actions.some(({ at }) => at > harm.since && at > from && at <= last.since)
}
