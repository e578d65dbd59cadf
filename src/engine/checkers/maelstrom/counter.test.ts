import { expect, test } from 'vitest'
import type { HistoryCall } from '../history/history.ts'
import { checkEventualCounter } from './counter.ts'

function createCall(start: number, fields: Pick<HistoryCall, 'kind' | 'input' | 'output'>): HistoryCall {
  const span = { start, end: start + 1 }
  return {
    id: `c${start}`,
    process: 'p',
    key: 'x',
    outcome: 'ok',
    ...span,
    when: { unit: 'event', ...span },
    ...fields,
  }
}

test.each([
  [12, true],
  [2, false],
])('a counter starts at its initial value, so a final read of %i gives %s', (output, holds) => {
  const calls = [
    createCall(0, { kind: 'add', input: 2, output: null }),
    createCall(2, { kind: 'read', input: null, output }),
  ]
  expect(checkEventualCounter(calls, { value: 10 }).holds).toBe(holds)
})
