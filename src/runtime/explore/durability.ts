import type { Checker } from '#core/checkers/checker.ts'
import { createOpKindLookup, isOverwritingOpKind } from '#core/checkers/operation-predicates.ts'
import { getOpIdUnlessRolledBack } from '#core/checkers/reducers/stored-writes-diff.ts'
import type { EngineEffect, Invariant, NodeId, NodeState, Op, Protocol } from '#core/engine/protocol.ts'
import { isSameList } from '#lib/lists.ts'
import { memoizeWeak } from '#lib/memoize.ts'

interface Write {
  readonly key: string | undefined
  readonly isAcknowledged: boolean
  /** The writes that it can replace: all except those that began after it was acknowledged. Unset in a log. */
  readonly cannotReplace?: readonly string[]
}

interface Durability {
  /** The clients' writes by id. */
  readonly writes: Readonly<Record<string, Write>>
  /** The ids of the writes that each server stores. A crashed server has those on its disk. */
  readonly stored: Readonly<Record<NodeId, readonly string[]>>
}

function hasLostWrite({ writes, stored }: Durability): boolean {
  const copies = Object.values(stored).flat()
  return Object.entries(writes).some(([id, { key, isAcknowledged }]) => {
    const replaces = (other: Write | undefined) => other?.key === key && other?.cannotReplace?.includes(id) === false
    return isAcknowledged && !copies.some((copy) => copy === id || replaces(writes[copy]))
  })
}

/**
 * An acknowledged write is lost once no server stores it, or a write that may replace it. A program may keep it
 * where no check can see it, so only the simulator's verdict on the execution counts.
 */
export function createDurabilityInvariant({ id, title }: Checker, protocol: Protocol): Invariant<Durability> {
  const kindOf = createOpKindLookup(protocol)
  const listStored = memoizeWeak((node: NodeState) =>
    protocol.replica(node).flatMap((entry) => getOpIdUnlessRolledBack(entry) ?? []),
  )

  function begin(writes: Durability['writes'], op: Op): Durability['writes'] {
    const kind = kindOf({ op })
    if (kind === undefined || kind === 'read' || kind === 'txn') return writes

    const earlier = Object.entries(writes).map(([other, write]) => {
      const isOver = write.isAcknowledged && write.cannotReplace
      return [other, isOver ? { ...write, cannotReplace: [...isOver, op.id].sort() } : write] as const
    })
    const canReplace = !protocol.keepsLog && isOverwritingOpKind(kind)
    const write = { key: op.key, isAcknowledged: false, ...(canReplace && { cannotReplace: [] }) }
    return { ...Object.fromEntries(earlier), [op.id]: write }
  }

  function acknowledge(writes: Durability['writes'], { type, params }: EngineEffect): Durability['writes'] {
    // A compare-and-set that returns false has written nothing.
    if (type !== 'reply' || params.outcome !== 'ok' || params.value === false) return writes
    const write = writes[params.id]
    return write && !write.isAcknowledged ? { ...writes, [params.id]: { ...write, isAcknowledged: true } } : writes
  }

  function observe(state: Durability, node: NodeState, op: Op | undefined, effects: readonly EngineEffect[]) {
    if (node.role === 'client') {
      const writes = effects.reduce(acknowledge, op ? begin(state.writes, op) : state.writes)
      return writes === state.writes ? state : { ...state, writes }
    }
    const ids = listStored(node)
    return isSameList(ids, state.stored[node.id] ?? [])
      ? state
      : { ...state, stored: { ...state.stored, [node.id]: ids } }
  }

  return {
    id,
    title,
    filter: () => true,
    start(nodes) {
      const servers = nodes.filter(({ role }) => role !== 'client')
      return { writes: {}, stored: Object.fromEntries(servers.map((node) => [node.id, listStored(node)])) }
    },
    step(previous, { op }, _before, after, _config, effects = []) {
      const state = observe(previous, after, op, effects)
      return state !== previous && hasLostWrite(state) ? { state, violation: { why: '', nodes: [] } } : { state }
    },
    whyVacuous: ({ writes }) =>
      Object.values(writes).some(({ isAcknowledged }) => isAcknowledged) ? undefined : 'No write is acknowledged.',
  }
}
