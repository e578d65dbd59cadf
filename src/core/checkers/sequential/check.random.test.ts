import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Value } from '../../engine/protocol.ts'
import { getCallSession } from '../operation-strings.ts'
import type { HistoryCall, OperationHistory } from '../history.ts'
import { checkLinearizability } from '../linearizability/check-linearizability.ts'
import { withLinearizableOutputs, enumerateCallTemplates, buildRandomHistory } from '../testing/random-history.ts'
import { checkSequentialConsistency } from './check.ts'

/** Checks sequential consistency without the shortcut for linearizable histories. */
const check = (history: OperationHistory) => checkSequentialConsistency(history, 100_000, { holds: null })

/** Tries every interleaving that respects each client's order, with every subset of the indeterminate calls. */
function bruteForce(history: OperationHistory): boolean {
  const processes = new Map<string, HistoryCall[]>()
  for (const call of history.calls) {
    const isRelevant = call.outcome === 'ok' || (call.outcome === 'unknown' && call.does !== 'read')
    if (isRelevant) processes.set(call.process, [...(processes.get(call.process) ?? []), call])
  }
  const initialValue = history.initial === 'any' ? null : history.initial.value
  const isNext = (call: HistoryCall, remaining: readonly (readonly HistoryCall[])[]): boolean =>
    remaining.flat().every((other) => getCallSession(other) !== getCallSession(call) || other.end > call.start)
  const tryAll = (remaining: readonly (readonly HistoryCall[])[], state: ReadonlyMap<string, Value>): boolean =>
    remaining.every(([next]) => next === undefined || next.outcome !== 'ok') ||
    remaining.some(([next, ...rest], i) => {
      if (next === undefined || !isNext(next, remaining)) return false
      const after = apply(state.get(next.key) ?? initialValue, next)
      return after !== undefined && tryAll(remaining.with(i, rest), new Map([...state, [next.key, after]]))
    })
  return tryAll([...processes.values()], new Map())
}

function apply(state: Value, { does, input, output, outcome }: HistoryCall): Value | undefined {
  const same = (a: Value, b: Value): boolean => JSON.stringify(a) === JSON.stringify(b)
  const list = Array.isArray(state) ? (state as readonly Value[]) : []
  switch (does) {
    case 'read': {
      const isEmpty = (value: Value): boolean => value === null || same(value, [])
      return same(state, output) || (isEmpty(state) && isEmpty(output)) || same(list.at(-1) ?? [], output)
        ? state
        : undefined
    }
    case 'append':
      return [...list, input]
    case 'add':
      return list.includes(input) ? list : [...list, input].sort((a, b) => Number(a) - Number(b))
    case 'cas': {
      const [expected, next] = input as readonly [Value, Value]
      if (outcome === 'ok' && output === false) return same(state, expected) ? undefined : state
      return same(state, expected) ? next : undefined
    }
    default:
      return input
  }
}

const keys = ['x', 'y']
const reads = (outputs: readonly Value[]) => enumerateCallTemplates('read', [null], outputs, keys)
const lists: readonly Value[] = [[], [1], [2], [1, 2], [2, 1], [3, 1], [1, 3], [1, 2, 3], 1, 2, 3]
const sets: readonly Value[] = [[], [1], [2], [1, 2], [1, 3], [1, 2, 3]]

const kinds = {
  'registers, some values written once': [
    'register',
    null,
    [reads([null, 1, 2, 3, 4, 5]), enumerateCallTemplates('write', [1, 2, 3, 4, 5], [null], keys)],
  ],
  'registers, values written again': [
    'register',
    1,
    [reads([1, 2, 3]), enumerateCallTemplates('write', [1, 2, 3], [null], keys)],
  ],
  'compare and set': [
    'cas-register',
    null,
    [
      reads([null, 1, 2]),
      enumerateCallTemplates('write', [1, 2], [null], keys),
      enumerateCallTemplates(
        'cas',
        [
          [1, 2],
          [2, 1],
          [null, 1],
        ],
        [null, false],
        keys,
      ),
    ],
  ],
  lists: ['list', [], [reads(lists), enumerateCallTemplates('append', [1, 2, 3], [null], keys)]],
  sets: ['set', [], [reads(sets), enumerateCallTemplates('add', [1, 2, 3], [null], keys)]],
} as const

describe.each(Object.entries(kinds))('%s', (_, [model, initial, templates]) => {
  const histories = fc
    .array(fc.noBias(fc.nat()), { maxLength: 12, size: 'max' })
    .map((draws) => buildRandomHistory(draws, templates, { model, initial: { value: initial } }))

  it('agrees with brute force on valid and invalid histories', () => {
    const seen = { true: 0, false: 0, null: 0 }
    fc.assert(
      fc.property(histories, (history) => {
        const { holds } = check(history)
        seen[`${holds}`]++
        expect(holds).toBe(bruteForce(history))
      }),
      { numRuns: 1500 },
    )
    expect(seen.true).toBeGreaterThan(50)
    expect(seen.false).toBeGreaterThan(50)
  })

  it('reports the first violating response and a sufficient set of operations', () => {
    fc.assert(
      fc.property(histories, (history) => {
        const result = check(history)
        fc.pre(result.holds === false)
        const { culprit, operations } = result
        const onlyKnown = (isKnown: (call: HistoryCall) => boolean): OperationHistory => ({
          ...history,
          calls: history.calls.flatMap((call) => {
            if (isKnown(call) || call.outcome !== 'ok') return [call]
            return call.does === 'read' ? [] : [{ ...call, outcome: 'unknown', end: Infinity, output: null }]
          }),
        })
        expect(check(onlyKnown(({ end }) => end <= culprit.end)).holds).toBe(false)
        expect(check(onlyKnown(({ end }) => end < culprit.end)).holds).toBe(true)
        expect(check(onlyKnown(({ id }) => operations.includes(id))).holds).toBe(false)
      }),
      { numRuns: 2000, maxSkipsPerRun: 1000 },
    )
  })

  it('linearizability implies sequential consistency (Lamport 1979, Herlihy & Wing 1990)', () => {
    const effects = [0.2, 0.4, 0.7, 0.9]
    fc.assert(
      fc.property(histories, fc.boolean(), (random, isLinearizable) => {
        const history = isLinearizable ? withLinearizableOutputs(random, effects) : random
        expect(!checkLinearizability(history).holds || check(history).holds).toBe(true)
      }),
      { numRuns: 500 },
    )
  })
})
