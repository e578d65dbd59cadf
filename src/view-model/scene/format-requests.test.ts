import { expect, test } from 'vitest'
import { nextUnusedValue } from './format-requests.ts'

test('nextUnusedValue exceeds all earlier values, including those of a CAS', () => {
  const operation = { op: 'any', label: 'Any', by: 'client', takes: ['value'] } as const
  const earlier = [{ value: 2 }, { value: [2, 3] }, { value: 'Ana' }, {}]
  expect(nextUnusedValue(operation, [])).toBe(1)
  expect(nextUnusedValue(operation, earlier)).toBe(4)
  expect(nextUnusedValue({ ...operation, semantics: 'cas' }, earlier)).toEqual([3, 4])
})
