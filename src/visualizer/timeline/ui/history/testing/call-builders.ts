import type { HistoryCall, OperationHistory } from '#engine/checkers/history/history.ts'

/** Creates a write for tests, with history file line numbers as times. No `endLine` means an unknown outcome. */
export function createTestWriteCall(
  id: string,
  process: string,
  startLine: number,
  endLine?: number,
  overrides: Partial<HistoryCall> = {},
): HistoryCall {
  return {
    id,
    process,
    kind: 'write',
    key: 'x',
    input: id,
    output: null,
    outcome: endLine === undefined ? 'unknown' : 'ok',
    start: startLine,
    end: endLine ?? Infinity,
    when: { unit: 'line', start: startLine, ...(endLine !== undefined && { end: endLine }) },
    ...overrides,
  }
}

export const createTestRegisterHistory = (calls: readonly HistoryCall[]): OperationHistory => ({
  model: 'register',
  initial: 'any',
  calls,
  faults: [],
})
