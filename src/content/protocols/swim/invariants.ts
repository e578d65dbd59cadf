import { microsToMs } from '../../../core/engine/protocol.ts'
import type { Invariant, Metric, Micros, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { crashDetectionTimeMetric, falseSuspicionMetric } from '../../../core/protocol-kit/metrics.ts'
import { livingOf } from './definitions.ts'
import type { Member } from './definitions.ts'

/** Whom this step has made a member take for dead. */
function buriedIn(before: NodeState<Member>, after: NodeState<Member>): readonly NodeId[] {
  if (before.context.known === after.context.known) return []
  const { known } = before.context
  return Object.entries(after.context.known).flatMap(([id, { is }]) =>
    is === 'dead' && known[id] !== undefined && known[id].is !== 'dead' ? [id] : [],
  )
}

/** Remembers who is down: of them it is true, though they had no time. */
const heardFirst: Invariant<readonly NodeId[], Member> = {
  id: 'heard-before-buried',
  title: 'Nobody is declared dead without time to object',
  start: () => [],
  step(was, { type }, before, after) {
    const others = was.filter((id) => id !== after.id)
    const h = before.up === after.up ? was : after.up === 'down' ? [...others, after.id] : others
    // What others have declared is only passed on.
    if (!type.endsWith('Timeout')) return { state: h }
    const unheard = buriedIn(before, after).find((id) => before.context.known[id]?.is !== 'suspect')
    if (unheard === undefined) return { state: h }
    const why = `${after.id} declared ${unheard} dead at once, and ${unheard} could not object.`
    return { state: h, violation: { why, nodes: [after.id, ...(h.includes(unheard) ? [] : [unheard])] } }
  },
  isResolved: ({ nodes: [who, whom = ''] }, _before, after) =>
    after.id === who ? after.context.known[whom]?.is !== 'dead' : after.up === 'down',
}

export const invariants = [heardFirst]

// ---------------------------------------------------------------- §5 what the paper measures

/** §5.1. By members' periods, so one that is down or has not joined yet does not count. */
const load: Metric<{ readonly messages: number; readonly periods: number }, Member> = {
  id: 'messagesPerPeriod',
  title: 'Messages that a member gets in a period',
  unit: 'messages',
  start: () => ({ messages: 0, periods: 0 }),
  step(h, { type }) {
    if (type === 'periodTimeout') return { ...h, periods: h.periods + 1 }
    return type === 'ping' || type === 'pingReq' || type === 'ack' ? { ...h, messages: h.messages + 1 } : h
  },
  value: ({ messages, periods }) => (periods === 0 ? null : messages / periods),
}

interface Crash {
  readonly node: NodeId
  readonly at: Micros
  readonly detectedAfter: Micros | null
}

/** Whose probe this step has ended without an answer. */
const missedIn = (type: string, { context }: NodeState<Member>): NodeId | null =>
  type === 'periodTimeout' ? context.target : null

/** §5.2, of the last crash: until the first member ends a period without an answer from it. */
const firstDetection: Metric<Crash | null, Member> = {
  id: 'crashDetectedMs',
  title: 'Time until the first member noticed the crash',
  unit: 'ms',
  start: () => null,
  step(h, { at, node, type }, before) {
    if (type === 'crash') return { node, at, detectedAfter: null }
    if (h?.detectedAfter !== null) return h
    // It came back before anybody had noticed.
    if (type === 'restart' && node === h.node) return null
    return missedIn(type, before) === h.node ? { ...h, detectedAfter: at - h.at } : h
  },
  value: (h) => (h === null || h.detectedAfter === null ? null : microsToMs(h.detectedAfter)),
  lowerBound: (h, at) => (h?.detectedAfter === null ? microsToMs(at - h.at) : null),
}

interface Probes {
  readonly down: readonly NodeId[]
  readonly ended: number
  readonly missed: number
}

/** §3.1: a false positive of the failure detector, before suspicion has its say. */
const falsePositives: Metric<Probes, Member> = {
  id: 'probesMissedPct',
  title: 'Probes of living members that got no answer, %',
  unit: '%',
  start: () => ({ down: [], ended: 0, missed: 0 }),
  step(h, { type }, before, after) {
    if (before.up !== after.up) {
      const others = h.down.filter((id) => id !== after.id)
      return { ...h, down: after.up === 'down' ? [...others, after.id] : others }
    }
    const { target } = before.context
    if (target === null || h.down.includes(target)) return h
    if (missedIn(type, before) !== null) return { ...h, ended: h.ended + 1, missed: h.missed + 1 }
    return after.context.target === null ? { ...h, ended: h.ended + 1 } : h
  },
  value: ({ ended, missed }) => (ended === 0 ? null : (100 * missed) / ended),
}

/** §5.3: the size of the group, as its running members see it. */
const groupSize: Metric<Readonly<Record<NodeId, number>>, Member> = {
  id: 'groupSize',
  title: 'Members that a member counts, on average',
  unit: 'members',
  start: (nodes) => Object.fromEntries(nodes.map(({ id }) => [id, nodes.length])),
  step(h, _event, before, after) {
    if (before.up === after.up && before.context.known === after.context.known) return h
    const { [after.id]: _, ...others } = h
    return after.up === 'down' ? others : { ...others, [after.id]: livingOf(after.context).length + 1 }
  },
  value(h) {
    const counts = Object.values(h)
    return counts.length === 0 ? null : counts.reduce((sum, each) => sum + each, 0) / counts.length
  },
}

export const measures = [
  falseSuspicionMetric('buriedAlive', 'Times that a living node was taken for dead', 'times', buriedIn),
  crashDetectionTimeMetric('crashKnownMs', 'Time until all knew of the crash', buriedIn),
  firstDetection,
  load,
  falsePositives,
  groupSize,
]
