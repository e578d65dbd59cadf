import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { Value } from '#engine/simulator/protocol.ts'
import type { Scenario, WorkloadOpSpec } from '#engine/simulator/scenario/schema.ts'
import { TestRun, runTestScenario } from '#engine/simulator/testing/test-run.ts'
import { clusterTestScenario } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import type { State } from '../two-phase.ts'

/** Builds a workload entry in which c1 asks the coordinator to transfer `value`, by default from n2 to n3. */
export function bankTransferAt(atMs: number, value: Value, fields: Partial<WorkloadOpSpec> = {}): WorkloadOpSpec {
  return { atMs, client: 'c1', op: 'transfer', value, to: 'n1', ...fields }
}

/** Drops the coordinator's first commit or abort message to `bank`. */
export function dropDecisionTo(bank: string): Intervention {
  return { atMs: 115, do: 'drop', from: 'n1', to: bank, type: 'verdict', nth: 1 }
}

/** Builds a scenario with coordinator n1, banks n2 and n3 with 1,000 each, and a transfer of 100 at 100 ms. */
export function bankTransferScenario(overrides: Partial<Scenario> = {}): Scenario {
  const defaults = { knobs: { clientTimeoutMs: 3000 }, endMs: 20_000, workload: [bankTransferAt(100, 100)] }
  return clusterTestScenario(protocol, defaults, overrides)
}

export const runTransfer = (overrides?: Partial<Scenario>): TransferRun =>
  new TransferRun(runTestScenario(bankTransferScenario(overrides), protocol).timeline)

class TransferRun extends TestRun<State> {
  /** Returns the balances of n2 and n3. */
  balances(ms?: number): readonly number[] {
    return ['n2', 'n3'].map((id) => this.server(id, ms).disk.balance)
  }

  /** Returns a bank's state and its prepared transaction, such as `inDoubt T1` or `free`. */
  state(id: string, ms?: number): string {
    const { leaf } = this.node(id, ms).state
    const { prepared } = this.server(id, ms).disk
    return leaf.path + (prepared ? ` T${prepared.txn}` : '')
  }

  override outcomes(): readonly string[] {
    return this.operations().map(({ outcome }) => outcome)
  }
}
