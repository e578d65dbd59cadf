import type { RunMoment } from '#core/engine/timeline.ts'
import type { Run } from '#runtime/run.ts'
import { getVisibleState, type VisibleState } from '../visible-state.ts'
import { getResponseClaim } from './comparators/responses.ts'
import type { CounterfactualClaim, CounterfactualFinding } from './claims.ts'
import { getStoredDataClaim } from './comparators/replicas.ts'
import { getCurrentLeadersClaim } from './comparators/leadership.ts'
import { getClaimCount, getClaimHarmScore, getGuaranteeClaim, getImpactMetricClaim } from './comparators/comparator.ts'
import { getSingleWriteClaim, getWriteDurabilityClaim } from './comparators/writes.ts'
import { hasSameJsonText } from '#core/engine/scenario/user-edits.ts'

/** Returns the user-visible state of a run after all events at time `at` have been processed. */
const getStateAt = (run: Run, { at }: RunMoment): VisibleState => getVisibleState(run, run.timeline.momentAt(at))

/** Whether the facts that were reported about a user edit earlier are still true at `moment`. */
export function isEditEffectStillTrue({ now }: CounterfactualFinding, run: Run, moment: RunMoment): boolean {
  const state = getStateAt(run, moment)
  return now.every((claim) => hasSameJsonText(recomputeClaim(claim, state), claim))
}

/** Updates a finding's counts, such as of lost writes, to `moment`. Keeps a count if its conclusion would change. */
export function refreshEditEffectCounts(
  finding: CounterfactualFinding,
  run: Run,
  moment: RunMoment,
): CounterfactualFinding {
  const state = getStateAt(run, moment)
  return {
    ...finding,
    now: finding.now.map((claim) => {
      const later = recomputeClaim(claim, state)
      const counterpart = finding.without.find((candidate) => candidate.is === claim.is)
      const [before, after, other = Infinity] = [claim, later, counterpart].map((side) => side && getClaimCount(side))
      if (!later || before === undefined || after === undefined) return claim
      const isHarm = (candidate: CounterfactualClaim) => (getClaimHarmScore(candidate, run.plan) ?? 0) > 0
      const isSameKind = isHarm(claim) === isHarm(later) && Math.sign(before - other) === Math.sign(after - other)
      return isSameKind && after > 1 && before > 1 ? later : claim
    }),
  }
}

/** Re-evaluates a fact about a run at a later moment. Returns `undefined` if its subject no longer exists. */
function recomputeClaim(claim: CounterfactualClaim, state: VisibleState): CounterfactualClaim | undefined {
  switch (claim.is) {
    case 'impact':
      return getImpactMetricClaim(state)
    case 'writes': {
      const [only, ...more] = claim.writes
      // Keep the original `on`, because the reason may have been omitted on purpose.
      const on = claim.on && { on: claim.on }
      if (only && more.length === 0 && claim.writer === undefined)
        return { ...getSingleWriteClaim(state, only.op.id), ...on } as CounterfactualClaim
      return claim.outcome === 'lost' ? getWriteDurabilityClaim('lost', state, claim.writer) : claim
    }
    case 'guarantee':
      return getGuaranteeClaim(state, claim.guaranteeId)
    case 'leaders':
      return claim.during ? claim : getCurrentLeadersClaim(state)
    case 'response':
      return getResponseClaim(state, claim.op.id)
    case 'storedValues':
      return getStoredDataClaim(state, claim)
    case 'copies': {
      const on = claim.writes.map(({ op }) => state.writeStatuses.get(op.id)?.liveOn ?? [])
      return { ...claim, on: on.find((nodes) => !hasSameJsonText(nodes, claim.on)) ?? claim.on }
    }
    default:
      return claim
  }
}
