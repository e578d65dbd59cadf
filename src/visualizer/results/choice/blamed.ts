import { isFault, type Intervention } from '#engine/simulator/faults/interventions.ts'
import { msToMicros } from '#engine/simulator/protocol.ts'
import { ignoreScenarioError } from '#engine/simulator/scenario/errors.ts'
import type { Run } from '#engine/run/run.ts'
import { findBlame, isBlamable } from '../blame.ts'
import { hasSameSubject, isLasting, type Aside, type Candidate } from '../candidate.ts'
import type { Context } from '../context.ts'
import { getOwnedActions, withoutEntries } from '../finding/comparison.ts'
import { canStop } from '../finding/finding.ts'
import { getTakeovers } from '../finding/leaders.ts'
import { observeRun } from '../finding/observed-run.ts'
import { MILD_KINDS, UNSAFE_KINDS } from '../result.ts'
import { describeCandidate } from '../wording/reasons.ts'
import { isCheckedFailure, occursIn } from './recurrence.ts'
import { findUnrepaired } from './repair.ts'

/** Gives each chosen result the faults and repairs that cause it, and says if it happens without the action too. */
export function withBlame(chosen: readonly Candidate[], context: Context): readonly Candidate[] {
  const lastAt = chosen.at(-1)?.since
  return chosen.map((candidate) => {
    const result = withAnyway(candidate, context)
    const isOutage = result.since === lastAt && (isLasting(result) || result.isOfCombinedFaults)
    const blamed = isOutage || UNSAFE_KINDS.has(result.kind) ? blameHarm(result, context) : undefined
    return blamed ?? blameLateness(blameAction(result, context), context)
  })
}

/** A baseline may lack more than the action, or violate the same check at other servers. So it does not decide this. */
function withAnyway(result: Candidate, context: Context): Candidate {
  const { occursInBaseline = false, isOfCombinedFaults = false } = result
  const isConfirmed = occursInBaseline && !isCheckedFailure(result) && result.context.baseline === context.previous
  const occursWithoutAction =
    isConfirmed || ((occursInBaseline || isOfCombinedFaults) && occursIn(context.previous.source, result))

  // If the harm needs this fault after all, the fault is not harmless.
  const needsFault = isOfCombinedFaults && !occursWithoutAction && !context.actionIsRepair
  const asides = result.asides
    .filter(({ is }) => is !== 'hidden' || !needsFault)
    .map((aside) => (aside.is === 'lasting' ? { ...aside, other: withAnyway(aside.other, context) } : aside))
  return { ...result, occursWithoutAction, occursInBaseline: occursInBaseline && occursWithoutAction, asides }
}

/** Harm that happens without a fault too is blamed on the others. An outage that the fault adds to others needs it. */
function findFaults(harm: Candidate, context: Context) {
  const { kind, occursWithoutAction, isOfCombinedFaults } = harm
  const { repaired, simultaneous, previous, actionIsRepair } = context
  const suspected = occursWithoutAction && !actionIsRepair ? { ...harm.context, run: previous } : harm.context
  if (UNSAFE_KINDS.has(kind)) return findBlame(harm, suspected, (other) => occursIn(other, harm))

  const ofAction = repaired.length > 0 ? repaired : simultaneous
  const mayExplain = ({ plan }: Run) =>
    occursWithoutAction || isOfCombinedFaults || ofAction.some((entry) => plan.script.includes(entry))
  return findBlame(harm, suspected, (other) => mayExplain(other) && occursIn(other, harm), listObstacles(harm))
}

/** Returns the faults that stop the messages of a result's sentence. */
function listObstacles(harm: Candidate): readonly Intervention[] {
  const { missing = harm.missing ?? harm.undelivered } = describeCandidate(harm)
  const faults = harm.context.run.actions.filter(({ isRepair }) => !isRepair)
  return missing.flatMap((lost) =>
    lost.why === 'unsent' ? [] : (faults.findLast((fault) => canStop(fault, lost))?.entry ?? []),
  )
}

const isOtherFault = (entry: Intervention, { since }: Candidate, { action }: Context): boolean =>
  isFault(entry) && entry.atMs !== action.atMs && msToMicros(entry.atMs) <= since

/** Searches for the faults of a failure of safety or of a lasting outage, unless the action is the only suspect. */
function blameHarm(result: Candidate, context: Context): Candidate | undefined {
  const { plan, action } = context
  const isOther = (entry: Intervention) => isOtherFault(entry, result, context)
  if (!result.occursWithoutAction && !plan.script.some(isOther)) return undefined

  const faults = findFaults(result, context)
  const isOfAction = faults?.length === 1 && faults[0] === action
  // An outage's sentence names its obstacle. Requests that were made for the faults may also fail without any.
  const isObvious = UNSAFE_KINDS.has(result.kind)
    ? isOfAction && !getOwnedActions(plan).some(isOther)
    : isOfAction || faults?.length === 0
  const asides: readonly Aside[] = isObvious ? result.asides : [{ is: 'blame', faults }, ...result.asides]
  return { ...result, faults: faults ?? [], asides }
}

/** Adds the earlier faults without which a failover takes less than half as long. */
function blameLateness(result: Candidate, context: Context): Candidate {
  const { what, at } = result
  if (what.is !== 'takeover' || what.since === undefined) return result

  const { since } = what
  const halfway = Math.floor((since + at) / 2)
  const isQuickWithout = (fault: Intervention) =>
    ignoreScenarioError(() => {
      const other = observeRun(withoutEntries(context.run.source, [fault]), since, halfway)
      return getTakeovers(other).some(({ former }) => former.start.node === what.former)
    })

  const earlier = context.plan.script.filter((entry) => isBlamable(entry) && msToMicros(entry.atMs) < since)
  const faults = earlier.filter((entry) => !result.faults.includes(entry) && isQuickWithout(entry))
  if (faults.length === 0) return result
  return { ...result, faults: [...faults, ...result.faults], asides: [{ is: 'late', faults }, ...result.asides] }
}

function blameAction(result: Candidate, context: Context): Candidate {
  const { simultaneous, repaired, isOtherEdit } = context
  if (result.occursWithoutAction || isOtherEdit) return result

  const isOfRepair = result.context === context && MILD_KINDS.has(result.kind)
  if (repaired.length === 0 || isOfRepair) return { ...result, faults: keepNeeded(simultaneous, result) }
  if (needsRepair(result, context)) return { ...result, faults: [...repaired, ...simultaneous] }
  return { ...result, faults: repaired }
}

/** A failure of safety may need only some of the faults that were placed together. */
function keepNeeded(faults: readonly Intervention[], result: Candidate): readonly Intervention[] {
  if (faults.length < 2 || !isCheckedFailure(result)) return faults

  const needed = findFaults(result, result.context)
  return needed?.length ? needed : faults
}

/** A repair is not blamed for what its fault causes anyway. */
function needsRepair(result: Candidate, context: Context): boolean {
  if (result.at < context.from) return false

  const isSame = (other: Candidate) =>
    hasSameSubject(result, other) && (result.kind !== 'failover' || other.at >= context.from)
  return !findUnrepaired(context).some(isSame)
}
