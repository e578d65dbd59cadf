import type { BootInfo, Micros, NodeId, Value } from '../../../core/engine/protocol.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import type { Arrivals } from './accrual.ts'

// ---------------------------------------------------------------- what nodes say

/** A sign of life. From a worker it also asks for its tasks: for a lease from `askedAt` on, on the worker's own clock. */
interface Beat {
  readonly type: 'beat'
  readonly askedAt: Micros
}

/** Sent to a worker for which there is something new: ask at once, do not wait for your next beat. */
interface Invite {
  readonly type: 'invite'
}

/** A task, and the how-many-eth loan of it this is. */
export interface Loan {
  readonly task: string
  readonly term: number
}

/** The answer to a worker's beat: these are its tasks, for a lease from `askedAt` on. */
interface Grant {
  readonly type: 'grant'
  readonly askedAt: Micros
  readonly loans: readonly Loan[]
}

/** An indirect probe: `probe` asks a helper to try the target, which it does by `ping` and `pong`; `reached` is the good news. */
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

/** A client's question on its way to the node that knows; the answer goes the same way back, whose last stop is `path`'s end. */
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

export type HeartbeatMessage = Beat | Invite | Grant | Probe | Ping | Pong | Reached | Forward | Answer

// ---------------------------------------------------------------- what a node knows

/** What a watcher thinks of another node. */
export interface Peer {
  readonly standing: 'trusted' | 'probed' | 'dropped'
  /** When it last gave a sign of life, on the watcher's own clock. */
  readonly heardAt: Micros
  /** The helper that reached it when it could not be heard; null once it is heard again. */
  readonly via: NodeId | null
  readonly probedAt: Micros
  /** Only an accrual detector keeps them. */
  readonly arrivals?: Arrivals
}

/** Whose task it is, by task; the how-many-eth loan that is. */
export type Owners = Readonly<Record<string, { readonly node: NodeId; readonly term: number }>>

/** A worker's. */
interface Lease {
  readonly loans: readonly Loan[]
  /** When it asked for them. */
  readonly askedAt: Micros
  /** It holds them before this, on its own clock. */
  readonly until: Micros
}

export interface Node {
  readonly self: NodeId
  /** All nodes, this one too. */
  readonly members: readonly NodeId[]
  readonly peers: Readonly<Record<NodeId, Peer>>
  /** Messages of indirect probes that it has put on the wire. */
  readonly probeMessages: number
  /** The monitor's: what survives a crash. Nothing yet: tasks are as they are dealt at the beginning. */
  readonly disk: Owners | null
  /** The monitor's: when it last granted a lease to each. */
  readonly grantedAt: Readonly<Record<NodeId, Micros>>
  readonly lease: Lease | null
  /** By task, how many pieces of it this node has done, and under which loan the last. */
  readonly work: Readonly<Record<string, { readonly pieces: number; readonly term: number }>>
}

export function boot({ self, members, disk: left }: BootInfo<never>): Node {
  const disk = (left as Owners | undefined) ?? null
  return {
    self,
    members,
    peers: {},
    probeMessages: 0,
    disk,
    grantedAt: {},
    lease: null,
    work: {},
  }
}

export const othersOf = ({ self, members }: Node): readonly NodeId[] => members.filter((member) => member !== self)

/** What an accrual detector goes by, once its window is full; undefined where the fixed timeout holds. */
export const learntOf = ({ arrivals }: Peer, { detector, phiWindow }: Config): Arrivals | undefined =>
  detector === 'accrual' && arrivals && arrivals.intervals.length >= Math.floor(phiWindow) ? arrivals : undefined

// ---------------------------------------------------------------- what can be set, and what is told

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const leasesPaper = 'Gray & Cheriton 1989, Leases: An Efficient Fault-Tolerant Mechanism'

export const heartbeat = protocolSpec({
  types: {} as { state: Node; messages: HeartbeatMessage },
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
    // Watching
    dropped: '{node} has heard nothing from {peer} for {silentMs} ms, so it takes {peer} for dead.',
    probes: '{node} has heard nothing from {peer} for {silentMs} ms, so it asks {helpers} to try.',
    reachedThrough: '{helper} has reached {peer}, so {node} keeps {peer} and talks to it through {helper}.',
    droppedAfterProbe:
      'Nobody has told {node} of reaching {peer}, and it has heard nothing from {peer} for {silentMs} ms, so it takes {peer} for dead.',
    back: '{peer} is heard again, so {node} no longer takes it for dead.',

    // Work
    handsOver: '{old} is taken for dead, so {node} gives task {task} to {next}.',
    takesTask: '{node} has been given task {task}, so it works on it.',
    losesTask: 'Task {task} is no longer lent to {node}, so it stops working on it.',
    leaseOver: 'The lease of {node} on task {task} is over and was not renewed, so it stops working on it.',

    // Questions
    refuses: '{node} takes {owner} for dead, so it tells {client} that the question cannot be answered.',
  },
})

export type Config = ConfigOf<typeof heartbeat>
export type Event = EventOf<typeof heartbeat>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Node>
