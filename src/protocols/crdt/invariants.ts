import {
  counterMetric,
  memoizeWeak,
  omit,
  type ClientServerMessage,
  type Invariant,
  type Metric,
  type NodeId,
  type NodeState,
  type Value,
} from '#kit'
import {
  countEntries,
  countPnCounterEntries,
  countTombstones,
  getAllOrSets,
  pnCounterValue,
  readValues,
  type Payload,
} from './data-types.ts'
import type { Message, State } from './replica.ts'

/** Returns an id for each counter update, set addition and set removal that a replica has applied. */
const getUpdateIds = memoizeWeak((state: Payload): readonly string[] => [
  ...Object.values(state.counters).flatMap(({ plus, minus }) =>
    [plus, minus].flatMap((side) =>
      Object.entries(side).flatMap(([entry, { ops }]) => ops.map(({ op }) => `${op} in ${entry}`)),
    ),
  ),
  ...getAllOrSets(state).flatMap(({ adds, removed }) => [
    // A replica that lost its disk can reuse a dot, so the id includes the operation.
    ...Object.entries({ ...adds, ...removed }).map(([dot, { op }]) => `${op} as ${dot}`),
    ...Object.keys(removed).map((dot) => `removal of ${dot}`),
  ]),
])

/** The invariant that a replica's state grows monotonically (Shapiro et al. 2011, §2.3). */
const monotonicState: Invariant<null, State> = {
  id: 'nothing-is-forgotten',
  title: 'Monotonic state: a replica never loses an update',
  start: () => null,
  step(state, { type }, before, after) {
    const oldState = before.context.disk.state
    const newState = after.context.disk.state
    // The gossip timer only drops expired tombstones, with the adds that they removed. That is intended.
    if (oldState === newState || type === 'wipe' || type === 'gossipTimeout') return { state }
    const remaining = new Set(getUpdateIds(newState))
    const forgotten = getUpdateIds(oldState).filter((op) => !remaining.has(op))
    if (forgotten.length === 0) return { state }
    const changes = forgotten.length === 1 ? 'an update' : `${forgotten.length} updates`
    const why = `${after.id} lost ${changes} that it had already applied.`
    const halves = [{ node: after.id, text: `lost ${changes}` }]
    return { state, violation: { why, nodes: [after.id], entries: forgotten, halves } }
  },
}

/** For each replica, the updates that it has applied and the values that it returns, both serialized. */
type ReplicaSummaries = Readonly<Record<NodeId, { readonly updates: string; readonly values: string }>>

/** Strong convergence: replicas that applied the same updates have equal values (Shapiro et al. 2011, Def. 2.4). */
const strongConvergence: Invariant<ReplicaSummaries, State> = {
  id: 'same-effects-same-state',
  title: 'Strong convergence: replicas with the same updates have the same value',
  start: () => ({}),
  step(summaries, _event, before, after) {
    if (after.byzantine) return { state: omit(summaries, after.id) }
    const { state } = after.context.disk
    if (state === before.context.disk.state) return { state: summaries }
    const writes = Object.values(state.registers).map(({ op }) => op)
    const summary = {
      updates: [...new Set([...getUpdateIds(state), ...writes])].toSorted().join(),
      // A key whose tombstones have expired reads the same as a key that was never written.
      values: JSON.stringify(readValues(state).filter(([, value]) => !isEmpty(value))),
    }
    const next = { ...summaries, [after.id]: summary }
    const other = Object.entries(summaries).find(([id, peer]) => id !== after.id && disagree(peer, summary))
    if (!other) return { state: next }
    const [id, { values }] = other
    const why = `${id} and ${after.id} had applied the same updates, but ${id} had ${values} and ${after.id} had ${summary.values}.`
    const halves = [id, after.id].map((node) => ({ node, text: 'diverged', detail: 'after the same updates' }))
    return { state: next, violation: { why, nodes: [id, after.id], halves } }
  },
  isResolved: ({ nodes: [a = '', b = ''] }, _before, _after, summaries) => !disagree(summaries[a], summaries[b]),
}

const isEmpty = (value: Value): boolean => value === null || (Array.isArray(value) && value.length === 0)

const disagree = (a?: ReplicaSummaries[NodeId], b?: ReplicaSummaries[NodeId]): boolean =>
  a?.updates === b?.updates && a?.values !== b?.values

export const invariants = [monotonicState, strongConvergence]

type Samples = Readonly<Record<NodeId, readonly number[]>>

function createReplicaMetric(
  id: string,
  title: string,
  unit: string,
  read: (state: Payload) => readonly number[],
  aggregate: (...numbers: number[]) => number,
): Metric<Samples, State> {
  const sample = ({ up, context }: NodeState<State>): readonly number[] =>
    up === 'down' ? [] : read(context.disk.state)
  return {
    id,
    title,
    unit,
    start: (nodes) => Object.fromEntries(nodes.map((node) => [node.id, sample(node)])),
    step(samples, _event, before, after) {
      if (after.byzantine) return omit(samples, after.id)
      const isSame = before.up === after.up && before.context.disk.state === after.context.disk.state
      return isSame ? samples : { ...samples, [after.id]: sample(after) }
    },
    value(samples) {
      const numbers = Object.values(samples).flat()
      return numbers.length === 0 ? null : aggregate(...numbers)
    },
  }
}

const counterValues = ({ counters }: Payload): readonly number[] => Object.values(counters).map(pnCounterValue)
const entryCounts = ({ counters }: Payload): readonly number[] => Object.values(counters).map(countPnCounterEntries)

/** The total size of all received gossip messages, in entries. */
const gossipEntries = counterMetric<State>({
  id: 'gossipEntries',
  title: 'Entries received by gossip',
  unit: 'entries',
  step(total, { message }) {
    const received = message as Message | ClientServerMessage | undefined
    return received?.type === 'gossip' ? total + countEntries(received.state) : total
  },
})

export const metrics = [
  createReplicaMetric('leastCount', 'Lowest counter value on any replica', '', counterValues, Math.min),
  createReplicaMetric('mostCount', 'Highest counter value on any replica', '', counterValues, Math.max),
  createReplicaMetric('entriesPerCounter', 'Entries per counter', 'entries', entryCounts, Math.max),
  createReplicaMetric('tombstones', 'Tombstones', 'tombstones', (state) => [countTombstones(state)], Math.max),
  gossipEntries,
]
