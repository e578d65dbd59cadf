import type { ResultKind } from '#engine/simulator/protocol/results.ts'
import { withAside, type Candidate } from '../candidate.ts'
import type { Context } from '../context.ts'
import { findHitRequest } from '../finding/harmless.ts'
import { isMoreSevere, selectResults } from '../ranking.ts'
import { MILD_KINDS } from '../result.ts'
import { breaksCluster } from './lasting-harm.ts'

/** The results that say only how one request has ended. */
const RESPONSE_KINDS: ReadonlySet<ResultKind> = new Set([
  'blocked',
  'rejected',
  'outcome-unknown',
  'different-result',
  'delayed',
  'side-effect',
  'tolerated',
])

/**
 * Selects among the action's results. If a fault touches a request of the user's, the result is about that request, and
 * the end of a later one becomes an aside, unless it shows that the cluster is broken.
 */
export function selectForRequest(found: readonly Candidate[], context: Context): readonly Candidate[] {
  if (context.actionIsRepair || !found.some((result) => isTouched(result, context))) return selectResults(found)

  const isLater = ({ kind, request }: Candidate) =>
    RESPONSE_KINDS.has(kind) && request !== undefined && request.calledAt >= context.from
  const selected = selectResults(found.filter((result) => !isLater(result)))
  const later = selectResults(found.filter(isLater)).at(-1)
  const last = selected.at(-1)
  if (!later || !last || !isMoreSevere(later, last)) return selected

  return MILD_KINDS.has(last.kind) && breaksCluster(later)
    ? withAside([later], { is: 'hidden', other: last }, last.since)
    : withAside(selected, { is: 'later', other: later }, later.since)
}

/** A request of the workload is not the user's. One that succeeds as usual is touched only if it has lost a message. */
function isTouched({ kind, request }: Candidate, context: Context): boolean {
  const { run, from } = context
  if (!request || request.calledAt >= from || !RESPONSE_KINDS.has(kind) || kind === 'side-effect') return false

  const isScripted = run.eventAt(run.eventAt(request.callId)?.cause ?? -1)?.kind === 'script'
  return isScripted && (kind !== 'tolerated' || findHitRequest([request], context) !== undefined)
}
