import {
  defineSpec,
  message,
  microsToMs,
  type ConfigOf,
  type EventOf,
  type MessageOf,
  type Micros,
  type NodeId,
  type NoteNameOf,
  type Value,
} from '#kit'

/** A task assigned to a worker. `term` increases each time the task is reassigned. */
export interface Assignment {
  readonly task: string
  readonly term: number
}

export const formatMs = (us: Micros): string => `${Math.round(microsToMs(us))} ms`

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const leasesPaper = 'Gray & Cheriton 1989, Leases: An Efficient Fault-Tolerant Mechanism'

export const spec = defineSpec({
  messages: {
    /** A heartbeat. From a worker, it also requests a lease that starts at `askedAt`, on the worker's clock. */
    beat: message<{ askedAt: Micros }>('heartbeat', () => ({ text: 'heartbeat', routine: true })),
    /** A prompt for a worker with new tasks to request its lease now instead of at its next heartbeat. */
    invite: message('new task'),
    /** The response to a worker's heartbeat: its tasks (`loans`), leased from `askedAt`. */
    grant: message<{ askedAt: Micros; loans: readonly Assignment[] }>('lease', ({ loans }) => ({
      text: loans.length === 0 ? 'no task' : `lease on task ${loans.map(({ task }) => task).join(', ')}`,
      routine: true,
    })),
    /** Asks the receiver to ping `target` on the sender's behalf, and to reply `reached` if it responds. */
    probe: message<{ target: NodeId }>('probe', ({ target }) => `probe ${target}`),
    /** An indirect probe. `asker` is the node that requested it. */
    ping: message<{ asker: NodeId }>('ping', () => 'ping'),
    pong: message<{ asker: NodeId }>('pong', () => 'pong'),
    reached: message<{ target: NodeId }>('probe ack', ({ target }) => `${target} is alive`),
    /** A client request forwarded to the key's owner. `path` lists the nodes that the response must go back through. */
    forward: message<{ id: string; owner: NodeId; path: readonly NodeId[] }>(
      'forward',
      ({ owner }) => `request for ${owner}`,
    ),
    answer: message<{ id: string; value: Value; path: readonly NodeId[] }>('forwarded response', () => 'response'),
  },
  timers: ['beat', 'silence', 'probe', 'handover', 'lease', 'work'],
  settings: {
    watch: {
      kind: 'choice',
      default: 'everyone',
      choices: ['everyone', 'first'],
      choiceLabels: { everyone: 'all-to-all', first: 'central monitor' },
      isReadAtStart: true,
      label: 'Monitoring scheme',
      help: 'All-to-all: every node monitors all the others, so the message count grows quadratically. Central monitor: the first node monitors the others and assigns their tasks.',
    },
    beatMs: {
      ...duration,
      default: 200,
      label: 'Heartbeat interval',
      help: 'A shorter interval sends more messages. With a longer interval, crashes take longer to detect.',
    },
    timeoutMs: {
      ...duration,
      default: 600,
      label: 'Failure detection timeout',
      help: 'With a shorter timeout, slow nodes are wrongly declared dead. With a longer timeout, crashes take longer to detect.',
    },
    detector: {
      kind: 'choice',
      default: 'timeout',
      choices: ['timeout', 'accrual'],
      choiceLabels: { timeout: 'fixed timeout', accrual: 'phi accrual' },
      label: 'Failure detector',
      help: 'Fixed timeout: suspects a node after a fixed time. Phi accrual: estimates from past heartbeats how unlikely the delay is. It assumes normally distributed delays and uses the fixed timeout until its window is full.',
    },
    phiThreshold: {
      kind: 'number',
      default: 8,
      min: 0.5,
      max: 16,
      step: 0.5,
      label: 'Accrual detector: threshold φ',
      help: 'φ = 1 means a 10% chance of a false suspicion, and φ = 2 means 1%. Lower: slow nodes are wrongly declared dead. Higher: crashes are detected later.',
    },
    phiWindow: {
      kind: 'number',
      default: 10,
      min: 2,
      max: 1000,
      step: 1,
      label: 'Accrual detector: window size',
      help: 'The number of recent heartbeats used for the estimate. Smaller: a less accurate estimate. Larger: the detector adapts more slowly to network changes.',
    },
    phiDeviationMinMs: {
      ...duration,
      min: 0.1,
      default: 10,
      label: 'Accrual detector: minimum standard deviation',
      help: 'If this is too low, even a tiny delay after a stable period is mistaken for a crash.',
    },
    helpers: {
      kind: 'number',
      default: 1,
      min: 0,
      max: 5,
      step: 1,
      label: 'Helpers for indirect probes',
      help: 'The number of nodes that are asked to ping a suspected node before it is declared dead. Each helper costs up to four messages per suspicion, and probing delays detection.',
    },
    probeTimeoutMs: {
      ...duration,
      default: 200,
      label: 'Indirect probe timeout',
      help: 'If the timeout is shorter than two round trips, the helpers’ replies arrive too late. With a longer timeout, crashes take longer to detect.',
    },
    tasks: {
      kind: 'number',
      default: 3,
      min: 1,
      max: 8,
      step: 1,
      isReadAtStart: true,
      label: 'Number of tasks',
    },
    workMs: { ...duration, default: 200, label: 'Interval between units of work' },
    leaseMs: {
      ...duration,
      default: 1000,
      label: 'Lease duration',
      help: 'With a longer lease, a crashed worker’s task takes longer to be reassigned. With a shorter lease, even a brief delay can make a healthy worker lose its lease.',
    },
    clockMarginPct: {
      kind: 'number',
      default: 25,
      min: 0,
      max: 100,
      unit: '%',
      label: 'Clock drift margin',
      help: 'The extra time that the monitor waits for a lease to expire, in case clocks run at different speeds. A larger margin delays the reassignment of a crashed worker’s task.',
    },
  },
  safety: {
    leases: {
      title: 'Lease each task, and reassign it only after the lease expires',
      why: 'An unresponsive worker is replaced immediately. If it was only cut off or paused, two workers run the same task.',
      source: leasesPaper,
    },
    'count-from-request': {
      title: 'Measure a lease from the time of the request',
      why: 'If the message granting the lease is delayed, the worker believes that the lease has just begun, while the monitor considers it almost expired.',
      source: leasesPaper,
    },
    'look-before-work': {
      title: 'Check the lease before each unit of work',
      why: 'A worker whose lease expired during a pause resumes its task anyway.',
      source: leasesPaper,
    },
  },
  sentences: {
    dropped: '{node} has received no heartbeat from {peer} for {silentMs} ms, so it declares {peer} dead.',
    probes: '{node} has received no heartbeat from {peer} for {silentMs} ms, so it asks {helpers} to ping {peer}.',
    reachedThrough:
      '{helper} has reached {peer}, so {node} keeps {peer} as a member and routes requests through {helper}.',
    droppedAfterProbe:
      '{node} has received no heartbeat from {peer} for {silentMs} ms, and no helper has reported reaching {peer}, so it declares {peer} dead.',
    back: '{node} learns that {peer} is alive and no longer considers it dead.',

    handsOver: '{old} has been declared dead, so {node} reassigns task {task} to {next}.',
    takesTask: '{node} is assigned task {task} and starts working on it.',
    losesTask: 'Task {task} is no longer assigned to {node}, so {node} stops working on it.',
    leaseOver: '{node}’s lease on task {task} has expired, so {node} stops working on the task.',

    refuses: '{node} has declared {owner} dead, so it rejects {client}’s request.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type On<Type> = EventOf<typeof spec, Type>
