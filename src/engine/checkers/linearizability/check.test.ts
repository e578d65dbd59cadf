import { describe, expect, it } from 'vitest'
import type { Value } from '#engine/simulator/protocol.ts'
import type { HistoryCall, OperationHistory, HistoryModelName, HistoryOpKind } from '../history/history.ts'
import { buildTestCall } from '../testing/history-builder.ts'
import { checkObjectLinearizability, checkLinearizability } from './check.ts'
import { fewValuesWorkload, generateLinearizableHistory } from './testing/synthetic-histories.ts'

type CallSpec = readonly [key: string, kind: HistoryOpKind, input: Value, output: Value, start: number, end: number]

const history = (model: HistoryModelName, specs: readonly CallSpec[]): OperationHistory => ({
  model,
  initial: { value: null },
  faults: [],
  calls: specs.map(([key, kind, input, output, start, end], i) =>
    buildTestCall(`${i}`, { process: `${i}`, key, kind, input, output, outcome: 'ok' }, start, end),
  ),
})

const randomRegister = (options: Parameters<typeof generateLinearizableHistory>[1]) =>
  generateLinearizableHistory(fewValuesWorkload, options)

describe('histories with several keys', () => {
  const stale = (key: string, from: number): readonly CallSpec[] => [
    [key, 'write', 1, null, from, from + 1],
    [key, 'read', null, null, from + 2, from + 3],
  ]

  it('linearizes each key separately', () => {
    const calls: readonly CallSpec[] = [
      ['x', 'write', 1, null, 0, 1],
      ['y', 'read', null, null, 2, 3],
      ['x', 'read', null, 1, 4, 5],
    ]
    expect(checkLinearizability(history('register', calls))).toEqual({
      holds: true,
      order: ['0', '2', '1'],
      why: 'There is an ordering of the 3 operations that explains every response and respects real-time order.',
    })
  })

  it('reports the earliest of several violations', () => {
    const calls = [...stale('x', 10), ...stale('y', 0), ...stale('z', 20)]
    expect(checkLinearizability(history('register', calls))).toMatchObject({
      holds: false,
      key: 'y',
      culprit: '3',
    })
  })

  it('checks all keys of a multi-register together', () => {
    const both: Value = [
      ['r', 'x', 1],
      ['r', 'y', null],
    ]
    const calls: readonly CallSpec[] = [
      ['', 'txn', [['w', 'x', 1]], [['w', 'x', 1]], 0, 1],
      ['', 'txn', [['w', 'y', 1]], [['w', 'y', 1]], 2, 3],
      ['', 'txn', both, both, 4, 5],
    ]
    expect(checkLinearizability(history('multi-register', calls))).toMatchObject({ holds: false, culprit: '2' })
  })
})

describe('inconclusive results', () => {
  it('gives up when the configuration limit is exceeded', () => {
    const { initial, calls } = randomRegister({ count: 200, clients: 10, seed: 1 })
    expect(checkObjectLinearizability('register', initial, calls, { limit: 10 })).toEqual({
      holds: null,
      why: 'The 200 operations on x have too many possible orderings to check. The search stopped at its limit of 10 configurations.',
    })
  })

  it('does not check an unsupported operation or model', () => {
    const calls: readonly CallSpec[] = [['x', 'append', 1, null, 0, 1]]
    expect(checkLinearizability(history('register', calls))).toEqual({
      holds: null,
      why: 'The register model has no append operation.',
    })
    expect(checkLinearizability(history('list-append', calls))).toEqual({
      holds: null,
      why: 'list-append histories are checked for isolation, not for linearizability.',
    })
  })
})

it('reports progress that never decreases', { tags: 'slow' }, () => {
  const fractions: number[] = []
  const onProgress = (fraction: number): void => void fractions.push(fraction)
  checkLinearizability(randomRegister({ count: 20_000, clients: 5, seed: 1 }), { onProgress })
  expect(fractions.length).toBeGreaterThan(0)
  expect(fractions).toEqual(fractions.toSorted((a, b) => a - b))
  expect(Math.max(...fractions)).toBeLessThanOrEqual(1)
})

it('linearizes every completed call and no failed call', () => {
  const { initial, calls } = randomRegister({ count: 300, clients: 5, seed: 3, lostEvery: 5 })
  const failed = calls.map((call): HistoryCall =>
    call.kind === 'read' && call.outcome === 'unknown' ? { ...call, kind: 'write', input: 5, outcome: 'failed' } : call,
  )
  const result = checkObjectLinearizability('register', initial, failed)
  const order = result.holds === true ? result.order : []
  expect(order.length).toBeGreaterThan(0)
  expect(failed.filter(({ id, outcome }) => outcome === 'ok' && !order.includes(id))).toEqual([])
  expect(failed.filter(({ id, outcome }) => outcome === 'failed' && order.includes(id))).toEqual([])
})
