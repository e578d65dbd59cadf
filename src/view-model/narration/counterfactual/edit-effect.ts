import { getEditTime, getTimeBeforeMove, type UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import type { Micros } from '#core/engine/protocol.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import type { WorldSnapshot } from '#core/engine/world.ts'
import type { Run } from '#runtime/run.ts'
import { getViolatedProperties } from '../verdict-summary.ts'
import { getHarmBeyondThreshold, getVisibleState, type VisibleState } from '../visible-state.ts'
import {
  findResponseDiff,
  findLatencyDiff,
  getFewerSuccessClaims,
  findAddedRequestOutcome,
  findSuccessDrop,
} from './comparators/responses.ts'
import type { CounterfactualClaim, CounterfactualFinding } from './claims.ts'
import { findReplicationDiff, findStoredDataDiff, findNodeLabelDiff } from './comparators/replicas.ts'
import { findResentMessageClaim, findNoEffectReason, getNoOpEditClaim } from './no-effect-reasons.ts'
import {
  findLeaderDiff,
  findNoLeaderInEitherRun,
  findExtraConcurrentLeaders,
  findLeaderOnlyInOneRun,
} from './comparators/leadership.ts'
import { describeFinding, type CounterfactualSentences } from './text/finding.ts'
import {
  getClaimHarmScore,
  getViolatedInvariants,
  findInvariantDiff,
  getGuaranteeClaim,
  findGuaranteeDiff,
  getImpactMetricClaim,
  findImpactMetricChange,
  findSameClaim,
  type RunComparator,
} from './comparators/comparator.ts'
import { getRunPairAt, type CounterfactualRunPair } from './run-pair.ts'
import { findLostWritesDiff, getWriteDurabilityClaim } from './comparators/writes.ts'

/** Returns the effect of the user's last edit before `moment`, by also simulating the run without that edit. */
export function findLastEditEffect(run: Run, moment: RunMoment, placedAt?: Micros): CounterfactualFinding | undefined {
  const pair = getRunPairAt(run, moment.at, placedAt)
  return pair && findEditEffect(pair, moment)
}

/** Returns the most important difference, up to a moment, between a run with a user edit and one without. */
export function findEditEffect(pair: CounterfactualRunPair, { at }: RunMoment): CounterfactualFinding {
  const { edit, run, without } = pair
  const [state, other] = [run, without].map((side) => {
    // Include all steps at this instant, because their order is not visible to the user.
    side.timeline.advanceTo(at)
    return getVisibleState(side, side.timeline.momentAt(at), getEditTime(edit))
  }) as [VisibleState, VisibleState]
  const noOp = getNoOpEditClaim(state, edit)
  const finding = noOp
    ? noEffect(noOp)
    : (findDifference(state, other, edit) ?? explainNoDifference(state, other, pair))
  const isOpen = at >= run.plan.endsAt && state.world.nodes.some(({ inbox }) => inbox.length > 0)
  return {
    ...finding,
    ...(isOpen && { isOpen }),
    ...(edit.replaced && { original: getTimeBeforeMove(edit) ?? 'other' }),
  }
}

/** Returns true if a run has ended at `moment`, and would show more harm if the user played on. */
export function endsBeforeHarmShows(run: Run, moment: RunMoment): boolean {
  if (moment.at < run.plan.endsAt) return false

  const longer = run.extend()
  longer.timeline.advanceTo(longer.plan.endsAt)
  const harm = measureHarm(run, moment)
  const laterHarm = measureHarm(longer, longer.timeline.momentAt(longer.plan.endsAt))
  return laterHarm.some((amount, i) => amount > (harm[i] ?? 0))
}

function measureHarm(run: Run, moment: RunMoment): readonly number[] {
  const { stakes } = run.plan.scenario
  const { lost, outOfReach, impact } = getVisibleState(run, moment)
  const impactHarm = stakes && impact !== null ? getHarmBeyondThreshold(impact, stakes) : 0
  return [lost.length, outOfReach.length, impactHarm, getViolatedProperties(run, moment).length]
}

/** Describes the effect of the last user edit up to `moment` as text. */
export function describeLastEditEffect(run: Run, moment: RunMoment): CounterfactualSentences | undefined {
  const finding = findLastEditEffect(run, moment)
  return finding && describeFinding(finding, run.plan, moment.at >= run.plan.endsAt)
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
  run: VisibleState,
  without: VisibleState,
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
  const finding = findInvariantDiff(run, without)
  return finding?.effect === 'caused' ? finding : undefined
}

/** Builds a comparator that finds harm that began after the user's edit but also occurs in the run without the edit. */
const harmInBoth =
  (find: (side: VisibleState) => CounterfactualClaim | undefined): RunComparator =>
  (run, without) => {
    const { editAt } = run
    const harm = find(run)
    const other = find(without)
    if (!harm || !other || !findSameClaim(harm, [other])) return undefined
    const isOld = editAt > 0 && find(getVisibleState(run.run, run.run.timeline.momentAt(editAt - 1))) !== undefined
    return isOld ? undefined : { effect: 'nothing', now: [harm], without: [other] }
  }

const getHarmClaim = (side: VisibleState): CounterfactualClaim | undefined =>
  [getImpactMetricClaim(side), getWriteDurabilityClaim('lost', side)].find(
    (claim) => claim && (getClaimHarmScore(claim, side.run.plan) ?? 0) > 0,
  )

const getViolationClaim = (side: VisibleState): CounterfactualClaim | undefined =>
  getViolatedInvariants(side)
    .slice(0, 1)
    .map((id) => getGuaranteeClaim(side, id))[0]

const minorComparators = [
  findSuccessDrop,
  findResponseDiff,
  findStoredDataDiff,
  harmInBoth(getViolationClaim),
  withCostOrCauseClaims(findInvariantDiff),
  findNodeLabelDiff,
  findLatencyDiff,
]

/** Returns the first difference between the runs, trying the comparators in order of importance to users. */
function findDifference(
  run: VisibleState,
  without: VisibleState,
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
      withCostOrCauseClaims(findLostWritesDiff),
      findExtraConcurrentLeaders,
      findNewViolation,
    ) ?? findAddedRequestOutcome(run, without, edit)
  if (severe) return severe
  // If a dropped message had no other effect, report when the next one arrived.
  const nextDelivery = findResentMessageClaim(run, without, edit)
  if (nextDelivery && !firstMatch(findLeaderDiff, ...minorComparators, findNoLeaderInEitherRun))
    return noEffect(nextDelivery)
  return firstMatch(harmInBoth(getHarmClaim), findLeaderDiff, ...minorComparators, findNoLeaderInEitherRun)
}

const noEffect = (now: CounterfactualClaim): CounterfactualFinding => ({ effect: 'nothing', now: [now], without: [] })

/** Given equal outcomes, leaders and responses, reports a changed verdict or replication, or why nothing changed. */
function explainNoDifference(
  run: VisibleState,
  without: VisibleState,
  { edit, anyNodeDiverged, otherNodesDiverged }: CounterfactualRunPair,
): CounterfactualFinding {
  const { at } = run.moment
  const isUnchanged = !anyNodeDiverged(at) && serializeNodeStatuses(run.world) === serializeNodeStatuses(without.world)
  const isUnnoticed = 'node' in edit.intervention && !otherNodesDiverged(at)
  const isOver = at >= run.run.plan.endsAt
  const guarantee = findGuaranteeDiff(run, without)
  if (guarantee) return guarantee
  if (isUnnoticed && !isUnchanged && !isOver) return noEffect({ is: 'unnoticed' })
  const copies = findReplicationDiff(run, without)
  if (copies) return copies
  const because = isUnchanged ? findNoEffectReason(run, without, edit) : undefined
  if (isUnchanged) return noEffect({ is: 'unchanged', ...(because && { because }) })
  return noEffect({ is: isUnnoticed ? 'unnoticed' : 'unharmed' })
}

const serializeNodeStatuses = ({ nodes }: WorldSnapshot): string =>
  nodes
    .map(({ state }) => `${state.id} ${state.up}`)
    .toSorted()
    .join()
