import { describe, expect, test } from 'vitest'
import type { Value } from '#engine/simulator/protocol.ts'
import {
  checkSequentialOps,
  checkHistoryText,
  getHistoryParseError,
  buildSequentialEdnHistory,
} from './testing/history-helpers.ts'

const checkFrom = (value: Value, ...operations: readonly string[]) =>
  checkHistoryText(buildSequentialEdnHistory(...operations), { initial: { value } })
const readX = (value: string) => `txn [[:r :x nil]] -> [[:r :x ${value}]]`

describe('an initial value that is also written', () => {
  test.each([
    ['rw-register', checkFrom(1, 'txn [[:w :x 1]]', 'txn [[:w :x 2]]', readX('1'))],
    ['a failed write', checkFrom(1, 'txn [[:w :x 1]] -> :fail', 'txn [[:w :x 2]]', readX('1'))],
    ['nil', checkSequentialOps('txn [[:w :x nil]]', 'txn [[:w :x 2]]', readX('nil'))],
    ['list-append', checkFrom([1], 'txn [[:append :x 1]]', readX('[1 1]'))],
  ])('leaves the result undecided: %s', (_, { holds, why }) => {
    expect(holds).toBeNull()
    expect(why).toContain('could be the initial value or T1’s write')
  })

  test('does not let a stale read of the overwritten value pass', () => {
    expect(checkFrom(1, 'txn [[:w :x 2]]', 'txn [[:w :x 1]]', readX('2')).holds).toBeNull()
  })

  test('holds if a serial order explains every read', () => {
    expect(checkFrom(1, readX('1'), 'txn [[:w :x 2]]', 'txn [[:w :x 1]]', readX('1')).holds).toBe(true)
    expect(checkSequentialOps('txn [[:w :x 2]]', 'txn [[:w :x nil]]', readX('nil')).holds).toBe(true)
  })

  test('does not matter if no transaction reads it', () => {
    expect(checkFrom(1, 'txn [[:w :x 1]]', 'txn [[:w :x 2]]', readX('2')).holds).toBe(true)
  })

  test('does not hide an anomaly in other reads', () => {
    expect(checkFrom(1, 'txn [[:w :x 1]]', readX('1'), readX('7')).holds).toBe(false)
  })
})

describe('the initial value of list-append', () => {
  test.each([
    ['[9 1]', true],
    ['[1]', false],
    ['[1 9]', false],
  ])('must be a prefix of every read: %s is %s', (list, holds) => {
    expect(checkFrom([9], 'txn [[:append :x 1]]', readX(list)).holds).toBe(holds)
  })

  test('counts as one element if it is not a list', () => {
    expect(checkFrom(9, 'txn [[:append :x 1]]', readX('[9 1]'))).toMatchObject({
      holds: true,
      notes: [expect.stringContaining('not a list')],
    })
  })
})

describe('a read that is invoked with only its key', () => {
  test.each([
    [['write [:a [1 2]]', 'read :a -> [1 2]']],
    [['write [:a [1 2]]', 'read :a -> [:a [1 2]]']],
    [['write [:a {:x 1}]', 'read :a -> {:x 1}']],
    [['append [:a 1]', 'append [:a 2]', 'read :a -> [1 2]']],
    [['write [1 1]', 'write [2 5]', 'read 1 -> 1']],
  ])('is linearizable in %j', (operations) => {
    expect(checkSequentialOps(...operations).holds).toBe(true)
  })

  test('must not complete with another key', () => {
    expect(getHistoryParseError(buildSequentialEdnHistory('write [:a 1]', 'read :a -> [:b 1]'))).toContain('the key :b')
  })
})

test("a read of another key's value is reported as never written to its own key", () => {
  const { why } = checkFrom(null, 'write [1 3]', 'read [2 nil] -> [2 3]')
  expect(why).toContain('no client ever wrote 3 to key 2')
})

test('a failed second add does not hide a lost element', () => {
  const result = checkSequentialOps('add 1', 'add 2', 'add 1 -> :fail', 'read nil -> [2]', '1 read nil -> [2]')
  expect(result).toMatchObject({ model: 'g-set', holds: false })
})

test.each([
  ['adds its value to a set', buildSequentialEdnHistory('write 1', 'read nil -> [1]')],
  ['is treated as an acknowledgement', buildSequentialEdnHistory('write "a" -> "done"')],
  ['an :info completion differs', buildSequentialEdnHistory('write 1 -> 2').replace(':ok', ':info')],
  ['ignored: time', buildSequentialEdnHistory('write 1, :time "10:00"')],
])('a note says "%s"', (note, text) => {
  expect(checkHistoryText(text).notes).toEqual([expect.stringContaining(note)])
})
