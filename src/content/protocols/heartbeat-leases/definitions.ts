import type { NodeBootInfo, Micros, NodeId, Value } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'
import type { HeartbeatArrivalWindow } from './phi-accrual.ts'

/** A heartbeat. From a worker, it also requests a lease that starts at `askedAt`, on the worker's clock. */
interface Beat {
  readonly type: 'beat'
  readonly askedAt: Micros
}

/** A prompt for a worker with new tasks to request its lease now instead of at its next heartbeat. */
interface Invite {
  readonly type: 'invite'
}

/** A task assigned to a worker. `term` increases each time the task is reassigned. */
export interface TaskAssignment {
  readonly task: string
  readonly term: number
}

/** The response to a worker's heartbeat: its tasks (`loans`), leased from `askedAt`. */
interface Grant {
  readonly type: 'grant'
  readonly askedAt: Micros
  readonly loans: readonly TaskAssignment[]
}

/** An indirect probe request. The helper sends `ping` to the target and, on `pong`, reports `reached`. */
interface Probe {
  readonly type: 'probe'
  readonly target: NodeId
}
interface Ping {
  readonly type: 'ping'
  readonly asker: NodeId
}
interface Pong {
  readonly type: 'pong'
  readonly asker: NodeId
}
interface Reached {
  readonly type: 'reached'
  readonly target: NodeId
}

/** A client request being forwarded to the key's owner. The `answer` retraces `path` from its end. */
interface Forward {
  readonly type: 'forward'
  readonly id: string
  readonly owner: NodeId
  readonly path: readonly NodeId[]
}
interface Answer {
  readonly type: 'answer'
  readonly id: string
  readonly value: Value
  readonly path: readonly NodeId[]
}

export type HeartbeatProtocolMessage = Beat | Invite | Grant | Probe | Ping | Pong | Reached | Forward | Answer

/** The failure detector's state for one monitored node. */
export interface MonitoredPeer {
  readonly status: 'trusted' | 'probed' | 'dropped'
  /** The time of the last heartbeat or successful probe, on the monitoring node's clock. */
  readonly lastHeartbeatAt: Micros
  /** The helper whose indirect probe reached the peer. Reset to `null` by a direct heartbeat. */
  readonly via: NodeId | null
  readonly probedAt: Micros
  /** Recorded only by the φ accrual detector. */
  readonly arrivals?: HeartbeatArrivalWindow
}

/** The owner and term of each task, by task name. */
export type TaskOwners = Readonly<Record<string, { readonly node: NodeId; readonly term: number }>>

/** A worker's lease on its tasks. */
interface Lease {
  readonly assignments: readonly TaskAssignment[]
  readonly requestedAt: Micros
  /** The end of the lease (exclusive), on the worker's clock. */
  readonly expiresAt: Micros
}

export interface HeartbeatNodeState {
  readonly self: NodeId
  /** All nodes, including this one. */
  readonly members: readonly NodeId[]
  readonly peers: Readonly<Record<NodeId, MonitoredPeer>>
  /** The number of messages that this node has sent for indirect probes. */
  readonly probeCount: number
  /** The monitor's durable task assignments. `null` until the first assignment, and on other nodes. */
  readonly disk: TaskOwners | null
  /** The time of the monitor's latest grant to each worker. */
  readonly grantedAt: Readonly<Record<NodeId, Micros>>
  readonly lease: Lease | null
  /** The units of work that this node has done per task, and the term of the latest one. */
  readonly work: Readonly<Record<string, { readonly pieces: number; readonly term: number }>>
}

export function initHeartbeatNode({ self, members, disk: stored }: NodeBootInfo<never>): HeartbeatNodeState {
  const disk = (stored as TaskOwners | undefined) ?? null
  return {
    self,
    members,
    peers: {},
    probeCount: 0,
    disk,
    grantedAt: {},
    lease: null,
    work: {},
  }
}

/** Returns the accrual detector's window once it is full, or `undefined` while the fixed timeout applies. */
export const getFullArrivalWindow = (
  { arrivals }: MonitoredPeer,
  { detector, phiWindow }: Config,
): HeartbeatArrivalWindow | undefined =>
  detector === 'accrual' && arrivals && arrivals.intervals.length >= Math.floor(phiWindow) ? arrivals : undefined

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const leasesPaper = 'Gray & Cheriton 1989, Leases: An Efficient Fault-Tolerant Mechanism'

export const heartbeatLeasesSpec = defineProtocolSpec({
  types: {} as { state: HeartbeatNodeState; messages: HeartbeatProtocolMessage },
  timers: ['beat', 'silence', 'probe', 'handover', 'lease', 'work'],
  settings: {
    watch: {
      kind: 'choice',
      default: 'everyone',
      choices: ['everyone', 'first'],
      label: 'Who watches: everyone all the others, or the first node alone, which hands out work',
      costs: 'everyone: messages grow with the square of the number of nodes. first: one node decides for all.',
    },
    beatMs: {
      ...duration,
      default: 200,
      label: 'A node sends a heartbeat every',
      costs: 'Shorter: more messages. Longer: a death is noticed later.',
    },
    timeoutMs: {
      ...duration,
      default: 600,
      label: 'A node is suspected after a silence of',
      costs: 'Shorter: slow nodes are taken for dead. Longer: dead ones are noticed later.',
    },
    detector: {
      kind: 'choice',
      default: 'timeout',
      choices: ['timeout', 'accrual'],
      label:
        'A silence is too long (timeout) after that fixed time, (accrual) once earlier heartbeats make it unlikely enough',
      costs: 'accrual: it goes by the fixed time until its window is full, and takes delays for normally distributed.',
    },
    phiThreshold: {
      kind: 'number',
      default: 8,
      min: 0.5,
      max: 16,
      step: 0.5,
      label: 'Accrual: suspicion begins at φ, where 1 is a chance of 10 %, 2 of 1 %',
      costs: 'Lower: late nodes are taken for dead. Higher: dead ones are noticed later.',
    },
    phiWindow: {
      kind: 'number',
      default: 10,
      min: 2,
      max: 1000,
      step: 1,
      label: 'Accrual: heartbeats that it goes by',
      costs: 'Fewer: a worse estimate. More: it follows a change of the network later.',
    },
    phiDeviationMinMs: {
      ...duration,
      min: 0.1,
      default: 10,
      label: 'Accrual: heartbeats are taken to vary by at least',
      costs: 'Less: after a calm time, the smallest delay is taken for a death.',
    },
    helpers: {
      kind: 'number',
      default: 1,
      min: 0,
      max: 5,
      step: 1,
      label: 'Others that are asked to try a silent node before it is dropped',
      costs: 'Four messages for each helper and suspicion, and a verdict that comes later.',
    },
    probeTimeoutMs: {
      ...duration,
      default: 200,
      label: 'The helpers must reach it within',
      costs: 'Shorter than two round trips: their answer comes too late. Longer: a slower verdict.',
    },
    tasks: {
      kind: 'number',
      default: 3,
      min: 1,
      max: 8,
      step: 1,
      label: 'Tasks that the first node hands out, each to one worker',
    },
    workMs: { ...duration, default: 200, label: 'A worker does a piece of each of its tasks every' },
    leaseMs: {
      ...duration,
      default: 1000,
      label: 'A lease lasts',
      costs: 'Longer: a dead worker’s task lies idle for longer. Shorter: a hiccup ends good work.',
    },
    clockMarginPct: {
      kind: 'number',
      default: 25,
      min: 0,
      max: 100,
      unit: '%',
      label: 'In case clocks differ in speed, a lease is waited out longer by',
      costs: 'More: a dead worker’s task lies idle for longer.',
    },
  },
  safety: {
    leases: {
      title: 'A task is lent for a time, and to nobody else until that is over',
      why: 'A silent node is replaced at once; if it was only cut off or asleep, two do the same work.',
      source: leasesPaper,
    },
    'count-from-request': {
      title: 'The holder counts its lease from the moment it asked',
      why: 'A grant that was long on its way begins a lease that its granter believes to be nearly over.',
      source: leasesPaper,
    },
    'look-before-work': {
      title: 'The holder looks at the clock before each piece of work',
      why: 'A worker that was asleep while its lease ended goes on where it had stopped.',
      source: leasesPaper,
    },
  },
  sentences: {
    dropped: '{node} has heard nothing from {peer} for {silentMs} ms, so it takes {peer} for dead.',
    probes: '{node} has heard nothing from {peer} for {silentMs} ms, so it asks {helpers} to try.',
    reachedThrough: '{helper} has reached {peer}, so {node} keeps {peer} and talks to it through {helper}.',
    droppedAfterProbe:
      'Nobody has told {node} of reaching {peer}, and it has heard nothing from {peer} for {silentMs} ms, so it takes {peer} for dead.',
    back: '{peer} is heard again, so {node} no longer takes it for dead.',

    handsOver: '{old} is taken for dead, so {node} gives task {task} to {next}.',
    takesTask: '{node} has been given task {task}, so it works on it.',
    losesTask: 'Task {task} is no longer lent to {node}, so it stops working on it.',
    leaseOver: 'The lease of {node} on task {task} is over and was not renewed, so it stops working on it.',

    refuses: '{node} takes {owner} for dead, so it tells {client} that the question cannot be answered.',
  },
})

export type Config = ProtocolConfigOf<typeof heartbeatLeasesSpec>
export type Event = ProtocolEventOf<typeof heartbeatLeasesSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<HeartbeatNodeState>
