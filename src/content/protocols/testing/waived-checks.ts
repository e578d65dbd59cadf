import type { Scenario } from '../../../core/engine/scenario.ts'
import type { TestRun } from '../../../core/engine/testing/test-run.ts'

/**
 * What the settings of a run give up by themselves: ids of checks. Where that takes more than settings, `replay` tells whether it has
 * come to it. A protocol that has such settings exports it as `givenUp` from `testing/waived-checks.ts`; all others keep every promise whatever
 * is set.
 */
export type GivenUp = (scenario: Scenario, replay: () => TestRun) => readonly string[]

/** In what order clients see things happen. */
export const orderOfAnswers = [
  'linearizable',
  'sequential',
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
]

export const isAsked = ({ script, workload = [] }: Scenario, op: string): boolean =>
  script.some((line) => line.do === 'op' && line.op === op) || workload.some((line) => line.op === op)
