import { emptyChunkedList, chunkedPush, type ChunkedList } from '../../engine/chunked-list.ts'
import type { ReplicaEntry, Reducer, Micros, NodeId, Protocol } from '../../engine/protocol.ts'
import { isSameList } from '../../../lib/lists.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import { liveOp } from './replica.ts'

/** From then on a server holds the writes of these operations, in this order, and takes those in `sure` for committed. */
export interface Held {
  readonly at: Micros
  readonly trace: number
  readonly node: NodeId
  readonly all: readonly string[]
  readonly sure: readonly string[]
}
export interface Logs {
  readonly changes: ChunkedList<Held>
  readonly latest: Readonly<Record<NodeId, Held>>
}

/** What a server has set aside is in its log no more. */
export const opsIn = (copies: readonly ReplicaEntry[]): readonly string[] =>
  copies.map(liveOp).filter((op) => op !== undefined)

const heldIn = memoizeWeak((copies: readonly ReplicaEntry[]) => ({
  all: opsIn(copies),
  sure: opsIn(copies.filter(({ state: fate }) => fate === 'committed')),
}))

export const logsOf = memoizeWeak((protocol: Protocol): Reducer<Logs> => ({
  id: 'checks/logs',
  start: () => ({ changes: emptyChunkedList(), latest: {} }),
  step(logs, { at, traceId: trace, node }, before, after) {
    if (after.role === 'client' || before.context === after.context) return logs
    const held = { at, trace, node, ...heldIn(protocol.replica(after)) }
    const { all = [], sure = [] } = logs.latest[node] ?? {}
    if (isSameList(all, held.all) && isSameList(sure, held.sure)) return logs
    return { changes: chunkedPush(logs.changes, held), latest: { ...logs.latest, [node]: held } }
  },
}))
