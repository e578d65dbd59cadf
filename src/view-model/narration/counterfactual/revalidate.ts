import type { Moment } from '../../../core/engine/timeline.ts'
import type { Run } from '../../../runtime/run.ts'
import { getObservableState, type ObservableState } from './observable-state.ts'
import { getResponseClaim } from './compare-responses.ts'
import type { Claim, Finding } from './claims.ts'
import { getStoredDataClaim } from './replica-contents.ts'
import { getLeaderClaim } from './compare-leadership.ts'
import { getClaimAmount, getClaimHarm, isJsonEqual, getGuaranteeClaim, getImpactClaim } from './comparators.ts'
import { getSingleWriteClaim, getWritesClaim } from './writes.ts'

/** Returns the state after all steps at this instant, as `findEditEffect` does. */
const getStateAt = (run: Run, { at }: Moment): ObservableState => getObservableState(run, run.timeline.momentAt(at))

/** Whether an earlier finding is still true at `moment`, so that its text does not contradict the stage. */
export function isFindingStillTrue({ now }: Finding, run: Run, moment: Moment): boolean {
  const state = getStateAt(run, moment)
  return now.every((claim) => isJsonEqual(recomputeClaim(claim, state), claim))
}

/** Updates the counts in a finding to `moment`, except where that would change a claim's meaning. */
export function refreshFindingCounts(finding: Finding, run: Run, moment: Moment): Finding {
  const state = getStateAt(run, moment)
  return {
    ...finding,
    now: finding.now.map((claim) => {
      const later = recomputeClaim(claim, state)
      const counterpart = finding.without.find((candidate) => candidate.is === claim.is)
      const [before, after, other = Infinity] = [claim, later, counterpart].map((side) => side && getClaimAmount(side))
      if (!later || before === undefined || after === undefined) return claim
      const isHarm = (candidate: Claim) => (getClaimHarm(candidate, run.plan) ?? 0) > 0
      const isSameKind = isHarm(claim) === isHarm(later) && Math.sign(before - other) === Math.sign(after - other)
      return isSameKind && after > 1 && before > 1 ? later : claim
    }),
  }
}

/** Recomputes a claim for a later state. Returns `undefined` if its subject no longer exists. */
function recomputeClaim(claim: Claim, state: ObservableState): Claim | undefined {
  switch (claim.is) {
    case 'impact':
      return getImpactClaim(state)
    case 'writes': {
      const [only, ...more] = claim.writes
      // Keep the original `on`, because the reason may have been omitted on purpose.
      const on = claim.on && { on: claim.on }
      if (only && more.length === 0 && claim.whose === undefined)
        return { ...getSingleWriteClaim(state, only.op.id), ...on } as Claim
      return claim.fate === 'lost' ? getWritesClaim('lost', state, claim.whose) : claim
    }
    case 'guarantee':
      return getGuaranteeClaim(state, claim.guaranteeId)
    case 'leaders':
      return claim.during ? claim : getLeaderClaim(state)
    case 'response':
      return getResponseClaim(state, claim.op.id)
    case 'storedValues':
      return getStoredDataClaim(state, claim)
    case 'copies': {
      const on = claim.writes.map(({ op }) => state.writeStatuses.get(op.id)?.liveOn ?? [])
      return { ...claim, on: on.find((nodes) => !isJsonEqual(nodes, claim.on)) ?? claim.on }
    }
    default:
      return claim
  }
}
