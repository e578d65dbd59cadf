import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { crashAndRestart, cutLinkAt, healAt, partitionNetworkAt } from '#testing/protocols/intervention-builders.ts'
import { workloadReadOp, workloadWriteOp } from '#testing/protocols/scenario-builders.ts'

const scripts: readonly Scenario['script'][] = [
  [partitionNetworkAt(100, 'n1 c1', 'n2 n3 n4'), healAt(1200)],
  [cutLinkAt(100, 'n1', 'n3'), ...crashAndRestart(300, 'n1')],
  [
    { atMs: 300, do: 'pause', node: 'n1' },
    { atMs: 1200, do: 'resume', node: 'n1' },
  ],
  [{ atMs: 100, do: 'timeout', node: 'n4', timer: 'leaseExpiry' }, cutLinkAt(100, 'n1', 'c1', true), healAt(200)],
  [...crashAndRestart(100, 'n4', 1200), ...crashAndRestart(500, 'n3', 1000)],
]

const failsafeRuns = scripts.map((script): Partial<Scenario> => ({
  nodes: 4,
  knobs: { manager: 'lease', failsafe: 'on', clientTimeoutMs: 100, clientRetries: 1 },
  endMs: 1600,
  workload: [workloadReadOp(10, { to: 'n4' }), workloadWriteOp(150, 1)],
  script,
}))

export const leaseRuns: readonly Partial<Scenario>[] = [
  ...failsafeRuns,
  { knobs: { manager: 'lease' }, rulesOff: ['demote-without-lease'], endMs: 500, script: crashAndRestart(100, 'n3') },
]
