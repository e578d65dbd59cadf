import type { Invariant, Metric, NodeId, NodeState, Value } from '../../../core/engine/protocol.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { CrdtMessage, Replica } from './definitions.ts'
import { countOf, entriesOf } from './types/counter.ts'
import { allSets, shownOf, sizeOf, tombstonesOf } from './types/state.ts'
import type { State } from './types/state.ts'

/** Steps counted, adds, and removals, which do not take the place of the adds. */
const knownIn = memoizeWeak((state: State): readonly string[] => [
  ...Object.values(state.counters).flatMap(({ plus, minus }) =>
    [plus, minus].flatMap((tallies) =>
      Object.entries(tallies).flatMap(([entry, { ops }]) => ops.map(({ op }) => `${op} in ${entry}`)),
    ),
  ),
  ...allSets(state).flatMap(({ adds, removed }) => [
    // A replica that lost its disk can reuse a dot, so the operation is part of the name.
    ...Object.entries({ ...adds, ...removed }).map(([dot, { op }]) => `${op} as ${dot}`),
    ...Object.keys(removed).map((dot) => `removal of ${dot}`),
  ]),
])

/** States only grow (Shapiro et al. 2011, §2.3). */
const nothingForgotten: Invariant<null, Replica> = {
  id: 'nothing-is-forgotten',
  title: 'A replica never forgets a change',
  start: () => null,
  step(h, { type }, before, after) {
    const [was, is] = [before.context.disk.state, after.context.disk.state]
    // The gossip timer only drops expired tombstones, with the adds that they removed. That is intended.
    if (was === is || type === 'wipe' || type === 'gossipTimeout') return { state: h }
    const left = new Set(knownIn(is))
    const forgotten = knownIn(was).filter((op) => !left.has(op))
    if (forgotten.length === 0) return { state: h }
    const changes = forgotten.length === 1 ? 'a change' : `${forgotten.length} changes`
    const why = `${after.id} has forgotten ${changes} that it knew of.`
    return { state: h, violation: { why, nodes: [after.id], entries: forgotten } }
  },
}

/** What each replica knows, and what it shows. */
type Known = Readonly<Record<NodeId, { readonly heard: string; readonly shown: string }>>

/** Strong eventual consistency: who has heard of the same shows the same (Shapiro et al. 2011, Definition 2.4). */
const sameEffectsSameState: Invariant<Known, Replica> = {
  id: 'same-effects-same-state',
  title: 'Replicas that know of the same changes show the same',
  start: () => ({}),
  step(h, _event, before, after) {
    const { state } = after.context.disk
    if (state === before.context.disk.state) return { state: h }
    const writes = Object.values(state.registers).map(({ op }) => op)
    const own = {
      heard: [...new Set([...knownIn(state), ...writes])].toSorted().join(),
      // A key whose tombstones have expired shows the same as a key that was never written.
      shown: JSON.stringify(shownOf(state).filter(([, value]) => !isEmpty(value))),
    }
    const known = { ...h, [after.id]: own }
    const other = Object.entries(h).find(([id, each]) => id !== after.id && disagree(each, own))
    if (!other) return { state: known }
    const [id, { shown }] = other
    const why = `${id} and ${after.id} knew of the same changes, but ${id} showed ${shown} and ${after.id} ${own.shown}.`
    return { state: known, violation: { why, nodes: [id, after.id] } }
  },
  isResolved: ({ nodes: [one = '', other = ''] }, _before, _after, h) => !disagree(h[one], h[other]),
}

const isEmpty = (value: Value): boolean => value === null || (Array.isArray(value) && value.length === 0)

const disagree = (one?: Known[NodeId], other?: Known[NodeId]): boolean =>
  one?.heard === other?.heard && one?.shown !== other?.shown

export const invariants = [nothingForgotten, sameEffectsSameState]

// ---------------------------------------------------------------- measures

/** What each running replica shows of something, and over all of them the least or the most. */
type Shown = Readonly<Record<NodeId, readonly number[]>>

function overReplicas(
  id: string,
  title: string,
  unit: string,
  read: (state: State) => readonly number[],
  pick: (...numbers: number[]) => number,
): Metric<Shown, Replica> {
  const readOf = ({ up, context }: NodeState<Replica>): readonly number[] =>
    up === 'down' ? [] : read(context.disk.state)
  return {
    id,
    title,
    unit,
    start: (nodes) => Object.fromEntries(nodes.map((node) => [node.id, readOf(node)])),
    step(h, _event, before, after) {
      const isSame = before.up === after.up && before.context.disk.state === after.context.disk.state
      return isSame ? h : { ...h, [after.id]: readOf(after) }
    },
    value(h) {
      const numbers = Object.values(h).flat()
      return numbers.length === 0 ? null : pick(...numbers)
    },
  }
}

const counts = ({ counters }: State): readonly number[] => Object.values(counters).map(countOf)
const entries = ({ counters }: State): readonly number[] => Object.values(counters).map(entriesOf)

/** How long the messages were by which replicas told each other what they know. */
const gossipEntries: Metric<number, Replica> = {
  id: 'gossipEntries',
  title: 'Entries told in gossip',
  unit: 'entries',
  start: () => 0,
  step(h, { message }) {
    const heard = message as CrdtMessage | ClientMessage | undefined
    return heard?.type === 'gossip' ? h + sizeOf(heard.state) : h
  },
  value: (h) => h,
}

export const measures = [
  overReplicas('leastCount', 'Lowest count on a replica', 'counted', counts, Math.min),
  overReplicas('mostCount', 'Highest count on a replica', 'counted', counts, Math.max),
  overReplicas('entriesPerCounter', 'Entries of one counter', 'entries', entries, Math.max),
  overReplicas('tombstones', 'Tombstones', 'tombstones', (state) => [tombstonesOf(state)], Math.max),
  gossipEntries,
]
