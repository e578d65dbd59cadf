import type { WorkloadOpSpec, Scenario } from '#engine/simulator/scenario/schema.ts'
import { runTestScenario, type TestRun } from '#engine/simulator/testing/test-run.ts'
import { clusterTestScenario } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'

/** Lock server n1, storage server n2 and two clients, with 10 ms links. */
const base: Partial<Scenario> = {
  nodes: 2,
  clients: 2,
  network: { delayMs: [10, 10], clientDelayMs: [10, 10] },
  knobs: { leaseMs: 1000, askAgainMs: 500, clientTimeoutMs: 3000 },
  endMs: 8000,
}

export const lockScenario = (overrides: Partial<Scenario>) => clusterTestScenario(protocol, base, overrides)

export const runLockScenario = (overrides: Partial<Scenario>): TestRun =>
  runTestScenario(lockScenario(overrides), protocol)

export function fileEditTestOp(atMs: number, clientNumber: number, value: string): WorkloadOpSpec {
  return { atMs, client: `c${clientNumber}`, op: 'edit', key: 'file', value }
}

/** Returns the stored values with the tokens that wrote them, such as `a·1 b·2`. */
export const formatFencedTestFiles = (run: TestRun, ms?: number): string =>
  run.items('n2', 'files', ms).join(' ').replaceAll(', token ', '·')
