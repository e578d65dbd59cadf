import { emptyChunkedList, chunkedPush, type ChunkedList } from '../../engine/chunked-list.ts'
import type { ReplicaEntry, Reducer, Micros, NodeId, Protocol } from '../../engine/protocol.ts'
import { isSameList } from '../../../lib/lists.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import { liveOpId } from './replica-diff.ts'

/** A server's log from time `at` on, as operation ids in log order: all entries, and those it considers committed. */
export interface LogSnapshot {
  readonly at: Micros
  readonly trace: number
  readonly node: NodeId
  readonly all: readonly string[]
  readonly committed: readonly string[]
}
export interface LogHistory {
  readonly changes: ChunkedList<LogSnapshot>
  readonly latest: Readonly<Record<NodeId, LogSnapshot>>
}

/** Returns the operation ids in a log, without rolled-back entries. */
export const getLiveOpIds = (copies: readonly ReplicaEntry[]): readonly string[] =>
  copies.map(liveOpId).filter((op) => op !== undefined)

const summarizeLog = memoizeWeak((copies: readonly ReplicaEntry[]) => ({
  all: getLiveOpIds(copies),
  committed: getLiveOpIds(copies.filter(({ state }) => state === 'committed')),
}))

export const getLogReducer = memoizeWeak((protocol: Protocol): Reducer<LogHistory> => ({
  id: 'checks/logs',
  start: () => ({ changes: emptyChunkedList(), latest: {} }),
  step(logs, { at, traceId, node }, before, after) {
    if (after.role === 'client' || before.context === after.context) return logs
    const snapshot = { at, trace: traceId, node, ...summarizeLog(protocol.replica(after)) }
    const { all = [], committed = [] } = logs.latest[node] ?? {}
    if (isSameList(all, snapshot.all) && isSameList(committed, snapshot.committed)) return logs
    return { changes: chunkedPush(logs.changes, snapshot), latest: { ...logs.latest, [node]: snapshot } }
  },
}))
