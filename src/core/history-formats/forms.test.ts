import { describe, expect, test } from 'vitest'
import type { ModelName } from '../checkers/history.ts'
import { checkHistory } from '../checkers/check-history.ts'
import type { Value } from '../engine/protocol.ts'
import { readHistories } from './read.ts'

/** One history in every form in which the field keeps them: whatever the form, it means the same. */

type Event = readonly [
  process: number,
  type: 'invoke' | 'ok' | 'fail' | 'info',
  f: string,
  value: Value,
  error?: string,
]

const edn = (value: Value): string => {
  if (value === null) return 'nil'
  if (Array.isArray(value)) return `[${value.map((each: Value) => edn(each)).join(' ')}]`
  return typeof value === 'string' && /^[a-z]+$/.test(value) ? `:${value}` : JSON.stringify(value)
}
const maps = (events: readonly Event[]) =>
  events.map(
    ([process, type, f, value, error]) =>
      `{:process ${process}, :type :${type}, :f :${f}, :value ${edn(value)}${error === undefined ? '' : `, :error {:why #error/of :${error}}`}}`,
  )
const objects = (events: readonly Event[]) =>
  events.map(([process, type, f, value, error], index) => ({ index, type, f, value, process, error }))

const forms: Readonly<Record<string, (events: readonly Event[]) => string>> = {
  'log lines': (events) =>
    events
      .map(
        ([process, type, f, value, error = '']) =>
          `INFO  jepsen.util - ${process}\t:${type}\t:${f}\t${edn(value)}\t${error}`,
      )
      .join('\n'),
  'lines of history.txt': (events) =>
    events.map(([process, type, f, value]) => `${process}\t:${type}\t:${f}\t${edn(value)}`).join('\n'),
  'EDN, a map a line': (events) => maps(events).join('\n'),
  'EDN, one vector': (events) => `[${maps(events).join(' ')}]`,
  'EDN, every word on a line of its own': (events) => `[${maps(events).join('\n')}]`.replaceAll(/,? /g, '\n'),
  'JSON lines': (events) =>
    objects(events)
      .map((each) => JSON.stringify(each))
      .join('\n'),
  'a JSON array': (events) => JSON.stringify(objects(events)),
  'a JSON array, laid out for people': (events) => JSON.stringify(objects(events), null, 2),
}

/** Asked and answered before anybody else asks. */
const did = (f: string, asked: Value, told = asked, process = 0): readonly Event[] => [
  [process, 'invoke', f, asked],
  [process, 'ok', f, told],
]

const histories: readonly (readonly [what: string, ModelName, holds: boolean | null, events: readonly Event[]])[] = [
  ['what was written is read', 'register', true, [...did('write', 7), ...did('read', null, 7)]],
  ['what was written is lost', 'register', false, [...did('write', 7), ...did('read', null)]],
  ['something was there before', 'register', null, [...did('read', null, 3), ...did('write', 7)]],
  [
    'a refusal is no answer, whatever its reason',
    'cas-register',
    true,
    [...did('write', 7), [1, 'invoke', 'cas', [7, 9]], [1, 'fail', 'cas', [7, 9], 'reset'], ...did('read', null, 7)],
  ],
  ['a compare-and-set that cannot have matched', 'cas-register', false, [...did('write', 7), ...did('cas', [8, 9])]],
  [
    'nobody knows what became of any of it',
    'register',
    null,
    [
      [0, 'invoke', 'write', 7],
      [0, 'info', 'write', 7, 'timeout'],
      [1, 'invoke', 'read', null],
      [1, 'fail', 'read', null, 'timeout'],
    ],
  ],
  ['texts grow', 'kv', true, [...did('put', 'A-'), ...did('append', 'B-'), ...did('get', null, 'A-B-')]],
  [
    'a piece of a text is missing',
    'kv',
    false,
    [...did('put', 'A-'), ...did('append', 'B-'), ...did('get', null, 'A-')],
  ],
  [
    'a lock is handed on',
    'mutex',
    true,
    [...did('acquire', null), ...did('release', null), ...did('acquire', null, null, 1)],
  ],
  ['two hold a lock', 'mutex', false, [...did('acquire', null), ...did('acquire', null, null, 1)]],
  ['a list grows', 'list', true, [...did('append', 1), ...did('append', 2), ...did('read', null, [1, 2])]],
  ['a list is turned round', 'list', false, [...did('append', 1), ...did('append', 2), ...did('read', null, [2, 1])]],
  [
    'a queue keeps the order',
    'fifo-queue',
    true,
    [...did('enqueue', 1), ...did('enqueue', 2), ...did('dequeue', null, 1)],
  ],
  [
    'out of a queue comes what was never put in',
    'fifo-queue',
    false,
    [...did('enqueue', 16), ...did('dequeue', null, 10)],
  ],
  ['a queue that nobody takes from', 'fifo-queue', null, [...did('enqueue', 1)]],
  [
    'what is drained comes out, too',
    'fifo-queue',
    false,
    [...did('enqueue', 1), ...did('drain', null, [1]), ...did('dequeue', null, 1, 1)],
  ],
  ['a set has no order', 'set', true, [...did('add', 1), ...did('add', 2), ...did('read', null, [2, 1])]],
  ['a set forgets', 'set', false, [...did('add', 1), ...did('add', 2), ...did('read', null, [2])]],
  ['a set that nobody reads', 'set', null, [...did('add', 1), ...did('add', 2)]],
  [
    'what is written one by one and read at once is a set',
    'set',
    false,
    [...did('write', 1), ...did('read', null, [])],
  ],
  ['a counter counts', 'counter', true, [...did('add', 1), ...did('add', 1), ...did('read', null, 2)]],
  ['a counter misses one', 'counter', false, [...did('add', 1), ...did('add', 1), ...did('read', null, 1)]],
  [
    'a counter is told by what is done, too',
    'counter',
    false,
    [...did('increment', null), ...did('inc', 2), ...did('decrement', 1), ...did('read', null, 3)],
  ],
  [
    'transactions on lists',
    'list-append',
    false,
    [...did('txn', [['append', 5, 1]]), ...did('txn', [['r', 5, null]], [['r', 5, []]])],
  ],
  [
    'transactions on registers, under any name',
    'rw-register',
    true,
    [...did('write', [['w', 5, 1]]), ...did('read', [['r', 5, null], ['r', 6, null]], [['r', 5, 1], ['r', 6, null]])], // prettier-ignore
  ],
  [
    'transactions as Knossos has them',
    'multi-register',
    false,
    [...did('txn', [['write', 'x', 1]]), ...did('txn', [['read', 'x', null]], [['read', 'x', 2]])],
  ],
  [
    'many keys, as jepsen.independent has them',
    'register',
    false,
    [
      ...did('write', [1, 7]),
      ...did('write', [2, 8]),
      ...did('read', [2, null], [2, 8]),
      ...did('read', [1, null], [1, 8]),
    ],
  ],
  ['many locks, likewise', 'mutex', true, [...did('acquire', [1, null]), ...did('acquire', [2, null], [2, null], 1)]],
]

describe.each(histories)('%s', (_, model, holds, events) => {
  test.each(Object.entries(forms))('%s', (_name, write) => {
    const [read, ...more] = readHistories(write(events), 'mine')
    expect(more).toEqual([])
    expect(read?.history.model).toBe(model)
    expect(read && checkHistory(read.history, { isInitialAssumed: true }).holds).toBe(holds)
  })
})
