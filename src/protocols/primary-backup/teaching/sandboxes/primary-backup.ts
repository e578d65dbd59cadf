import type { Algorithm, AlgorithmSandbox, SandboxSetup } from '#protocols/sandbox-kit/definition.ts'
import { byFaultOrRepair } from '#protocols/sandbox-kit/fault-traffic.ts'
import {
  atTarget,
  click,
  crash,
  cutOff,
  heal,
  leader,
  note,
  restart,
  succeeds,
  wait,
  type Limit,
} from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../spec.ts'

export const algorithm: Algorithm = {
  name: 'Primary-backup',
  family: 'Primary-backup',
  keywords: 'failover, split brain',
  summary: 'One primary accepts writes and copies them to backups, which can take over.',
  scenarios: [
    'asynchronous-replication',
    'split-brain-and-majorities',
    'write-concern',
    'cascading-failover',
    'failover-to-a-stale-replica',
    'cross-region-failover',
    'gray-failure',
    'replication-and-backups',
  ],
  aliases: ['primary-backup replication', 'passive replication', 'single-leader replication', 'master-slave'],
}

/** S1 and Ana are on the left, so that a vertical line separates them from the backups and Ben. */
const SERVER_POSITIONS: readonly [x: number, y: number][] = [
  [0, 0.2],
  [0.62, 0],
  [0.62, 1],
  [1, 0.05],
  [1, 0.95],
  [0.48, 0.33],
  [0.48, 0.67],
  [0.78, 0.3],
  [0.78, 0.7],
]

const setup = (size: number): SandboxSetup => ({
  protocol: 'primary-backup',
  nodes: SERVER_POSITIONS.slice(0, size).map((at, i) => ({ id: `n${i + 1}`, at })),
  clients: [
    { id: 'c1', at: [0, 1] },
    { id: 'c2', at: [1, 0.5] },
  ],
  knobs: {
    ack: 'async',
    shipEveryMs: 80,
    failover: 'automatic',
    heartbeatMs: 50,
    detectMs: 80,
    // This is 40 minutes of playback, so an isolated primary stays until it receives a higher term.
    stepDownMs: 60_000,
    // A backup responds within 40 ms. The primary must stop waiting before the client does.
    semiSyncTimeoutMs: 60,
    clientTimeoutMs: 100,
    // A client must be able to try every server.
    clientRetries: Math.max(5, size - 1),
  },
  network: { delayMs: [13, 20], clientDelayMs: [13, 16] },
  pace: 25,
  // Each write arrives early in a shipping interval, so that the backups lag visibly.
  workload: [
    { atMs: 0, client: 'c1', op: 'write', key: 'x', value: 0 },
    { atMs: 160, client: 'c2', op: 'write', key: 'y', value: 0 },
  ],
})

const formerSetup = (size: number): SandboxSetup => ({
  protocol: 'primary-backup',
  nodes: size,
  knobs: {
    ack: 'majority',
    failover: 'automatic',
    heartbeatMs: 60,
    detectMs: 150,
    stepDownMs: 300,
    clientTimeoutMs: 200,
    clientRetries: 5,
  },
  network: { delayMs: [13, 20], clientDelayMs: [13, 16] },
  pace: 25,
  workload: ['x', 'y', 'z'].map((key, i) => ({ atMs: 160 * i, op: 'write', key, value: 0 })),
})

const write = (count: number) => [{ op: 'write', key: 'x', value: count }]
const read = () => [{ op: 'read', key: 'x' }]

const splitBrain: Limit<NoteName> = {
  title: 'Split brain',
  text: 'Use async. Draw a Partition line to cut off S1 and Ana. Write. Heal after the election.',
  knobs: { ack: 'async' },
  steps: [cutOff('n1', 'c1'), note('elected'), click('Write'), heal],
  solution: [
    cutOff('n1', 'c1'),
    click('Write'),
    note('elected'),
    click('Write as Ben'),
    succeeds('write'),
    wait(50),
    heal,
  ],
  violates: 'acked-writes-survive',
  answer:
    'An acknowledged write is lost, because without majority acknowledgement, an isolated primary still replies OK.',
  remedy: 'raft',
}

const replicationLag: Limit<NoteName> = {
  title: 'Crash before replication',
  text: 'After Set up, only S1 has Ana’s write. Kill S1, and restart it after the election.',
  knobs: { ack: 'async' },
  // The write arrives early in a shipping interval.
  setUp: [wait(240), click('Write'), succeeds('write')],
  steps: [crash('n1'), note('elected'), restart('n1'), note('rolledBack', atTarget)],
  violates: 'acked-writes-survive',
  answer:
    'Asynchronous replication does not guarantee durability: the new primary lacks an acknowledged write, so S1 rolls it back.',
  remedy: 'raft',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Alsberg and Day, 1976; elections as in MongoDB',
  figure: { table: 'open', roles: { replica: 'backup' } },
  sizes: [2, 3, 4, 5, 7, 9],
  defaultSize: 3,
  settings: [{ knob: 'ack', label: 'Acknowledgement' }],
  setup,
  formerSetup,
  requests: [
    { label: 'Write', create: write },
    { label: 'Read', create: read },
    { label: 'Write as Ben', create: (count) => [{ client: 'c2', op: 'write', key: 'x', value: count }] },
  ],
  // After a repair, a read shows which write has survived. If the primary waits for backups, a write shows that it can.
  traffic: [
    byFaultOrRepair({
      fault: write,
      repair: (count, { config }) => (config['ack'] === 'majority' || config['ack'] === 'sync' ? write(count) : read()),
    }),
  ],
  keyEvents: ['call', 'receive:request', 'return', 'receive:ship'],
  tasks: [
    {
      text: 'Click Write. Does the primary wait for the backups before it replies OK?',
      steps: [click('Write'), succeeds('write')],
      answer: 'With asynchronous replication, the primary replies OK before any backup has the write.',
    },
    {
      text: 'Kill the primary, click Write, and wait until that write succeeds. Who takes over?',
      steps: [crash(leader), note('elected'), click('Write'), succeeds('write')],
      answer: '{node} becomes the primary of term {epoch}, and writes succeed again.',
    },
    splitBrain,
  ],
  limits: [splitBrain, replicationLag],
}
