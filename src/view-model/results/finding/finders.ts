import type { Comparison } from './comparison.ts'
import type { Finding } from './finding.ts'
import { findHarmless } from './harmless.ts'
import { findMilestoneChanges } from './milestones.ts'
import { findDivergence, findFailover } from './replicas.ts'
import { findRequestChanges } from './requests.ts'
import { findLostWrites, findUnavailableWrites, findViolations } from './safety.ts'

const finders = [
  findLostWrites,
  findViolations,
  findUnavailableWrites,
  findFailover,
  findRequestChanges,
  findMilestoneChanges,
  findDivergence,
  findHarmless,
]

/** Returns everything that the comparison shows without knowing the algorithm. */
export function findAll(comparison: Comparison): readonly Finding[] {
  const { from } = comparison
  const found = finders.flatMap((find) => find(comparison))

  // The reason why something is blocked is in the present tense, so it must be true after the action.
  return found.map((finding) => (finding.kind === 'blocked' && finding.at < from ? { ...finding, at: from } : finding))
}
