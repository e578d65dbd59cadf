import type { WorldSnapshot } from '../../core/engine/world.ts'
import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'

export const algorithm: Algorithm = {
  name: 'Two-phase commit over Paxos',
  group: 'Consensus and commit',
  order: 80,
  keywords: 'replicated coordinator, as in Spanner',
  summary: 'The coordinator and the participants are Paxos groups, so one crashed server does not block a transaction.',
  scenarios: ['I15'],
  aliases: ['replicated two-phase commit', '2PC over Paxos', 'Paxos groups'],
  terms: {
    'Paxos group': 'the replicas of one shard, which agree on their own log with Multi-Paxos and have their own leader',
  },
}

type Position = [x: number, y: number]

/** The positions of each group's three servers, leader first, by the number of groups. */
// prettier-ignore
const WIDE: readonly (readonly Position[])[] = [
  [[0.55, 0.25], [0.35, 0.75], [0.75, 0.75]],
  [[0.32, 0.45], [0.1, 0.85], [0.38, 0.85], [0.68, 0.45], [0.62, 0.85], [0.9, 0.85]],
  [[0.5, 0.36], [0.37, 0.1], [0.63, 0.1], [0.3, 0.62], [0.07, 0.66], [0.22, 0.92], [0.7, 0.62], [0.93, 0.66], [0.78, 0.92]],
]

/** Returns servers in one to three groups of three, and a client, positioned so that each group forms a triangle. */
function layOutPaxosGroups(groupCount: number) {
  const nodes = (WIDE[groupCount - 1] ?? []).map((at, i) => {
    const [row, column] = [Math.floor(i / 3), i % 3]
    const upright: Position = [
      [row === 1 ? 0.6 : 0.4, 0.12, 0.88][column] ?? 0,
      (row + (column === 0 ? 0.9 : 1.1)) / (groupCount + 0.3),
    ]
    return { id: `n${i + 1}`, at, upright }
  })
  return { nodes, clients: [{ id: 'c1', at: [0.1, 0.22] as Position, upright: [0.3, 0.05] as Position }] }
}

/** Returns a transfer in which the accounts take turns at paying all the others. */
function createTransfer(count: number, { config }: WorldSnapshot, value: number) {
  const accounts = ['A', 'B', 'C', 'D', 'E', 'F'].slice(0, Math.max(2, Number(config['groups'] ?? 2)))
  const [payer] = accounts.splice(count % accounts.length, 1)
  return [{ op: 'transfer', key: `${payer}>${accounts.join()}`, value }]
}

export const sandbox: AlgorithmSandbox = {
  source: 'Corbett et al., 2012',
  sizes: [3, 6, 9],
  defaultSize: 9,
  setup: (size) => ({
    protocol: 'multi-paxos',
    ...layOutPaxosGroups(size / 3),
    knobs: {
      algorithm: 'two-phase-commit',
      groups: size / 3,
      electionTimeoutMs: [150, 280],
      heartbeatMs: 110,
      resendMs: 70,
      txnRetryMs: 100,
      voteTimeoutMs: 500,
      clientTimeoutMs: 250,
      clientRetries: 10,
    },
    network: { delayMs: [10, 15], clientDelayMs: [10, 15] },
    pace: 18,
    workload: [{ atMs: 30, op: 'transfer', key: size === 9 ? 'A>B,C' : 'A>B', value: 100 }],
  }),
  requests: [
    { label: 'Transfer', create: (count, world) => createTransfer(count, world, 100) },
    // The amount exceeds the total of all accounts.
    { label: 'Overdraw', create: (_count, world) => createTransfer(1, world, 9000) },
  ],
}
