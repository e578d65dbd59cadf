import { expect, test } from 'vitest'
import { nextUniqueWriteValue } from './requests.ts'

test('nextUniqueWriteValue exceeds all earlier values, including those of a CAS', () => {
  const operation = { op: 'any', label: 'Any', by: 'client', takes: ['value'] } as const
  const earlier = [{ value: 2 }, { value: [2, 3] }, { value: 'Ana' }, {}]
  expect(nextUniqueWriteValue(operation, [])).toBe(1)
  expect(nextUniqueWriteValue(operation, earlier)).toBe(4)
  expect(nextUniqueWriteValue({ ...operation, semantics: 'cas' }, earlier)).toEqual([3, 4])
})
