import { msToMicros, microsToMs } from '../../../core/engine/protocol.ts'
import type { Invariant, Metric, Micros, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { electionSafetyInvariant } from '../../../core/protocol-kit/election-safety.ts'
import { isDrone } from './definitions.ts'
import type { Member } from './definitions.ts'

const isCommanding = ({ leaf }: NodeState<Member>): boolean => leaf.path === 'alive.commanding'

const oneControllerPerTerm = electionSafetyInvariant<Member>({
  id: 'one-controller-per-term',
  title: 'A term has at most one controller',
  getClaimedTerm: (_before, after) => (isCommanding(after) ? after.context.disk.term : undefined),
  verbPhrase: 'been in command in term',
  isResolved: (_violation, before, after) => isCommanding(before) && !isCommanding(after),
})

/** A timer is set in whole microseconds of a clock that may drift. */
const ROUNDING = msToMicros(1)

/** Since when those that slept are awake: asleep, a drone does not act, whatever it believes. */
const noOldOrders: Invariant<Readonly<Record<NodeId, Micros>>, Member> = {
  id: 'no-old-orders',
  title: 'No drone acted on an order that was too old',
  start: () => ({}),
  step(h, { type, at, mono }, before, after) {
    if (type === 'resume') return { state: { ...h, [after.id]: at } }
    const { acts, order } = before.context
    if (before.up !== 'up' || h[after.id] === at) return { state: h }
    if (!acts || order === null || mono <= order.until + ROUNDING) return { state: h }
    const ageMs = Math.round(microsToMs(mono - order.heardAt))
    return {
      state: h,
      violation: {
        why: `${after.id} acted on an order that was ${ageMs} ms old${mono === at ? '' : ' by its own clock'}.`,
        nodes: [after.id],
      },
    }
  },
}

/** The highest term in which each drone has obeyed. */
const noWayBack: Invariant<Readonly<Record<NodeId, number>>, Member> = {
  id: 'no-way-back',
  title: 'No drone goes back to an old controller',
  start: () => ({}),
  step(h, _event, before, after) {
    const { order } = after.context
    if (before.context.order === order) return { state: h }
    const highest = h[after.id] ?? 0
    if (order === null || order.term === highest) return { state: h }
    if (order.term > highest) return { state: { ...h, [after.id]: order.term } }
    const why = `${after.id} obeyed the controller of term ${order.term} after that of term ${highest}.`
    return { state: h, violation: { why, nodes: [after.id], entries: [`term ${order.term}`, `term ${highest}`] } }
  },
}

export const invariants = [noOldOrders, oneControllerPerTerm, noWayBack]

// ---------------------------------------------------------------- measures

const isHealthyDrone = ({ up, context }: NodeState<Member>): boolean => up === 'up' && isDrone(context)

/** Whose orders a drone acts on: a term has one controller. Null: on nobody’s, so it does not act. */
type Lead = number | 'its own' | null

function leadOf({ leaf, context }: NodeState<Member>): Lead {
  if (leaf.path === 'alive.carryingOn') return 'its own'
  return context.acts && context.order ? context.order.term : null
}

/** Whoever is down, or asleep, has none. */
const doesAct = (lead: Lead | undefined): boolean => lead !== null && lead !== undefined

interface Leads {
  readonly now: Readonly<Record<NodeId, Lead>>
  /** When a drone stopped last. */
  readonly stoppedAt: Micros | null
}

const leads = (
  id: string,
  title: string,
  unit: string,
  value: (now: readonly Lead[], h: Leads, at: Micros) => number | null,
): Metric<Leads, Member> => ({
  id,
  title,
  unit,
  start: (nodes) => ({
    now: Object.fromEntries(nodes.filter(isHealthyDrone).map((node) => [node.id, leadOf(node)])),
    stoppedAt: null,
  }),
  step(h, { at }, before, after) {
    if (before === after) return h
    const was = h.now[after.id]
    const is = isHealthyDrone(after) ? leadOf(after) : undefined
    if (is === was) return h
    const { [after.id]: _, ...others } = h.now
    return {
      now: is === undefined ? others : { ...others, [after.id]: is },
      stoppedAt: doesAct(was) && !doesAct(is) ? at : h.stoppedAt,
    }
  },
  value: (h, at) => value(Object.values(h.now), h, at),
})

const activeDrones = leads('activeDrones', 'Drones at work', 'drones', (now) => now.filter(doesAct).length)

const idleHealthyDrones = leads(
  'idleHealthyDrones',
  'Healthy drones with nothing to do',
  'drones',
  (now) => now.filter((lead) => lead === null).length,
)

/** Those that carry on without orders all do the same: what they were built to do. */
const ordersFollowedAtOnce = leads(
  'ordersFollowedAtOnce',
  'Controllers obeyed at once',
  'controllers',
  (now) => new Set(now.filter(doesAct)).size,
)

/** Until when some drone acted. */
const activeUntilMs = leads('activeUntilMs', 'Time until the last drone stopped', 'ms', (now, { stoppedAt }, at) =>
  now.some(doesAct) ? microsToMs(at) : stoppedAt === null ? null : microsToMs(stoppedAt),
)

interface Gaps {
  readonly heardAt: Readonly<Record<NodeId, Micros>>
  readonly longest: Micros
}

/** The longest time for which a healthy drone that had had an order got no new one. */
const longestGapMs: Metric<Gaps, Member> = {
  id: 'longestGapMs',
  title: 'Longest time that a healthy drone had no order',
  unit: 'ms',
  start: () => ({ heardAt: {}, longest: 0 }),
  step(h, { at }, before, after) {
    if (before === after) return h
    const last = h.heardAt[after.id]
    if (!isHealthyDrone(after)) {
      if (last === undefined) return h
      const { [after.id]: _, ...heardAt } = h.heardAt
      return { ...h, heardAt }
    }
    const { order } = after.context
    if (order === null || before.context.order === order) return h
    return { heardAt: { ...h.heardAt, [after.id]: at }, longest: Math.max(h.longest, at - (last ?? at)) }
  },
  value: ({ heardAt, longest }, at) =>
    Object.keys(heardAt).length === 0 && longest === 0
      ? null
      : microsToMs(Object.values(heardAt).reduce((most, last) => Math.max(most, at - last), longest)),
}

/** Times that a drone stood for controller. */
const candidacies: Metric<number, Member> = {
  id: 'candidacies',
  unit: 'times',
  start: () => 0,
  step: (h, { type }, _before, after) =>
    type === 'silenceTimeout' && after.leaf.path === 'alive.standing' ? h + 1 : h,
  value: (h) => h,
}

const SECOND: Micros = 1_000_000

interface Calm {
  readonly second: number
  readonly arrived: number
  /** In the busiest whole second. */
  readonly most: number
  readonly isOver: boolean
}

/** Messages between members that arrived in a second, until something happens for the first time. */
const msgsPerSecondCalm: Metric<Calm, Member> = {
  id: 'msgsPerSecondCalm',
  title: 'Messages a second while nothing is wrong',
  unit: 'messages',
  start: () => ({ second: 0, arrived: 0, most: 0, isOver: false }),
  step(h, { at, type, message }, _before, after) {
    if (h.isOver) return h
    const second = Math.floor(at / SECOND)
    const now = second === h.second ? h : { ...h, second, arrived: 0, most: Math.max(h.most, h.arrived) }
    if (after.up !== 'up' || type === 'expiryTimeout' || after.leaf.path === 'alive.standing')
      return { ...now, isOver: true }
    return message && message.type !== 'request' ? { ...now, arrived: now.arrived + 1 } : now
  },
  value: ({ most }) => (most === 0 ? null : most),
}

export const measures = [
  activeDrones,
  idleHealthyDrones,
  activeUntilMs,
  longestGapMs,
  ordersFollowedAtOnce,
  msgsPerSecondCalm,
  candidacies,
]
