import type { RunPlan } from '#core/engine/plan.ts'
import { verdictsAt } from '#runtime/verdicts.ts'
import { getHarmBeyondThreshold, type VisibleState } from '../../visible-state.ts'
import type { CounterfactualClaim, CounterfactualFinding, EditEffectKind } from '../claims.ts'
import { describeImpactMetric } from '../../phrases.ts'
import { hasSameJsonText } from '#core/engine/scenario/user-edits.ts'

/** Compares one aspect of a run with and without a user edit. Returns `undefined` if there is no difference. */
export type RunComparator = (run: VisibleState, without: VisibleState) => CounterfactualFinding | undefined

/** Builds a function that compares two runs: `find` locates a difference, and `toClaim` states it for each. */
export const createRunComparator =
  <Diff>(
    find: (run: VisibleState, without: VisibleState) => Diff | undefined | false,
    toClaim: (state: VisibleState, diff: Diff) => CounterfactualClaim | undefined,
  ): RunComparator =>
  (run, without) => {
    const diff = find(run, without)
    if (diff === undefined || diff === false) return undefined
    const now = toClaim(run, diff)
    const other = toClaim(without, diff)
    if (!now || !other || hasSameJsonText(now, other)) return undefined
    const { plan } = run.run
    const effect = classifyEffect(getClaimHarmScore(now, plan), getClaimHarmScore(other, plan))
    return { effect, now: [now], without: [other] }
  }

/** Rates how bad a fact about a run is, with 0 for harmless. `undefined` if it is neither good nor bad. */
export function getClaimHarmScore(claim: CounterfactualClaim, { scenario: { stakes } }: RunPlan): number | undefined {
  if (claim.is === 'impact') return stakes && getHarmBeyondThreshold(claim.count, stakes)
  if (claim.is === 'guarantee') return claim.holds === null ? undefined : Number(!claim.holds)
  return claim.is === 'writes' ? getClaimCount(claim) : undefined
}

function classifyEffect(inRun: number | undefined, inOther: number | undefined): EditEffectKind {
  if (inRun === undefined || inOther === undefined || inRun === inOther) return 'other'
  if (inRun === 0) return 'prevented'
  return inOther === 0 ? 'caused' : inRun > inOther ? 'more' : 'less'
}

/** Returns the number that a claim states, such as how many writes are lost, or 0 if it states none. */
export function getClaimCount(claim: CounterfactualClaim): number {
  if (claim.is === 'copies') return claim.on.length
  if (claim.is === 'impact') return claim.count
  const isGone = claim.is === 'writes' && (claim.outcome === 'lost' || claim.outcome === 'outOfReach')
  return isGone ? claim.writes.length : 0
}

/** Finds a claim in `others` that states the same as `claim`, except perhaps for a count. */
export const findSameClaim = (
  claim: CounterfactualClaim,
  others: readonly CounterfactualClaim[],
): CounterfactualClaim | undefined =>
  others.find(
    (other) =>
      hasSameJsonText(other, claim) ||
      (getClaimCount(claim) > 0 && getClaimCount(other) > 0 && hasSameSubject(claim, other)),
  )

function hasSameSubject(a: CounterfactualClaim, b: CounterfactualClaim): boolean {
  if (a.is !== 'writes' || b.is !== 'writes') return a.is === b.is
  // Two different single writes are separate subjects, because each is mentioned by name.
  const areMany = a.writes.length > 1 || b.writes.length > 1
  return a.outcome === b.outcome && (areMany || a.writes[0]?.op.id === b.writes[0]?.op.id)
}

export const getImpactMetricClaim = ({ impact: count }: VisibleState): CounterfactualClaim | undefined =>
  count === null ? undefined : { is: 'impact', count }

/** Finds a difference in the scenario's harm metric. Two values count as equal if they have the same description. */
export const findImpactMetricChange = createRunComparator((run, without) => {
  const [inRun, inOther] = [run, without].map(({ impact }) =>
    impact === null ? undefined : describeImpactMetric(run.run.plan.scenario.stakes?.now, impact),
  )
  return inRun !== undefined && inOther !== undefined && inRun !== inOther
}, getImpactMetricClaim)

export function getGuaranteeClaim({ run, moment }: VisibleState, id: string): CounterfactualClaim | undefined {
  const verdict = verdictsAt(run, moment).find(({ check }) => check === id)
  return (
    verdict && {
      is: 'guarantee',
      guaranteeId: id,
      title: verdict.title,
      holds: verdict.holds,
      ...(verdict.isNotGuaranteed && { isNotGuaranteed: true }),
    }
  )
}

export const getViolatedInvariants = ({ run, moment }: VisibleState): readonly string[] =>
  run.suite.invariants.flatMap(({ id, monitor }) =>
    run.timeline.reducerStateAt(monitor, moment).violation === undefined ? [] : [id],
  )

/** Finds a protocol invariant that is violated in only one of the two runs. */
export const findInvariantDiff = createRunComparator((run, without) => {
  const inRun = getViolatedInvariants(run)
  const inOther = getViolatedInvariants(without)
  return inRun.find((id) => !inOther.includes(id)) ?? inOther.find((id) => !inRun.includes(id))
}, getGuaranteeClaim)

/** Finds any guarantee that is violated in only one of the two runs. */
export const findGuaranteeDiff = createRunComparator((run, without) => {
  const others = new Map(verdictsAt(without.run, without.moment).map(({ check, holds }) => [check, holds]))
  return verdictsAt(run.run, run.moment).find(
    ({ check, holds }) => others.has(check) && (holds === false) !== (others.get(check) === false),
  )?.check
}, getGuaranteeClaim)
