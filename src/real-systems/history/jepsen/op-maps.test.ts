import { describe, expect, test } from 'vitest'
import { historyCallToTuple, getHistoryParseError, readTestHistory } from '../testing/history-helpers.ts'

describe('Jepsen EDN histories', () => {
  test('reads plain or tagged maps, in a vector or as a sequence', () => {
    const maps = [
      '{:process 0, :type :invoke, :f :write, :value 3}',
      '#jepsen.history.Op{:index 1, :process 0, :type :ok, :f :write, :value 3}',
    ]
    const calls = [['0', 'write', '', 3, null, 'ok']]
    expect(readTestHistory(`[${maps.join('\n')}]`).calls.map(historyCallToTuple)).toEqual(calls)
    expect(readTestHistory(`; a comment\n(${maps.join(' ')})`).calls.map(historyCallToTuple)).toEqual(calls)
    expect(readTestHistory(maps.join(' ')).calls.map(historyCallToTuple)).toEqual(calls)
  })

  test('reads :time as nanoseconds and falls back to line numbers if one is missing', () => {
    const invoke = '{:process 0 :type :invoke :f :read :value nil :time 1500}'
    const ok = '{:process 0 :type :ok :f :read :value nil :time 2500000}'
    expect(readTestHistory(`${invoke}\n${ok}`).calls[0]?.when).toEqual({ unit: 'us', start: 2, end: 2500 })
    const { calls } = readTestHistory(`${invoke}\n${ok}\n{:process 1 :type :invoke :f :read}`)
    expect(calls[0]?.when).toEqual({ unit: 'line', start: 1, end: 2 })
  })

  test('takes the key from :key or from a tagged jepsen.independent tuple', () => {
    const { calls } = readTestHistory(`
      {:process 0 :type :invoke :f :write :key "x" :value 1}
      {:process 0 :type :ok :f :write :key "x" :value 1}
      {:process 0 :type :invoke :f :read :value #jepsen.independent/tuple [7 nil]}
      {:process 0 :type :ok :f :read :value #jepsen.independent/tuple [7 3]}`)
    expect(calls.map(historyCallToTuple)).toEqual([
      ['0', 'write', 'x', 1, null, 'ok'],
      ['0', 'read', '7', null, 3, 'ok'],
    ])
  })

  test('takes the key from untagged [key value] pairs', () => {
    const { calls } = readTestHistory(`
      {:process 0 :type :invoke :f :cas :value [1 [2 3]]}
      {:process 0 :type :ok :f :cas :value [1 [2 3]]}
      {:process 0 :type :invoke :f :read :value [1 nil]}
      {:process 0 :type :ok :f :read :value [1 3]}`)
    expect(calls.map(historyCallToTuple)).toEqual([
      ['0', 'cas', '1', [2, 3], true, 'ok'],
      ['0', 'read', '1', null, 3, 'ok'],
    ])
  })

  test('does not split pairs that are register values', () => {
    const { calls } = readTestHistory(`
      {:process 0 :type :invoke :f :write :value [1 2]}
      {:process 0 :type :ok :f :write :value [1 2]}
      {:process 0 :type :invoke :f :read :value [1 2]}
      {:process 0 :type :ok :f :read :value [1 2]}`)
    expect(calls.map(historyCallToTuple)).toEqual([
      ['0', 'write', '', [1, 2], null, 'ok'],
      ['0', 'read', '', null, [1, 2], 'ok'],
    ])
  })

  test('accepts a mutex history that starts with a failed release', () => {
    const history = readTestHistory(`
      {:process 0 :type :invoke :f :release}
      {:process 0 :type :fail :f :release :error :not-held}`)
    expect(history.model).toBe('mutex')
    expect(history.calls.map(historyCallToTuple)).toEqual([['0', 'release', '', null, null, 'failed']])
  })

  test('renames a process that continues after an indeterminate operation', () => {
    const { calls } = readTestHistory(`
      {:process 0 :type :invoke :f :write :value 1}
      {:process 0 :type :info :f :write :value 1 :error {:type :timeout}}
      {:process 0 :type :invoke :f :write :value 2}`)
    expect(calls.map(({ process }) => process)).toEqual(['0', '0 (2)'])
  })

  test('does not convert a numeric string to a number', () => {
    const { calls } = readTestHistory(`
      {:process 0 :type :invoke :f :write :value 7} {:process 0 :type :ok :f :write :value 7}
      {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value "7"}`)
    expect(calls.map(historyCallToTuple)).toEqual([
      ['0', 'write', '', 7, null, 'ok'],
      ['0', 'read', '', null, '7', 'ok'],
    ])
  })

  test('pairs a completion without :process with the earliest matching invocation', () => {
    const { calls } = readTestHistory(`
      {:type :invoke :f :read :key 1}
      {:type :invoke :f :write :key 2 :value 5}
      {:type :invoke :f :write :key 2 :value 6}
      {:type :fail :f :write :key 2 :value 6 :error #<Timeout 5 [ms]>}
      {:type :ok :f :write :key 2 :value 5}
      {:type :ok :f :read :key 1 :value 9}
      {:type :info :f :start-partition}`)
    expect(calls.map(historyCallToTuple)).toEqual([
      ['caller 1', 'read', '1', null, 9, 'ok'],
      ['caller 2', 'write', '2', 5, null, 'ok'],
      ['caller 3', 'write', '2', 6, null, 'failed'],
    ])
  })

  test("without invocations, starts each call after its process's previous completion", () => {
    const { calls } = readTestHistory(`
      {:process 0 :type :ok :value [[:w 1 1]]}
      {:process 1 :type :ok :value [[:r 1 nil]]}
      {:process 0 :type :ok :value [[:r 1 1]]}`)
    expect(calls.map(({ id, start, end }) => [id, start, end])).toEqual([
      ['T2', -2, 2],
      ['T1', -1, 1],
      ['T3', 1.5, 3],
    ])
  })

  test('creates a fault band for each nemesis action', () => {
    const { faults } = readTestHistory(`
      {:process :nemesis :type :info :f :kill :value {"n1" #{"n2"}}}
      {:process :nemesis :type :info :f :kill :value {"n1" :killed}}
      {:process :nemesis :type :info :f :start-partition :value :majority}
      {:process :nemesis :type :info :f :bump :value nil}
      {:process :nemesis :type :info :f :bump :value nil}
      {:process :nemesis :type :info :f :stop-partition :value nil}
      {:process :nemesis :type :info :f :pause :value nil}
      {:process :nemesis :type :info :f :start :value nil}
      {:process :nemesis :type :info :f :resume :value nil}
      {:process 0 :type :invoke :f :read}`)
    expect(faults).toEqual([
      { text: 'kill', from: 2, to: 9 },
      { text: 'partition majority', from: 4, to: 7 },
      { text: 'bump', from: 5, to: 6 },
      { text: 'pause', from: 8, to: 10 },
    ])
  })

  test.each([
    [
      '{:process 0 :f :read}',
      'line 1, column 1: found an operation without :type; expected operations such as {:process 0, :type :invoke, :f :read, :value nil}',
    ],
    [
      '{:process 0 :type :invoke :value 4}',
      'line 1, column 1: found no function; expected one of read, get, write, put, delete, cas, append, add, acquire, release, txn, increment, inc, decrement, dec, enqueue, dequeue, drain, echo, generate, broadcast',
    ],
    [
      '{:type :invoke :f :read} {:type :ok :f :write :value 1}',
      'line 1, column 26: found a completion (:ok :write) without an invocation; expected an earlier :invoke that matches it',
    ],
    [
      '{:process 0 :type :return :f :read}',
      'line 1, column 19: found an unknown :type; expected one of :invoke, :ok, :fail, :info',
    ],
    [
      '{:process [0] :type :invoke :f :read}',
      'line 1, column 11: found an invalid :process; expected a number or :nemesis',
    ],
    ['{:process 0 :type :invoke :f 7}', 'line 1, column 30: found an invalid :f; expected a keyword such as :read'],
    [
      '[:invoke]',
      'line 1, column 2: found no map; expected operations such as {:process 0, :type :invoke, :f :read, :value nil}',
    ],
    [
      '[{:process 0 :type :invoke :f :write :value {:a 1 :a 2}}]',
      'line 1, column 51: found :a a second time; expected no duplicates in a map or set',
    ],
    [
      '{:process 0 :type :invoke :f :txn :value 7}',
      'line 1, column 1: found an invalid transaction; expected a list of steps [read or write or select, key, value] for the rw-register model',
    ],
    [
      '{:process 0 :type :invoke :f :txn :value [[:inc :x 1]]}',
      'line 1, column 1: found an invalid transaction; expected a list of steps [read or write or select, key, value] for the rw-register model',
    ],
    [
      '{:process 0 :type :invoke',
      "line 1, column 26: found the end of the input; expected '}' to close the '{' on line 1, column 1",
    ],
  ])('%s', (text, expected) => {
    expect(getHistoryParseError(text)).toBe(`mine, ${expected}`)
  })
})
