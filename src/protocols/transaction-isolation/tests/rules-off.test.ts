import { expect, test } from 'vitest'
import { runScenarioHeadless } from '#engine/run/verdicts.ts'
import { crashAndRestart } from '#testing/protocols/intervention-builders.ts'
import { protocol } from '../protocol.ts'
import type { IsolationLevel } from '../spec.ts'
import {
  isolationTestScenario,
  testTxnReadStep,
  testTxnWriteStep,
  testTxnWorkloadOp,
  type TxnSteps,
} from './harness.ts'

/** Runs the transactions with `rule` on and then off. Returns `true` if `check` holds, or else the violation. */
function checkOnAndOff(rule: string, level: IsolationLevel, check: string, ...txns: readonly TxnSteps[]) {
  const scenario = isolationTestScenario({
    knobs: { level },
    workload: txns.map((txn, i) => testTxnWorkloadOp(100, `c${i + 1}`, txn)),
    script: rule === 'commit-is-durable' ? crashAndRestart(1000, 'n1', 2000) : [],
  })
  return [[], [rule]].map((rulesOff) => {
    const { verdicts } = runScenarioHeadless({ ...scenario, rulesOff }, protocol)
    const verdict = verdicts.find((candidate) => candidate.check === check)
    return verdict?.holds === false ? verdict.why : verdict?.holds
  })
}

test('`write-locks` prevents dirty writes', () => {
  const first = [testTxnWriteStep('1', 11, 200), testTxnWriteStep('2', 21, 400)]
  const second = [testTxnWriteStep('1', 12, 300), testTxnWriteStep('2', 22, 500)]
  const [on, off] = checkOnAndOff('write-locks', 'read uncommitted', 'no-dirty-writes', first, second)
  expect([on, off]).toEqual([true, 'T2 overwrote T1’s uncommitted write to 1.'])
})

test('`first-updater-wins` prevents lost updates', () => {
  const add = (amount: number, atMs: number) => [testTxnReadStep('1'), testTxnWriteStep('1', ['+', amount], atMs)]
  const [on, off] = checkOnAndOff('first-updater-wins', 'snapshot', 'snapshot-isolation', add(1, 200), add(5, 210))
  expect([on, off]).toEqual([true, expect.stringMatching(/^Lost update/)])
})

test('`pivots-abort` prevents write skew', () => {
  const update = (key: string, value: number) => [
    testTxnReadStep('1'),
    testTxnReadStep('2'),
    testTxnWriteStep(key, value, 300),
  ]
  const [on, off] = checkOnAndOff('pivots-abort', 'serializable', 'serializable', update('1', 11), update('2', 21))
  expect([on, off]).toEqual([true, expect.stringMatching(/^Write skew/)])
})

test('`commit-is-durable` keeps acknowledged commits across a crash', () => {
  const write = (value: number): TxnSteps => [testTxnWriteStep('1', value)]
  const [on, off] = checkOnAndOff('commit-is-durable', 'read committed', 'commits-stay', write(11), write(12))
  expect([on, off]).toEqual([true, 'n1 lost committed transactions: its commit count fell from 2 to 0.'])
})
