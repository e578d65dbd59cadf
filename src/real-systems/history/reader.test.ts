import { describe, expect, test } from 'vitest'
import { readHistories } from './reader.ts'
import { historyCallToTuple, getHistoryParseError, readTestHistory } from './testing/history-helpers.ts'

describe('Jepsen logs', () => {
  const log = (...lines: readonly string[]) => lines.map((line) => `INFO  jepsen.util - ${line}`).join('\n')

  test('pairs invocation and completion lines and skips other output', () => {
    const { calls } = readTestHistory(
      [
        'INFO  jepsen.core - Setting up nodes',
        'INFO  jepsen.util - 0\t:invoke\t:write\t4',
        'WARN  some.driver - retrying 0 :ok',
        'INFO  jepsen.util - 1   :invoke :read   nil',
        'INFO  jepsen.util - 0\t:ok\t:write\t4',
        'INFO  jepsen.util - 1   :ok     :read   4',
      ].join('\r\n'),
    )
    const span = (start: number, end: number) => ({ id: `${start}`, start, end, when: { unit: 'line', start, end } })
    expect(calls).toEqual([
      { process: '0', kind: 'write', key: '', input: 4, output: null, outcome: 'ok', ...span(2, 5) },
      { process: '1', kind: 'read', key: '', input: null, output: 4, outcome: 'ok', ...span(4, 6) },
    ])
  })

  test('accepts other logger prefixes, or none', () => {
    const lines = ['0\t:invoke\t:read\tnil', '0\t:ok\t:read\t3']
    for (const prefix of ['', '2024-05-01 INFO [jepsen worker 0] jepsen.util: ', 'INFO jepsen.print - '])
      expect(readTestHistory(lines.map((line) => prefix + line).join('\n')).calls.map(historyCallToTuple)).toEqual([
        ['0', 'read', '', null, 3, 'ok'],
      ])
  })

  test.each(['', 'jepsen.util: ', 'INFO jepsen worker 1 - jepsen.util ', 'INFO [jepsen worker 1] my.store.client - '])(
    'reads named processes the same as in EDN, with the prefix %j',
    (logger) => {
      const events = ['"web"', ':web', ':web/3', 'web', '"web 1"'].flatMap((process) => [
        [process, ':invoke', ':write', '41'],
        [process, ':ok', ':write', '41'],
      ])
      const lines = events.map((event) => logger + event.join('\t'))
      const maps = events.map(
        ([process, type, f, value]) => `{:process ${process} :type ${type} :f ${f} :value ${value}}`,
      )
      expect(readTestHistory(lines.join('\n'))).toEqual(readTestHistory(maps.join('\n')))
      expect(readTestHistory(lines.join('\n')).calls).toHaveLength(5)
    },
  )

  test('counts skipped lines and reports the first', () => {
    const [first] = readHistories(`[main] began\n\n${log('0\t:invoke\t:read\tnil')}\nretrying 0 :ok`, 'mine')
    expect(first?.leftOut).toEqual({ count: 2, line: 1, text: '[main] began' })
    expect(readHistories(log('0\t:invoke\t:read\tnil'), 'mine')[0]).not.toHaveProperty('leftOut')
  })

  test("ignores operations quoted in Jepsen's final analysis", () => {
    const text = log('0\t:invoke\t:read\tnil', '0\t:ok\t:read\t3')
    expect(readTestHistory(`[main] began\n${text}\n{:valid? false, :op\n 0 :invoke :write 7}`).calls).toHaveLength(1)
  })

  test('maps :fail to failed and :info to unknown, whatever the error', () => {
    const { calls, model } = readTestHistory(
      log(
        '0\t:invoke\t:cas\t[1 2]',
        '0\t:ok\t:cas\t[1 2]',
        '0\t:invoke\t:cas\t[3 4]',
        '0\t:fail\t:cas\t[3 4]',
        '0\t:invoke\t:cas\t[5 6]',
        '0\t:info\t:cas\t:timed-out',
        '1\t:invoke\t:cas\t[7 8]',
        '1\t:fail\t:cas\t:connection-refused',
      ),
    )
    expect(model).toBe('cas-register')
    expect(calls.map(({ input, output, outcome }) => [input, output, outcome])).toEqual([
      [[1, 2], true, 'ok'],
      [[3, 4], null, 'failed'],
      [[5, 6], null, 'unknown'],
      [[7, 8], null, 'failed'],
    ])
  })

  test('leaves timed-out and incomplete writes open, but not a failed read', () => {
    const { calls } = readTestHistory(
      log(
        '0\t:invoke\t:read\tnil',
        '0\t:fail\t:read\t:timed-out',
        '0\t:invoke\t:write\t1',
        '0\t:info\t:write\t:timed-out',
        '2\t:invoke\t:write\t2',
      ),
    )
    expect(calls.map(({ outcome, end }) => [outcome, end])).toEqual([
      ['failed', 2],
      ['unknown', Infinity],
      ['unknown', Infinity],
    ])
  })

  test('creates a fault band from the nemesis start to its stop', () => {
    const { faults } = readTestHistory(
      log(
        ':nemesis\t:info\t:start\tnil',
        ':nemesis\t:info\t:start\t"Cut off {:n1 #{:n2}}"',
        '0\t:invoke\t:read\tnil',
        ':nemesis\t:info\t:stop\tnil',
        ':nemesis\t:info\t:stop\t"fully connected"',
        ':nemesis\t:info\t:start\tnil',
      ),
    )
    expect(faults).toEqual([
      { text: '"Cut off {:n1 #{:n2}}"', from: 1, to: 5 },
      { text: 'fault', from: 6, to: Infinity },
    ])
  })

  test.each([
    [
      '3\t:invoke\t:read\tnil\n3\t:ok\t:read\tnil\nINFO  jepsen.util - 3\t:ok\t:read\tnil',
      'line 3, column 21: process 3 has a completion (:ok :read) without an invocation; expected an earlier :invoke by process 3',
    ],
    [
      '3\t:invoke\t:read\tnil\nINFO  jepsen.util - 3\t:invoke\t:write\t1',
      'line 2, column 21: process 3 invoked a new operation before its previous one completed; expected :ok, :fail or :info for its :read (line 1) first',
    ],
    [
      '3\t:invoke\t:read\tnil\nINFO  jepsen.util - 3\t:ok\t:write\t1',
      'line 2, column 21: process 3 completed :write; expected :read, which it invoked earlier (line 1)',
    ],
    [
      '3\t:invoke\t:bounce\t1',
      'line 1, column 21: found the unknown function bounce; expected one of read, get, write, put, delete, cas, append, add, acquire, release, txn, increment, inc, decrement, dec, enqueue, dequeue, drain, echo, generate, broadcast',
    ],
    [
      '3\t:return\t:read\t1',
      'line 1, column 23: found the unknown type :return; expected one of :invoke, :ok, :fail, :info',
    ],
    ['3\t:invoke', 'line 1, column 30: found no function; expected a function such as :read'],
    [
      '3\t:invoke\t:cas\t[1 2',
      "line 1, column 40: found the end of the input; expected ']' to close the '[' on line 1, column 36",
    ],
    [
      '3\t:invoke\t:cas\t7',
      'line 1, column 21: found 7 for a cas; expected a pair of the expected value and the new value',
    ],
  ])('%j', (text, expected) => {
    expect(getHistoryParseError(log(text))).toBe(`mine, ${expected}`)
  })
})

test.each(['a web', '(web)', '3.4.5'])('rejects %s as a process', (process) => {
  expect(getHistoryParseError(`0\t:invoke\t:read\tnil\n${process}\t:invoke\t:write\t1`)).toMatch(
    /^mine, line 2, column 1: found .*; expected a (?:process \(a )?number/,
  )
})

describe('model inference', () => {
  const history = (...ops: readonly string[]) =>
    ops
      .map((op) => {
        const [f, input, output = input] = op.split(' → ')
        return `{:process 0 :type :invoke :f ${f} ${input}} {:process 0 :type :ok :f ${f} ${output}}`
      })
      .join('\n')

  test.each([
    [['read → :value nil', 'write → :value 1'], 'register', { value: null }],
    [['write → :value 1', 'cas → :value [1 2]'], 'cas-register', { value: null }],
    [['get → :value nil → :value ""', 'append → :value "a"'], 'kv', { value: '' }],
    [['get → :value nil → :value "a"', 'put → :value "a"'], 'kv', { value: '' }],
    [['get → :value nil → :value 1', 'put → :value 1'], 'register', { value: null }],
    [['append → :value 1', 'read → :value nil → :value [1]'], 'list', { value: [] }],
    [['append → :value "a"', 'read → :value nil → :value ["a"]'], 'list', { value: [] }],
    [['add → :value 1', 'read → :value nil → :value #{1}'], 'set', { value: [] }],
    [['acquire → :value nil', 'release → :value nil'], 'mutex', { value: null }],
    [
      ['txn → :value [[:append :x 1]]', 'txn → :value [[:r :x nil]] → :value [[:r :x [1]]]'],
      'list-append',
      { value: [] },
    ],
    [['txn → :value [[:w :x 1]]', 'txn → :value [[:r :x nil]] → :value [[:r :x 1]]'], 'rw-register', 'any'],
  ] as const)('%j', (ops, model, initial) => {
    const text = history(...ops.map((op) => `:${op}`))
    expect(readTestHistory(text)).toMatchObject({ model, initial })
  })

  test('uses the model and initial value from the options', () => {
    const text = history(':txn → :value [[:r :x nil] [:w "y" 2]] → :value [[:r :x 0] [:w "y" 2]]')
    const { calls, initial } = readTestHistory(text, { model: 'multi-register', initial: { value: 0 } })
    expect(initial).toEqual({
      value: [
        ['x', 0],
        ['y', 0],
      ],
    })
    expect(calls[0]).toMatchObject({
      id: 'T1',
      input: [
        ['read', 'x', null],
        ['write', 'y', 2],
      ],
      output: [
        ['read', 'x', 0],
        ['write', 'y', 2],
      ],
    })
  })

  test('rejects an operation that the model does not support', () => {
    expect(getHistoryParseError(history(':write → :value 1', ':add → :value 1'), { model: 'register' })).toBe(
      'mine, line 2, column 1: found add, which the register model does not support; expected one of read, write, or another model',
    )
  })
})

test.each([
  'ping\nmill {"mill":1}',
  '[INFO] mill {"shop":2, "mill":1} ping',
  '(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\nS1 {"S1":1}\n0 ms: S1 starts',
])('refers to ShiViz for the log %j', (log) => {
  expect(getHistoryParseError(log)).toMatch(/found a log with vector clocks; .* open it in ShiViz/)
})

test.each([
  ['', 'line 1, column 1: found the end of the file'],
  ['\n\nhello there', "line 3, column 1: found 'hello there'"],
  ['\uFEFF<html>', "line 1, column 1: found '<html>'"],
  ['{', "line 1, column 2: found the end of the input; expected '}' to close the '{' on line 1, column 1"],
])('rejects %j as a history', (text, expected) => {
  expect(getHistoryParseError(text)).toContain(`mine, ${expected}`)
})

test.each(['2 :OK :read 3', '2\tok\tread\t3', '2\t:okay\t:read\t3'])(
  'reports a misspelled type instead of skipping the line: %s',
  (line) => {
    const log = `1\t:invoke\t:write\t7\n1\t:ok\t:write\t7\n2\t:invoke\t:read\tnil\n${line}\n`
    expect(getHistoryParseError(log)).toMatch(/line 4, column 3: found .*; expected one of :invoke, :ok, :fail, :info/s)
  },
)
