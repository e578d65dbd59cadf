import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { pickRunningServer } from './shared/running-server.ts'

export const algorithm: Algorithm = {
  name: 'Gossip',
  group: 'Failure and membership',
  order: 30,
  keywords: 'anti-entropy',
  summary: 'Nodes pass updates to random peers until every node has them.',
  scenarios: ['G1'],
  aliases: ['epidemic protocols', 'anti-entropy'],
  terms: {
    gossip: 'a protocol in which each server periodically sends its information to a few randomly chosen servers',
  },
}

export const sandbox: AlgorithmSandbox = {
  source: 'Demers et al., 1987',
  figure: { figure: 'cards' },
  sizes: [3, 4, 6, 8, 9, 12, 16, 25, 36, 64, 100, 128],
  defaultSize: 8,
  topologies: ['mesh', 'grid', 'tree', 'racks'],
  setup: (size) => ({
    protocol: 'epidemic',
    nodes: size,
    clients: 0,
    // Sites never stop spreading a rumor. With a stopping rule, it would die out within a few hops on a tree.
    knobs: { cycleMs: 30, losesInterest: 'never', feedback: false },
    network: { delayMs: [11, 16] },
    pace: 20,
    workload: [{ atMs: 0, node: 'n1', op: 'plant', key: 'r1' }],
  }),
  requests: [
    {
      label: 'New rumor',
      create: (count, world) => [{ op: 'plant', node: pickRunningServer(world, count), key: `r${count + 1}` }],
    },
  ],
}
