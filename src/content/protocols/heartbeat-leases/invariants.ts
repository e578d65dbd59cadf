import { microsToMs } from '../../../core/engine/protocol.ts'
import type {
  StepInfo,
  Invariant,
  Metric,
  Micros,
  NodeId,
  NodeState,
  Violation,
} from '../../../core/engine/protocol.ts'
import { crashDetectionTimeMetric, falseSuspicionMetric } from '../../../core/protocol-kit/metrics.ts'
import { learntOf } from './definitions.ts'
import type { Config, Node } from './definitions.ts'
import { viewOf } from './view.ts'

/** Under which loan each task was worked on last, and by whom. */
type Latest = Readonly<Record<string, { readonly node: NodeId; readonly term: number }>>

/** The tasks of which a node has done a piece in this step, and under which loan. */
function workedOn(before: NodeState<Node>, after: NodeState<Node>): readonly (readonly [string, number])[] {
  if (before.context.work === after.context.work) return []
  const { work } = before.context
  return Object.entries(after.context.work).flatMap(([task, { pieces, term }]) =>
    pieces > (work[task]?.pieces ?? 0) ? [[task, term] as const] : [],
  )
}

const violationOf = (task: string, old: NodeId, owner: NodeId): Violation => ({
  why: `${old} worked on task ${task}, although ${owner} had taken it over.`,
  nodes: [old, owner],
  entries: [`T${task}`],
})

const has = ({ context }: NodeState<Node>, name: string): boolean =>
  context.lease?.loans.some(({ task }) => `T${task}` === name) ?? false

/** What a store with fencing tokens would refuse: work under an old loan after work under a newer one. */
const oneOwner: Invariant<Latest, Node> = {
  id: 'one-owner-per-task',
  title: 'A task has one owner at a time',
  start: () => ({}),
  step(h, { type }, before, after) {
    // A monitor that lost its disk reuses terms, so earlier terms no longer order the owners.
    if ((type === 'crash' || type === 'wipe') && before.context.disk !== after.context.disk)
      return { state: Object.fromEntries(Object.entries(h).map(([task, last]) => [task, { ...last, term: 0 }])) }
    const works = workedOn(before, after)
    if (works.length === 0) return { state: h }
    for (const [task, term] of works) {
      const last = h[task]
      if (!last || last.node === after.id) continue
      const isContinued = type === 'workTimeout' && before.context.work[task]?.term === term
      if (isContinued || term < last.term) return { state: h, violation: violationOf(task, after.id, last.node) }
    }
    const news = works.map(([task, term]) => [task, { node: after.id, term }] as const)
    return { state: { ...h, ...Object.fromEntries(news) } }
  },
  isResolved: ({ entries }, before, after) => entries?.some((task) => has(before, task) && !has(after, task)) ?? false,
}

export const invariants = [oneOwner]

// ---------------------------------------------------------------- membership

/** How each running member sees the membership now. */
type Views = Readonly<Record<NodeId, string>>

const seenBy = (state: NodeState<Node>): string | undefined =>
  state.up === 'up' && state.leaf.path === 'member' ? viewOf(state.context).join() : undefined

const views: Metric<Views, Node> = {
  id: 'views',
  title: 'Different views of who is there',
  unit: 'memberships',
  start: () => ({}),
  step(h, _event, _before, after) {
    const seen = seenBy(after)
    if (seen === h[after.id]) return h
    const { [after.id]: _, ...others } = h
    return seen === undefined ? others : { ...others, [after.id]: seen }
  },
  value: (h) => new Set(Object.values(h)).size,
}

/** The nodes that this step has made a node drop. */
function droppedIn(before: NodeState<Node>, after: NodeState<Node>): readonly NodeId[] {
  if (before.context.peers === after.context.peers) return []
  const { peers } = before.context
  return Object.entries(after.context.peers).flatMap(([id, { standing }]) =>
    standing === 'dropped' && peers[id] !== undefined && peers[id].standing !== 'dropped' ? [id] : [],
  )
}

/** Hayashibara's mistakes: suspicions that a late heartbeat contradicts. As there, an accrual detector is not judged until its window is full. */
const lateBeats: Metric<{ readonly beats: number; readonly late: number }, Node> = {
  id: 'lateBeatsPct',
  title: 'Heartbeats that came after their sender was suspected, %',
  unit: '%',
  start: () => ({ beats: 0, late: 0 }),
  step(h, { type, from = '' }, before, _after, config) {
    const peer = type === 'beat' ? before.context.peers[from] : undefined
    if (!peer || (config['detector'] === 'accrual' && !learntOf(peer, config as Config))) return h
    return { beats: h.beats + 1, late: h.late + (peer.standing === 'trusted' ? 0 : 1) }
  },
  value: ({ beats, late }) => (beats === 0 ? null : (100 * late) / beats),
}

const probeMessagesOf = (state: NodeState<Node>): number => state.context.probeMessages

const probeMsgs: Metric<number, Node> = {
  id: 'probeMsgs',
  title: 'Probe messages',
  unit: 'messages',
  start: () => 0,
  step: (count, _event, before, after) => count + Math.max(0, probeMessagesOf(after) - probeMessagesOf(before)),
  value: (count) => count,
}

// ---------------------------------------------------------------- work

/** Who is at work on each task: since a first piece of it, until it stops, sleeps or dies. */
type AtWork = Readonly<Record<string, readonly NodeId[]>>

function withStep(h: AtWork, before: NodeState<Node>, after: NodeState<Node>): AtWork {
  const { lease, work } = before.context
  if (after.up === before.up && after.context.lease === lease && after.context.work === work) return h
  const worked = new Set(workedOn(before, after).map(([task]) => task))
  const atWorkOn = (task: string): readonly NodeId[] => {
    const nodes = h[task] ?? []
    const was = nodes.includes(after.id)
    const is = worked.has(task) || (was && isLent(after, task))
    if (is === was) return nodes
    return is ? [...nodes, after.id] : nodes.filter((id) => id !== after.id)
  }
  const next = Object.fromEntries([...new Set([...Object.keys(h), ...worked])].map((task) => [task, atWorkOn(task)]))
  return Object.entries(next).every(([task, nodes]) => nodes === h[task]) ? h : next
}

const isLent = (state: NodeState<Node>, task: string): boolean =>
  state.up === 'up' && (state.context.lease?.loans ?? []).some((loan) => loan.task === task)

interface Owned {
  readonly now: AtWork
  readonly most: number
}

/** The most nodes that were ever at work on one task together. */
const ownersAtOnce: Metric<Owned, Node> = {
  id: 'ownersAtOnce',
  title: 'Nodes on one task at once, at most',
  unit: 'owners',
  start: () => ({ now: {}, most: 0 }),
  step(h, _event: StepInfo, before, after) {
    const now = withStep(h.now, before, after)
    if (now === h.now) return h
    return { now, most: Math.max(h.most, ...Object.values(now).map((nodes) => nodes.length)) }
  },
  value: ({ most }) => most,
}

interface Idle {
  readonly now: AtWork
  /** Since when nobody is at work on a task that somebody was at work on. */
  readonly since: Readonly<Record<string, Micros>>
  readonly longest: Micros
}

/** The longest time for which nobody was at work on a task. */
const ownerlessMs: Metric<Idle, Node> = {
  id: 'ownerlessMs',
  title: 'Longest time that a task was nobody’s',
  unit: 'ms',
  start: () => ({ now: {}, since: {}, longest: 0 }),
  step(h, { at }, before, after) {
    const now = withStep(h.now, before, after)
    if (now === h.now) return h
    const idle = Object.entries(now).flatMap(([task, nodes]) => (nodes.length === 0 ? [task] : []))
    const since = Object.fromEntries(idle.map((task) => [task, h.since[task] ?? at]))
    return { now, since, longest: longestOf(h, at) }
  },
  value: (h, at) => microsToMs(longestOf(h, at)),
}

/** Tasks that somebody was at work on, and nobody is now. */
const tasksUndone: Metric<Idle, Node> = {
  ...ownerlessMs,
  id: 'tasksUndone',
  title: 'Tasks that nobody does',
  unit: 'tasks',
  value: ({ since }) => Object.keys(since).length,
}

const longestOf = ({ since, longest }: Idle, at: Micros): Micros =>
  Math.max(longest, ...Object.values(since).map((from) => at - from))

export const measures = [
  views,
  falseSuspicionMetric('falseSuspicions', 'False suspicions', 'suspicions', droppedIn),
  crashDetectionTimeMetric('crashDetectedMs', 'Time until the crash was noticed', droppedIn),
  probeMsgs,
  ownersAtOnce,
  ownerlessMs,
  tasksUndone,
  lateBeats,
]
