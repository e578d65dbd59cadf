import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import type { Value } from '../../engine/protocol.ts'
import type { HistoryCall, HistoryInitialValue, HistoryModelName } from '../history.ts'
import { checkObjectLinearizability } from './check-linearizability.ts'
import type { LinearizabilityResult } from './result.ts'
import {
  createBruteForceModelSpec,
  isLinearizableByBruteForce,
  isValidLinearization,
  truncateHistoryCalls,
} from './testing/brute-force.ts'
import type { BruteForceModelSpec } from './testing/brute-force.ts'

/** Verifies a result by brute force: its linearization and, for a violation, its counterexample. */
function isProven(object: BruteForceModelSpec, calls: readonly HistoryCall[], result: LinearizabilityResult): boolean {
  if (result.holds === null) return false
  if (result.holds) return isValidLinearization(object, calls, result.order)
  const prefix = truncateHistoryCalls(calls, calls.find(({ id }) => id === result.culprit)?.end ?? Infinity)
  const placed = prefix.filter(({ id }) => result.order.includes(id) && id !== result.culprit)
  return (
    !isLinearizableByBruteForce(object, relaxOthers(prefix, result.part)) &&
    isValidLinearization(object, placed, result.order)
  )
}

/** Lets every call outside `counterexample` take effect at any time, or never. */
const relaxOthers = (calls: readonly HistoryCall[], counterexample: readonly string[]): readonly HistoryCall[] =>
  calls
    .filter((call) => counterexample.includes(call.id) || !isEmptyDequeue(call))
    .map((call) =>
      counterexample.includes(call.id) || call.outcome === 'failed'
        ? call
        : { ...call, outcome: 'unknown', start: -1, end: Infinity },
    )

const isEmptyDequeue = ({ does, outcome, output }: HistoryCall): boolean =>
  does === 'dequeue' && outcome === 'ok' && output === null

vi.setConfig({ testTimeout: 60_000 })

/** Runs per model. The tests once passed with 20,000, but a few hundred are enough to catch a bug. */
const RUNS = 400

type CallTemplate = Pick<HistoryCall, 'does' | 'input' | 'output'>

/** Generates up to six calls, some failed or indeterminate. `kinds(i)` generates the i-th call. */
const histories = (kinds: (i: number) => fc.Arbitrary<CallTemplate>): fc.Arbitrary<HistoryCall[]> =>
  fc
    .integer({ min: 1, max: 6 })
    .chain((count) =>
      fc.tuple(
        fc.shuffledSubarray(
          Array.from({ length: 2 * count }, (_, position) => position),
          { minLength: 2 * count },
        ),
        fc.tuple(...Array.from({ length: count }, (_, i) => kinds(i))),
        fc.array(fc.constantFrom('ok', 'ok', 'ok', 'unknown', 'failed'), {
          minLength: count,
          maxLength: count,
        }),
      ),
    )
    .map(([positions, templates, outcomes]) =>
      templates
        .map((template, i): HistoryCall => {
          const [a = 0, b = 0] = [positions[2 * i], positions[2 * i + 1]]
          const outcome = outcomes[i] ?? 'ok'
          const start = Math.min(a, b)
          const end = outcome === 'unknown' ? Infinity : Math.max(a, b)
          const when = { unit: 'line' as const, start: start + 1 }
          const output = outcome === 'ok' ? template.output : null
          return { id: `${i}`, process: `${i}`, key: 'x', ...template, output, outcome, start, end, when }
        })
        .sort((a, b) => a.start - b.start),
    )

const callOf = (
  does: HistoryCall['does'],
  inputs: readonly Value[],
  outputs: readonly Value[] = [null],
): fc.Arbitrary<CallTemplate> =>
  fc.record({
    does: fc.constant(does),
    input: fc.constantFrom(...inputs),
    output: fc.constantFrom(...outputs),
  })

const twice = <T>(arbitrary: fc.Arbitrary<T>): fc.Arbitrary<T>[] => [arbitrary, arbitrary]
const lists: readonly Value[] = [null, [], 1, 2, [1], [2], [1, 2], [2, 1], [1, 1], [1, 2, 3], [1, 3]]
const texts: readonly Value[] = ['', 'a', 'b', 'ab', 'ba', 'aa', 'abc', 'bc', null]
const pieces = ['a', 'b', 'c', 'd', 'e', 'f']
const steps = fc.array(
  fc.tuple(fc.constantFrom('r', 'w'), fc.constantFrom('x', 'y'), fc.constantFrom<Value>(null, 1, 2)),
  { minLength: 1, maxLength: 3 },
)
const txn: fc.Arbitrary<CallTemplate> = steps.map((output) => ({
  does: 'txn',
  input: output.map(([kind, key, value]) => [kind, key, kind === 'r' ? null : value]),
  output,
}))

const initials = (...values: readonly Value[]): fc.Arbitrary<HistoryInitialValue> =>
  fc.oneof(
    fc.constantFrom(...values).map((value) => ({ value })),
    fc.constant('any' as const),
  )

const cases: readonly (readonly [
  name: string,
  HistoryModelName,
  fc.Arbitrary<HistoryInitialValue>,
  (i: number) => fc.Arbitrary<CallTemplate>,
])[] = [
  [
    'registers with unique values',
    'register',
    initials(null, 0, 2),
    (i) => fc.oneof(callOf('read', [null], [null, 0, 1, 2, 3, 4]), callOf('write', [i])),
  ],
  [
    'registers with repeated values',
    'register',
    initials(null, 1),
    () => fc.oneof(callOf('read', [null], [null, 1, 2]), callOf('write', [1, 2, null])),
  ],
  [
    'compare-and-set registers',
    'cas-register',
    initials(null, 1),
    () =>
      fc.oneof(
        callOf('read', [null], [null, 1, 2]),
        callOf('write', [1, 2, 3]),
        ...twice(
          callOf(
            'cas',
            [
              [1, 2],
              [2, 1],
              [1, 3],
              [3, null],
              [null, 1],
            ],
            [null, null, false],
          ),
        ),
      ),
  ],
  [
    'strings with unique values',
    'kv',
    initials('', 'z', null, 'a'),
    (i) =>
      fc.oneof(
        callOf('read', [null], [...texts, 'z', 'za']),
        callOf('write', [pieces[i] ?? '']),
        callOf('append', [pieces[i] ?? '']),
      ),
  ],
  [
    'strings with repeated values',
    'kv',
    initials('', 'a'),
    () =>
      fc.oneof(
        callOf('read', [null], texts),
        callOf('write', ['a', 'b', 'ab', '']),
        ...twice(callOf('append', ['a', 'b', 'c'])),
      ),
  ],
  [
    'lists with unique elements',
    'list',
    initials(null, [9], [1]),
    (i) => fc.oneof(callOf('read', [null], [...lists, 9, [9], [9, 1], [9, 1, 2]]), callOf('append', [i])),
  ],
  [
    'lists with repeated elements',
    'list',
    initials([], [1]),
    () => fc.oneof(callOf('read', [null], lists), callOf('append', [1, 2, 3])),
  ],
  [
    'sets',
    'set',
    initials(null, [1]),
    () => fc.oneof(callOf('read', [null], [null, [], [1], [2], [2, 1], [1, 3], [1, 2, 3]]), callOf('add', [1, 2, 3])),
  ],
  [
    'grow-only counters',
    'counter',
    initials(0, 2),
    () => fc.oneof(callOf('read', [null], [null, 0, 1, 2, 3, 4, 5]), ...twice(callOf('add', [1, 1, 2]))),
  ],
  [
    'counters',
    'counter',
    initials(0, 1),
    () => fc.oneof(callOf('read', [null], [null, -1, 0, 1, 2, 3]), ...twice(callOf('add', [1, 2, -1]))),
  ],
  [
    'FIFO queues with unique values',
    'fifo-queue',
    fc.constantFrom({ value: null }, { value: [7, 8] }),
    (i) => fc.oneof(callOf('enqueue', [i]), callOf('dequeue', [null], [null, 0, 1, 2, 3, 4, 5, 7, 8])),
  ],
  [
    'FIFO queues with repeated values',
    'fifo-queue',
    fc.constantFrom({ value: null }, { value: [1] }),
    () => fc.oneof(callOf('enqueue', [1, 2]), callOf('dequeue', [null], [null, 1, 1, 2])),
  ],
  [
    'unordered queues with unique values',
    'unordered-queue',
    fc.constantFrom({ value: null }, { value: [7, 8] }),
    (i) => fc.oneof(callOf('enqueue', [i]), callOf('dequeue', [null], [null, 0, 1, 2, 3, 4, 5, 7, 8])),
  ],
  [
    'unordered queues with repeated values',
    'unordered-queue',
    fc.constantFrom({ value: null }, { value: [1] }),
    () => fc.oneof(callOf('enqueue', [1, 2]), callOf('dequeue', [null], [null, 1, 1, 2])),
  ],
  [
    'locks',
    'mutex',
    initials(null),
    () =>
      fc.oneof(callOf('acquire', [null], [null, null, false]), callOf('release', [null], [null, null, null, false])),
  ],
  [
    'multi-registers',
    'multi-register',
    initials(null, [
      ['x', 1],
      ['y', 2],
    ]),
    () => txn,
  ],
]

describe.each(cases)('random histories of %s', (_name, model, initial, kinds) => {
  it('matches brute force on the verdict, linearization, culprit and counterexample', () => {
    const seen = new Set<boolean>()
    fc.assert(
      fc.property(initial, histories(kinds), (initialValue, calls) => {
        const result = checkObjectLinearizability(model, initialValue, calls)
        const object = createBruteForceModelSpec(model, initialValue, calls)
        const expected = isLinearizableByBruteForce(object, calls)
        seen.add(expected)
        const ends = calls.filter(({ outcome }) => outcome === 'ok').toSorted((a, b) => a.end - b.end)
        const culprit = ends.find(({ end }) => !isLinearizableByBruteForce(object, truncateHistoryCalls(calls, end)))
        expect(result.holds).toBe(expected)
        expect(result.holds === false ? result.culprit : undefined).toBe(culprit?.id)
        expect(isProven(object, calls, result)).toBe(true)
      }),
      { numRuns: RUNS },
    )
    expect(seen.size).toBe(2)
  })
})

describe('regressions: the culprit is the first non-linearizable response', () => {
  type CallSpec = readonly [does: HistoryCall['does'], input: Value, output: Value, start: number, end: number]
  it.each<readonly [name: string, HistoryModelName, HistoryInitialValue, calls: readonly CallSpec[], culprit: number]>([
    [
      'an append joins a cluster only once a read observes it',
      'kv',
      { value: '' },
      [
        ['write', 'e', null, 0, 1],
        ['append', 'a', null, 2, 4],
        ['append', 'b', null, 3, 6],
        ['read', null, 'abc', 5, 9],
        ['append', 'c', null, 7, 8],
      ],
      3,
    ],
    [
      'a read of the last element does not reveal earlier elements',
      'list',
      { value: [] },
      [
        ['append', 2, null, 1, 3],
        ['read', null, 2, 2, 5],
        ['read', null, [1, 2], 4, 6],
        ['append', 1, null, 7, 8],
      ],
      2,
    ],
    [
      'a read of the last element does not imply the initial prefix',
      'list',
      { value: [1] },
      [
        ['append', 0, null, 0, 3],
        ['append', 2, null, 1, 7],
        ['read', null, [1, 2], 2, 6],
        ['read', null, 2, 4, 5],
      ],
      2,
    ],
    [
      'two adds are ordered once a read contains only one of them',
      'set',
      { value: null },
      [
        ['read', null, [1, 2, 3], 0, 8],
        ['add', 1, null, 1, 10],
        ['add', 3, null, 2, 5],
        ['add', 1, null, 3, 7],
        ['read', null, [2], 4, 9],
        ['add', 2, null, 6, 11],
      ],
      4,
    ],
    [
      'an unknown initial set is a subset of the smallest read',
      'set',
      'any',
      [
        ['read', null, [], 0, 5],
        ['read', null, [1], 3, 4],
        ['add', 1, null, 6, 9],
      ],
      0,
    ],
  ])('%s', (_name, model, initial, specs, culprit) => {
    const calls = specs.map(([does, input, output, start, end], i): HistoryCall => {
      const when = { unit: 'line' as const, start: start + 1 }
      return {
        id: `${i}`,
        process: `${i}`,
        key: 'x',
        does,
        input,
        output,
        outcome: 'ok',
        start,
        end,
        when,
      }
    })
    expect(checkObjectLinearizability(model, initial, calls)).toMatchObject({ holds: false, culprit: `${culprit}` })
  })
})
