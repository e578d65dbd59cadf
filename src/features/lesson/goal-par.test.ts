import { expect, test } from 'vitest'
import { scenario as authored } from '../../content/scenarios/e3-write-concern.ts'
import { getParFaultCount, describeGoalReached } from './GoalStatus.tsx'

test('par is the number of faults the solution adds, and undefined without a solution', () => {
  expect(getParFaultCount({ authored, solution: authored.lesson?.solution })).toBe(1)
  expect(getParFaultCount({ authored })).toBeUndefined()
})

test.each([
  [1, 2, '✓ Reached, and better than we did! Our best way takes 2 faults.'],
  [2, 2, '✓ Reached! We know no way with fewer faults.'],
  [0, 0, '✓ Reached!'],
  [3, 1, '✓ Reached! It can be done with 1 fault.'],
  [1, 0, '✓ Reached! It can be done without adding a fault.'],
  [3, undefined, '✓ Reached!'],
])('%i faults against a par of %s: %s', (faults, par, text) => expect(describeGoalReached(faults, par)).toBe(text))
