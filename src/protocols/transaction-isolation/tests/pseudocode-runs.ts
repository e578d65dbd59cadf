import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'
import { testTxnReadStep as read, testTxnWorkloadOp as run, testTxnWriteStep as write } from './harness.ts'

/** Two clients try a lost update, a write skew, a deadlock and a rollback. */
const conflicts = (knobs: Scenario['knobs']): Partial<Scenario> => ({
  nodes: [{ id: 'n1', disk: { rows: { x: 10, y: 20 } } }],
  clients: 2,
  knobs,
  endMs: 500,
  workload: [
    run(10, 'c1', [read('x'), write('x', 11)]),
    run(11, 'c2', [read('x'), write('x', 12)]),
    run(100, 'c1', [read('y'), write('x', 21)]),
    run(101, 'c2', [read('x'), write('y', 13)]),
    run(200, 'c1', [write('x', ['+', 1]), write('y', ['+', 1])]),
    run(201, 'c2', [write('y', ['+', 2]), write('x', ['+', 2])]),
    run(300, 'c1', [write('x', 0), { do: 'abort' }]),
  ],
})

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: conflicts({ level: 'serializable' }), untilMs: 500 },
  extraRuns: [conflicts({ level: 'serializable', runsAgain: 1 }), conflicts({ level: 'snapshot', sentAs: 'whole' })],
}
