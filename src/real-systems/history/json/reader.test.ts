import { describe, expect, test } from 'vitest'
import { readHistories } from '../reader.ts'
import { catchParseError } from '../testing/history-helpers.ts'

const op = (overrides: object) => ({ p: 0, f: 'write', k: 'x', call: 0, ret: 1, status: 'ok', v: 1, ...overrides })
const line = (...ops: readonly object[]) => JSON.stringify({ id: 'mine', ops: ops.map(op) })
const calls = (text: string) => readHistories(text, 'mine.jsonl').flatMap(({ history }) => history.calls)
const parseError = (text: string): string => catchParseError(() => readHistories(text, 'mine.jsonl'))

test('reads one history per line, with its model, initial value and expected verdict', () => {
  const text = `
    {"id":"a","model":"kv","initial":"","expected":"ok","ops":[{"p":1,"f":"append","k":"x","call":2,"status":"ok","v":"a;","ret":4}]}

    {"model":"multi-register","initial":{"x":0},"ops":[{"p":1,"f":"txn","call":0,"v":[["read","x",null]]}]}`
  const append = { id: '2', process: '1', kind: 'append', key: 'x', input: 'a;', output: null, outcome: 'ok' }
  const txn = { id: 'T0', process: '1', kind: 'txn', key: '', input: [['read', 'x', null]], output: null }
  const appends = [{ ...append, start: 2, end: 4, when: { unit: 'event', start: 2, end: 4 } }]
  const txns = [{ ...txn, outcome: 'unknown', start: 0, end: Infinity, when: { unit: 'event', start: 0 } }]
  const kv = { model: 'kv', initial: { value: '' }, faults: [], calls: appends }
  const registers = { model: 'multi-register', initial: { value: [['x', 0]] }, faults: [], calls: txns }
  expect(readHistories(text, 'mine.jsonl')).toEqual([
    { id: 'a', expected: 'ok', assumed: {}, history: kv },
    { id: 'line 4', assumed: {}, history: registers },
  ])
})

test('reads a pretty-printed history', () => {
  const text = JSON.stringify({ id: 'mine', initial: 'any', ops: [op({ callMs: 1.5, retMs: 2 })] }, null, 2)
  const [first] = readHistories(text, 'mine.json')
  expect(first?.history).toMatchObject({ model: 'register', initial: 'any' })
  expect(first?.history.calls[0]?.when).toEqual({ unit: 'us', start: 1500, end: 2000 })
})

test("the initial value in the options overrides the file's", () => {
  const [first] = readHistories('{"model":"register","initial":3,"ops":[]}', 'mine.jsonl', { initial: 'any' })
  expect(first?.history.initial).toBe('any')
})

test('sorts calls by start; the outcome is unknown without ret or with status info', () => {
  const text = line({ p: 1, call: 5, ret: null }, { p: 2, call: 3, ret: 4, status: 'info' }, { p: 3, call: 1, ret: 2 })
  expect(calls(text).map(({ process, outcome, end }) => [process, outcome, end])).toEqual([
    ['3', 'ok', 2],
    ['2', 'unknown', Infinity],
    ['1', 'unknown', Infinity],
  ])
})

test('a cas without an output counts as successful', () => {
  const text = line({ f: 'cas', v: [0, 1] }, { f: 'cas', v: [0, 1], out: false, call: 2, ret: 3 })
  expect(calls(text).map(({ output }) => output)).toEqual([true, false])
})

test('assigns overlapping calls of one process to separate processes', () => {
  const text = line({ call: 0, ret: 5 }, { call: 2, ret: 3 }, { call: 4, ret: 6 }, { call: 7, ret: 8 })
  expect(calls(text).map(({ process }) => process)).toEqual(['0', '0 (2)', '0 (2)', '0'])
})

describe('error locations', () => {
  const columnOf = (text: string, needle: string) => text.indexOf(needle) + 1
  test.each([
    [{ ret: 0, call: 3 }, '0,"status"', 'found a return at 0; expected a position after its call at 3'],
    [{ f: 'bounce' }, '"bounce"', 'found the unknown function bounce; expected one of read, get, write,'],
    [{ f: 7 }, '7,"k"', 'found 7 for f; expected a function'],
    [{ call: undefined }, '{"p"', 'found no call; expected a number (the position of the invocation)'],
    [{ call: '1' }, '"1"', 'found "1" for call; expected a number (the position of the invocation)'],
    [{ p: undefined }, '{"f"', 'found no p; expected a process number or name'],
    [{ status: 'done' }, '"done"', 'found "done" for status; expected one of ok, fail, info'],
    [{ f: 'cas', v: 7 }, '7}', 'found 7 for a cas; expected a pair of the expected value and the new value'],
  ])('%j', (change, needle, expected) => {
    const text = line(change)
    expect(parseError(text)).toContain(`mine.jsonl, line 1, column ${columnOf(text, needle)}: ${expected}`)
  })

  test.each([
    [line({}, { p: 1, call: 1, ret: 2 }), 'column 120: found position 1 a second time; expected a unique value'],
    [line({}, { p: 1, ret: 2 }), 'found position 0 a second time; expected a unique value'],
    [line({}, { p: 1, call: 0.5, ret: 1 }), 'column 130: found position 1 a second time; expected a unique value'],
    [line({ id: 'a' }, { id: 'a', call: 2, ret: 3 }), 'found the id a a second time; expected a unique value'],
    ['{"ops":[7]}', 'line 1, column 9: found 7; expected an operation'],
    ['{"ops":{}}', 'line 1, column 8: found {} for ops; expected a list'],
    ['{"id":"a"}', 'line 1, column 1: found no ops; expected a list of operations'],
    [
      '{"model":"queue","ops":[]}',
      'line 1, column 10: found "queue" for model; expected one of register, cas-register',
    ],
    ['{"ops":[],"expected":true}', 'line 1, column 22: found true for expected; expected one of ok, illegal, unknown'],
    ['{"ops":[]}\n{"ops":[}', "line 2, column 9: invalid JSON: found '}'; expected a value or ']'"],
    ['{"ops":[{"p":0,"f":"re', "line 1, column 20: invalid JSON: found '\"re'; expected a value"],
    [`{"ops":${'['.repeat(20_000)}`, 'column 10008: invalid JSON: found'],
  ])('%#', (text, expected) => {
    expect(parseError(text)).toContain(expected)
  })

  test('does not count brackets in a string as nesting', () => {
    expect(calls(line({ v: '['.repeat(20_000) }))).toHaveLength(1)
  })
})
