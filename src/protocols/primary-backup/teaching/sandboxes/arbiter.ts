import type { Algorithm, AlgorithmSandbox, SandboxSetup } from '#protocols/sandbox-kit/definition.ts'
import { click, crash, cutOff, heal, note, succeeds, type Limit } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../spec.ts'

export const algorithm: Algorithm = {
  name: 'Arbiter',
  family: 'Primary-backup',
  keywords: 'voter without data',
  summary: 'An arbiter votes in elections, but stores no data and cannot acknowledge a write.',
  scenarios: ['arbiter-and-majority-writes'],
  terms: { arbiter: 'a member of a replica set that votes in elections, but stores no data' },
}

const SERVER_POSITIONS: readonly [x: number, y: number][] = [
  [0, 0.25],
  [1, 0],
  [1, 1],
  [1, 0.5],
  [0.5, 1],
]

const setup = (size: number): SandboxSetup => ({
  protocol: 'primary-backup',
  nodes: SERVER_POSITIONS.slice(0, size).map((at, i) => ({ id: `n${i + 1}`, at })),
  clients: [{ id: 'c1', at: [0, 1] }],
  knobs: {
    ack: 'majority',
    failover: 'automatic',
    arbiters: 1,
    heartbeatMs: 45,
    // Both timeouts allow for one lost heartbeat.
    detectMs: 110,
    stepDownMs: 120,
    clientTimeoutMs: 100,
    clientRetries: 4,
  },
  network: { delayMs: [13, 18], clientDelayMs: [13, 16] },
  pace: 25,
  workload: [{ atMs: 0, op: 'write', key: 'x', value: 0 }],
})

const backupCrash: Limit<NoteName> = {
  title: 'Majority writes block',
  text: 'Kill S2, then click Write. Does the write get a majority?',
  size: 3,
  knobs: { ack: 'majority', nonVoting: '', arbiters: 1 },
  steps: [crash('n2'), click('Write'), note('clientAsksAgain')],
  answer:
    'A majority write needs two copies, and the arbiter cannot store one, so one crashed backup blocks these writes.',
  remedy: 'raft',
}

const rollback: Limit<NoteName> = {
  title: 'Lost write with async',
  text: 'After Set up, only S1 has Ana’s write, and the arbiter has helped to elect S2. Heal.',
  size: 3,
  knobs: { ack: 'async' },
  setUp: [cutOff('n1', 'c1'), click('Write'), note('elected')],
  steps: [heal, note('rolledBack')],
  violates: 'acked-writes-survive',
  answer:
    'An arbiter’s vote protects no data: it helps to elect a server that lacks an acknowledged write, and {node} rolls it back.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Alsberg and Day, 1976; the arbiter as in MongoDB',
  figure: { table: 'open', roles: { replica: 'backup' } },
  sizes: [3, 4, 5],
  defaultSize: 3,
  settings: [{ knob: 'ack', label: 'Acknowledgement' }],
  setup,
  requests: [
    { label: 'Write', create: (count) => [{ op: 'write', key: 'x', value: count }] },
    { label: 'Read', create: () => [{ op: 'read', key: 'x' }] },
  ],
  keyEvents: ['call', 'receive:ship', 'receive:shipAck', 'return'],
  tasks: [
    {
      text: 'Click Write. Does the arbiter get a copy?',
      steps: [click('Write'), succeeds('write')],
      answer: 'The arbiter gets heartbeats, but no log entries.',
    },
    backupCrash,
    {
      text: 'Use Set up to remove S2’s vote. Kill S2, then click Write. How many copies are needed?',
      size: 3,
      knobs: { ack: 'majority', nonVoting: 'S2', arbiters: 1 },
      steps: [crash('n2'), click('Write'), succeeds('write')],
      answer: 'S1 is the only voter with data, so a majority write now needs only one copy.',
    },
  ],
  limits: [backupCrash, rollback],
}
