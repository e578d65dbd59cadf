import { memoizeWeak } from '#engine/lib/memoize.ts'
import type { Run } from '#engine/run/run.ts'
import { hasSameViolation, isBlamable } from '../blame.ts'
import type { Candidate } from '../candidate.ts'
import { createContext } from '../context.ts'
import { findCandidates } from '../finding/candidates.ts'
import { compareOtherRun, withoutEntries } from '../finding/comparison.ts'
import { observeRun } from '../finding/observed-run.ts'
import { findCounterpart, hasResponse } from '../finding/requests.ts'
import { getVerdict } from '../finding/safety.ts'
import { UNSAFE_KINDS } from '../result.ts'

/** Returns true for a failure of safety that a checker reports. */
export const isCheckedFailure = ({ kind, check }: Candidate): boolean => check !== undefined && UNSAFE_KINDS.has(kind)

/** Returns true if a run with fewer faults or repairs has the same harm. Throws `ScenarioError`. */
export function occursIn(other: Run, harm: Candidate): boolean {
  const { kind, check, request, context } = harm
  if (isCheckedFailure(harm)) return hasSameViolation(other, harm, context)

  const end = observeRun(other, context.run.to, context.run.to)
  if (check !== undefined) return getVerdict(end, check, end.to)?.holds === false
  if (request && (kind === 'blocked' || kind === 'rejected')) {
    const counterpart = findCounterpart(request, end)
    if (!counterpart) return false
    return kind === 'blocked' && !hasResponse(request) ? !hasResponse(counterpart) : counterpart.outcome === 'failed'
  }

  const comparison = compareOtherRun(other, getFaultlessRun(context.run.source), context)
  return findCandidates(createContext(comparison)).some((candidate) => isAlike(candidate, harm))
}

/** With fewer faults, the same outage may hit another transaction or message, and more or fewer nodes. */
function isAlike({ kind, subject, nodes }: Candidate, harm: Candidate): boolean {
  const sharesNode = harm.nodes.length === 0 || nodes.some((id) => harm.nodes.includes(id))
  return kind === harm.kind && subject.type === harm.subject.type && sharesNode
}

const getFaultlessRun = memoizeWeak((run: Run) => withoutEntries(run, run.plan.script.filter(isBlamable)))
