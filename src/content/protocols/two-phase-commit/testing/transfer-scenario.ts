import type { Scenario } from '../../../../core/engine/scenario-schema.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import { clusterTestScenario } from '../../testing/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import type { TwoPhaseCommitServer } from '../definitions.ts'

/** Builds a scenario with coordinator n1, banks n2 and n3 with 1,000 each, and a transfer of 100 at 100 ms. */
export const bankTransferScenario = (overrides: Partial<Scenario> = {}): Scenario =>
  clusterTestScenario(
    protocol,
    {
      knobs: { clientTimeoutMs: 3000 },
      endMs: 20_000,
      workload: [{ atMs: 100, client: 'c1', op: 'transfer', value: 100, to: 'n1' }],
    },
    overrides,
  )

export const runBankTransferScenario = (overrides?: Partial<Scenario>): TransferRun =>
  new TransferRun(runTestScenario(bankTransferScenario(overrides), protocol).timeline)

class TransferRun extends TestRun {
  server(id: string, ms?: number): TwoPhaseCommitServer {
    return this.node(id, ms).state.context as TwoPhaseCommitServer
  }

  /** Returns the balances of n2 and n3. */
  balances(ms?: number): readonly number[] {
    return ['n2', 'n3'].map((id) => this.server(id, ms).disk.balance)
  }

  /** Returns a bank's state and its prepared transaction, such as `inDoubt T1` or `free`. */
  state(id: string, ms?: number): string {
    const { leaf } = this.node(id, ms).state
    const { prepared } = this.server(id, ms).disk
    return leaf.path.replace('bank.', '') + (prepared ? ` T${prepared.txn}` : '')
  }

  override outcomes(): readonly string[] {
    return this.operations().map(({ outcome }) => outcome)
  }
}
