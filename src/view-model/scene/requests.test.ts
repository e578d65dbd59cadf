import { expect, test } from 'vitest'
import { newValue } from './requests.ts'

test('a new value is one that nobody has written, not by a compare-and-set either', () => {
  const operation = { op: 'any', label: 'Any', by: 'client', takes: ['value'] } as const
  const earlier = [{ value: 2 }, { value: [2, 3] }, { value: 'Ana' }, {}]
  expect(newValue(operation, [])).toBe(1)
  expect(newValue(operation, earlier)).toBe(4)
  expect(newValue({ ...operation, semantics: 'cas' }, earlier)).toEqual([3, 4])
})
