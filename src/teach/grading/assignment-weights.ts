import type { ChallengeWeights } from '#challenges/levels/challenge.ts'
import type { GradingAssignment } from './assignment.ts'

/** Returns the assignment with the lecturer's weights in place of its own. Only a challenge has weights. */
export function withWeights(assignment: GradingAssignment, weights?: Partial<ChallengeWeights>): GradingAssignment {
  if (assignment.kind !== 'challenge' || !weights) return assignment
  const { challenge } = assignment
  return { ...assignment, challenge: { ...challenge, weights: { ...challenge.weights, ...weights } } }
}
