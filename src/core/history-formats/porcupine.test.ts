import { describe, expect, test } from 'vitest'
import { checkHistory } from '../checkers/check-history.ts'
import { readFiles, readHistories } from './read.ts'
import { brief, complaint, read } from './testing/reading.ts'

const operation = (ClientId: number, Call: number, Return: number, Input: unknown, Output: unknown) =>
  JSON.stringify({ ClientId, Input, Call, Output, Return, Metadata: null })
const holds = (text: string) =>
  readHistories(text, 'mine').map(({ history }) => checkHistory(history, { isInitialAssumed: true }).holds)

describe('what Porcupine is given, as Go writes it', () => {
  const asked = [
    [{ Op: 1, Key: 'x', Value: 'a' }, { Value: '' }],
    [{ Op: 2, Key: 'x', Value: 'b' }, {}],
    [{ Op: 0, Key: 'x' }, { Value: 'ab' }],
  ] as const
  const calls = [
    ['0', 'write', 'x', 'a', null, 'ok'],
    ['1', 'append', 'x', 'b', null, 'ok'],
    ['0', 'read', 'x', null, 'ab', 'ok'],
  ]

  test('operations, one a line, in a list, or laid out for people', () => {
    const lines = asked.map(([input, output], i) => operation(i % 2, 10 * i, 10 * i + 5, input, output))
    const list = `[${lines.join(',\n')}]`
    const texts = [lines.join('\n'), list, lines.map((line) => JSON.stringify(JSON.parse(line), null, 2)).join('\n')]
    for (const text of texts) {
      expect(read(text)).toMatchObject({ model: 'kv' })
      expect(read(text).calls.map(brief)).toEqual(calls)
    }
  })

  test('events: each call by its Id', () => {
    const events = asked.flatMap(([input, output], Id) => [
      { ClientId: Id % 2, Kind: false, Value: input, Id },
      { ClientId: Id % 2, Kind: true, Value: output, Id },
    ])
    expect(read(JSON.stringify(events)).calls.map(brief)).toEqual(calls)
    expect(read(JSON.stringify(events.slice(0, -1))).calls[2]).toMatchObject({
      outcome: 'unknown',
      end: Infinity,
    })
  })

  test.each([
    [{ Op: 'get', Key: 'k' }, { Value: '1', Found: true }, ['read', 'k', null, '1', 'ok']],
    [{ Op: 'Get', Key: 'k' }, { Found: false }, ['read', 'k', null, null, 'ok']],
    [{ Type: 'delete', Key: 'k' }, null, ['write', 'k', null, null, 'ok']],
    [{ Put: true, Key: 'k', Val: 'v' }, { Err: 'timed out' }, ['write', 'k', 'v', null, 'unknown']],
    [{ Put: false, Key: 'k' }, 'v', ['read', 'k', null, 'v', 'ok']],
    [{ Op: 2, Arg1: 1, Arg2: 5 }, { Ok: false }, ['cas', '', [1, 5], false, 'ok']],
    [{ Op: 'compare_and_swap', Old: 1, New: 5 }, { Ok: true }, ['cas', '', [1, 5], true, 'ok']],
    [{ op: 'enqueue', value: 5 }, null, ['enqueue', '', 5, null, 'ok']],
    [{ op: 'Lock' }, null, ['acquire', '', null, null, 'ok']],
  ])('%j → %j', (input, output, expected) => {
    expect(read(operation(3, 1, 2, input, output)).calls.map(brief)).toEqual([['3', ...expected]])
  })

  test('intervals are closed: what begins where another ends was there at once with it', () => {
    const put = operation(0, 1, 2, { Op: 'put', Key: 'x', Value: 'a' }, null)
    expect(holds([put, operation(1, 2, 3, { Op: 'get', Key: 'x' }, '')].join('\n'))).toEqual([true])
    expect(holds([put, operation(1, 3, 4, { Op: 'get', Key: 'x' }, '')].join('\n'))).toEqual([false])
  })

  test('nanoseconds since 1970 are more than a number holds', () => {
    const at = (ns: number) => `17000000000${String(ns).padStart(8, '0')}`
    const text = [3, 1].map((ms) => operation(ms, 1, 2, { Op: 'put', Key: 'x', Value: ms }, null).replace('"Call":1', `"Call":${at(ms * 1e6)}`).replace('"Return":2', `"Return":${at(ms * 1e6 + 5e5)}`)) // prettier-ignore
    expect(read(text.join('\n')).calls.map(({ when }) => when)).toEqual([
      { unit: 'us', start: 0, end: 500 },
      { unit: 'us', start: 2000, end: 2500 },
    ])
  })

  test.each([
    [
      operation(0, 1, 2, {}, null),
      'line 1, column 1: found the input {}, which does not say what was asked for; expected one such as {"Op":"put","Key":"x","Value":1}; Go leaves out the fields whose names begin with a small letter',
    ],
    [
      operation(0, 5, 2, { Op: 'get' }, null),
      'line 1, column 1: found a return at 2; expected one after its call at 5',
    ],
    [
      '{"ClientId":0,"Input":{"Op":"get"},"Call":"soon","Return":2}',
      'found no Call; expected a whole number: when it was',
    ],
    [
      '{"Kind":true,"Value":null,"Id":7}',
      'found a return without a call with the Id 7; expected a call, then its return',
    ],
  ])('%s', (text, expected) => expect(complaint(text)).toContain(expected))
})

describe('a report of etcd’s robustness tests', () => {
  const put = (Key: string, Value: string, conditions: readonly object[] = []) => ({
    Type: 'txn',
    Txn: {
      Conditions: conditions,
      OperationsOnSuccess: [{ Type: 'put-operation', Put: { Key, Value: { Value } } }],
    },
  })
  const done = (Revision: number, more: object = {}) => ({
    Txn: { Failure: false, Results: [{}], ...more },
    Revision,
    Error: '',
  })
  const get = (Start: string, End = '', Revision = 0) => ({ Type: 'range', Range: { Start, End, Revision } })
  const found = (Revision: number, ...rows: readonly (readonly [string, string, number])[]) => ({
    Range: { KVs: rows.map(([Key, Value, ModRevision]) => ({ Key, Value: { Value }, ModRevision })) },
    Revision,
  })
  const run = (...requests: readonly (readonly [input: unknown, output: unknown])[]) =>
    requests.map(([input, output], i) => operation(i, 10 * i, 10 * i + 5, input, output)).join('\n')

  test('puts and ranges are writes and reads of their keys; whatever is no matter of theirs is named', () => {
    const text = run(
      [put('k', '1'), done(2)],
      [
        { Type: 'defragment', Defragment: {} },
        { Defragment: {}, Revision: -1 },
      ],
      [get('k'), found(2, ['k', '1', 2])],
      [get('k', '', 1), { Error: 'compacted' }],
      [put('k', '2'), { Error: 'timeout' }],
      [get('k'), found(1)],
    )
    const [report] = readHistories(text, 'operations.json')
    expect(report?.history.calls.map(brief)).toEqual([
      ['0', 'write', 'k', '1', null, 'ok'],
      ['2', 'read', 'k', null, '1', 'ok'],
      ['4', 'write', 'k', '2', null, 'unknown'],
      ['5', 'read', 'k', null, null, 'ok'],
    ])
    expect(report?.leftOut).toEqual({ count: 2, line: 2, text: 'defragment' })
    expect(holds(text)).toEqual([false])
  })

  test('a condition on a revision is one on what was written then', () => {
    const at = (ExpectedRevision: number) => [{ Key: 'k', ExpectedRevision }]
    const text = run(
      [put('k', '1', at(0)), done(2)],
      [put('k', '2', at(2)), done(3)],
      [put('k', '3', at(2)), done(3, { Failure: true, Results: [] })],
    )
    expect(read(text).calls.map(brief)).toEqual([
      ['0', 'cas', 'k', [null, '1'], true, 'ok'],
      ['1', 'cas', 'k', ['1', '2'], true, 'ok'],
      ['2', 'cas', 'k', ['1', '3'], false, 'ok'],
    ])
    expect(holds(text)).toEqual([true])
    expect(holds(run([put('k', '1', at(0)), done(2)], [put('k', '2', at(0)), done(3)]))).toEqual([false])
  })

  test('what is read at once was there at once', () => {
    const [a, b] = [put('a', '1'), put('b', '1')]
    const seen = (...rows: Parameters<typeof found>[1][]) =>
      run([a, done(2)], [b, done(3)], [get('a', 'c'), found(3, ...rows)])
    expect(read(seen(['a', '1', 2], ['b', '1', 3])).model).toBe('multi-register')
    expect(holds(seen(['a', '1', 2], ['b', '1', 3]))).toEqual([true])
    expect(holds(seen(['b', '1', 3]))).toEqual([false])
  })

  test('each client has a file of its own: together they are one history, and one alone is refused where it tells of others', () => {
    const [write = '', see = ''] = run([put('k', '1'), done(2)], [get('k'), found(2, ['k', '1', 2])]).split('\n')
    const files = [see, write].map((text) => ({ name: 'operations.json', text }))
    const [all, ...more] = readFiles(files).histories
    expect(more).toEqual([])
    expect(all && checkHistory(all.history).holds).toBe(true)
    expect(complaint(see)).toContain(
      'found "1" in k, written at revision 2, which no request here wrote; expected the operations of all clients at once, a file each',
    )
    // Two runs are two histories.
    expect(readFiles([write, write].map((text) => ({ name: 'a.json', text }))).histories).toHaveLength(2)
  })
})
