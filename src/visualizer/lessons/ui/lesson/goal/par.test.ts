import { expect, test } from 'vitest'
import { scenario as authored } from '#protocols/primary-backup/teaching/scenarios/write-concern.ts'
import { countSolutionFaults, describeGoalReached } from './GoalStatusBar.tsx'

test('par is the number of faults the solution adds, and undefined without a solution', () => {
  expect(countSolutionFaults({ authored, solution: authored.lesson?.solution })).toBe(1)
  expect(countSolutionFaults({ authored })).toBeUndefined()
})

test.each([
  [1, 2, '✓ Goal reached, and you beat us! Our best solution needs 2 faults.'],
  [2, 2, '✓ Goal reached! We know of no solution with fewer faults.'],
  [0, 0, '✓ Goal reached!'],
  [3, 1, '✓ Goal reached! The goal can be reached with 1 fault.'],
  [1, 0, '✓ Goal reached! The goal can be reached without adding a fault.'],
  [3, undefined, '✓ Goal reached!'],
])('%i faults against a par of %s: %s', (faults, par, text) => expect(describeGoalReached(faults, par)).toBe(text))
