import { expect, test } from 'vitest'
import { checkHistoryText, buildSequentialEdnHistory } from './testing/history-helpers.ts'

const check = (write: string, read: string) =>
  checkHistoryText(buildSequentialEdnHistory(write, `txn [[:r :x nil]] -> [[:r :x ${read}]]`), {
    initial: { value: 0 },
  })

test('a committed write of ["+" 1] is a literal value', () => {
  const write = 'txn [[:w :x ["+" 1]]]'
  expect(check(write, '99')).toMatchObject({ holds: false, anomalies: [{ type: 'unwritten-read' }] })
  expect(check(write, '["+" 1]').holds).toBe(true)
})

test('an indeterminate write of ["+" 1] is treated and reported as an increment', () => {
  const write = 'txn [[:w :x ["+" 1]]] -> :info'
  expect(check(write, '1')).toMatchObject({ holds: true, why: expect.stringContaining('is an increment') })
  expect(check(write, '0').why).not.toContain('increment')
})
