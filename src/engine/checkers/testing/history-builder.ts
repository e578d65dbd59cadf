import { msToMicros, type Value } from '#engine/simulator/protocol.ts'
import type { HistoryCall, OperationHistory, HistoryInitialValue, HistoryModelName } from '../history/history.ts'

export type TestCallSpec = Pick<HistoryCall, 'process' | 'kind' | 'key' | 'input' | 'output' | 'outcome'>

/** Returns builders for one client's calls: `createTestClient('ana').writes('x', 1)`. */
export function createTestClient(process: string) {
  const createSpec = (kind: HistoryCall['kind'], key: string, input: Value, output: Value = null) =>
    ({ process, kind, key, input, output, outcome: 'ok' }) as const
  return {
    writes: (key: string, value: Value) => createSpec('write', key, value),
    appends: (key: string, value: Value) => createSpec('append', key, value),
    adds: (key: string, value: Value) => createSpec('add', key, value),
    cas: (key: string, pair: readonly [Value, Value], output: Value = null) => createSpec('cas', key, pair, output),
    reads: (key: string, output: Value) => createSpec('read', key, null, output),
  }
}

export const anaCalls = createTestClient('ana')
export const benCalls = createTestClient('ben')
export const chiCalls = createTestClient('chi')
export const deeCalls = createTestClient('dee')

export const asIndeterminateCall = (spec: TestCallSpec): TestCallSpec => ({ ...spec, outcome: 'unknown' })
export const asFailedCall = (spec: TestCallSpec): TestCallSpec => ({ ...spec, outcome: 'failed' })

/** Builds a history in which step n lasts from 100n to 100n + 50 ms. Calls in an array overlap. */
export function buildTestHistory(
  steps: readonly (TestCallSpec | readonly TestCallSpec[])[],
  { model = 'register', initial = { value: null } }: { model?: HistoryModelName; initial?: HistoryInitialValue } = {},
): OperationHistory {
  let id = 1
  const calls = steps.flatMap((step, i) =>
    (Array.isArray(step) ? (step as readonly TestCallSpec[]) : [step as TestCallSpec]).map((spec, j) =>
      buildTestCall(`${id++}`, spec, 100 * (i + 1) + j, 100 * (i + 1) + 50 + j),
    ),
  )
  return { model, initial, calls, faults: [] }
}

/** Adapts a history check so that it takes the arguments of `buildTestHistory`. */
export function adaptCheckToTestCalls<Result>(check: (history: OperationHistory) => Result) {
  return (...args: Parameters<typeof buildTestHistory>) => check(buildTestHistory(...args))
}

export function buildTestCall(id: string, spec: TestCallSpec, startMs: number, endMs: number): HistoryCall {
  const isKnown = spec.outcome !== 'unknown'
  return {
    ...spec,
    id,
    start: startMs,
    end: isKnown ? endMs : Infinity,
    when: { unit: 'us', start: msToMicros(startMs), ...(isKnown && { end: msToMicros(endMs) }) },
  }
}
