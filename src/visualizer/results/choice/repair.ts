import { memoizeWeak } from '#engine/lib/memoize.ts'
import type { Run } from '#engine/run/run.ts'
import { hasSameSubject, isLasting, toCandidate, withAside, type Candidate } from '../candidate.ts'
import { createContext, type Context } from '../context.ts'
import { findCandidates } from '../finding/candidates.ts'
import { createComparison } from '../finding/comparison.ts'
import { getGaps } from '../finding/replicas.ts'
import { hasLaterRequest } from '../finding/requests.ts'
import { aboutAction } from '../finding/unchanged.ts'
import { outranks, selectResults } from '../ranking.ts'
import { MILD_KINDS, UNSAFE_KINDS } from '../result.ts'

/**
 * The result of a repair also depends on what its fault has done. That matters most if no request follows the repair,
 * because the diagram then shows the fault and the repair as one event.
 */

/** Compares `run` with the run without the fault that the context's repair ends. */
const compareFromFault = (run: Run, { fault, rules }: Context): Context =>
  createContext(createComparison(run, { intervention: fault, isRemoved: false }, rules))

const findOwnCandidates = (context: Context) =>
  findCandidates(context).filter(({ occursInBaseline }) => !occursInBaseline)

/** Returns what the fault causes if it is never repaired. */
export const findUnrepaired = memoizeWeak((context: Context) =>
  findOwnCandidates(compareFromFault(context.previous.source, context)),
)

const isHarm = (result: Candidate | undefined): boolean => result !== undefined && !MILD_KINDS.has(result.kind)

const isAboutWork = (result: Candidate): boolean => outranks(result, 'other-state')

/** Combines the repair's `own` results with the result of its fault in the same run. */
export function withRepairedFault(own: readonly Candidate[], context: Context): readonly Candidate[] {
  const { run, fault, action, from } = context
  if (fault === action) return own

  const whole = compareFromFault(run.source, context)
  const ofFault = selectResults(findOwnCandidates(whole)).findLast(isAboutWork)
  if (!isOneEvent(context)) return ofFault && UNSAFE_KINDS.has(ofFault.kind) ? withEarlierHarm(own, ofFault) : own

  if (isUnusedPartition(whole) && !isHarm(own.at(-1)) && !isHarm(ofFault)) {
    const finding = { ...aboutAction({ is: 'unusedPartition' }, from), kind: 'tolerated' } as const
    return [{ ...toCandidate(finding, context), isGeneral: true }]
  }
  if (!ofFault) return own
  return takesHeadline(ofFault, own.findLast(isAboutWork), context)
    ? carryOver(ofFault, context)
    : withEarlierHarm(own, ofFault)
}

/** Returns true if no request follows the repair, and no other action separates it from its fault. */
function isOneEvent(context: Context): boolean {
  const { run, since, from, plan } = context
  const isBetween = run.actions.some(
    ({ entry, at }) => at > since && at < from && !plan.authored.script.includes(entry),
  )
  return !isBetween && !hasLaterRequest(context)
}

const isUnusedPartition = ({ action, run }: Context): boolean =>
  action.do === 'partition' &&
  !run.events.some((event) => event.kind === 'stall' || (event.kind === 'undelivered' && event.why === 'blocked'))

function takesHeadline(ofFault: Candidate, own: Candidate | undefined, context: Context): boolean {
  if (mayHaveEnded(ofFault, context)) return false
  if (!own) return true
  if (!isHarm(ofFault)) return !isHarm(own) && isNeedlessHeal(context)

  // Only the comparison from the fault on has seen what the partition stopped.
  if (isHarm(own)) return ofFault.kind === own.kind && ofFault.since >= context.from && context.action.do === 'heal'
  return ofFault.since > own.since && !isLasting(ofFault)
}

/** A state from before the repair is known to last only if the repair's own comparison finds it again. */
function mayHaveEnded(ofFault: Candidate, { run, from }: Context): boolean {
  if (ofFault.since >= from || !isLasting(ofFault)) return false

  const hasLaterSuccess = run.events.some((event) => event.kind === 'return' && event.outcome === 'ok')
  return ofFault.what.is !== 'noResponse' || hasLaterSuccess
}

/** A run does not recover from a fault that it tolerates anyway, unless its replicas have to catch up. */
function isNeedlessHeal(context: Context): boolean {
  const { run, action, from } = context
  return action.do === 'heal' && getGaps(run, from).length === 0 && !findUnrepaired(context).some(isHarm)
}

/** Makes the fault's result that of the repair. */
function carryOver(ofFault: Candidate, { from }: Context): readonly Candidate[] {
  if (ofFault.since >= from) return [{ ...ofFault, shownAt: ofFault.since, asides: [] }]

  // The protocol's sentence may name an obstacle that the repair has removed.
  const isOutdated = ofFault.what.is === 'noResponse' && !ofFault.isNamed
  const asides = [{ is: 'beforeRepair', at: ofFault.since }] as const
  return [{ ...ofFault, since: from, shownAt: from, asides, ...(isOutdated && { isGeneral: true }) }]
}

/** Adds the harm that the fault has done to the last result, unless that says as much. */
function withEarlierHarm(own: readonly Candidate[], harm: Candidate): readonly Candidate[] {
  const last = own.at(-1)
  if (!last || !isHarm(harm) || harm.since > last.since || hasSameSubject(harm, last)) return own

  // “Recovered” already implies a failover or a node that was blocked, but not a request that has failed.
  const saysMore = UNSAFE_KINDS.has(harm.kind) ? !UNSAFE_KINDS.has(last.kind) : harm.request && !isHarm(last)
  return saysMore ? withAside(own, { is: 'earlier', other: harm }) : own
}
