import {
  counterMetric,
  countWithNoun,
  createRowVisual,
  defineProtocol,
  falseSuspicionMetric,
  getLeaseDriftBoundPpm,
  microsToMs,
  type CollectionItem,
  type Invariant,
  type InvariantViolation,
  type Metric,
  type Micros,
  type NodeBootInfo,
  type NodeId,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
} from '#kit'
import { getPhiWindowIfReady, member, monitor, worker, type Owners, type State, type Work } from './server.ts'
import { spec, type Assignment, type Config } from './spec.ts'

const machines = [member, monitor, worker]

/** A node keeps the monitoring scheme that it started with, even if the setting changes. */
function select({ self, members, config }: NodeBootInfo<Config>) {
  if (config.watch === 'everyone') return member
  return self === members[0] ? monitor : worker
}

type Node = NodeState<State>

const NO_WORK: Work = {}

const getWork = (state: State): Work => (state.kind === 'worker' ? state.work : NO_WORK)

export const getLease = (state: State) => (state.kind === 'worker' ? state.lease : null)

const getAssignments = (state: State): readonly Assignment[] => getLease(state)?.assignments ?? []

/** Returns the members that a node has not declared dead, including itself. */
export const getMembershipView = ({ self, members, peers }: State): readonly NodeId[] =>
  members.filter((id) => id === self || peers[id]?.status !== 'dropped')

// Invariants

/** Returns the task and term of each unit of work that the node did in this step. */
function getWorkDone(before: Node, after: Node): readonly (readonly [string, number])[] {
  const work = getWork(before.context)
  if (work === getWork(after.context)) return []
  return Object.entries(getWork(after.context)).flatMap(([task, { pieces, term }]) =>
    pieces > (work[task]?.pieces ?? 0) ? [[task, term] as const] : [],
  )
}

const holdsTask = ({ context }: Node, name: string): boolean =>
  getAssignments(context).some(({ task }) => `T${task}` === name)

/** Checks that no worker works on a task after another worker has taken it over. */
const oneOwnerPerTask: Invariant<Owners, State> = {
  id: 'one-owner-per-task',
  title: 'Mutual exclusion: a task has at most one owner at a time',
  start: () => ({}),
  step(state, { type }, before, after) {
    const hasLostDisk = (type === 'crash' || type === 'wipe') && before.context.disk !== after.context.disk
    if (hasLostDisk) return { state: forgetTerms(state) }

    const workDone = getWorkDone(before, after)
    if (workDone.length === 0 || after.byzantine) return { state }

    for (const [task, term] of workDone) {
      const last = state[task]
      if (!last || last.node === after.id) continue

      const isContinued = type === 'workTimeout' && getWork(before.context)[task]?.term === term
      if (isContinued || term < last.term) return { state, violation: describeTwoOwners(task, after.id, last.node) }
    }

    const updates = workDone.map(([task, term]) => [task, { node: after.id, term }] as const)
    return { state: { ...state, ...Object.fromEntries(updates) } }
  },
  isResolved: ({ entries }, before, after) =>
    entries?.some((task) => holdsTask(before, task) && !holdsTask(after, task)) ?? false,
}

/** A monitor that lost its disk reuses terms, so earlier terms no longer order the owners. */
const forgetTerms = (owners: Owners): Owners =>
  Object.fromEntries(Object.entries(owners).map(([task, last]) => [task, { ...last, term: 0 }]))

function describeTwoOwners(task: string, oldOwner: NodeId, newOwner: NodeId): InvariantViolation {
  const why = `${oldOwner} worked on task ${task} after ${newOwner} had taken it over.`
  const items = [`T${task}`]
  const halves = [
    { node: oldOwner, text: `still ran task ${task}`, items },
    { node: newOwner, text: `took over task ${task}`, items },
  ]
  return { why, nodes: [oldOwner, newOwner], entries: items, halves }
}

// Metrics

/** The membership view of each running member, as a comma-separated string. */
type Views = Readonly<Record<NodeId, string>>

const getViewKey = (state: Node): string | undefined =>
  state.up === 'up' && state.context.kind === 'member' ? getMembershipView(state.context).join() : undefined

const views: Metric<Views, State> = {
  id: 'views',
  title: 'Distinct membership views',
  unit: 'views',
  start: () => ({}),
  step(state, _event, _before, after) {
    const viewKey = getViewKey(after)
    if (viewKey === state[after.id]) return state
    const { [after.id]: _, ...others } = state
    return viewKey === undefined ? others : { ...others, [after.id]: viewKey }
  },
  value: (state) => new Set(Object.values(state)).size,
}

function getNewlyDropped(before: Node, after: Node): readonly NodeId[] {
  if (before.context.peers === after.context.peers) return []
  const { peers } = before.context
  return Object.entries(after.context.peers).flatMap(([id, { status }]) =>
    status === 'dropped' && peers[id] !== undefined && peers[id].status !== 'dropped' ? [id] : [],
  )
}

/** The percentage of heartbeats that came from suspected peers. Excludes the φ accrual detector's warm-up. */
const lateHeartbeats: Metric<{ readonly beats: number; readonly late: number }, State> = {
  id: 'lateBeatsPct',
  title: 'Heartbeats received from suspected nodes (%)',
  unit: '%',
  start: () => ({ beats: 0, late: 0 }),
  step(state, { type, from = '' }, before, _after, config) {
    const peer = type === 'beat' ? before.context.peers[from] : undefined
    if (!peer || (config['detector'] === 'accrual' && !getPhiWindowIfReady(peer, config as Config))) return state
    return { beats: state.beats + 1, late: state.late + (peer.status === 'trusted' ? 0 : 1) }
  },
  value: ({ beats, late }) => (beats === 0 ? null : (100 * late) / beats),
}

const getProbeCount = ({ context }: Node): number => (context.kind === 'member' ? context.probeCount : 0)

const probeMsgs = counterMetric<State>({
  id: 'probeMsgs',
  title: 'Probe messages',
  unit: 'messages',
  step: (count, _event, before, after) => count + Math.max(0, getProbeCount(after) - getProbeCount(before)),
})

/** The nodes working on each task. A node counts from its first unit of work until it stops, pauses or crashes. */
type ActiveWorkers = Readonly<Record<string, readonly NodeId[]>>

function updateActiveWorkers(state: ActiveWorkers, before: Node, after: Node): ActiveWorkers {
  const old = before.context
  const current = after.context
  if (after.up === before.up && getLease(old) === getLease(current) && getWork(old) === getWork(current)) return state
  const worked = new Set(getWorkDone(before, after).map(([task]) => task))
  const getWorkers = (task: string): readonly NodeId[] => {
    const nodes = state[task] ?? []
    const wasActive = nodes.includes(after.id)
    const isActive = worked.has(task) || (wasActive && after.up === 'up' && holdsTask(after, `T${task}`))
    if (isActive === wasActive) return nodes
    return isActive ? [...nodes, after.id] : nodes.filter((id) => id !== after.id)
  }
  const next = Object.fromEntries(
    [...new Set([...Object.keys(state), ...worked])].map((task) => [task, getWorkers(task)]),
  )
  return Object.entries(next).every(([task, nodes]) => nodes === state[task]) ? state : next
}

const ownersAtOnce: Metric<{ readonly active: ActiveWorkers; readonly max: number }, State> = {
  id: 'ownersAtOnce',
  title: 'Maximum concurrent owners of a task',
  unit: 'owners',
  start: () => ({ active: {}, max: 0 }),
  step(state, _event, before, after) {
    const active = updateActiveWorkers(state.active, before, after)
    if (active === state.active) return state
    return { active, max: Math.max(state.max, ...Object.values(active).map((nodes) => nodes.length)) }
  },
  value: ({ max }) => max,
}

interface IdleStats {
  readonly active: ActiveWorkers
  /** The time at which each idle task lost its last worker. */
  readonly since: Readonly<Record<string, Micros>>
  readonly longest: Micros
}

const ownerlessMs: Metric<IdleStats, State> = {
  id: 'ownerlessMs',
  title: 'Longest time a task had no owner',
  unit: 'ms',
  start: () => ({ active: {}, since: {}, longest: 0 }),
  step(state, { at }, before, after) {
    const active = updateActiveWorkers(state.active, before, after)
    if (active === state.active) return state
    const idle = Object.entries(active).flatMap(([task, nodes]) => (nodes.length === 0 ? [task] : []))
    const since = Object.fromEntries(idle.map((task) => [task, state.since[task] ?? at]))
    return { active, since, longest: getLongestIdle(state, at) }
  },
  value: (state, at) => microsToMs(getLongestIdle(state, at)),
}

/** The number of tasks that had a worker and have none now. */
const tasksUndone: Metric<IdleStats, State> = {
  ...ownerlessMs,
  id: 'tasksUndone',
  title: 'Tasks without an owner',
  unit: 'tasks',
  value: ({ since }) => Object.keys(since).length,
}

const getLongestIdle = ({ since, longest }: IdleStats, at: Micros): Micros =>
  Math.max(longest, ...Object.values(since).map((from) => at - from))

interface LastCrash {
  readonly node: NodeId
  readonly at: Micros
  readonly detectedAfter: Micros | null
}

/** The time from the most recent crash until the last time that a node began to suspect the crashed node. */
const crashDetectedMs: Metric<LastCrash | null, State> = {
  id: 'crashDetectedMs',
  title: 'Crash detection time',
  unit: 'ms',
  start: () => null,
  step(crash, { at, node, type }, before, after) {
    if (type === 'crash') return { node, at, detectedAfter: null }

    const isDetected = crash && getNewlyDropped(before, after).includes(crash.node)
    return isDetected ? { ...crash, detectedAfter: at - crash.at } : crash
  },
  value: (crash) => (crash === null || crash.detectedAfter === null ? null : microsToMs(crash.detectedAfter)),
  lowerBound: (crash, at) => (crash?.detectedAfter === null ? microsToMs(at - crash.at) : null),
}

const metrics = [
  views,
  falseSuspicionMetric('falseSuspicions', 'False suspicions', 'suspicions', getNewlyDropped),
  crashDetectedMs,
  probeMsgs,
  ownersAtOnce,
  ownerlessMs,
  tasksUndone,
  lateHeartbeats,
]

// Views

function view({ up, context }: Node): NodeRoleDisplay {
  if (up === 'down') return { kind: 'other', label: 'starting' }
  switch (context.kind) {
    case 'member':
      return { kind: 'other', label: `${getMembershipView(context).length} in view`, timer: 'silence' }
    case 'monitor':
      return {
        kind: 'other',
        label: `${Object.keys(context.peers).length} workers`,
        timer: 'silence',
        ...getDroppedBadge(context),
      }
    case 'worker':
      return { kind: 'other', label: formatTaskCount(context), timer: 'lease' }
  }
}

function getDroppedBadge({ peers }: State): Pick<NodeRoleDisplay, 'badge'> {
  const count = Object.values(peers).filter(({ status }) => status === 'dropped').length
  return count === 0 ? {} : { badge: `${count} suspected` }
}

function formatTaskCount(context: State): string {
  const count = getAssignments(context).length
  return count === 0 ? 'no task' : countWithNoun(count, 'task')
}

/** Draws what a node knows: its live peers or tasks, the task owners, and the work that it has done. */
function visuals({ up, context }: NodeState<State>): readonly ProtocolVisual[] {
  const { self, peers } = context
  const owners = [
    ...Object.entries(context.disk ?? {}).map(([task, owner]) => ({ task, ...owner })),
    ...getAssignments(context).map((assignment) => ({ ...assignment, node: self })),
  ].map(({ task, node, term }) => ({
    at: `task ${task}`,
    text: node,
    description: `According to ${self}, task ${task} is assigned to ${node} (assignment ${term}).`,
  }))
  const workDone = Object.entries(getWork(context)).map(([task, { pieces, term }]) => ({
    at: `task ${task}`,
    text: String(pieces),
    description: `Units of work that this node has completed on task ${task}: ${pieces}, most recently under assignment number ${term}.`,
  }))
  const reached = Object.entries(peers).flatMap(([id, { via }]): CollectionItem[] => {
    const description = `No heartbeats are arriving from ${id}, but ${via} was able to reach it.`
    return via === null ? [] : [{ at: id, text: via, state: 'open', description }]
  })
  return [
    up !== 'down' && context.kind === 'member'
      ? createRowVisual('members', 'Membership view', getMemberItems(context))
      : createRowVisual('tasks', 'Tasks', getTaskItems(context)),
    createRowVisual('owners', 'Owners', owners),
    createRowVisual('work', 'Work done', workDone),
    createRowVisual('reached', 'Reached via', reached),
  ]
}

const getTaskItems = (state: State): readonly CollectionItem[] =>
  getAssignments(state).map(({ task, term }) => ({
    at: Number(task),
    text: `task ${task}`,
    description: `Working on task ${task} (assignment ${term}). Units of work done: ${getWork(state)[task]?.pieces ?? 0}.`,
  }))

/** Returns a display item for each live member. Columns are fixed, so a dead member leaves a gap. */
const getMemberItems = (state: State): readonly CollectionItem[] =>
  getMembershipView(state).map((id) => {
    const { status = 'trusted', via = null } = state.peers[id] ?? {}
    if (status === 'probed')
      return { at: id, text: id, state: 'uncertain', description: `${id} is suspected and being probed indirectly.` }
    const route = via === null ? '' : `, reached via ${via}`
    return { at: id, text: id, state: 'plain', description: `${id} is a member${route}.` }
  })

/**
 * Heartbeat failure detection in two setups: members that monitor each other, optionally with indirect probes, or one
 * monitor that assigns tasks to workers, with or without leases.
 */
export const protocol = defineProtocol(
  spec,
  { machines, select },
  {
    id: 'heartbeat',
    assumes: ({ watch, clockMarginPct }) =>
      watch === 'first' ? { maxDriftPpm: getLeaseDriftBoundPpm(100, clockMarginPct) } : undefined,
    version: 2,
    title: 'Heartbeats and leases',
    noteTraits: { silence: ['dropped', 'leaseOver', 'probes', 'droppedAfterProbe'] },
    hasUnrankedServers: true,
    laneLabels: {
      dropped: 'no heartbeat for {silentMs} ms\ndeclare {peer} dead',
      probes: 'suspect {peer}',
      droppedAfterProbe: 'declare {peer} dead',
      back: '{peer} alive',
      handsOver: 'task {task} to {next}',
      takesTask: 'task {task}',
      losesTask: 'stop task {task}',
      leaseOver: 'lease expired',
    },
    laneBars: [
      { from: ['takesTask'], until: ['losesTask', 'leaseOver'], by: 'task', label: 'holds task' },
      { endsWith: ['dropped', 'probes'], lastedMs: 'silentMs', label: 'timeout' },
    ],
    idLabels: { timers: { beat: 'heartbeat', silence: 'failure detection' } },
    operations: [
      {
        op: 'ask',
        label: 'Send a request',
        by: 'client',
        takes: ['key'],
        changes: false,
        template: 'reach {key} through {to}',
        serverArgument: { in: 'key', label: 'Target node', except: 'asked' },
      },
    ],
    invariants: [oneOwnerPerTask],
    metrics,
    usesLink: ({ context }) => context.kind !== 'worker',
    view,
    isHarmedBySlowClock: ({ context }) => context.kind === 'worker',
    visuals,
    replicates: false,
    whenDiskIsFull: 'refuse',
  },
)
