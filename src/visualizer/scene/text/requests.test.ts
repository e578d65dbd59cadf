import { expect, test } from 'vitest'
import type { RunPlan } from '#engine/simulator/plan.ts'
import { formatRequest, nextUniqueWriteValue } from './requests.ts'

test.each(['add', 'write', 'append', 'cas'])('a request that is only named %s keeps its label', (op) => {
  const plan = { protocol: { operations: [{ op, label: 'Count one', takes: [] }] } } as unknown as RunPlan
  expect(formatRequest({ op }, plan)).toBe('count one')
})

test('nextUniqueWriteValue exceeds all earlier values, including those of a CAS', () => {
  const operation = { op: 'any', label: 'Any', by: 'client', takes: ['value'] } as const
  const earlier = [{ value: 2 }, { value: [2, 3] }, { value: 'Ana' }, {}]
  expect(nextUniqueWriteValue(operation, [])).toBe(1)
  expect(nextUniqueWriteValue(operation, earlier)).toBe(4)
  expect(nextUniqueWriteValue({ ...operation, semantics: 'cas' }, earlier)).toEqual([3, 4])
})
