import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { crashAndRestart, cutLinkAt, healAt, partitionNetworkAt } from '#testing/protocols/intervention-builders.ts'

const knobs = { manager: 'controller', brokerSessionMs: 250, isrLagMs: 100 }

export const controllerRuns: readonly Partial<Scenario>[] = [
  // A replaced primary returns, but not to the controller.
  {
    nodes: 4,
    knobs: { ...knobs, acks: '1', shipEveryMs: 50 },
    endMs: 1200,
    workload: [10, 150].map((atMs) => ({ atMs, op: 'insert', value: atMs })),
    script: [
      { atMs: 0, do: 'duplicate', from: 'c1', to: 'n1', type: 'request' },
      partitionNetworkAt(100, 'n1 c1', 'n2 n3 n4'),
      healAt(800),
      cutLinkAt(800, 'n1', 'n4'),
      cutLinkAt(800, 'n1', 'n2'),
    ],
  },
  // The last in-sync replica restarts, and later loses its session.
  {
    nodes: 3,
    knobs: { ...knobs, minIsr: 2 },
    endMs: 1600,
    workload: [
      { atMs: 10, op: 'write', value: 1 },
      { atMs: 1000, op: 'read' },
    ],
    script: [
      { atMs: 100, do: 'crash', node: 'n2' },
      ...crashAndRestart(500, 'n1', 550),
      { atMs: 1100, do: 'cut', from: 'n1', to: 'n3', oneWay: true },
      { atMs: 1500, do: 'wipe', node: 'n3' },
    ],
  },
]
