import type { HistoryCall, OperationHistory } from '../../../../core/checkers/history.ts'

/** Creates a write call timed by line numbers. Without `endLine`, its outcome is unknown. */
export function createHistoryCall(
  id: string,
  process: string,
  startLine: number,
  endLine?: number,
  overrides: Partial<HistoryCall> = {},
): HistoryCall {
  return {
    id,
    process,
    does: 'write',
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

export const createRegisterHistory = (calls: readonly HistoryCall[]): OperationHistory => ({
  model: 'register',
  initial: 'any',
  calls,
  faults: [],
})
