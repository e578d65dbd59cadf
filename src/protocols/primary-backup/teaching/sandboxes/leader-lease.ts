import type { Algorithm, AlgorithmSandbox, SandboxSetup } from '#protocols/sandbox-kit/definition.ts'
import {
  click,
  crash,
  cutOff,
  heal,
  inState,
  leader,
  note,
  succeeds,
  type Limit,
} from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../spec.ts'

export const algorithm: Algorithm = {
  name: 'Leader lease',
  family: 'Primary-backup',
  keywords: 'Patroni, failsafe mode',
  summary: 'The primary keeps renewing a lease in a store. If the lease expires, a backup acquires it.',
  scenarios: ['leader-lease-and-store-outage'],
  terms: {
    'leader race': 'Patroni’s failover, in which the backups compare their logs and then try to acquire the free lease',
    'failsafe mode':
      'a Patroni setting with which a primary that cannot reach the lease store stays primary while all backups respond',
  },
}

const STORE = 'dcs'

/** A vertical line cuts off S1 and Ana, and a horizontal one cuts off the store. */
const SERVER_POSITIONS: readonly [x: number, y: number][] = [
  [0.1, 0.42],
  [1, 0.42],
  [0.58, 1],
  [1, 1],
  [0.78, 0.72],
]

function setup(size: number): SandboxSetup {
  const servers = SERVER_POSITIONS.slice(0, size - 1).map((at, i) => ({ id: `n${i + 1}`, at }))

  return {
    protocol: 'primary-backup',
    nodes: [...servers, { id: STORE, name: 'Lease store', at: [0.58, 0] }],
    clients: [{ id: 'c1', at: [0, 1], disk: servers.map(({ id }) => id) }],
    knobs: {
      manager: 'lease',
      // These have the ratio of Patroni's defaults. Half the retry timeout is longer than a round trip.
      leaseTtlMs: 195,
      leaseLoopMs: 65,
      leaseRetryMs: 65,
      heartbeatMs: 130,
      clientTimeoutMs: 70,
      clientRetries: 6,
    },
    network: { delayMs: [13, 15], clientDelayMs: [13, 15] },
    pace: 25,
    workload: [{ atMs: 0, op: 'write', key: 'x', value: 0 }],
  }
}

const slowClock: Limit<NoteName> = {
  title: 'Clock drift',
  text: 'Set up slows S1’s clock. Draw a Partition line to cut off S1 and Ana. Who is the primary?',
  setUp: [{ do: 'drift', node: 'n1', driftPpm: -800_000 }],
  steps: [cutOff('n1', 'c1'), note('leaseAcquired')],
  violates: 'one-writer-at-once',
  answer:
    'A lease assumes that its holder notices the expiry in time: the old primary is late, so {node} becomes a second primary.',
}

const storeOutage: Limit<NoteName> = {
  title: 'Lease store outage',
  text: 'Leave failsafe mode off, and kill the store. What does the healthy primary do?',
  knobs: { failsafe: 'off' },
  steps: [crash(STORE), note('leaseNotRenewed')],
  answer:
    'The lease store must be available: {node} demotes itself, because it cannot tell a crashed store from a partition.',
}

const lostWrite: Limit<NoteName> = {
  title: 'Lost write at failover',
  text: 'After Set up, only S1 has Ana’s write, and a backup has acquired the lease. Heal.',
  setUp: [cutOff('n1', 'c1'), click('Write'), note('leaseAcquired')],
  steps: [heal, note('rolledBack')],
  violates: 'acked-writes-survive',
  answer:
    'A lease does not make writes durable: replication is asynchronous, so {node} rolls back an acknowledged write.',
  remedy: 'raft',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Gray and Cheriton, 1989; failover as in Patroni',
  figure: { table: 'open', roles: { replica: 'backup' } },
  sizes: [3, 4, 5, 6],
  defaultSize: 4,
  counted: { noun: 'server', others: 1 },
  settings: [{ knob: 'failsafe', label: 'Failsafe mode' }],
  setup,
  requests: [
    { label: 'Write', create: (count) => [{ op: 'write', key: 'x', value: count }] },
    { label: 'Read', create: () => [{ op: 'read', key: 'x' }] },
  ],
  keyEvents: ['receive:leaseRenew', 'receive:leaseReply', 'return', 'receive:ship'],
  tasks: [
    {
      text: 'Click Write, then kill the primary. What must happen before a backup takes over?',
      steps: [click('Write'), succeeds('write'), crash(leader), note('leaseExpired'), note('leaseAcquired')],
      answer: 'The lease must expire. {node} then acquires it and becomes the primary of term {epoch}.',
    },
    storeOutage,
    {
      text: 'Turn failsafe mode on. Kill the store, and then a backup. Does the primary stay?',
      knobs: { failsafe: 'on' },
      steps: [crash(STORE), crash(inState('backup')), note('failsafeFails')],
      solution: [crash(STORE), note('failsafeHolds'), crash(inState('backup')), note('failsafeFails')],
      answer: '{node} demotes itself. Failsafe mode needs every backup, and a majority is not enough.',
    },
  ],
  limits: [slowClock, storeOutage, lostWrite],
}
