import { expect, test } from 'vitest'
import type { GuaranteeReport } from '../../runtime/explore/guarantees.ts'
import { describeUnchecked, getHeadline, getPointOfNoReturn, getRunPosition } from './answer.ts'

const check = { id: 'agreement', title: 'Agreement' }
const report = {
  states: 9,
  nodeSteps: 9,
  checked: [check],
  unchecked: [],
  notGuaranteed: [],
  assumptions: [],
  warnings: [],
}

test.each<[Partial<GuaranteeReport>, string]>([
  [{}, 'No execution violates a guarantee'],
  [{ unchecked: [check] }, 'Partial answer: 1 of 2 guarantees checked'],
  [{ outcome: 'incomplete' }, 'No answer: the search is incomplete'],
])('the headline claims no more than the search has shown: %j', (changes, headline) => {
  expect(getHeadline({ ...report, outcome: 'holds', ...changes })).toBe(headline)
})

test('the unchecked guarantees are named, and a challenge points to its tests', () => {
  const partial = { ...report, outcome: 'holds', unchecked: [check] } as const
  expect(describeUnchecked(partial, false)).toBe('Not checked: “Agreement”.')
  expect(describeUnchecked(partial, true)).toBe('Not checked: “Agreement”. The challenge’s tests check it.')
})

const names = ['A wins', 'B wins', 'C wins']
const points = [[0, 1, 2], [0, 1], [0]].map((outcomes, i) => ({ atMs: 10 * i, state: i, outcomes, requests: [] }))

test('a run says which outcomes are left, and after which step only one is', () => {
  expect(getPointOfNoReturn({ points })).toEqual({ step: 2, atMs: 20, outcome: 0 })
  expect(getPointOfNoReturn({ points: points.slice(0, 2) })).toBeUndefined()
  expect(getRunPosition({ points }, 19, names).text).toBe(
    'This run, step 1: 2 of 3 outcomes are still possible (A wins; B wins).',
  )
  expect(getRunPosition({ points }, 20, names).text).toMatch(/^Step 2 was the point of no return/)
})

test('nothing is claimed about a run that leaves the explored executions', () => {
  const path = { points, leavesAtMs: 25 }
  expect(getPointOfNoReturn(path)).toBeUndefined()
  expect(getRunPosition(path, 25, names)).toMatchObject({
    isExplored: false,
    text: expect.stringMatching(/^After step 2/),
  })
  expect(getRunPosition(undefined, 0, names).isExplored).toBe(false)
})
