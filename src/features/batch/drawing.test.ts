import fc from 'fast-check'
import { expect, test } from 'vitest'
import { acrossOf, uprightOf } from './axes.ts'
import { drawingOf, neighboursOf, NOT_YET } from './drawing.ts'

test('numbers stand by their values, unless they would crowd', () => {
  expect(acrossOf([0, 10, 30])).toEqual([1 / 6, (2 / 3 + 0.5) / 3, 5 / 6])
  expect(acrossOf([0, 1, 300])).toEqual([1 / 6, 3 / 6, 5 / 6])
  expect(acrossOf([7])).toEqual([0.5])
})

test('the upright axis holds every value, with a few ticks', () => {
  const value = fc.oneof(
    fc.integer({ min: -1000, max: 1e9 }),
    fc.integer({ min: 1, max: 1000 }).map((each) => each / 1000),
  )
  fc.assert(
    fc.property(fc.array(value, { minLength: 1 }), (values) => {
      const { shareOf, ticks } = uprightOf(values)
      expect([...values, ...ticks].map(shareOf).every((share) => share > -1e-9 && share < 1 + 1e-9)).toBe(true)
      expect(ticks.length).toBeGreaterThan(1)
      expect(ticks.length).toBeLessThan(9)
    }),
  )
})

test('what is not yet a number stands above the axis and does not stretch it; no line leads across a gap', () => {
  const ticks = [0, 1].map((x) => ({ x, label: '' }))
  const dots = [{ atLeast: 2019 }, 150].map((amount) => ({ amount, says: '' }))
  const { upright, top } = drawingOf(ticks, [{ title: '', dots }])
  expect([upright.ticks.at(-1), top({ atLeast: 2019 }), top(150)]).toEqual([150, NOT_YET.middle, NOT_YET.below])
  expect(neighboursOf([1, undefined, 3, 4])).toEqual([[3, 4]])
})
