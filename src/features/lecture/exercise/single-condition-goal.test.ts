import { expect, test } from 'vitest'
import { toGoalExpectation, toSingleConditionGoal, type SingleConditionGoal } from './single-condition-goal.ts'

test.each<[SingleConditionGoal]>([
  [{ kind: 'breaks', id: 'linearizable' }],
  [{ kind: 'holds', id: 'linearizable' }],
  [{ kind: 'exactly', id: 'ackedLost', amount: 1 }],
  [{ kind: 'least', id: 'ackedLost', amount: 0 }],
  [{ kind: 'most', id: 'ok', amount: 3 }],
])('round-trips %o through an expectation', (goal) => {
  expect(toSingleConditionGoal({ expect: [toGoalExpectation(goal)] })).toEqual(goal)
})

test('returns undefined for several conditions or a range', () => {
  const condition = { check: 'x', holds: true }
  expect(toSingleConditionGoal({ expect: [condition, condition] })).toBeUndefined()
  expect(toSingleConditionGoal({ expect: [{ measure: 'ok', min: 1, max: 2 }] })).toBeUndefined()
})
