import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { TestRun } from '#engine/simulator/testing/test-run.ts'

/**
 * Returns the ids of the checks that a scenario's settings are not expected to satisfy. `replay` reruns the scenario. A
 * protocol with such settings exports `getWaivedChecks` from its `testing/waived-checks.ts`; all other protocols must
 * pass every check under any settings.
 */
export type WaivedChecksGetter = (scenario: Scenario, replay: () => TestRun) => readonly string[]

export const CONSISTENCY_CHECK_IDS = [
  'linearizable',
  'sequential',
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
]

export const scenarioUsesOperation = ({ script, workload = [] }: Scenario, op: string): boolean =>
  script.some((entry) => entry.do === 'op' && entry.op === op) || workload.some((entry) => entry.op === op)
