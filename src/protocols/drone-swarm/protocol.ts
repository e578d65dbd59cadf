import {
  counterMetric,
  DEFAULT_TOLERATED_FAULTS,
  defineProtocol,
  electionSafetyInvariant,
  majorityOf,
  microsToMs,
  msToMicros,
  omit,
  type Invariant,
  type Metric,
  type Micros,
  type NodeId,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
} from '#kit'
import { isDrone, machine, spec, type State } from './member.ts'

// Invariants

const isController = ({ leaf }: NodeState<State>): boolean => leaf.path === 'controller'

const oneControllerPerTerm = electionSafetyInvariant<State>({
  id: 'one-controller-per-term',
  title: 'Election Safety: at most one controller per term',
  getClaimedTerm: (_before, after) => (isController(after) ? after.context.disk.term : undefined),
  verbPhrase: 'been the controller in term',
  isResolved: (_violation, before, after) => isController(before) && !isController(after),
})

/** How late a drone may notice that its order expired. Allows for timer rounding on a drifting clock. */
const ROUNDING_TOLERANCE = msToMicros(1)

/** Checks that no drone acts on an expired order. A paused drone does not count as acting. */
const noExpiredOrders: Invariant<Readonly<Record<NodeId, Micros>>, State> = {
  id: 'no-old-orders',
  title: 'Lease expiry: drones never follow expired orders',
  describeExceptions: () =>
    `by each drone’s own clock and allowing ${microsToMs(ROUNDING_TOLERANCE)} ms for timer rounding`,
  start: () => ({}),
  step(state, { type, at, mono }, before, after) {
    if (type === 'resume') return { state: { ...state, [after.id]: at } }
    const { isActing, order } = before.context
    if (before.up !== 'up' || state[after.id] === at) return { state }
    if (!isActing || order === null || mono <= order.expiresAt + ROUNDING_TOLERANCE) return { state }
    const ageMs = Math.round(microsToMs(mono - order.receivedAt))
    const why = `${after.id} acted on an order that was ${ageMs} ms old${mono === at ? '' : ' by its own clock'}.`
    const halves = [{ node: after.id, text: 'obeyed an expired order' }]
    return { state, violation: { why, nodes: [after.id], halves } }
  },
}

/** Checks that no drone obeys an order from an older term after one from a newer term. */
const obeyedTermsIncrease: Invariant<Readonly<Record<NodeId, number>>, State> = {
  id: 'no-way-back',
  title: 'Monotonic terms: drones never obey a controller from an earlier term',
  start: () => ({}),
  step(state, _event, before, after) {
    const { order } = after.context
    if (before.context.order === order) return { state }
    const highest = state[after.id] ?? 0
    if (order === null || order.term === highest) return { state }
    if (order.term > highest) return { state: { ...state, [after.id]: order.term } }
    const why = `${after.id} followed an order from term ${order.term} after an order from term ${highest}.`
    const halves = [{ node: after.id, text: `obeyed old term ${order.term}`, detail: `after term ${highest}` }]
    return { state, violation: { why, nodes: [after.id], entries: [`term ${order.term}`, `term ${highest}`], halves } }
  },
}

const invariants = [noExpiredOrders, oneControllerPerTerm, obeyedTermsIncrease]

// Metrics

const isHealthyDrone = ({ up, context }: NodeState<State>): boolean => up === 'up' && isDrone(context)

/** The term of the controller that a drone obeys, `'autonomous'` if it acts autonomously, or `null` if it is idle. */
type OrderSource = number | 'autonomous' | null

function getOrderSource({ leaf, context }: NodeState<State>): OrderSource {
  if (leaf.path === 'autonomous') return 'autonomous'
  return context.isActing && context.order ? context.order.term : null
}

/** Returns true if a drone is acting, rather than idle (`null`) or crashed or paused (`undefined`). */
const isActive = (source: OrderSource | undefined): boolean => source !== null && source !== undefined

interface Activity {
  readonly sources: Readonly<Record<NodeId, OrderSource>>
  /** The last time that any drone stopped acting. */
  readonly stoppedAt: Micros | null
}

const createActivityMetric = (
  id: string,
  title: string,
  unit: string,
  value: (sources: readonly OrderSource[], state: Activity, at: Micros) => number | null,
): Metric<Activity, State> => ({
  id,
  title,
  unit,
  start: (nodes) => ({
    sources: Object.fromEntries(nodes.filter(isHealthyDrone).map((node) => [node.id, getOrderSource(node)])),
    stoppedAt: null,
  }),
  step(state, { at }, before, after) {
    if (before === after) return state
    const previous = state.sources[after.id]
    const current = isHealthyDrone(after) ? getOrderSource(after) : undefined
    if (current === previous) return state
    const { [after.id]: _, ...others } = state.sources
    return {
      sources: current === undefined ? others : { ...others, [after.id]: current },
      stoppedAt: isActive(previous) && !isActive(current) ? at : state.stoppedAt,
    }
  },
  value: (state, at) => value(Object.values(state.sources), state, at),
})

const activeDrones = createActivityMetric(
  'activeDrones',
  'Active drones',
  'drones',
  (sources) => sources.filter(isActive).length,
)

const idleHealthyDrones = createActivityMetric(
  'idleHealthyDrones',
  'Idle healthy drones',
  'drones',
  (sources) => sources.filter((source) => source === null).length,
)

/** The number of controllers that drones obey at once. All autonomous drones together count as one. */
const ordersFollowedAtOnce = createActivityMetric(
  'ordersFollowedAtOnce',
  'Controllers followed at the same time',
  'controllers',
  (sources) => new Set(sources.filter(isActive)).size,
)

const activeUntilMs = createActivityMetric(
  'activeUntilMs',
  'Time until the last drone stopped',
  'ms',
  (sources, { stoppedAt }, at) =>
    sources.some(isActive) ? microsToMs(at) : stoppedAt === null ? null : microsToMs(stoppedAt),
)

interface Gaps {
  readonly lastOrderAt: Readonly<Record<NodeId, Micros>>
  readonly longest: Micros
}

/** The longest time that a healthy drone went without a new order, after its first. */
const longestGapMs: Metric<Gaps, State> = {
  id: 'longestGapMs',
  title: 'Longest time a healthy drone waits between orders',
  unit: 'ms',
  start: () => ({ lastOrderAt: {}, longest: 0 }),
  step(state, { at }, before, after) {
    if (before === after) return state
    const last = state.lastOrderAt[after.id]
    if (!isHealthyDrone(after))
      return last === undefined ? state : { ...state, lastOrderAt: omit(state.lastOrderAt, after.id) }
    const { order } = after.context
    if (order === null || before.context.order === order) return state
    return {
      lastOrderAt: { ...state.lastOrderAt, [after.id]: at },
      longest: Math.max(state.longest, at - (last ?? at)),
    }
  },
  value: ({ lastOrderAt, longest }, at) =>
    Object.keys(lastOrderAt).length === 0 && longest === 0
      ? null
      : microsToMs(Object.values(lastOrderAt).reduce((max, last) => Math.max(max, at - last), longest)),
}

const candidacies = counterMetric<State>({
  id: 'candidacies',
  unit: 'times',
  step: (state, { type }, _before, after) =>
    type === 'silenceTimeout' && after.leaf.path === 'candidate' ? state + 1 : state,
})

const SECOND: Micros = 1_000_000

interface MessageRate {
  readonly second: number
  readonly count: number
  /** The highest number of messages in any complete second so far. */
  readonly peak: number
  readonly isOver: boolean
}

/** The peak number of messages delivered between members per second, before the first fault, expiry or election. */
const faultFreeMessageRate: Metric<MessageRate, State> = {
  id: 'msgsPerSecondCalm',
  title: 'Messages per second in normal operation',
  unit: 'messages',
  start: () => ({ second: 0, count: 0, peak: 0, isOver: false }),
  step(state, { at, type, message }, _before, after) {
    if (state.isOver) return state
    const second = Math.floor(at / SECOND)
    const current =
      second === state.second ? state : { ...state, second, count: 0, peak: Math.max(state.peak, state.count) }
    if (after.up !== 'up' || type === 'expiryTimeout' || after.leaf.path === 'candidate')
      return { ...current, isOver: true }
    return message && message.type !== 'request' ? { ...current, count: current.count + 1 } : current
  },
  value: ({ peak }) => (peak === 0 ? null : peak),
}

const metrics = [
  activeDrones,
  idleHealthyDrones,
  activeUntilMs,
  longestGapMs,
  ordersFollowedAtOnce,
  faultFreeMessageRate,
  candidacies,
]

// View

function view({ context: member, leaf }: NodeState<State>): NodeRoleDisplay {
  const { term } = member.disk
  switch (leaf.path) {
    case 'controller':
      return { kind: 'leader', epoch: term, label: `LEADER T${term}` }
    case 'candidate': {
      const votes = `${member.supporters.length}/${majorityOf(member.members.length)}`
      return { kind: 'candidate', epoch: term, label: getStatusLabel(member), badge: votes }
    }
    case 'autonomous':
      return { kind: 'follower', label: 'AUTONOMOUS' }
    default:
      return { kind: 'follower', label: getStatusLabel(member), ...getOrderBadge(member) }
  }
}

/** Shows a countdown until an active drone's order expires. */
const visuals = ({ context }: NodeState<State>): readonly ProtocolVisual[] =>
  isDrone(context) && context.isActing ? [{ is: 'countdown', key: 'order', timer: 'expiry', text: 'order' }] : []

function getStatusLabel(member: State): string {
  if (!isDrone(member)) return 'STANDBY'
  if (member.isActing) return 'ACTIVE'
  return member.order === null ? 'READY' : 'IDLE'
}

/** Returns a badge with the number of a drone's current order, such as `#3`, or `?` if the order has expired. */
function getOrderBadge(member: State): Pick<NodeRoleDisplay, 'badge'> {
  const { order, isActing } = member
  if (order === null || !isDrone(member)) return {}
  return { badge: isActing ? `#${order.round}` : '?' }
}

/**
 * A controller and drones that act on its orders. An order is a lease (Gray & Cheriton, SOSP 1989): it expires, so a
 * drone that gets no more orders stops. Optionally, the drones then elect a new controller among themselves.
 */
export const protocol = defineProtocol(spec, machine, {
  id: 'swarm',
  version: 3,
  title: 'Drone swarm with leases',
  noteTraits: { silence: ['stops', 'resigns', 'carriesOn', 'stands'] },
  idLabels: {
    guards: {
      doOrdersExpire: 'orders expire',
      hasOrder: 'has an order',
      isWinningVote: 'has majority',
      isCheckQuorumOn: 'CheckQuorum enabled',
    },
    timers: { majority: 'quorum check', expiry: 'order expiry', silence: 'election' },
  },
  leaderTitle: 'controller',
  role: 'member',
  operations: [{ op: 'ask', label: 'Get drone status', by: 'client', takes: [], changes: false }],
  // A slow node would notice too late that its order has expired.
  tolerates: DEFAULT_TOLERATED_FAULTS.filter((kind) => kind !== 'slow'),
  disclaimers: ({ orderEveryMs, electionTimeoutMs: [shortest] }) => ({
    'somebody-leads': orderEveryMs >= shortest && 'if the election timeout can expire between two orders',
  }),
  invariants,
  optionalChecks: [{ check: 'somebody-leads' }],
  metrics,
  configWarnings: ({ withoutOrders, orderEveryMs, electionTimeoutMs: [shortest] }) =>
    withoutOrders !== 'elect' || orderEveryMs < shortest
      ? []
      : [
          `Orders are sent every ${orderEveryMs} ms, but the election timeout can expire after ${shortest} ms, so a drone may replace a healthy controller.`,
        ],
  view,
  isHarmedBySlowClock: (server) => view(server).kind === 'leader',
  visuals,
})
