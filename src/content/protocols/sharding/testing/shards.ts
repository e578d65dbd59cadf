import type { Intervention } from '../../../../core/engine/interventions.ts'
import type { Scenario } from '../../../../core/engine/scenario.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import { cluster } from '../../testing/cluster.ts'
import { protocol } from '../protocol.ts'
import { countOf } from '../rows.ts'
import type { Server } from '../definitions.ts'

/** n1 keeps the map, n2 to n4 are shards with 12 keys, n5 waits to join. */
export const shards = (change: Partial<Scenario> = {}): Scenario => cluster(protocol, { nodes: 5 }, change)

/** What the operator has the keeper do. */
export const order = (atMs: number, op: 'join' | 'leave' | 'remap', key?: string): Intervention => ({
  atMs,
  do: 'op',
  node: 'n1',
  op,
  ...(key !== undefined && { key }),
})

export const playShards = (change?: Partial<Scenario>): Shards =>
  new Shards(runTestScenario(shards(change), protocol).timeline)

class Shards extends TestRun {
  server(id: string, ms?: number): Server {
    return this.node(id, ms).state.context as Server
  }

  /** How many keys n2, n3, … have. */
  counts(ms?: number): readonly number[] {
    return ['n2', 'n3', 'n4', 'n5'].map((id) => countOf(this.server(id, ms).disk.rows))
  }

  override responses(): readonly unknown[] {
    return this.operations().map(({ outcome, value }) => value ?? outcome)
  }
}
