import type { RunPlan } from '#core/engine/plan.ts'
import { capitalize } from '#lib/format-text.ts'
import { formatTime } from '#view-model/scene/text/format.ts'
import type { CounterfactualClaim, CounterfactualFinding } from '../claims.ts'
import { describeContrast, describeClaim } from './claim.ts'
import { formatNodeNames } from '../../phrases.ts'
import { findSameClaim } from '../comparators/comparator.ts'

export interface CounterfactualSentences {
  readonly now: string
  readonly without?: string
}

/** Word limits that keep each sentence readable during playback. */
const MAX_WORDS = { now: 15, without: 18 }

/** Removes the facts that also hold without the user's edit. They could give away the answer to an open quiz. */
export function stripSpoilers(finding: CounterfactualFinding): CounterfactualFinding {
  const now = finding.now.filter((claim) => !findSameClaim(claim, finding.without))
  // No claim is specific to the edit, so describe the current state without attributing it.
  return now.length > 0 ? { ...finding, now } : { effect: 'nothing', now: finding.now.slice(0, 1), without: [] }
}

/** Describes a user edit's effect: one sentence for this run and, if needed, one for the run without the edit. */
export function describeFinding(
  finding: CounterfactualFinding,
  plan: RunPlan,
  isOver: boolean,
): CounterfactualSentences {
  const { effect, now, without, original, isOpen } = finding
  const describePair = (claim: CounterfactualClaim): string | undefined => {
    const counterpart = findSameClaim(claim, without)
    return counterpart && describeContrast(claim, counterpart, { plan, isOver })
  }
  const describe = (claims: readonly CounterfactualClaim[]): string =>
    claims.reduce((first, claim, i) => {
      if (claim.is === 'competingCandidates')
        return `${first}: ${formatNodeNames(claim.nodes, plan)} are competing candidates`
      const next =
        describePair(claim) ?? describeClaim(claim, { plan, isOver, preceding: claims.slice(0, i), others: without })
      if (i === 0) return next
      return effect === 'prevented' || effect === 'less' ? `${first}, but ${next}` : `${first}, and ${next}`
    }, '')
  const stated = fitToLength(now, MAX_WORDS.now, describe)
  const text = describe(stated)
  // Skip claims that the first sentence already covers for both runs.
  const remaining = without.filter((claim) => !now.some((own) => describePair(own) && findSameClaim(own, [claim])))
  // Only the first claim may use a pronoun. After another subject it would be ambiguous.
  const describeOther = (claims: readonly CounterfactualClaim[]): string =>
    claims
      .map((claim, i) => describeClaim(claim, { plan, isOver, preceding: i === 0 ? stated : [], others: now }))
      .reduce((first, next) => `${first}, and ${next}`)
  // If the first sentence had no room for the cost of a benefit, state it in the second.
  const omitted = now.filter(
    (own) => own.is !== 'takesOver' && own.is !== 'competingCandidates' && !stated.includes(own),
  )
  const cost = remaining.length > 0 ? [] : omitted
  const others = remaining.length > 0 ? fitToLength(remaining, MAX_WORDS.without, describeOther) : []
  // The edit was described just before, so phrase the difference as its consequence.
  const consequence = isOpen ? `so far ${text}` : `so ${text}`
  return {
    now: `${capitalize(effect === 'nothing' ? text : consequence)}.`,
    ...(now[0]?.is === 'noClock' && {
      without: 'To see clock skew cause a failure, open “Last write wins: clock skew”.',
    }),
    ...(cost.length > 0 && { without: `But ${describe(cost)}.` }),
    ...(others.length > 0 && { without: introduceCounterfactual(describeOther(others), original, plan) }),
  }
}

function introduceCounterfactual(text: string, original: CounterfactualFinding['original'], plan: RunPlan): string {
  if (original === undefined) return `Without that: ${text}.`
  return original === 'other'
    ? `With the original version of that action: ${text}.`
    : `With that action at ${formatTime(original, plan)}: ${text}.`
}

/** If the claims' text exceeds `maxWords`, drops the first claim if it is a leader change, or else all the others. */
function fitToLength(
  claims: readonly CounterfactualClaim[],
  maxWords: number,
  describe: (claims: readonly CounterfactualClaim[]) => string,
): readonly CounterfactualClaim[] {
  const [first, ...rest] = claims
  const words = describe(claims).match(/\S*[\p{L}\p{N}]\S*/gu) ?? []
  if (!first || rest.length === 0 || words.length <= maxWords) return claims
  return first.is === 'takesOver' ? fitToLength(rest, maxWords, describe) : [first]
}
