import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { crashAndRestart, crashAt, healAt, partitionNetworkAt } from '#testing/protocols/intervention-builders.ts'

export const fastKnobs = {
  manager: 'monitors',
  monitorPeriodMs: 100,
  monitorDownAfterMs: 200,
  monitorFailoverTimeoutMs: 300,
  minReplicasMaxLagMs: 300,
  resyncDelayMs: 100,
  clientTimeoutMs: 200,
}

/** The runs that light the lines of pseudocode that no scenario reaches. */
export const monitorRuns: readonly Partial<Scenario>[] = [
  {
    nodes: 6,
    knobs: { ...fastKnobs, monitorQuorum: 1 },
    endMs: 3000,
    workload: ['n1', 'n2', 'n4'].map((to) => ({ op: 'read', key: 'x', to })),
    script: [partitionNetworkAt(200, 'n1 n4', 'n2 n3 n5 n6'), healAt(1000)],
  },
  {
    nodes: 5,
    knobs: { ...fastKnobs, monitorQuorum: 1 },
    endMs: 1000,
    script: ['n1', 'n4', 'n5'].map((node) => crashAt(100, node)),
  },
  { nodes: 5, knobs: fastKnobs, endMs: 1000, script: [crashAt(100, 'n2'), ...crashAndRestart(200, 'n1', 900)] },
]
