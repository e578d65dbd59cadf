import type { ResultKind } from '#core/engine/protocol/results.ts'
import { SPLIT_BRAIN_CHECKS } from '#view-model/narration/what-can-go-wrong.ts'
import type { CounterfactualClaim, CounterfactualFinding } from '#view-model/narration/counterfactual/claims.ts'

/**
 * Names the effect of a fault in a scenario with the word that a sandbox uses. Returns `undefined` if the fault has helped,
 * or if no word fits. `violated` has the checks that the run violates, and `isOver` says that it has ended.
 */
export function classifyFinding(
  { effect, now }: CounterfactualFinding,
  violated: readonly string[],
  isOver: boolean,
): ResultKind | undefined {
  if (effect === 'prevented' || effect === 'less') return undefined
  if (effect !== 'nothing') return now.map((claim) => classifyClaim(claim, violated)).findLast(Boolean)

  const isHarmless = now.every(({ is }) => ['resent', 'unchanged', 'unnoticed', 'unharmed', 'noClock'].includes(is))
  if (!isHarmless || violated.length > 0) return undefined
  return isOver ? 'tolerated' : 'no-effect-yet'
}

function classifyClaim(claim: CounterfactualClaim, violated: readonly string[]): ResultKind | undefined {
  switch (claim.is) {
    case 'writes':
      return claim.outcome === 'lost' && claim.writes.length > 0 ? 'lost-write' : undefined
    case 'guarantee':
      if (claim.holds !== false) return undefined
      return SPLIT_BRAIN_CHECKS.includes(claim.guaranteeId) ? 'split-brain' : 'violation'
    case 'leaders':
      return claim.nodes.length > 1 && violated.some((check) => SPLIT_BRAIN_CHECKS.includes(check))
        ? 'split-brain'
        : undefined
    case 'takesOver':
      return claim.hasRival ? undefined : 'failover'
    case 'response':
      return ({ ok: 'different-result', failed: 'rejected', none: 'outcome-unknown', open: undefined } as const)[
        claim.answer.outcome
      ]
    case 'latency':
      return claim.laterBy > 0 ? 'delayed' : undefined
    case 'impact':
    case 'storedValues':
    case 'writeCount':
    case 'label':
      // A run that violates a guarantee has not just finished with another value.
      return violated.length > 0 ? undefined : 'different-result'
    default:
      return undefined
  }
}
