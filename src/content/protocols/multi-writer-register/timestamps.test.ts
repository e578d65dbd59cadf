import fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  clockTimestamp,
  compareTimestamps,
  counterTimestamp,
  monotonicTimestamp,
  formatTimestamp,
} from './timestamps.ts'
import type { Timestamp } from './timestamps.ts'

test('rounds a clock timestamp down to whole milliseconds', () => {
  expect([5_001_999, 5_002_000, 5_002_999, -1].map((wall) => clockTimestamp(wall).time)).toEqual([5001, 5002, 5002, -1])
})

test('monotonic timestamps strictly increase and never fall behind the clock', () => {
  fc.assert(
    fc.property(fc.array(fc.integer({ min: -9_000_000, max: 9_000_000 })), (walls) => {
      let last: Timestamp | null = null
      for (const wall of walls) {
        const stamp: Timestamp = monotonicTimestamp(wall, last)
        expect(last === null || compareTimestamps(stamp, last) > 0).toBe(true)
        expect(compareTimestamps(stamp, clockTimestamp(wall))).toBeGreaterThanOrEqual(0)
        last = stamp
      }
    }),
  )
})

test('formats clock and counter timestamps', () => {
  const second = monotonicTimestamp(5_002_000, clockTimestamp(5_002_000))
  expect([clockTimestamp(12_345), clockTimestamp(5_002_000), second, counterTimestamp(3)].map(formatTimestamp)).toEqual(
    ['12 ms', '5.002 s', '5.002 s +1', '#3'],
  )
})
