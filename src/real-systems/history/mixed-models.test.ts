import { describe, expect, test } from 'vitest'
import { checkHistory } from '#engine/checkers/history/check.ts'
import { readHistories, readNthHistoryInFiles } from './reader.ts'

/** Converts operations such as `x write 1` or `x read null -> 1` (key, function, JSON values) to JSON Lines. */
const toJsonLines = (ops: readonly string[]): string =>
  ops
    .map((op) => op.split(/ (?:-> )?/))
    .flatMap(([key, f, value = '', output = value]) => [
      { type: 'invoke', process: 0, f, key, value: JSON.parse(value) as unknown },
      { type: 'ok', process: 0, f, key, value: JSON.parse(output) as unknown },
    ])
    .map((event) => JSON.stringify(event))
    .join('\n')

const check = (...ops: readonly string[]) =>
  readHistories(toJsonLines(ops), 'mine').map(({ id, history }) => [
    id,
    history.model,
    checkHistory(history, { isInitialAssumed: true }).holds,
  ])

describe('files with objects of several models', () => {
  test.each<readonly [string, readonly string[], readonly unknown[]]>([
    [
      'registers and counters',
      ['title write 5', 'visits increment null', 'title read null -> 4', 'visits read null -> 1'],
      [
        ['mine · title', 'register', false],
        ['mine · visits', 'counter', true],
      ],
    ],
    [
      'sets and counters, which both use add',
      ['tags add 1', 'visits add 1', 'tags read null -> [1]', 'visits read null -> 2'],
      [
        ['mine · tags', 'set', true],
        ['mine · visits', 'counter', false],
      ],
    ],
    [
      'strings and lists, which both use append',
      ['log append 1', 'log read null -> [1]', 'name append "a"', 'name get null -> "b"'],
      [
        ['mine · log', 'list', true],
        ['mine · name', 'kv', false],
      ],
    ],
    [
      'locks and registers',
      ['lock acquire null', 'x write 1', 'y write 1', 'x read null -> 1', 'lock acquire null'],
      [
        ['mine · lock', 'mutex', false],
        ['mine · x and 1 more', 'register', true],
      ],
    ],
  ])('%s: checks each with its own model', (_, ops, expected) => {
    expect(check(...ops)).toEqual(expected)
  })

  test.each<readonly [string, readonly string[], string]>([
    ['a register with no cas', ['a cas [1,2]', 'b write 1', 'b read null -> 1'], 'cas-register'],
    ['a counter with no reads', ['a add 1', 'a read null -> 1', 'b add 1'], 'counter'],
    ['a counter with no adds', ['a add 1', 'a read null -> 1', 'b read null -> 0'], 'counter'],
    ['a string with no appends', ['a append "x"', 'a get null -> "x"', 'b put "y"', 'b get null -> "y"'], 'kv'],
    ['a set with no reads', ['a add 1', 'a read null -> [1]', 'b add 1'], 'set'],
  ])('%s gets the same model as the other keys', (_, ops, model) => {
    expect(check(...ops).map(([id, inferred]) => [id, inferred])).toEqual([['mine', model]])
  })
})

test('readHistoryAtIndex applies options to one history, readHistories to the whole file', () => {
  const text = toJsonLines(['title write 5', 'visits add 1', 'visits read null -> 1'])
  const counter = readNthHistoryInFiles([{ name: 'mine', text }], 1, { model: 'counter', initial: { value: 3 } })
  expect(counter?.history).toMatchObject({ initial: { value: 3 }, calls: [{ key: 'visits' }, { key: 'visits' }] })
  expect(() => readHistories(text, 'mine', { model: 'counter' })).toThrow(
    /found write, which the counter model does not support/,
  )
})
