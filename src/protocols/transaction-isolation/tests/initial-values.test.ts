import { expect, test } from 'vitest'
import { runScenarioHeadless } from '#engine/run/verdicts.ts'
import { protocol } from '../protocol.ts'
import {
  isolationTestScenario,
  type TxnSteps,
  testTxnReadStep,
  testTxnWriteStep,
  testTxnWorkloadOp,
} from './harness.ts'

/** Runs the transactions at read committed. A last transaction then sets row 1 back to its initial value. */
function holdsAfterReset(check: string, ...txns: readonly TxnSteps[]) {
  const scenario = isolationTestScenario({
    knobs: { level: 'read committed' },
    workload: [
      ...txns.map((txn, i) => testTxnWorkloadOp(100, `c${i + 1}`, txn)),
      testTxnWorkloadOp(2000, 'c1', [testTxnWriteStep('1', 10)]),
    ],
  })
  return runScenarioHeadless(scenario, protocol).verdicts.find((verdict) => verdict.check === check)?.holds
}

const readThenWrite = (read: string, written: string, value: number, atMs = 300): TxnSteps => [
  testTxnReadStep(read),
  testTxnWriteStep(written, value, atMs),
]

test('write skew is undecided if a row gets its initial value again', () => {
  expect(holdsAfterReset('serializable', readThenWrite('1', '2', 21), readThenWrite('2', '1', 11))).toBeNull()
})

test('an anomaly in other rows leaves a weaker level undecided', () => {
  const txns = [
    readThenWrite('1', '1', 11),
    [testTxnReadStep('3'), ...readThenWrite('1', '2', 21), testTxnWriteStep('1', 12, 600)],
    readThenWrite('2', '3', 31),
  ] as const
  expect(holdsAfterReset('serializable', ...txns)).toBe(false)
  expect(holdsAfterReset('snapshot-isolation', ...txns)).toBeNull()
})

test('a serial run holds if a row gets its initial value again', () => {
  expect(holdsAfterReset('strict-serializable', readThenWrite('1', '1', 11))).toBe(true)
})

test('a lost update leaves the weaker levels undecided if the repeated value is read', () => {
  const increment = readThenWrite('2', '2', 21)
  const scenario = isolationTestScenario({
    knobs: { level: 'read committed' },
    workload: [
      testTxnWorkloadOp(100, 'c1', increment),
      testTxnWorkloadOp(100, 'c2', increment),
      testTxnWorkloadOp(2000, 'c1', [testTxnReadStep('2')]),
    ],
  })
  const holds = (check: string) =>
    runScenarioHeadless(scenario, protocol).verdicts.find((verdict) => verdict.check === check)?.holds
  expect([holds('serializable'), holds('read-committed')]).toEqual([false, null])
})
