import type { CodingChallenge } from '../../content/challenges/challenge.ts'
import { codingChallenges } from '../../content/challenges/registry.ts'
import { sortProgramsByRecency, type StoredProgram } from './program-storage.ts'

/** Returns the most recently edited challenge or, if that is solved, the next unsolved one. */
export function findChallengeToResume(programs: ReadonlyMap<string, StoredProgram>): CodingChallenge | undefined {
  const [last] = sortProgramsByRecency(programs).flatMap(({ key }) => codingChallenges.filter(({ id }) => id === key))
  const rest = codingChallenges.slice((last?.number ?? 1) - 1)
  return rest.find(({ id }) => programs.get(id)?.solution === undefined) ?? last
}
