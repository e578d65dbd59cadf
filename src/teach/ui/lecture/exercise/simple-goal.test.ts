import { expect, test } from 'vitest'
import { toGoalExpectation, toSimpleGoal, type SimpleGoal } from './simple-goal.ts'

test.each<[SimpleGoal]>([
  [{ kind: 'breaks', id: 'linearizable' }],
  [{ kind: 'holds', id: 'linearizable' }],
  [{ kind: 'exactly', id: 'ackedLost', amount: 1 }],
  [{ kind: 'least', id: 'ackedLost', amount: 0 }],
  [{ kind: 'most', id: 'ok', amount: 3 }],
])('round-trips %o through an expectation', (goal) => {
  expect(toSimpleGoal({ expect: [toGoalExpectation(goal)] })).toEqual(goal)
})

test('returns undefined for several conditions or a range', () => {
  const condition = { check: 'x', holds: true }
  expect(toSimpleGoal({ expect: [condition, condition] })).toBeUndefined()
  expect(toSimpleGoal({ expect: [{ measure: 'ok', min: 1, max: 2 }] })).toBeUndefined()
})
