import type { Scenario } from '../../../../core/engine/scenario.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import { clusterScenario } from '../../testing/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import type { Server } from '../definitions.ts'

/** n1 coordinates, n2 and n3 have 1,000 each. One transfer of 100 at 100 ms. */
export const banks = (change: Partial<Scenario> = {}): Scenario =>
  clusterScenario(
    protocol,
    {
      knobs: { clientTimeoutMs: 3000 },
      endMs: 20_000,
      workload: [{ atMs: 100, client: 'c1', op: 'transfer', value: 100, to: 'n1' }],
    },
    change,
  )

export const playBanks = (change?: Partial<Scenario>): Banks =>
  new Banks(runTestScenario(banks(change), protocol).timeline)

class Banks extends TestRun {
  server(id: string, ms?: number): Server {
    return this.node(id, ms).state.context as Server
  }

  /** What n2 and n3 have. */
  balances(ms?: number): readonly number[] {
    return ['n2', 'n3'].map((id) => this.server(id, ms).disk.balance)
  }

  /** `inDoubt T1`, `free` */
  state(id: string, ms?: number): string {
    const { leaf } = this.node(id, ms).state
    const { promised } = this.server(id, ms).disk
    return leaf.path.replace('bank.', '') + (promised ? ` T${promised.txn}` : '')
  }

  override outcomes(): readonly string[] {
    return this.operations().map(({ outcome }) => outcome)
  }
}
