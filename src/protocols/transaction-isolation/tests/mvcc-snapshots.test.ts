import { expect, test } from 'vitest'
import { runScenarioHeadless } from '#engine/run/verdicts.ts'
import { protocol } from '../protocol.ts'
import type { IsolationLevel } from '../spec.ts'
import {
  runIsolationScenario,
  isolationTestScenario,
  testTxnReadStep,
  testTxnWriteStep,
  testTxnCommitStep,
  testTxnWorkloadOp,
} from './harness.ts'

/** Berenson et al. 1995, H2: r1[x=50] r2[x=50] w2[x=10] r2[y=50] w2[y=90] c2 r1[y=90] c1. */
const h2 = (level: IsolationLevel) =>
  isolationTestScenario({
    nodes: [{ id: 'n1', disk: { rows: { x: 50, y: 50 } } }],
    knobs: { level },
    workload: [
      testTxnWorkloadOp(100, 'c1', [
        testTxnReadStep('x'),
        testTxnReadStep('y', 300),
        testTxnReadStep('x'),
        testTxnCommitStep(500),
      ]),
      testTxnWorkloadOp(200, 'c2', [testTxnWriteStep('x', ['+', -40]), testTxnWriteStep('y', ['+', 40])]),
      // A single read is not a `txn` operation, so `seenTotal` ignores it.
      { atMs: 600, client: 'c2', op: 'read', key: 'x' },
    ],
  })

const levels: readonly (readonly [IsolationLevel, seen: number, versions: number])[] = [
  ['read committed', 140, 2],
  ['repeatable read', 100, 4],
  ['snapshot', 100, 4],
  ['serializable', 100, 4],
]

test.each(levels)('H2 at %s: T1 sees a total of %i, and %i versions are kept', (level, seen, versions) => {
  const { seenTotal, total } = runScenarioHeadless(h2(level), protocol).measures
  expect([seenTotal, total]).toEqual([seen, 100])
  expect(Object.values(runIsolationScenario(h2(level)).server('n1', 400).versions).flat()).toHaveLength(versions)
})
