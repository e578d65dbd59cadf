import { microsToMs } from '../../../core/engine/protocol.ts'
import type { Invariant, Metric, Micros, NodeId, NodeState, Value } from '../../../core/engine/protocol.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import type { Proposal, Server } from './definitions.ts'

/** What this step has made an acceptor accept. */
function acceptedIn(before: NodeState<Server>, after: NodeState<Server>): Proposal | null {
  const { accepted } = after.context.disk
  return accepted === before.context.disk.accepted ? null : accepted
}

interface Known {
  readonly members: number
  /** The acceptors of each proposal, by its number and value. A proposer that lost its disk can use one number for two values. */
  readonly by: Readonly<Record<string, readonly NodeId[]>>
  /** The first value that was chosen, or taken for it. */
  readonly chosen: { readonly value: Value; readonly why: string } | null
}

/**
 * "A value is chosen when a single proposal with that value has been accepted by a majority of the acceptors" (§2.2); and "a process never
 * learns that a value has been chosen unless it actually has been" (§2.1).
 */
const oneValue: Invariant<Known, Server> = {
  id: 'one-value',
  title: 'Only one value is ever chosen',
  start: (nodes) => ({ members: nodes.length, by: {}, chosen: null }),
  step(before, _event, was, after) {
    const accepted = acceptedIn(was, after)
    const proposal = JSON.stringify([accepted?.n, accepted?.value])
    const by = accepted ? [...new Set([...(before.by[proposal] ?? []), after.id])] : []
    const h = accepted ? { ...before, by: { ...before.by, [proposal]: by } } : before
    const learnt = after.context.chosen === was.context.chosen ? null : after.context.chosen
    const found =
      accepted && by.length === majorityOf(h.members)
        ? {
            value: accepted.value,
            why: `${by.join(' and ')} ${by.length === 1 ? 'has' : 'have'} accepted ${String(accepted.value)}`,
            nodes: by,
          }
        : learnt && {
            value: learnt.value,
            why: `${after.id} took ${String(learnt.value)} for chosen`,
            nodes: [after.id],
          }
    if (!found) return { state: h }
    const { value, why, nodes } = found
    if (!h.chosen) return { state: { ...h, chosen: { value, why } } }
    if (JSON.stringify(h.chosen.value) === JSON.stringify(value)) return { state: h }
    return { state: h, violation: { why: `${h.chosen.why}, and ${why}.`, nodes } }
  },
}

export const invariants = [oneValue]

interface Asking {
  readonly since: Micros | null
  readonly until: Micros | null
}

/** From the first request until a proposer knows what is chosen. */
const decidedAfterMs: Metric<Asking, Server> = {
  id: 'decidedAfterMs',
  title: 'Time until a proposer knew what is chosen',
  unit: 'ms',
  start: () => ({ since: null, until: null }),
  step(h, { at, type }, _before, after) {
    if (h.since === null) return type === 'request' ? { ...h, since: at } : h
    return h.until === null && after.context.chosen ? { ...h, until: at } : h
  },
  value: ({ since, until }) => (since === null || until === null ? null : microsToMs(until - since)),
  lowerBound: ({ since, until }, at) => (since !== null && until === null ? microsToMs(at - since) : null),
}

/** How often somebody has asked for promises. */
const attempts: Metric<number, Server> = {
  id: 'attempts',
  title: 'Times that promises were asked for',
  unit: 'attempts',
  start: () => 0,
  step: (sum, _event, { context: before }, { context: after }) =>
    after.proposal && after.proposal.n !== before.proposal?.n ? sum + 1 : sum,
  value: (sum) => sum,
}

interface Wishes {
  readonly asked: readonly Value[]
  readonly chosen: Value
}

/** 1 where what was asked for first is known to be chosen, 2 where it is the second, and so on. */
const chosenWish: Metric<Wishes, Server> = {
  id: 'chosenWish',
  title: 'Request whose value is chosen, counted from the first',
  unit: 'requests',
  start: () => ({ asked: [], chosen: null }),
  step(h, _event, { context: before }, { context: after }) {
    const { wish, chosen } = after
    const isNew = wish !== null && wish !== before.wish && !h.asked.includes(wish)
    if (!isNew && (chosen === null || h.chosen !== null)) return h
    return { asked: isNew ? [...h.asked, wish] : h.asked, chosen: h.chosen ?? chosen?.value ?? null }
  },
  value: ({ asked, chosen }) => (chosen === null ? null : asked.indexOf(chosen) + 1),
}

export const measures = [decidedAfterMs, attempts, chosenWish]
