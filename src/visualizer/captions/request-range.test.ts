import { expect, test } from 'vitest'
import { formatRequestRange } from './request-range.ts'

test('formats only consecutive values as a range', () => {
  expect(formatRequestRange(['x = 7'])).toBe('x = 7')
  expect(formatRequestRange(['read x', 'read x'])).toBe('read x')
  expect(formatRequestRange(['x = 1', 'x = 2', 'x = 3'])).toBe('x = 1–3')
  expect(formatRequestRange(['x = 1', 'x = 3'])).toBe('x = 1, 3')
  expect(formatRequestRange(['x = 1', 'x = 3', 'x = 5', 'x = 9'])).toBe('4 between x = 1 and 9')
  expect(formatRequestRange(['x = 1', 'y = 2'])).toBe('x = 1, y = 2')
  expect(formatRequestRange(['m1', 'm3'])).toBe('m1, m3')
})
