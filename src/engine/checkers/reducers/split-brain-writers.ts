import type { RunStepReducer, Micros, NodeId, NodeState, Protocol } from '#engine/simulator/protocol.ts'
import { skipAllStepsFilter } from '#engine/simulator/run/reducer-filters.ts'

export interface NodesAcceptingWrites {
  /** The running correct nodes that currently accept writes, in the order in which they started to. */
  readonly now: ReadonlyMap<NodeId, Writer>
  /** The group with which each node accepts writes, if it cannot do that alone. */
  readonly groups: Readonly<Record<NodeId, Group>>
  readonly hadWriter: boolean
  /** The first time that two nodes accepted writes to the same data at once (split brain). */
  readonly firstConflict?: SplitBrainConflict
  /** The most recent split brain, if there was more than one. */
  readonly again?: SplitBrainConflict
}

type Group = readonly NodeId[] | undefined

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
  const getClaim = (node: NodeState) => node.up === 'up' && !node.byzantine && (protocol.acceptsWrites?.(node) ?? false)

  return {
    id: 'checks/writers',
    filter: protocol.acceptsWrites ? (_event, before, after) => before !== after : skipAllStepsFilter,
    start(nodes) {
      const now = new Map<NodeId, Writer>()
      for (const node of nodes) {
        const scope = getClaim(node)
        if (scope !== false && typeof scope !== 'object') now.set(node.id, { scope, at: 0, trace: 0 })
      }
      return { now, groups: {}, hadWriter: now.size > 0 }
    },
    step(state, event, _before, after) {
      const claim = getClaim(after)
      if (typeof claim === 'object') return setGroup(state, after.id, claim, event)
      return setScope(setGroup(state, after.id, undefined, event), after.id, claim, event)
    },
  }
}

interface Step {
  readonly at: Micros
  readonly traceId: number
}

/** Records the group that a node names. Its first member stands for it as a writer, while all members agree. */
function setGroup(state: NodesAcceptingWrites, id: NodeId, group: Group, step: Step): NodesAcceptingWrites {
  const previous = state.groups[id]
  if (previous?.join() === group?.join()) return state

  const groups = { ...state.groups, [id]: group }
  const standsForGroup = (first: NodeId) => {
    const members = groups[first] ?? []
    return members[0] === first && members.every((member) => groups[member]?.join() === members.join())
  }

  let next: NodesAcceptingWrites = { ...state, groups }
  for (const first of [previous?.[0], group?.[0]]) {
    if (first !== undefined) next = setScope(next, first, standsForGroup(first), step)
  }
  return next
}

/** Records the data for which a node accepts writes, and the split brain that begins or ends with that. */
function setScope(
  state: NodesAcceptingWrites,
  id: NodeId,
  scope: string | boolean,
  { at, traceId }: Step,
): NodesAcceptingWrites {
  if ((state.now.get(id)?.scope ?? false) === scope) return state

  const now = new Map(state.now)
  now.delete(id)
  if (scope !== false) now.set(id, { scope, at, trace: traceId })
  const next = { ...state, now, hadWriter: now.size > 0 || state.hadWriter }

  const last = state.again ?? state.firstConflict
  const isOpen = last !== undefined && last.until === undefined
  if (isOpen && !last.nodes.includes(id)) return next

  const resolved = isOpen && { [state.again ? 'again' : 'firstConflict']: { ...last, until: at } }
  const conflict = findConflict(now)
  return { ...next, ...resolved, ...(conflict && { [last ? 'again' : 'firstConflict']: conflict }) }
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
