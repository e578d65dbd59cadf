import { isSameInterventionLater, type UserScriptEdit } from '../../../core/engine/user-script-edits.ts'
import { msToMicros } from '../../../core/engine/protocol.ts'
import type { RunMoment } from '../../../core/engine/timeline.ts'
import type { WorldSnapshot } from '../../../core/engine/world-snapshot-types.ts'
import type { Run } from '../../../runtime/run.ts'
import { getUserVisibleRunState, type UserVisibleRunState } from './user-visible-run-state.ts'
import {
  findResponseDiffBetweenRuns,
  findLatencyDiffBetweenRuns,
  getFewerSuccessClaims,
  findAddedRequestOutcome,
  findSuccessDropBetweenRuns,
} from './compare-responses.ts'
import type { CounterfactualClaim, CounterfactualFinding } from './claim-types.ts'
import {
  findReplicationDiffBetweenRuns,
  findStoredDataDiffBetweenRuns,
  findNodeLabelDiffBetweenRuns,
} from './compare-replicas.ts'
import { findResentMessageClaim, findEditNoEffectReason, getNoOpEditClaim } from './no-effect-reasons.ts'
import {
  findLeaderDiffBetweenRuns,
  findNoLeaderInEitherRun,
  findExtraConcurrentLeaders,
  findLeaderOnlyInOneRun,
} from './compare-leadership.ts'
import { describeCounterfactualFinding, type CounterfactualSentences } from './describe-finding.ts'
import {
  getClaimHarmScore,
  getViolatedInvariants,
  findInvariantDiffBetweenRuns,
  getGuaranteeVerdictClaim,
  findGuaranteeDiffBetweenRuns,
  getImpactMetricClaim,
  findImpactMetricChange,
  findSameCounterfactualClaim,
  type RunComparator,
} from './run-comparator-helpers.ts'
import { getCounterfactualPairAt, type CounterfactualRunPair } from './run-pair.ts'
import { findLostWritesDiffBetweenRuns, getWriteDurabilityClaim } from './compare-writes.ts'

/** Returns the effect of the user's last edit before `moment`, by also simulating the run without that edit. */
export function findLastEditEffect(run: Run, moment: RunMoment): CounterfactualFinding | undefined {
  const pair = getCounterfactualPairAt(run, moment.at)
  return pair && findEditEffect(pair, moment)
}

/** Returns the most important difference, up to a moment, between a run with a user edit and one without. */
export function findEditEffect(pair: CounterfactualRunPair, { at }: RunMoment): CounterfactualFinding {
  const { edit, run, without } = pair
  const [state, other] = [run, without].map((side) => {
    // Include all steps at this instant, because their order is not visible to the user.
    side.timeline.advanceTo(at)
    return getUserVisibleRunState(side, side.timeline.momentAt(at), msToMicros(edit.intervention.atMs))
  }) as [UserVisibleRunState, UserVisibleRunState]
  const noOp = getNoOpEditClaim(state, edit)
  const finding = noOp
    ? noEffect(noOp)
    : (findDifference(state, other, edit) ?? explainNoDifference(state, other, pair))
  const isOpen = at >= run.plan.endsAt && state.world.nodes.some(({ inbox }) => inbox.length > 0)
  return {
    ...finding,
    ...(isOpen && { isOpen }),
    ...(edit.replaced && {
      original: isSameInterventionLater(edit.replaced, edit.intervention) ? msToMicros(edit.replaced.atMs) : 'other',
    }),
  }
}

/** Describes the effect of the last user edit up to `moment` as text. */
export function describeLastEditEffect(run: Run, moment: RunMoment): CounterfactualSentences | undefined {
  const finding = findLastEditEffect(run, moment)
  return finding && describeCounterfactualFinding(finding, run.plan, moment.at >= run.plan.endsAt)
}

/** Wraps a comparator so that it also reports the downsides of a helpful edit, or a harmful edit's leader change. */
export const withCostOrCauseClaims =
  (find: RunComparator): RunComparator =>
  (run, without) => {
    const finding = find(run, without)
    const [claim] = finding?.now ?? []
    const isMissing = claim?.is === 'writes' && ['waits', 'unacknowledged'].includes(claim.outcome)
    if (!finding || !claim || isMissing || finding.effect === 'other') return finding
    const { effect, now, without: other } = finding
    if (effect === 'caused' || effect === 'more')
      return { ...finding, now: [...findLeaderOnlyInOneRun(run, without), ...now] }
    const cost = getCostClaims(run, without, claim)
    return {
      effect,
      now: [...now, ...cost.now],
      without: [...findLeaderOnlyInOneRun(without, run), ...other, ...cost.without],
    }
  }

/** Returns the downsides of a helpful edit: lost or unreachable writes, a violated invariant, or fewer successes. */
function getCostClaims(
  run: UserVisibleRunState,
  without: UserVisibleRunState,
  claim: CounterfactualClaim,
): Pick<CounterfactualFinding, 'now' | 'without'> {
  const isHarmless = (getClaimHarmScore(claim, run.run.plan) ?? 0) === 0
  if (claim.is !== 'writes' && run.lost.length > (isHarmless ? 0 : without.lost.length)) {
    const other = without.lost.length > 0 ? [getWriteDurabilityClaim('lost', without)] : []
    return { now: [getWriteDurabilityClaim('lost', run)], without: other }
  }
  if (run.outOfReach.length > without.outOfReach.length)
    return { now: [{ ...getWriteDurabilityClaim('outOfReach', run), on: [] }], without: [] }
  return { now: findNewViolation(run, without)?.now ?? getFewerSuccessClaims(run, without), without: [] }
}

/**
 * Finds an invariant that is violated with the user's edit but not without it. The reverse is not reported, because the
 * edit may just have left fewer chances for a violation.
 */
const findNewViolation: RunComparator = (run, without) => {
  const finding = findInvariantDiffBetweenRuns(run, without)
  return finding?.effect === 'caused' ? finding : undefined
}

/** Builds a comparator that finds harm that began after the user's edit but also occurs in the run without the edit. */
const harmInBoth =
  (find: (side: UserVisibleRunState) => CounterfactualClaim | undefined): RunComparator =>
  (run, without) => {
    const { editAt } = run
    const [harm, other] = [find(run), find(without)]
    if (!harm || !other || !findSameCounterfactualClaim(harm, [other])) return undefined
    const isOld =
      editAt > 0 && find(getUserVisibleRunState(run.run, run.run.timeline.momentAt(editAt - 1))) !== undefined
    return isOld ? undefined : { effect: 'nothing', now: [harm], without: [other] }
  }

const getHarmClaim = (side: UserVisibleRunState): CounterfactualClaim | undefined =>
  [getImpactMetricClaim(side), getWriteDurabilityClaim('lost', side)].find(
    (claim) => claim && (getClaimHarmScore(claim, side.run.plan) ?? 0) > 0,
  )

const getViolationClaim = (side: UserVisibleRunState): CounterfactualClaim | undefined =>
  getViolatedInvariants(side)
    .slice(0, 1)
    .map((id) => getGuaranteeVerdictClaim(side, id))[0]

const minorComparators = [
  findSuccessDropBetweenRuns,
  findResponseDiffBetweenRuns,
  findStoredDataDiffBetweenRuns,
  harmInBoth(getViolationClaim),
  withCostOrCauseClaims(findInvariantDiffBetweenRuns),
  findNodeLabelDiffBetweenRuns,
  findLatencyDiffBetweenRuns,
]

/** Returns the first difference between the runs, trying the comparators in order of importance to users. */
function findDifference(
  run: UserVisibleRunState,
  without: UserVisibleRunState,
  edit: UserScriptEdit,
): CounterfactualFinding | undefined {
  const firstMatch = (...comparators: readonly RunComparator[]): CounterfactualFinding | undefined => {
    for (const find of comparators) {
      const finding = find(run, without)
      if (finding) return finding
    }
    return undefined
  }
  const severe =
    firstMatch(
      withCostOrCauseClaims(findImpactMetricChange),
      withCostOrCauseClaims(findLostWritesDiffBetweenRuns),
      findExtraConcurrentLeaders,
      findNewViolation,
    ) ?? findAddedRequestOutcome(run, without, edit)
  if (severe) return severe
  // If a dropped message had no other effect, report when the next one arrived.
  const nextDelivery = findResentMessageClaim(run, edit)
  if (nextDelivery && !firstMatch(findLeaderDiffBetweenRuns, ...minorComparators, findNoLeaderInEitherRun))
    return noEffect(nextDelivery)
  return firstMatch(harmInBoth(getHarmClaim), findLeaderDiffBetweenRuns, ...minorComparators, findNoLeaderInEitherRun)
}

const noEffect = (now: CounterfactualClaim): CounterfactualFinding => ({ effect: 'nothing', now: [now], without: [] })

/** Given equal outcomes, leaders and responses, reports a changed verdict or replication, or why nothing changed. */
function explainNoDifference(
  run: UserVisibleRunState,
  without: UserVisibleRunState,
  { edit, anyNodeDiverged, otherNodesDiverged }: CounterfactualRunPair,
): CounterfactualFinding {
  const { at } = run.moment
  const isUnchanged = !anyNodeDiverged(at) && serializeNodeStatuses(run.world) === serializeNodeStatuses(without.world)
  const isUnnoticed = 'node' in edit.intervention && !otherNodesDiverged(at)
  const isOver = at >= run.run.plan.endsAt
  const guarantee = findGuaranteeDiffBetweenRuns(run, without)
  if (guarantee) return guarantee
  if (isUnnoticed && !isUnchanged && !isOver) return noEffect({ is: 'unnoticed' })
  const copies = findReplicationDiffBetweenRuns(run, without)
  if (copies) return copies
  const because = isUnchanged ? findEditNoEffectReason(run, without, edit) : undefined
  if (isUnchanged) return noEffect({ is: 'unchanged', ...(because && { because }) })
  return noEffect({ is: isUnnoticed ? 'unnoticed' : 'unharmed' })
}

const serializeNodeStatuses = ({ nodes }: WorldSnapshot): string =>
  nodes
    .map(({ state }) => `${state.id} ${state.up}`)
    .toSorted()
    .join()
