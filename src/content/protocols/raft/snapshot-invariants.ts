import { chunkedListAt, chunkedListLast, chunkedListPush, emptyChunkedList } from '../../../core/engine/chunked-list.ts'
import type { ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { Invariant, Metric, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { counterMetric } from '../../../core/protocol-kit/counter-metric.ts'
import type { RaftEventOf, RaftServerState } from './definitions.ts'
import { applyRaftCommand, EMPTY_KEY_VALUE_STORE, type RaftKeyValueStore } from './key-value-state-machine.ts'
import { changesRaftLogOrRole as filter } from './invariants.ts'
import { getEntryEvenIfCompacted } from './compacted-entry-history.ts'
import { getEntriesAfterSnapshot } from './log.ts'
import { RAFT_SNAPSHOTS_CONDITION as only } from './snapshot-definitions.ts'

/** Serializes a store's data. A list is represented by its length and last value, so that the cost does not grow. */
const serializeData = ({ registers, lists }: RaftKeyValueStore): string =>
  JSON.stringify([registers, Object.entries(lists).map(([key, list]) => [key, list.length, chunkedListLast(list)])])

/** Its state is the store after each index, computed from the entries alone. */
const snapshotEqualsReplay: Invariant<ChunkedList<RaftKeyValueStore>, RaftServerState> = {
  id: 'snapshot-equals-replay',
  title: 'A snapshot equals a replay of the entries that it replaces',
  only,
  filter,
  start: emptyChunkedList,
  step(stores, _event, before, { id, context: { log } }, { rules }) {
    const { snapshot } = log
    if (!snapshot || snapshot === before.context.log.snapshot) return { state: stores }
    const last = snapshot.lastIncludedIndex
    let state = stores
    for (let index = state.length + 1; index <= last; index++) {
      const store = chunkedListLast(state) ?? EMPTY_KEY_VALUE_STORE
      const command = getEntryEvenIfCompacted(log, index)?.command
      state = chunkedListPush(
        state,
        command ? applyRaftCommand(store, index, command, !!rules['apply-once']).store : store,
      )
    }
    const replayed = chunkedListAt(state, last - 1) ?? EMPTY_KEY_VALUE_STORE
    if (serializeData(replayed) === serializeData(snapshot.stateMachine)) return { state }
    const why = `The snapshot on ${id} differs from the result of applying entries 1 to ${last}.`
    return { state, violation: { why, nodes: [id] } }
  },
}

const appliedIndexNeverDecreases: Invariant<null, RaftServerState> = {
  id: 'applied-index-never-decreases',
  title: 'The applied index never decreases while a server is up',
  only,
  filter,
  start: () => null,
  step(state, { message }, { context: { commitIndex: old } }, { id, context: { commitIndex } }) {
    if (!message || commitIndex >= old) return { state }
    const why = `${id} had applied entry ${old}, but its state went back to entry ${commitIndex}.`
    return { state, violation: { why, nodes: [id] } }
  },
}

type Reply = RaftEventOf<'appendEntriesReply'>['message']

/** Its state is each server's highest acknowledgement. Only the leader of a later term may have entries deleted. */
const ackedEntriesStay: Invariant<Readonly<Record<NodeId, Reply>>, RaftServerState> = {
  id: 'acked-entries-stay',
  title: 'A follower keeps the entries that it acknowledged in the current term',
  only,
  start: () => ({}),
  step(state, _event, _before, { id, context: { log, currentTerm } }, _config, effects = []) {
    const acked = state[id]?.term === currentTerm ? state[id].index : 0
    if (log.length < acked) {
      const why = `${id} acknowledged entry ${acked}, but its log now ends at entry ${log.length}.`
      return { state, violation: { why, nodes: [id] } }
    }
    const reply = getMessagesSentInStep<Reply>({ effects }, 'appendEntriesReply')[0]?.message
    return { state: reply?.success && reply.index > acked ? { ...state, [id]: reply } : state }
  },
}

export const raftSnapshotInvariants = [snapshotEqualsReplay, appliedIndexNeverDecreases, ackedEntriesStay]

const createMetric = (
  id: string,
  title: string,
  unit: string,
  stepping: Pick<Metric<number, RaftServerState>, 'filter' | 'step'>,
): Metric<number, RaftServerState> => counterMetric({ id, title, unit, only, ...stepping })

/** A client has no log. */
const hasSnapshot = (_event: unknown, _before: unknown, { context }: NodeState<Partial<RaftServerState>>): boolean =>
  context.log?.snapshot !== undefined

export const raftSnapshotMetrics = [
  createMetric('longestLog', 'Longest log', 'entries', {
    filter,
    step: (longest, _event, _before, { context }) => Math.max(longest, getEntriesAfterSnapshot(context.log).length),
  }),
  createMetric('snapshotsInstalled', 'Snapshots installed', 'snapshots', {
    filter: hasSnapshot,
    step: (count, { type }, before, after) =>
      type === 'installSnapshot' && before.context.log !== after.context.log ? count + 1 : count,
  }),
  createMetric('snapshotBytes', 'Snapshot data sent', 'bytes', {
    filter: hasSnapshot,
    step: (total, _event, _before, _after, _config, effects = []) =>
      effects.reduce(
        (sum, { type, params }) =>
          type === 'send' && params.message.type === 'installSnapshot' ? sum + (params.bytes ?? 0) : sum,
        total,
      ),
  }),
]
