import type { Algorithm, AlgorithmSandbox, SandboxSetup } from '#protocols/sandbox-kit/definition.ts'
import {
  anyServer,
  click,
  crash,
  cutOff,
  heal,
  leader,
  note,
  restart,
  wait,
  type Limit,
  type TaskEvent,
} from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../spec.ts'

export const algorithm: Algorithm = {
  name: 'Redis Sentinel',
  family: 'Primary-backup',
  keywords: 'failover by monitors',
  summary: 'If monitors agree that the primary is down, they elect one to promote a replica.',
  scenarios: ['failover-by-monitors', 'replication-without-persistence'],
  terms: {
    Sentinel: 'a Redis process that stores no client data, but monitors the primary and votes on replacing it',
    'subjectively down': 'suspected by one monitor, because its PING got no valid response in time (SDOWN)',
    'objectively down': 'suspected by a quorum of monitors, which allows a failover attempt (ODOWN)',
    'full resynchronization': 'replacing all of a replica’s data with a copy of the primary’s data',
  },
}

type Position = [x: number, y: number]

/** S1, M1 and Ana are on the left, so that a vertical line separates them from the rest. */
const SERVER_POSITIONS: readonly Position[] = [
  [0.16, 0.5],
  [0.62, 0],
  [0.62, 1],
  [0.7, 0.5],
]
const MONITOR_POSITIONS: readonly Position[] = [
  [0, 0],
  [1, 0.1],
  [1, 0.9],
]

const setup = (size: number): SandboxSetup => ({
  protocol: 'primary-backup',
  nodes: [
    ...SERVER_POSITIONS.slice(0, size - MONITOR_POSITIONS.length).map((at, i) => ({ id: `n${i + 1}`, at })),
    ...MONITOR_POSITIONS.map((at, i) => ({ id: `m${i + 1}`, name: `M${i + 1}`, at })),
  ],
  // A client asks a monitor for the primary, and asks again only after a failure.
  clients: [
    { id: 'c1', at: [0, 1], disk: ['m1', 'm2', 'm3'] },
    { id: 'c2', at: [1, 0.5], disk: ['m2', 'm3', 'm1'] },
  ],
  knobs: {
    manager: 'monitors',
    monitorQuorum: 2,
    monitorPeriodMs: 40,
    // This is about six seconds of playback, in which a user can restart a killed primary.
    monitorDownAfterMs: 160,
    monitorFailoverTimeoutMs: 120,
    minReplicasMaxLagMs: 80,
    resyncDelayMs: 20,
    clientTimeoutMs: 80,
    clientRetries: 5,
  },
  network: { delayMs: [8, 9], clientDelayMs: [13, 16] },
  pace: 25,
  workload: [
    { atMs: 0, client: 'c1', op: 'write', key: 'x', value: 0 },
    { atMs: 80, client: 'c2', op: 'write', key: 'y', value: 0 },
  ],
})

const write = (count: number) => [{ op: 'write', key: 'x', value: count }]

const splitBrain: Limit<NoteName> = {
  title: 'Split brain',
  text: 'Draw a Partition line to cut off S1, M1 and Ana. Write. Heal after the failover.',
  steps: [cutOff('n1', 'm1', 'c1'), note('monitorPromoted'), click('Write'), heal, note('resyncDiscarded')],
  solution: [
    cutOff('n1', 'm1', 'c1'),
    click('Write'),
    note('monitorPromoted'),
    wait(50),
    heal,
    note('resyncDiscarded'),
  ],
  violates: 'acked-writes-survive',
  answer:
    'With no minimum of replicas, an isolated primary still replies OK, so {node} discards {writes} when it copies {primary}.',
  remedy: 'raft',
}

/** After a failover, the restarted server is the one that copies, and the loss has another cause. */
const copiesRestarted: TaskEvent<NoteName> = note(
  'resyncDiscarded',
  ({ values }, action) => action?.kind === 'script' && values['primary'] === action.nodes[0],
)

const emptyRestart: Limit<NoteName> = {
  title: 'Restart without persistence',
  text: 'With persistence off, kill the primary. Restart it at once.',
  knobs: { appendOnly: 'off' },
  steps: [crash(leader), wait(25), restart(anyServer), note('restartedEmpty'), copiesRestarted],
  violates: 'acked-writes-survive',
  answer:
    'Without persistence, a primary restarts with no data, so a replica discards acknowledged writes when it copies {primary}.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Redis 7.0, 2022',
  figure: { table: 'open' },
  sizes: [5, 6, 7],
  defaultSize: 6,
  // The user can change the number of monitors, so they are counted too.
  counted: { noun: 'node', others: 0 },
  settings: [
    { knob: 'minReplicasToWrite', label: 'Min. replicas' },
    { knob: 'appendOnly', label: 'Persistence' },
  ],
  setup,
  requests: [
    { label: 'Write', create: write },
    { label: 'Read', create: () => [{ op: 'read', key: 'x' }] },
    { label: 'Write as Ben', create: (count) => [{ client: 'c2', op: 'write', key: 'x', value: count }] },
  ],
  // With a minimum number of replicas, the second write comes after the maximum lag.
  traffic: ['Write', (count, { config }) => (config['minReplicasToWrite'] ? write(count) : [])],
  keyEvents: ['call', 'clientFollows', 'receive:request', 'return'],
  tasks: [
    {
      text: 'Kill the primary. Who chooses the next one?',
      steps: [crash(leader), note('monitorPromoted')],
      answer: 'The monitors elect {monitor}, and {monitor} promotes {node}. The replicas do not vote.',
    },
    splitBrain,
    emptyRestart,
  ],
  limits: [splitBrain, emptyRestart],
}
