import type { ReplicaEntry, RunStepReducer, Micros, NodeId, NodeState, Protocol } from '#engine/simulator/protocol.ts'
import { getEntriesUnlessDown, type StoredWritesDiffFn } from './stored-writes-diff.ts'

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
  const collectEffects = (node: NodeState) =>
    new Set(getEntriesUnlessDown(protocol, node).filter(isCommitted).map(effectOf))
  // The committed effects of each node in the state `node`. After a seek, that is not the state before the step.
  const cache = new Map<NodeId, { node: NodeState; readonly effects: Set<Effect> }>()

  return {
    id: 'checks/duplicates',
    start: () => ({}),
    step(state, { at, traceId }, before, after) {
      if (state.found !== undefined || after.byzantine) return state

      const cached = cache.get(after.id)
      const isCached = cached?.node === before
      if (isCached) cached.node = after

      const diff = diffReplica(before, after)
      if (!diff) return state

      const effects = isCached ? cached.effects : collectEffects(before)
      if (!isCached) cache.set(after.id, { node: after, effects })

      const op = applyUntilDuplicate(effects, diff, effectOf)
      return op === undefined ? state : { found: { node: after.id, op, at, trace: traceId } }
    },
  }
}

type Effect = string | undefined

/** Applies a diff to a node's committed `effects`. Stops at a repeated effect, and returns its operation. */
function applyUntilDuplicate(
  effects: Set<Effect>,
  { removed, added }: Record<'removed' | 'added', readonly ReplicaEntry[]>,
  effectOf: (copy: ReplicaEntry) => Effect,
): string | undefined {
  for (const copy of removed) if (isCommitted(copy)) effects.delete(effectOf(copy))

  for (const copy of added) {
    if (copy.op === undefined || !isCommitted(copy)) continue

    const effect = effectOf(copy)
    if (effects.has(effect)) return copy.op
    effects.add(effect)
  }
  return undefined
}

const isCommitted = ({ state }: ReplicaEntry): boolean => state === 'committed'
