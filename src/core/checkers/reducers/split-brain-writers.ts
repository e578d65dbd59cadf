import type { RunStepReducer, Micros, NodeId, NodeState, Protocol } from '#core/engine/protocol.ts'
import { skipAllStepsFilter } from '#core/engine/run/reducer-filters.ts'

export interface NodesAcceptingWrites {
  /** The running correct nodes that currently accept writes, in the order in which they started to. */
  readonly now: ReadonlyMap<NodeId, Writer>
  readonly hadWriter: boolean
  /** The first time that two nodes accepted writes to the same data at once (split brain). */
  readonly firstConflict?: SplitBrainConflict
  /** The most recent split brain, if there was more than one. */
  readonly again?: SplitBrainConflict
}

interface Writer {
  /** The data for which the node accepts writes, or `true` for all data. */
  readonly scope: string | true
  readonly at: Micros
  readonly trace: number
}

export interface SplitBrainConflict {
  readonly nodes: readonly NodeId[]
  readonly at: Micros
  /** The time at which one of the nodes stopped accepting writes. */
  readonly until?: Micros
  readonly trace: number
}

/** Creates a reducer that tracks the nodes that accept writes on their own authority, to detect split brain. */
export function createSplitBrainReducer(protocol: Protocol): RunStepReducer<NodesAcceptingWrites> {
  const writeScopeOf = (node: NodeState): string | boolean =>
    node.up === 'up' && !node.byzantine && (protocol.acceptsWrites?.(node) ?? false)
  return {
    id: 'checks/writers',
    filter: protocol.acceptsWrites ? (_event, before, after) => before !== after : skipAllStepsFilter,
    start(nodes) {
      const now = new Map(
        nodes.flatMap((node) => {
          const scope = writeScopeOf(node)
          return scope === false ? [] : [[node.id, { scope, at: 0, trace: 0 }] as const]
        }),
      )
      return { now, hadWriter: now.size > 0 }
    },
    step(state, { at, traceId }, _before, after) {
      const scope = writeScopeOf(after)
      if ((state.now.get(after.id)?.scope ?? false) === scope) return state
      const now = new Map(state.now)
      now.delete(after.id)
      if (scope !== false) now.set(after.id, { scope, at, trace: traceId })
      const next = { ...state, now, hadWriter: now.size > 0 || state.hadWriter }
      const last = state.again ?? state.firstConflict
      const isOpen = last !== undefined && last.until === undefined
      if (isOpen && !last.nodes.includes(after.id)) return next
      const resolved = isOpen && { [state.again ? 'again' : 'firstConflict']: { ...last, until: at } }
      const conflict = findConflict(now)
      return { ...next, ...resolved, ...(conflict && { [last ? 'again' : 'firstConflict']: conflict }) }
    },
  }
}

/** Finds nodes that accept writes to the same data (split brain), starting from the newest writer. */
function findConflict(now: NodesAcceptingWrites['now']): SplitBrainConflict | undefined {
  for (const [id, { scope, at, trace }] of [...now].toReversed()) {
    const rivals = [...now].flatMap(([other, writer]) =>
      other !== id && scopesOverlap(writer.scope, scope) ? [other] : [],
    )
    if (rivals.length > 0) return { nodes: [...rivals, id], at, trace }
  }
  return undefined
}

const scopesOverlap = (a: string | true, b: string | true): boolean => a === true || b === true || a === b
