import { expect, test } from 'vitest'
import type { CodingChallenge } from '#challenges/levels/challenge.ts'
import { codingChallenges } from '#challenges/levels/registry.ts'
import { findPreviousProgram } from './previous-challenge.ts'

const getChallenge = (number: number) => codingChallenges[number - 1] as CodingChallenge
const stored = (number: number, played: string, solution?: string) => {
  const key = getChallenge(number).id
  return [key, { key, title: '', text: 'draft', played, solution, savedAt: 0 }] as const
}

test.each([
  ['the previous solution', 12, [stored(11, 'ran', 'passed')], { number: 11, text: 'passed' }],
  ['the previous program if it has not passed', 12, [stored(11, 'ran')], { number: 11, text: 'ran' }],
  [
    'an older program if the previous is a starter',
    12,
    [stored(11, getChallenge(11).starter), stored(10, 'ran')],
    { number: 10, text: 'ran' },
  ],
  ['nothing if there is no earlier program', 5, [stored(3, 'ran')], undefined],
  ['nothing if it builds on no other challenge', 6, [stored(5, 'ran', 'passed')], undefined],
])('a challenge starts from %s', (_, number, programs, expected) => {
  expect(findPreviousProgram(getChallenge(number), new Map(programs))).toEqual(expected)
})
