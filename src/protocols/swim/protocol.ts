import {
  createRowVisual,
  defineProtocol,
  falseSuspicionMetric,
  indexOfMember,
  microsToMs,
  sum,
  type CollectionItem,
  type Invariant,
  type Metric,
  type Micros,
  type NodeId,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
} from '#kit'
import { countLiveMembers, getDeadPeers, getEntry, listChangedEntries, machine, spec, type State } from './member.ts'
import { membership } from './membership.ts'

function getNewlyDead(before: NodeState<State>, after: NodeState<State>): readonly NodeId[] {
  if (before.context.changedEntries === after.context.changedEntries) return []
  return getDeadPeers(after.context.changedEntries).filter(
    (id) => (getEntry(before.context, id)?.is ?? 'dead') !== 'dead',
  )
}

const changesListOrUp = (_event: unknown, before: NodeState<State>, after: NodeState<State>): boolean =>
  before.up !== after.up || before.context.changedEntries !== after.context.changedEntries

/** Checks that a member is always suspected before it is declared dead, so that it can refute the claim. */
const suspectedBeforeDead: Invariant<readonly NodeId[], State> = {
  id: 'heard-before-buried',
  title: 'A member is always suspected before it is declared dead',
  start: () => [],
  step(down, { type }, before, after) {
    const others = down.filter((id) => id !== after.id)
    const state = before.up === after.up ? down : after.up === 'down' ? [...others, after.id] : others
    // Check only a member's own declarations. Deaths learned from gossip are merely forwarded.
    if (!type.endsWith('Timeout') && type !== 'op') return { state }
    const unsuspected = getNewlyDead(before, after).find((id) => getEntry(before.context, id)?.is !== 'suspect')
    if (unsuspected === undefined) return { state }
    const why = `${after.id} declared ${unsuspected} dead without suspecting it first, so ${unsuspected} had no chance to refute the claim.`
    const alive = state.includes(unsuspected) ? [] : [unsuspected]
    const halves = [
      { node: after.id, text: `declared ${unsuspected} dead`, detail: 'without suspicion' },
      ...alive.map((node) => ({ node, text: 'was alive' })),
    ]
    return { state, violation: { why, nodes: [after.id, ...alive], halves } }
  },
  isResolved: ({ nodes: [accuser, accused = ''] }, _before, after) =>
    after.id === accuser ? getEntry(after.context, accused)?.is !== 'dead' : after.up === 'down',
}

// The metrics of the paper's evaluation (§5)

/** The mean number of messages per running member and protocol period (§5.1). */
const load: Metric<{ readonly messages: number; readonly periods: number }, State> = {
  id: 'messagesPerPeriod',
  title: 'Message load per member per period',
  unit: 'messages',
  start: () => ({ messages: 0, periods: 0 }),
  step(state, { type }) {
    if (type === 'periodTimeout') return { ...state, periods: state.periods + 1 }
    return type === 'ping' || type === 'pingReq' || type === 'ack' ? { ...state, messages: state.messages + 1 } : state
  },
  value: ({ messages, periods }) => (periods === 0 ? null : messages / periods),
}

interface Crash {
  readonly node: NodeId
  readonly at: Micros
  readonly detectedAfter: Micros | null
}

/** Returns the probe target if this step ends a protocol period without an ack from it. */
const getUnackedTarget = (type: string, { context }: NodeState<State>): NodeId | null =>
  type === 'periodTimeout' ? context.target : null

/** The time from the latest crash until some member's probe of the crashed node fails (§5.2). */
const firstDetection: Metric<Crash | null, State> = {
  id: 'crashDetectedMs',
  title: 'Time to first detection of the crash',
  unit: 'ms',
  start: () => null,
  step(state, { at, node, type }, before) {
    if (type === 'crash') return { node, at, detectedAfter: null }
    if (state?.detectedAfter !== null) return state
    // The node restarted before any member detected the crash.
    if (type === 'restart' && node === state.node) return null
    return getUnackedTarget(type, before) === state.node ? { ...state, detectedAfter: at - state.at } : state
  },
  value: (state) => (state === null || state.detectedAfter === null ? null : microsToMs(state.detectedAfter)),
  lowerBound: (state, at) => (state?.detectedAfter === null ? microsToMs(at - state.at) : null),
}

/** A value for each member that is not down. Arrays are much faster to copy than a record with many keys. */
interface PerMember<T> {
  readonly ids: readonly NodeId[]
  readonly values: readonly (T | undefined)[]
}

const mapMembers = <T>(nodes: readonly NodeState<State>[], valueOf: (context: State) => T): PerMember<T> => ({
  ids: nodes.map(({ id }) => id),
  values: nodes.map(({ context }) => valueOf(context)),
})

function withMemberValue<T>({ ids, values }: PerMember<T>, { id, up }: NodeState, value: T): PerMember<T> {
  const index = indexOfMember(ids, id)
  const current = up === 'down' ? undefined : value
  return index < 0 ? { ids: [...ids, id], values: [...values, current] } : { ids, values: values.with(index, current) }
}

interface Dissemination {
  readonly crash: Crash | null
  readonly lists: PerMember<State>
}

/** The time from the latest crash until all other members list the node as dead. Members that are cut off never do. */
const fullDissemination: Metric<Dissemination, State> = {
  id: 'crashKnownMs',
  title: 'Time until all members know of the crash',
  unit: 'ms',
  start: (nodes) => ({
    crash: null,
    lists: mapMembers(nodes, (context) => context),
  }),
  step(state, event, before, after) {
    if (!changesListOrUp(event, before, after)) return state
    const { at, node, type } = event
    const lists = withMemberValue(state.lists, after, after.context)
    const crash = type === 'crash' ? { node, at, detectedAfter: null } : state.crash
    if (crash?.detectedAfter !== null) return { crash, lists }
    if (type === 'restart' && node === crash.node) return { crash: null, lists }
    const statusIn = (list?: State) => list && getEntry(list, crash.node)?.is
    const isKnown =
      lists.values.every((list) => (statusIn(list) ?? 'dead') === 'dead') && lists.values.some((list) => statusIn(list))
    return { crash: isKnown ? { ...crash, detectedAfter: at - crash.at } : crash, lists }
  },
  value: ({ crash }, at) => firstDetection.value(crash, at),
  lowerBound: ({ crash }, at) => firstDetection.lowerBound?.(crash, at) ?? null,
}

interface Probes {
  readonly down: readonly NodeId[]
  readonly total: number
  readonly missed: number
}

/** The false positive rate of the failure detector, before the suspicion mechanism applies (§3.1). */
const falsePositives: Metric<Probes, State> = {
  id: 'probesMissedPct',
  title: 'Failed probes of live members (%)',
  unit: '%',
  start: () => ({ down: [], total: 0, missed: 0 }),
  step(state, { type }, before, after) {
    if (before.up !== after.up) {
      const others = state.down.filter((id) => id !== after.id)
      return { ...state, down: after.up === 'down' ? [...others, after.id] : others }
    }
    const { target } = before.context
    if (target === null || state.down.includes(target)) return state
    if (getUnackedTarget(type, before) !== null) return { ...state, total: state.total + 1, missed: state.missed + 1 }
    return after.context.target === null ? { ...state, total: state.total + 1 } : state
  },
  value: ({ total, missed }) => (total === 0 ? null : (100 * missed) / total),
}

/** The mean group size as seen by the running members (§5.3). */
const groupSize: Metric<PerMember<number>, State> = {
  id: 'groupSize',
  title: 'Average membership list size',
  unit: 'members',
  start: (nodes) => mapMembers(nodes, () => nodes.length),
  step: (state, event, before, after) =>
    changesListOrUp(event, before, after) ? withMemberValue(state, after, countLiveMembers(after.context)) : state,
  value({ values }) {
    const counts = values.filter((count) => count !== undefined)
    return counts.length === 0 ? null : sum(counts) / counts.length
  },
}

const metrics = [
  falseSuspicionMetric('buriedAlive', 'False positives (live members declared dead)', 'times', getNewlyDead),
  fullDissemination,
  firstDetection,
  load,
  falsePositives,
  groupSize,
]

const view = ({ context }: NodeState<State>): NodeRoleDisplay => ({
  kind: 'other',
  label: `members: ${countLiveMembers(context)}`,
  ...(context.incarnation > 0 && { detail: `inc ${context.incarnation}` }),
  timer: 'period',
})

function visuals({ context: { changedEntries } }: NodeState<State>): readonly ProtocolVisual[] {
  const items = Object.entries(changedEntries).flatMap(([id, { is }]): CollectionItem[] => {
    if (is === 'alive') return []
    const claim = is === 'suspect' ? `suspects that ${id} has failed` : `has marked ${id} as dead`
    return [{ at: id, text: id, state: is === 'suspect' ? 'uncertain' : 'out', description: `This node ${claim}.` }]
  })
  return [createRowVisual('dead', 'Suspected or dead', items)]
}

/** Das, Gupta & Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol", 2002. */
export const protocol = defineProtocol(spec, machine, {
  id: 'swim',
  version: 1,
  title: 'SWIM gossip membership',
  noteTraits: { silence: ['asksOthers', 'suspects', 'buries', 'gaveUp'] },
  idLabels: { timers: { period: 'protocol period' }, states: { asking: 'probing indirectly' } },
  admitsServers: 'all',
  membership,
  operations: [
    { op: 'list', label: 'Count members', by: 'client', takes: [], changes: false, template: 'count the members' },
    { op: 'suspect', label: 'Suspect a member', by: 'operator', takes: [], template: 'suspect a random neighbor' },
  ],
  invariants: [suspectedBeforeDead],
  metrics,
  estimateStepCost: ({ context }: NodeState<State>) => 1 + listChangedEntries(context.changedEntries).length / 16,
  usesLink: () => false,
  view,
  visuals,
  replicates: false,
})
