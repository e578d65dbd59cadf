import type { ReplicaEntry, RunStepReducer, Micros, NodeId, Protocol } from '../../engine/protocol.ts'
import { getServedEntries, type StoredWritesDiffFn } from './replica-diff.ts'

export interface DuplicateExecutionState {
  readonly found?: { readonly node: NodeId; readonly op: string; readonly at: Micros; readonly trace: number }
}

/**
 * Creates a reducer that records the first operation whose effect is committed twice on one node.
 *
 * A deduplicated retry does not count, because its log entry carries no operation id. A transaction has one effect per
 * key that it writes.
 */
export function createDuplicateEffectsReducer(
  protocol: Protocol,
  diffReplica: StoredWritesDiffFn,
  hasTransactions: boolean,
): RunStepReducer<DuplicateExecutionState> {
  const effectOf = ({ op, key }: ReplicaEntry) => (hasTransactions && op !== undefined ? `${op} ${key}` : op)
  // The committed effects on each node as of `cachedState`. Every change creates a new state object, so another state
  // means that a different simulation is stepping.
  const cache = new Map<NodeId, Set<string | undefined>>()
  let cachedState: DuplicateExecutionState | undefined
  return {
    id: 'checks/duplicates',
    start: () => ({}),
    step(state, { at, traceId }, before, after) {
      if (state.found !== undefined) return state
      const diff = diffReplica(before, after)
      if (!diff || !(diff.added.some(isCommitted) || diff.removed.some(isCommitted))) return state
      if (state !== cachedState) cache.clear()
      let effects = cache.get(after.id)
      if (!effects) {
        effects = new Set(getServedEntries(protocol, before).filter(isCommitted).map(effectOf))
        cache.set(after.id, effects)
      }
      cachedState = {}
      for (const copy of diff.removed) if (isCommitted(copy)) effects.delete(effectOf(copy))
      for (const copy of diff.added) {
        if (copy.op === undefined || !isCommitted(copy)) continue
        const { size } = effects
        if (effects.add(effectOf(copy)).size === size)
          return { found: { node: after.id, op: copy.op, at, trace: traceId } }
      }
      return cachedState
    },
  }
}

const isCommitted = ({ state }: ReplicaEntry): boolean => state === 'committed'
