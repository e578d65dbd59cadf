import { describe, expect, test } from 'vitest'
import { runIsolationScenario } from './testing/harness.ts'
import type { TxnSteps } from './testing/harness.ts'

type TimedSteps = readonly (readonly [atMs: number, step: TxnSteps[number]])[]

function outcomes(rows: Record<string, number>, ...txns: readonly TimedSteps[]) {
  const run = runIsolationScenario({
    nodes: [{ id: 'n1', disk: { rows } }],
    knobs: { level: 'serializable' },
    workload: txns.map((steps, i) => ({
      atMs: 10,
      client: `c${i + 1}`,
      op: 'txn',
      txn: steps.map(([atMs, step]) => ({ ...step, atMs })),
    })),
  })
  return run.outcomes()
}

const read = (key: string): TxnSteps[number] => ({ do: 'read', key })
const write = (key: string, value: number): TxnSteps[number] => ({ do: 'write', key, value })
const commit: TxnSteps[number] = { do: 'commit' }

describe('Ports & Grittner 2012, §2.1.2: the batch processing anomaly', () => {
  const rows = { batch: 1 }
  const newReceipt: TimedSteps = [
    [100, read('batch')],
    [700, write('receipt', 101)],
    [800, commit],
  ]
  const closeBatch: TimedSteps = [
    [200, write('batch', 2)],
    [400, commit],
  ]
  const report = (atMs: number): TimedSteps => [
    [atMs, read('batch')],
    [510, { do: 'select', value: ['>', 100] }],
    [600, commit],
  ]

  test('aborts a receipt for a batch that has already been reported', () => {
    expect(outcomes(rows, newReceipt, closeBatch, report(500))).toEqual(['failed', 'ok', 'ok'])
  })

  test('theorem 3: allows a report whose snapshot precedes the closing of the batch', () => {
    expect(outcomes(rows, newReceipt, closeBatch, report(300))).toEqual(['ok', 'ok', 'ok'])
  })

  test.each([
    ['after', 700],
    ['before', 505],
  ])('allows a receipt outside the report’s predicate, written %s the select', (_when, atMs) => {
    const small: TimedSteps = [
      [100, read('batch')],
      [atMs, write('receipt', 5)],
      [800, commit],
    ]
    expect(outcomes(rows, small, closeBatch, report(500))).toEqual(['ok', 'ok', 'ok'])
  })
})

describe('theorem 1: a pivot is dangerous only if its out-conflict commits first', () => {
  const runWithCommitTimes = (first: number, pivot: number, last: number) =>
    outcomes(
      { x: 1, y: 1 },
      [
        [100, read('x')],
        [110, write('z', 1)],
        [first, commit],
      ],
      [
        [200, read('y')],
        [210, write('x', 2)],
        [pivot, commit],
      ],
      [
        [300, write('y', 2)],
        [last, commit],
      ],
    )

  test('commits all three if the out-conflict does not commit first', () => {
    expect(runWithCommitTimes(400, 500, 600)).toEqual(['ok', 'ok', 'ok'])
    expect(runWithCommitTimes(400, 600, 500)).toEqual(['ok', 'ok', 'ok'])
    expect(runWithCommitTimes(500, 400, 600)).toEqual(['ok', 'ok', 'ok'])
    expect(runWithCommitTimes(600, 400, 500)).toEqual(['ok', 'ok', 'ok'])
  })

  test('aborts the pivot if the out-conflict commits first, even without a cycle', () => {
    expect(runWithCommitTimes(500, 600, 400)).toEqual(['ok', 'failed', 'ok'])
  })
})

test('§5.4 aborts the pivot’s reader if the pivot has already committed', () => {
  expect(
    outcomes(
      { x: 1, y: 1 },
      [
        [50, read('z')],
        [500, read('x')],
        [600, write('z', 1)],
      ],
      [
        [100, read('y')],
        [110, write('x', 2)],
        [400, commit],
      ],
      [
        [120, write('y', 2)],
        [300, commit],
      ],
    ),
  ).toEqual(['failed', 'ok', 'ok'])
})
