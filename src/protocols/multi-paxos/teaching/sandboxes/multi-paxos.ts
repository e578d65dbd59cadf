import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import { click, crash, crashMajority, leader, note, succeeds, type Limit } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../spec.ts'

export const algorithm: Algorithm = {
  name: 'Multi-Paxos',
  keywords: 'stable leader, replicated log',
  summary: 'A leader runs phase 1 of Paxos once for all slots of a log, and then only phase 2 for each command.',
  scenarios: ['multi-paxos-normal-operation', 'multi-paxos-leader-change'],
  aliases: ['MultiPaxos', 'multi-decree Paxos'],
  terms: {
    'Multi-Paxos':
      'a replicated log with one instance of Paxos per slot, in which a leader runs phase 1 once for all slots',
  },
}

const CLIENTS = ['c1', 'c2']
const WRITES = [
  { atMs: 30, client: 'c1', op: 'write', key: 'x', value: 1 },
  { atMs: 45, client: 'c2', op: 'write', key: 'y', value: 1 },
]

const noMajority: Limit<NoteName> = {
  title: 'No majority',
  text: 'Kill a majority of the servers, then click Write. Is the command chosen?',
  steps: (servers) => [...crashMajority(servers), click('Write')],
  settleMs: 200,
  never: ['chosen'],
  answer:
    'Without a majority of the acceptors, no new command is chosen: Multi-Paxos gives up availability to stay safe.',
}

const duel: Limit<NoteName> = {
  title: 'Dueling leaders',
  text: 'Use Partition on the link between S1 and S3. Which of them stays the leader?',
  size: 3,
  steps: [
    { do: 'cut', from: 'n1', to: 'n3' },
    note('becameLeader', { node: 'n3' }),
    note('stepsDown', { node: 'n1' }),
    note('becameLeader', { node: 'n1' }),
  ],
  answer:
    'Multi-Paxos guarantees progress only with one stable leader, but S1 and S3 preempt each other with higher ballots.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Lamport, 2001',
  figure: { figure: 'cards', table: 'open' },
  sizes: [1, 2, 3, 4, 5, 7, 9],
  defaultSize: 3,
  setup: (size) => ({
    protocol: 'multi-paxos',
    nodes: size,
    clients: CLIENTS.length,
    // The clients' retries outlast several elections.
    knobs: { electionTimeoutMs: [110, 220], heartbeatMs: 70, resendMs: 70, clientTimeoutMs: 130, clientRetries: 10 },
    network: { delayMs: [10, 15], clientDelayMs: [10, 15] },
    pace: 18,
    workload: [...WRITES, { atMs: 120, client: 'c1', op: 'read', key: 'y' }],
  }),
  requests: [
    {
      label: 'Write',
      create: (count) => [{ op: 'write', client: CLIENTS[count % 2] ?? 'c1', key: 'x', value: count + 1 }],
    },
    { label: 'Read', create: () => [{ op: 'read', key: 'x' }] },
    {
      label: 'Take over',
      create(count, { nodes }) {
        const followers = nodes.filter(({ state }) => state.up === 'up' && state.leaf.path.endsWith('follower'))
        return [{ op: 'elect', node: followers[count % followers.length]?.state.id ?? 'n1' }]
      },
    },
  ],
  keyEvents: ['prepares', 'becameLeader', 'proposes', 'chosen', 'return'],
  tasks: [
    {
      text: 'Click Write. Does the leader send PREPARE?',
      steps: [click('Write'), note('chosen'), succeeds('write')],
      never: ['prepares', 'preparesAgain'],
      answer: 'The leader sends no PREPARE. Its phase 1 covered all future slots.',
    },
    {
      text: 'Kill the leader, click Write, and wait until that write succeeds. Who takes over?',
      steps: [crash(leader), note('becameLeader'), click('Write'), succeeds('write')],
      answer: '{node} completes phase 1 with ballot {ballot}, and writes succeed again.',
    },
    {
      text: 'Turn off Stable leader, and click Write. How many round trips does it take?',
      knobs: { stableLeader: false },
      steps: [click('Write'), note('preparesAgain'), succeeds('write')],
      answer: 'The leader repeats phase 1, so a write takes two round trips instead of one.',
    },
  ],
  limits: [noMajority, duel],
  // n1 is already the leader, and n2 takes over at any moment. A timeout would only add the mirror images for n3.
  exploration: {
    size: 3,
    fromMs: 29,
    workload: [...WRITES, { atMs: 60, op: 'elect', node: 'n2' }],
    bounds: { timeouts: 0 },
    more: [
      // Both servers that store an acknowledged write can restart.
      { workload: WRITES.slice(0, 1), bounds: { restarts: 2 } },
      { workload: [...WRITES.slice(0, 1), { atMs: 45, client: 'c2', op: 'read', key: 'x' }], choosesServers: true },
      { workload: WRITES, choosesServers: true },
    ],
    without: { 'promise-is-durable': { bounds: { restarts: 1 }, workload: WRITES } },
  },
}
