import { microsToMs } from '../../../core/engine/protocol.ts'
import type { Invariant, Metric, Micros, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { crashDetectionTimeMetric, falseSuspicionMetric } from '../../../core/protocol-kit/failure-detection-metrics.ts'
import { counterMetric } from '../../../core/protocol-kit/counter-metric.ts'
import { getPhiWindowIfReady, type HeartbeatConfig, type HeartbeatState, type LeasedTaskOwners } from './definitions.ts'
import { getMembershipView } from './view.ts'

type Node = NodeState<HeartbeatState>

/** Returns the task and term of each unit of work that the node did in this step. */
function getWorkDone(before: Node, after: Node): readonly (readonly [string, number])[] {
  if (before.context.work === after.context.work) return []
  const { work } = before.context
  return Object.entries(after.context.work).flatMap(([task, { pieces, term }]) =>
    pieces > (work[task]?.pieces ?? 0) ? [[task, term] as const] : [],
  )
}

const holdsTask = ({ context }: Node, name: string): boolean =>
  context.lease?.assignments.some(({ task }) => `T${task}` === name) ?? false

/** Checks that no worker works on a task after another worker has taken it over. */
const oneOwnerPerTask: Invariant<LeasedTaskOwners, HeartbeatState> = {
  id: 'one-owner-per-task',
  title: 'Mutual exclusion: a task has at most one owner at a time',
  start: () => ({}),
  step(state, { type }, before, after) {
    // A monitor that lost its disk reuses terms, so earlier terms no longer order the owners.
    if ((type === 'crash' || type === 'wipe') && before.context.disk !== after.context.disk)
      return { state: Object.fromEntries(Object.entries(state).map(([task, last]) => [task, { ...last, term: 0 }])) }
    const workDone = getWorkDone(before, after)
    if (workDone.length === 0) return { state }
    for (const [task, term] of workDone) {
      const last = state[task]
      if (!last || last.node === after.id) continue
      const isContinued = type === 'workTimeout' && before.context.work[task]?.term === term
      if (!isContinued && term >= last.term) continue
      const why = `${after.id} worked on task ${task} after ${last.node} had taken it over.`
      return { state, violation: { why, nodes: [after.id, last.node], entries: [`T${task}`] } }
    }
    const updates = workDone.map(([task, term]) => [task, { node: after.id, term }] as const)
    return { state: { ...state, ...Object.fromEntries(updates) } }
  },
  isResolved: ({ entries }, before, after) =>
    entries?.some((task) => holdsTask(before, task) && !holdsTask(after, task)) ?? false,
}

export const heartbeatInvariants = [oneOwnerPerTask]

/** The membership view of each running member, as a comma-separated string. */
type Views = Readonly<Record<NodeId, string>>

const getViewKey = (state: Node): string | undefined =>
  state.up === 'up' && state.leaf.path === 'member' ? getMembershipView(state.context).join() : undefined

const views: Metric<Views, HeartbeatState> = {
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
const lateHeartbeats: Metric<{ readonly beats: number; readonly late: number }, HeartbeatState> = {
  id: 'lateBeatsPct',
  title: 'Heartbeats received from suspected nodes (%)',
  unit: '%',
  start: () => ({ beats: 0, late: 0 }),
  step(state, { type, from = '' }, before, _after, config) {
    const peer = type === 'beat' ? before.context.peers[from] : undefined
    if (!peer || (config['detector'] === 'accrual' && !getPhiWindowIfReady(peer, config as HeartbeatConfig)))
      return state
    return { beats: state.beats + 1, late: state.late + (peer.status === 'trusted' ? 0 : 1) }
  },
  value: ({ beats, late }) => (beats === 0 ? null : (100 * late) / beats),
}

const probeMsgs = counterMetric<HeartbeatState>({
  id: 'probeMsgs',
  title: 'Probe messages',
  unit: 'messages',
  step: (count, _event, before, after) => count + Math.max(0, after.context.probeCount - before.context.probeCount),
})

/** The nodes working on each task. A node counts from its first unit of work until it stops, pauses or crashes. */
type ActiveWorkers = Readonly<Record<string, readonly NodeId[]>>

function updateActiveWorkers(state: ActiveWorkers, before: Node, after: Node): ActiveWorkers {
  const { lease, work } = before.context
  if (after.up === before.up && after.context.lease === lease && after.context.work === work) return state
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

const ownersAtOnce: Metric<{ readonly active: ActiveWorkers; readonly max: number }, HeartbeatState> = {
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

const ownerlessMs: Metric<IdleStats, HeartbeatState> = {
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
const tasksUndone: Metric<IdleStats, HeartbeatState> = {
  ...ownerlessMs,
  id: 'tasksUndone',
  title: 'Tasks without an owner',
  unit: 'tasks',
  value: ({ since }) => Object.keys(since).length,
}

const getLongestIdle = ({ since, longest }: IdleStats, at: Micros): Micros =>
  Math.max(longest, ...Object.values(since).map((from) => at - from))

export const heartbeatMetrics = [
  views,
  falseSuspicionMetric('falseSuspicions', 'False suspicions', 'suspicions', getNewlyDropped),
  crashDetectionTimeMetric('crashDetectedMs', 'Crash detection time', getNewlyDropped),
  probeMsgs,
  ownersAtOnce,
  ownerlessMs,
  tasksUndone,
  lateHeartbeats,
]
