import { chunkedListAt, chunkedListSharedLength, type ChunkedList } from '#engine/simulator/primitives/chunked-list.ts'
import type { NodeState, ReplicaChange, ReplicaEntry } from '#engine/simulator/protocol.ts'

interface LogReplicaOptions<State, Item> {
  getLog(this: void, state: State): ChunkedList<Item>
  /** Returns how many items at the start of the log are committed. Default: all. */
  countCommitted?(this: void, state: State): number
  /** Returns the write in the item at the zero-based `index`, or undefined if the item has none. */
  toEntry(this: void, item: Item, state: 'committed' | 'stored', index: number): ReplicaEntry | undefined
}

/** Returns `keepsLog`, `replica` and `replicaChange` for a protocol whose servers store their writes in one log. */
export function createLogReplicaAccessors<State, Item>({
  getLog,
  countCommitted = () => Infinity,
  toEntry,
}: LogReplicaOptions<State, Item>) {
  function getEntriesFrom(server: State, from: number): readonly ReplicaEntry[] {
    const log = getLog(server)
    const committed = countCommitted(server)

    const entries: ReplicaEntry[] = []
    for (let index = from; index < log.length; index++) {
      const state = index < committed ? 'committed' : 'stored'
      const entry = toEntry(chunkedListAt(log, index) as Item, state, index)
      if (entry) entries.push(entry)
    }
    return entries
  }

  return {
    keepsLog: true,
    replica: ({ context }: NodeState<State>) => getEntriesFrom(context, 0),
    replicaChange(
      { context: before }: NodeState<State>,
      { context: after }: NodeState<State>,
    ): ReplicaChange | undefined {
      const logChange = findFirstLogChange(getLog(before), getLog(after))
      const commitChange = findFirstCommitChange(countCommitted(before), countCommitted(after))
      const from = Math.min(logChange, commitChange)

      return from === Infinity ? undefined : [getEntriesFrom(before, from), getEntriesFrom(after, from)]
    },
  }
}

/** Returns the zero-based index from which two versions of a log may differ, or Infinity if they are the same. */
export const findFirstLogChange = <Item>(before: ChunkedList<Item>, after: ChunkedList<Item>): number =>
  before === after ? Infinity : chunkedListSharedLength(before, after)

/** Returns the zero-based index of the first item that is committed by only one of two counts, or Infinity. */
export const findFirstCommitChange = (before: number, after: number): number =>
  before === after ? Infinity : Math.max(0, Math.floor(Math.min(before, after)))
