import { expect, test } from 'vitest'
import type { HistoryCall } from '#engine/checkers/history/history.ts'
import type { OpOutcome } from '#engine/simulator/protocol.ts'
import { assignRows } from './CallsChart.tsx'

const calls = (...specs: readonly (readonly [process: string, outcome: OpOutcome])[]): readonly HistoryCall[] =>
  specs.map(([process, outcome], i) => ({
    id: String(i),
    process,
    kind: 'read',
    key: '',
    input: null,
    output: null,
    outcome,
    start: 2 * i,
    end: outcome === 'unknown' ? Infinity : 2 * i + 1,
    when: { unit: 'line', start: 2 * i },
  }))

const rows = (history: readonly HistoryCall[]) => history.map(({ process }) => assignRows(history)(process))

test('keeps a Jepsen client in one row when it continues as a new process', () => {
  const history = calls(['0', 'ok'], ['1', 'unknown'], ['0', 'unknown'], ['3', 'ok'], ['2', 'ok'], ['2', 'ok'])
  expect(rows(history)).toEqual(['p0', 'p1', 'p0', 'p1', 'p0', 'p0'])
})

test('gives each process its own row if no outcome is unknown', () => {
  expect(rows(calls(['1', 'ok'], ['2', 'ok'], ['3', 'ok'], ['1', 'ok']))).toEqual(['p1', 'p2', 'p3', 'p1'])
})

test('merges "c1 (2)" into the row of "c1" only after an unknown outcome', () => {
  expect(rows(calls(['c1', 'unknown'], ['c2', 'ok'], ['c1 (2)', 'ok']))).toEqual(['c1', 'c2', 'c1'])
  expect(rows(calls(['c1', 'ok'], ['c1 (2)', 'ok']))).toEqual(['c1', 'c1 (2)'])
})
