import type { OpSpec, Scenario } from '../../../../core/engine/scenario.ts'
import type { TestRun } from '../../../../core/engine/testing/test-run.ts'

/** A monitor n1, workers from n2 on: two tasks, so that n4 is the spare. */
export const shop: Partial<Scenario> = {
  nodes: 4,
  knobs: { watch: 'first', tasks: 2, beatMs: 100, timeoutMs: 350, leaseMs: 1060, workMs: 50 },
}

export const ask = (atMs: number, key: string, more: Partial<OpSpec> = {}): OpSpec => ({
  atMs,
  op: 'ask',
  key,
  ...more,
})

/** The tasks that a worker believes are its own. */
export const tasksOf = (run: TestRun, id: string, ms?: number): readonly number[] =>
  run.items(id, 'tasks', ms).map((text) => Number(text.replace('task ', '')))

/** How many pieces of all its tasks a worker has done. */
export const piecesOf = (run: TestRun, id: string, ms?: number): number =>
  run.items(id, 'work', ms).reduce((sum, done) => sum + Number(done.replace(/^.*: /, '')), 0)
