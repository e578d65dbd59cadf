import { chunkedSlice } from '../../../../core/engine/chunked-list.ts'
import type { Intervention } from '../../../../core/engine/interventions.ts'
import type { Scenario } from '../../../../core/engine/scenario.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import { clusterScenario } from '../../testing/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import type { DatabaseServer } from '../definitions.ts'

export const runPrimaryBackup = (overrides: Partial<Scenario> = {}): PrimaryBackupRun =>
  new PrimaryBackupRun(runTestScenario(clusterScenario(protocol, overrides), protocol).timeline)

export const promoteAt = (atMs: number, node: string): Intervention => ({ atMs, do: 'op', op: 'promote', node })

/** A test run with accessors for primary-backup server state. */
export class PrimaryBackupRun extends TestRun {
  server(id: string, ms?: number): DatabaseServer {
    return this.node(id, ms).state.context as DatabaseServer
  }

  /** Returns a server's role and epoch, such as `primary E2`. */
  role(id: string, ms?: number): string {
    const { leaf } = this.node(id, ms).state
    return `${leaf.path} E${this.server(id, ms).disk.epoch}`
  }

  /** Returns each log entry as `value·epoch`, such as `1·1`. `–·2` is the no-op that opens epoch 2. */
  log(id: string, ms?: number): readonly string[] {
    return chunkedSlice(this.server(id, ms).disk.log).map(
      ({ epoch, write }) => `${write ? JSON.stringify(write.value) : '–'}·${epoch}`,
    )
  }

  rollback(id: string, ms?: number): readonly unknown[] {
    return this.server(id, ms).disk.rollback.map(({ write }) => write?.value)
  }
}
