import { expect, test } from 'vitest'
import {
  VERDICT_VIOLATED,
  VERDICT_HELD,
  VERDICT_UNDECIDED,
  type RunOutcome,
  type VerdictCode,
} from '../batch/outcome.ts'
import type { CensoredNumber } from '../batch/sample.ts'
import { compare, isWeakCheck } from './compare.ts'
import { study } from './studies/chain-latency.ts'
import type { Published, Statistic } from './study.ts'

const names = { checks: [], measures: [{ id: 'waitMs', unit: 'ms' }] }

const outcomeOf = (amount: CensoredNumber | null, seed: number): RunOutcome => ({
  seed,
  checksum: '',
  verdicts: [],
  ...(typeof amount === 'object' && amount !== null
    ? { measures: [amount.atLeast], notYet: { 0: amount.atLeast } }
    : { measures: [amount] }),
})

function compared(amounts: readonly (CensoredNumber | null)[], take: Statistic, wait: Published) {
  const series = { wait: { title: '', unit: '', measure: 'waitMs', take } }
  const points = [{ label: '', x: 0, patch: {}, published: { wait } }]
  const [only] = compare({ ...study, series, points }, names, [amounts.map(outcomeOf)])
  return [only?.ours, only?.isMatch]
}

const ten = { value: 10, tolerance: 1 }

test('ours matches within the tolerance, to either side', () => {
  expect([8.9, 9, 11, 11.1].map((ours) => compared([ours], 'mean', ten)[1])).toEqual([false, true, true, false])
})

test.each<[Published, boolean]>([
  [{ value: 4, tolerance: 3 }, true],
  [{ value: 10, tolerance: [2, 12] }, true],
  [{ value: 1.5, tolerance: 0.5 }, false],
  [{ value: 0, tolerance: 0.08 }, false],
  [{ value: 10, tolerance: 0, at: 'least' }, false],
])('isWeakCheck(%j) is %s', (published, isWeak) => {
  expect(isWeakCheck(published)).toBe(isWeak)
})

test('a bound is met by anything on its side', () => {
  expect([1, 99].map((ours) => compared([ours], 'mean', { ...ten, at: 'most' })[1])).toEqual([true, false])
  expect([1, 99].map((ours) => compared([ours], 'mean', { ...ten, at: 'least' })[1])).toEqual([false, true])
})

test('a time that is not over settles only what no later end could change', () => {
  expect(compared([{ atLeast: 10 }], 'mean', ten)).toEqual([{ atLeast: 10 }, null])
  expect(compared([{ atLeast: 12 }], 'mean', ten)[1]).toBe(false)
  expect(compared([{ atLeast: 12 }], 'mean', { ...ten, at: 'least' })[1]).toBe(true)
  expect(compared([1, { atLeast: 3 }], { within: [0, 2] }, ten)[0]).toBe(0.5)
  expect(compared([1, { atLeast: 3 }], { within: [0, 4] }, ten)[0]).toEqual({ atLeast: 0.5 })
})

test('without runs, or where one has nothing to measure, there is no number and no verdict', () => {
  expect([compared([], 'mean', ten), compared([10, null], 'mean', ten)]).toEqual([
    [null, null],
    [null, null],
  ])
})

test('a check that is undecided in some run gives no number and no verdict', () => {
  const shareOf = (...verdicts: readonly VerdictCode[]) => {
    const series = { violated: { title: '', unit: '', check: 'safe' } }
    const points = [{ label: '', x: 0, patch: {}, published: { violated: { value: 0.5, tolerance: 0 } } }]
    const outcomes = verdicts.map((verdict, seed) => ({ ...outcomeOf(0, seed), verdicts: [verdict] }))
    const checks = [{ id: 'safe', title: '' }]
    const [only] = compare({ ...study, series, points }, { ...names, checks }, [outcomes])
    return [only?.ours, only?.isMatch]
  }
  expect(shareOf(VERDICT_VIOLATED, VERDICT_HELD)).toEqual([0.5, true])
  expect(shareOf(VERDICT_VIOLATED, VERDICT_UNDECIDED)).toEqual([null, null])
})
