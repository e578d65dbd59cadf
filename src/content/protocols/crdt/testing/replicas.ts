import type { Value } from '../../../../core/engine/protocol.ts'
import type { OpSpec, Scenario } from '../../../../core/engine/scenario.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import { cluster } from '../../testing/cluster.ts'
import { split } from '../../testing/script.ts'
import { protocol } from '../protocol.ts'
import type { Replica } from '../definitions.ts'
import { shownOf } from '../types/state.ts'

/** Three replicas, each with a client of its own. */
export const replicas = (change: Partial<Scenario> = {}): Scenario => cluster(protocol, { clients: 3 }, change)

/** The client of that number asks the replica of that number. */
export const ask = (atMs: number, who: 1 | 2 | 3, op: string, value?: Value, more: Partial<OpSpec> = {}): OpSpec => ({
  atMs,
  client: `c${who}`,
  to: `n${who}`,
  op,
  key: 'x',
  ...(value !== undefined && { value }),
  ...more,
})

/** No two of them hear each other, but each client hears its own. */
export const apart = (atMs: number): Scenario['script'][number] => split(atMs, 'n1 c1', 'n2 c2', 'n3 c3')

class Replicas extends TestRun {
  replica(id: string, ms?: number): Replica {
    return this.node(id, ms).state.context as Replica
  }

  /** What each replica shows under `x`. */
  shown(ms?: number): readonly unknown[] {
    return ['n1', 'n2', 'n3'].map((id) => shownOf(this.replica(id, ms).disk.state)[0]?.[1])
  }

  override responses(): readonly unknown[] {
    return this.operations().map(({ outcome, value }) => value ?? outcome)
  }
}

export const playReplicas = (change?: Partial<Scenario>): Replicas =>
  new Replicas(runTestScenario(replicas(change), protocol).timeline)
