import { isFault, type Intervention } from '#core/engine/faults/interventions.ts'
import { msToMicros } from '#core/engine/protocol.ts'
import { findBlame, occursWithoutAction } from '../blame.ts'
import { hasSameSubject, type Candidate } from '../candidate.ts'
import type { Context } from '../context.ts'
import { getOwnedActions } from '../finding/comparison.ts'
import { MILD_KINDS, UNSAFE_KINDS } from '../result.ts'
import { findUnrepaired } from './repair.ts'

/** Gives each chosen result the faults and repairs that cause it. */
export const withBlame = (chosen: readonly Candidate[], context: Context): readonly Candidate[] =>
  chosen.map((result) => blameFailure(result, context) ?? blameAction(result, context))

/** Searches for the faults of a failure of safety, unless the action is the only suspect. */
function blameFailure(result: Candidate, { plan, action }: Context): Candidate | undefined {
  if (result.check === undefined || !UNSAFE_KINDS.has(result.kind)) return undefined

  const isOther = (entry: Intervention) =>
    isFault(entry) && entry.atMs !== action.atMs && msToMicros(entry.atMs) <= result.since
  if (!result.isAnyway && !plan.script.some(isOther)) return undefined

  const faults = findBlame(result, result.context)
  // The baseline may violate the same check at other servers, and that is not this failure.
  const isAnyway = result.isAnyway === true && occursWithoutAction(result, result.context)
  const isObvious = faults?.length === 1 && faults[0] === action && !getOwnedActions(plan).some(isOther)
  const asides = isObvious ? result.asides : [{ is: 'blame', faults } as const, ...result.asides]
  return { ...result, faults: faults ?? [], isAnyway, asides }
}

function blameAction(result: Candidate, context: Context): Candidate {
  const { simultaneous, repaired, isOtherEdit } = context
  if (result.isAnyway || isOtherEdit) return result

  const isOfRepair = result.context === context && MILD_KINDS.has(result.kind)
  if (repaired.length === 0 || isOfRepair) return { ...result, faults: keepNeeded(simultaneous, result) }
  if (needsRepair(result, context)) return { ...result, faults: [...repaired, ...simultaneous] }
  return { ...result, faults: repaired }
}

/** A failure of safety may need only some of the faults that were placed together. */
function keepNeeded(faults: readonly Intervention[], result: Candidate): readonly Intervention[] {
  if (faults.length < 2 || result.check === undefined || !UNSAFE_KINDS.has(result.kind)) return faults

  const needed = findBlame(result, result.context)
  return needed?.length ? needed : faults
}

/** A repair is not blamed for what its fault causes anyway. */
function needsRepair(result: Candidate, context: Context): boolean {
  if (result.at < context.from) return false

  const isSame = (other: Candidate) =>
    hasSameSubject(result, other) && (result.kind !== 'failover' || other.at >= context.from)
  return !findUnrepaired(context).some(isSame)
}
