import type { OpSpec, Scenario } from '../../../../core/engine/scenario.ts'
import { runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import type { TestRun } from '../../../../core/engine/testing/test-run.ts'
import { cluster } from '../../testing/cluster.ts'
import { protocol } from '../protocol.ts'

/** A lock service n1, a storage n2 and two clients, 10 ms from each other. */
export const office = (change: Partial<Scenario> = {}): Scenario =>
  cluster(
    protocol,
    {
      nodes: 2,
      clients: 2,
      network: { delayMs: [10, 10], clientDelayMs: [10, 10] },
      knobs: { leaseMs: 1000, askAgainMs: 500, clientTimeoutMs: 3000 },
      endMs: 8000,
    },
    change,
  )

export const playOffice = (change?: Partial<Scenario>): TestRun => runTestScenario(office(change), protocol)

export const edit = (atMs: number, who: number, value: string, more: Partial<OpSpec> = {}): OpSpec => ({
  atMs,
  client: `c${who}`,
  op: 'edit',
  key: 'file',
  value,
  ...more,
})

/** `a·1 b·2`: what stands in the files, and with which token it was written. */
export const fileOf = (run: TestRun, ms?: number): string =>
  run.items('n2', 'files', ms).join(' ').replaceAll(', token ', '·')
