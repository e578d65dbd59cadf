import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { runTestScenario, type TestRun } from '#engine/simulator/testing/test-run.ts'
import { clusterTestScenario } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'

/** A cluster with monitor n1 and workers n2 to n4. There are two tasks, so n4 is a spare. */
export const monitorScenario: Partial<Scenario> = {
  nodes: 4,
  knobs: { watch: 'first', tasks: 2, beatMs: 100, timeoutMs: 350, leaseMs: 1060, workMs: 50 },
}

export const runHeartbeatScenario = (...overrides: readonly Partial<Scenario>[]): TestRun =>
  runTestScenario(clusterTestScenario(protocol, ...overrides), protocol)
