import type { OpSpec, Scenario } from '../../../../core/engine/scenario.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import * as shared from '../../testing/cluster.ts'
import { protocol } from '../protocol.ts'
import type { Server } from '../definitions.ts'
import { orderText, valueText } from '../versions.ts'

/** Two servers and two clients. */
export const cluster = (change: Partial<Scenario>): Scenario =>
  shared.cluster(protocol, { nodes: 2, clients: 2 }, change)

export const playCluster = (change: Partial<Scenario>): Cluster =>
  new Cluster(runTestScenario(cluster(change), protocol).timeline)

/** Ana (c1) writes to n1, Ben (c2) to n2, unless told otherwise. */
export const write = (atMs: number, to: string, value: string, more: Partial<OpSpec> = {}): OpSpec =>
  shared.write(atMs, value, { client: to === 'n1' ? 'c1' : 'c2', to, ...more })

export const read = (atMs: number, to: string, more: Partial<OpSpec> = {}): OpSpec =>
  shared.read(atMs, { client: to === 'n1' ? 'c1' : 'c2', to, ...more })

/** A played run, asked about what this protocol is about. */
class Cluster extends TestRun {
  server(id: string, ms?: number): Server {
    return this.node(id, ms).state.context as Server
  }

  /** `red 12 ms`: what a server holds of a key. */
  held(id: string, ms?: number, key = 'x'): readonly string[] {
    return (this.server(id, ms).disk.store[key] ?? []).map(
      (version) => `${valueText(version.value)} ${orderText(version)}`,
    )
  }
}
