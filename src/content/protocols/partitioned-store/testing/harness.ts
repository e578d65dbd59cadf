import type { NodeState } from '../../../../core/engine/protocol.ts'
import type { Scenario } from '../../../../core/engine/scenario.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import { clusterScenario } from '../../testing/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import { getWrittenRows, getReplicaTable } from '../table.ts'
import type { StoreHost } from '../definitions.ts'
import { isHostServing } from '../view.ts'

/** Builds a scenario with two fully replicated hosts, 10 ms apart, and a client 2 ms from each. */
export const storeScenario = (overrides: Partial<Scenario> = {}): Scenario =>
  clusterScenario(protocol, { nodes: 2, knobs: { partitions: 1 } }, overrides)

export const runStoreScenario = (overrides?: Partial<Scenario>): StoreTestRun =>
  new StoreTestRun(runTestScenario(storeScenario(overrides), protocol).timeline)

export class StoreTestRun extends TestRun {
  host(id: string, ms?: number): StoreHost {
    return this.node(id, ms).state.context as StoreHost
  }

  /** Returns each host's status, with the cluster size if it is serving: `serving 2`, `stopped`. */
  states(ms = this.timeline.plan.endsAt / 1000): readonly string[] {
    return this.worldAt(ms)
      .nodes.filter(({ client }) => !client)
      .map((node) => {
        const state = node.state as NodeState<StoreHost>
        const { hosts } = state.context.cluster
        if (state.up !== 'up') return state.up
        return isHostServing(state) ? `serving ${hosts.length}` : state.leaf.path
      })
  }

  /** Formats the rows of a host's table in partition 0: `1·Ana 2·Ben`. */
  rows(id: string, key: string, ms?: number): string {
    const replica = this.host(id, ms).replicas[0]
    if (!replica) return ''
    return getWrittenRows(getReplicaTable(replica, key))
      .map(({ number, value }) => `${number}·${String(value)}`)
      .join(' ')
  }
}
