import { expect, test } from 'vitest'
import { upgradeGradingSession, type GradingSession } from './database.ts'

const sessionWith = (quorum: string) =>
  ({ id: 'a', assignment: { kind: 'challenge', challenge: { servers: 3, quorum } } }) as GradingSession

test.each([
  ['most', 'majority'],
  ['first', 'primary'],
  ['all', 'all'],
  ['majority', 'majority'],
])('a stored challenge with the quorum %s is graded with %s', (stored, current) => {
  expect(upgradeGradingSession(sessionWith(stored))).toEqual(sessionWith(current))
})
