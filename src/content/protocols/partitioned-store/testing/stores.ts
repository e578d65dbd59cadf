import type { NodeState } from '../../../../core/engine/protocol.ts'
import type { Scenario } from '../../../../core/engine/scenario.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import { cluster } from '../../testing/cluster.ts'
import { protocol } from '../protocol.ts'
import { rowsIn, tableOf } from '../table.ts'
import type { Host } from '../definitions.ts'
import { isServing } from '../view.ts'

/** Two hosts with all the data on both, 10 ms apart; a client 2 ms from each. */
export const stores = (change: Partial<Scenario> = {}): Scenario =>
  cluster(protocol, { nodes: 2, knobs: { partitions: 1 } }, change)

export const playStores = (change?: Partial<Scenario>): Stores =>
  new Stores(runTestScenario(stores(change), protocol).timeline)

export class Stores extends TestRun {
  host(id: string, ms?: number): Host {
    return this.node(id, ms).state.context as Host
  }

  /** `serving 2`, `stopped`: what each machine does, and of how many hosts its cluster is. */
  states(ms = this.timeline.plan.endsAt / 1000): readonly string[] {
    return this.worldAt(ms)
      .nodes.filter(({ client }) => !client)
      .map((node) => {
        const now = node.state as NodeState<Host>
        const { hosts } = now.context.cluster
        if (now.up !== 'up') return now.up
        return isServing(now) ? `serving ${hosts.length}` : now.leaf.path
      })
  }

  /** `1·Ana 2·Ben`: what a host has in a table of partition 0. */
  rows(id: string, key: string, ms?: number): string {
    const copy = this.host(id, ms).copies[0]
    if (!copy) return ''
    return rowsIn(tableOf(copy, key))
      .map(({ number, value }) => `${number}·${String(value)}`)
      .join(' ')
  }
}
