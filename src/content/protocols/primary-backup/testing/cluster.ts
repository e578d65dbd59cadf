import { chunkedSlice } from '../../../../core/engine/chunked-list.ts'
import type { Intervention } from '../../../../core/engine/interventions.ts'
import type { Scenario } from '../../../../core/engine/scenario.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import { cluster } from '../../testing/cluster.ts'
import { protocol } from '../protocol.ts'
import type { Server } from '../definitions.ts'

export const playCluster = (change: Partial<Scenario> = {}): Cluster =>
  new Cluster(runTestScenario(cluster(protocol, change), protocol).timeline)

export const promote = (atMs: number, node: string): Intervention => ({ atMs, do: 'op', op: 'promote', node })

/** A played run, asked about what this protocol is about. */
export class Cluster extends TestRun {
  server(id: string, ms?: number): Server {
    return this.node(id, ms).state.context as Server
  }

  /** `primary E2` */
  role(id: string, ms?: number): string {
    const { leaf } = this.node(id, ms).state
    return `${leaf.path} E${this.server(id, ms).disk.epoch}`
  }

  /** `1·1`: value and epoch of each entry; `–·2` opens epoch 2. */
  log(id: string, ms?: number): readonly string[] {
    return chunkedSlice(this.server(id, ms).disk.log).map(
      ({ epoch, write }) => `${write ? JSON.stringify(write.value) : '–'}·${epoch}`,
    )
  }

  rollback(id: string, ms?: number): readonly unknown[] {
    return this.server(id, ms).disk.rollback.map(({ write }) => write?.value)
  }
}
