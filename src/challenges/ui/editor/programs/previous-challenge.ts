import type { CodingChallenge } from '#challenges/levels/challenge.ts'
import { codingChallenges } from '#challenges/levels/registry.ts'
import type { StoredProgram } from './storage.ts'

/** Returns the challenge that this one builds on, if any. */
export const getPreviousChallenge = ({ extendsPrevious, number }: CodingChallenge): CodingChallenge | undefined =>
  extendsPrevious ? codingChallenges[number - 2] : undefined

/** Returns the user's program for the challenge that this one builds on: its solution, else its last version that ran. */
export function findPreviousProgram(
  challenge: CodingChallenge,
  programs: ReadonlyMap<string, StoredProgram>,
): { readonly number: number; readonly text: string } | undefined {
  const previous = getPreviousChallenge(challenge)
  if (!previous) return undefined
  const stored = programs.get(previous.id)
  const text = stored?.solution ?? stored?.played
  return text === undefined || text === previous.starter
    ? findPreviousProgram(previous, programs)
    : { number: previous.number, text }
}
