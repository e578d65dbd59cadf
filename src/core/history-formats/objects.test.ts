import { describe, expect, test } from 'vitest'
import { checkHistory } from '../checkers/check-history.ts'
import type { Value } from '../engine/protocol.ts'
import { readHistories, readHistory } from './read.ts'

type Did = readonly [key: string, f: string, asked: Value, told?: Value]

const textOf = (did: readonly Did[]): string =>
  did
    .flatMap(([key, f, value, told = value]) => [
      { type: 'invoke', process: 0, f, key, value },
      { type: 'ok', process: 0, f, key, value: told },
    ])
    .map((event) => JSON.stringify(event))
    .join('\n')

const judged = (...did: readonly Did[]) =>
  readHistories(textOf(did), 'mine').map(({ id, history }) => [
    id,
    history.model,
    checkHistory(history, { isInitialAssumed: true }).holds,
  ])

describe('things of several kinds in one file', () => {
  test.each<readonly [string, readonly Did[], readonly unknown[]]>([
    [
      'registers beside counters',
      [
        ['title', 'write', 5],
        ['visits', 'increment', null],
        ['title', 'read', null, 4],
        ['visits', 'read', null, 1],
      ],
      [
        ['mine · title', 'register', false],
        ['mine · visits', 'counter', true],
      ],
    ],
    [
      'sets beside counters, which are both added to',
      [
        ['tags', 'add', 1],
        ['visits', 'add', 1],
        ['tags', 'read', null, [1]],
        ['visits', 'read', null, 2],
      ],
      [
        ['mine · tags', 'set', true],
        ['mine · visits', 'counter', false],
      ],
    ],
    [
      'texts beside lists, which are both appended to',
      [
        ['log', 'append', 1],
        ['log', 'read', null, [1]],
        ['name', 'append', 'a'],
        ['name', 'get', null, 'b'],
      ],
      [
        ['mine · log', 'list', true],
        ['mine · name', 'kv', false],
      ],
    ],
    [
      'locks beside what they guard',
      [
        ['lock', 'acquire', null],
        ['x', 'write', 1],
        ['y', 'write', 1],
        ['x', 'read', null, 1],
        ['lock', 'acquire', null],
      ],
      [
        ['mine · lock', 'mutex', false],
        ['mine · x and 1 more', 'register', true],
      ],
    ],
  ])('%s: each is judged by its own model', (_, did, expected) => {
    expect(judged(...did)).toEqual(expected)
  })

  test.each<readonly [string, readonly Did[], string]>([
    [
      'a register that nobody compared',
      [
        ['a', 'cas', [1, 2]],
        ['b', 'write', 1],
        ['b', 'read', null, 1],
      ],
      'cas-register',
    ],
    [
      'a counter that nobody read',
      [
        ['a', 'add', 1],
        ['a', 'read', null, 1],
        ['b', 'add', 1],
      ],
      'counter',
    ],
    [
      'a counter that nobody changed',
      [
        ['a', 'add', 1],
        ['a', 'read', null, 1],
        ['b', 'read', null, 0],
      ],
      'counter',
    ],
    [
      'a text that nobody appended to',
      [
        ['a', 'append', 'x'],
        ['a', 'get', null, 'x'],
        ['b', 'put', 'y'],
        ['b', 'get', null, 'y'],
      ],
      'kv',
    ],
    [
      'a set that nobody read',
      [
        ['a', 'add', 1],
        ['a', 'read', null, [1]],
        ['b', 'add', 1],
      ],
      'set',
    ],
  ])('%s is of one kind with the others', (_, did, model) => {
    expect(judged(...did).map(([id, told]) => [id, told])).toEqual([['mine', model]])
  })
})

test('one of them may be judged otherwise; whoever names a model means all', () => {
  const text = textOf([
    ['title', 'write', 5],
    ['visits', 'add', 1],
    ['visits', 'read', null, 1],
  ])
  expect(readHistory([{ name: 'mine', text }], 1, { model: 'counter', initial: { value: 3 } })?.history).toMatchObject({
    initial: { value: 3 },
    calls: [{ key: 'visits' }, { key: 'visits' }],
  })
  expect(() => readHistories(text, 'mine', { model: 'counter' })).toThrow(/found write, which a counter does not know/)
})
