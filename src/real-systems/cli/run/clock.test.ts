import { expect, test } from 'vitest'
import { RunClock } from './clock.ts'

/** Ticks after each of the gaps, in ms. */
function tickAfter(gaps: readonly number[], countsLag = true) {
  const clock = new RunClock()
  let realMs = 5000
  const times = [0, ...gaps].map((gap) => clock.tick((realMs += gap), countsLag))
  return { at: times.at(-1), lagMs: clock.lagMs, excess: clock.excess }
}
const repeat = (times: number, gaps: readonly number[]) => Array.from({ length: times }, () => gaps).flat()

test('the clock follows real time while the runner is on time', () => {
  expect(tickAfter(repeat(100, [1, 50]))).toEqual({ at: 5_100_000, lagMs: 0, excess: undefined })
})

test('one long stall exceeds the limit, and so do many short ones within a second', () => {
  expect(tickAfter([10, 600])).toEqual({ at: 60_000, lagMs: 550, excess: { atMs: 10, lostMs: 550 } })
  expect(tickAfter(repeat(20, [80])).excess).toEqual({ atMs: 400, lostMs: 270 })
})

test('short stalls that are far apart add up, but stay within the limit', () => {
  expect(tickAfter(repeat(10, [200, ...repeat(50, [20])]))).toMatchObject({ lagMs: 1500, excess: undefined })
})

test('a stall while the programs start is not lag', () => {
  expect(tickAfter([3000], false)).toEqual({ at: 50_000, lagMs: 0, excess: undefined })
})

test.each([
  [250, 600, true],
  [250, 100, false],
  [Infinity, 600, false],
])('with a limit of %d ms, 100 stalls of %d ms give an overload: %s', (maxLagMs, stallMs, isOverloaded) => {
  const clock = new RunClock(maxLagMs)
  for (let i = 0; i <= 100; i++) clock.tick(i * stallMs, true)
  expect(clock.isOverloaded).toBe(isOverloaded)
})
