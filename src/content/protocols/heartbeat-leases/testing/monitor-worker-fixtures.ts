import type { WorkloadOpSpec, Scenario } from '../../../../core/engine/scenario-schema.ts'
import type { TestRun } from '../../../../core/engine/testing/test-run.ts'

/** A cluster with monitor n1 and workers n2 to n4. There are two tasks, so n4 is a spare. */
export const monitorWorkerScenario: Partial<Scenario> = {
  nodes: 4,
  knobs: { watch: 'first', tasks: 2, beatMs: 100, timeoutMs: 350, leaseMs: 1060, workMs: 50 },
}

export const askKeyOwnerOp = (atMs: number, key: string, overrides: Partial<WorkloadOpSpec> = {}): WorkloadOpSpec => ({
  atMs,
  op: 'ask',
  key,
  ...overrides,
})

/** Returns the tasks that a worker believes it holds. */
export const getWorkerHeldTasks = (run: TestRun, id: string, ms?: number): readonly number[] =>
  run.items(id, 'tasks', ms).map((text) => Number(text.replace('task ', '')))

/** Returns the units of work that a worker has done on all its tasks. */
export const countWorkerWorkUnits = (run: TestRun, id: string, ms?: number): number =>
  run.items(id, 'work', ms).reduce((sum, done) => sum + Number(done.replace(/^.*: /, '')), 0)
