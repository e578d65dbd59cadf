import type { ReplicaChange, ReplicaEntry, NodeId, NodeState, Protocol } from '#engine/simulator/protocol.ts'

/** How one simulation step changed the writes that a node stores. A node that is down counts as empty. */
interface StoredWritesStepDiff {
  /** The stored entries that the step removed or replaced. `added` holds those that took their place. */
  readonly removed: readonly ReplicaEntry[]
  readonly added: readonly ReplicaEntry[]
}

export type StoredWritesDiffFn = (before: NodeState, after: NodeState) => StoredWritesStepDiff | undefined

export const isEntryLiveOnReplica = (node: NodeState, copy: ReplicaEntry): boolean =>
  node.up !== 'down' && copy.state !== 'undone'

/** Returns the writes that a node stores, or none if it is down. */
export const getEntriesUnlessDown = (protocol: Protocol, node: NodeState): readonly ReplicaEntry[] =>
  node.up === 'down' ? NONE : protocol.replica(node)

/**
 * Creates a function that compares a node's stored writes before and after a simulation step. It returns undefined if
 * they have not changed.
 */
export function createStoredWritesDiffer(protocol: Protocol): StoredWritesDiffFn {
  const getChange = protocol.replicaChange?.bind(protocol) ?? createReplicaChangeDetector(protocol)
  // Several reducers ask about each step.
  let lastFrom: NodeState | undefined
  let lastTo: NodeState | undefined
  let lastDiff: StoredWritesStepDiff | undefined
  return (from, to) => {
    if (from === to) return undefined
    if (from === lastFrom && to === lastTo) return lastDiff
    const change: ReplicaChange | undefined =
      from.up === 'down' || to.up === 'down'
        ? [getEntriesUnlessDown(protocol, from), getEntriesUnlessDown(protocol, to)]
        : getChange(from, to)
    lastDiff = change && diffCopies(change[0], change[1])
    lastFrom = from
    lastTo = to
    return lastDiff
  }
}

/** Stands in for `Protocol.replicaChange`. Calls `replica` again only after a field that it reads has changed. */
function createReplicaChangeDetector(protocol: Protocol): NonNullable<Protocol['replicaChange']> {
  const fields = new Set<PropertyKey>()
  const cache = new Map<NodeId, { readonly node: NodeState; readonly copies: readonly ReplicaEntry[] }>()

  function isUntouched(from: NodeState, to: NodeState): boolean {
    if (from.up !== to.up || from.leaf !== to.leaf) return false
    for (const field of fields) if (fieldOf(from.context, field) !== fieldOf(to.context, field)) return false
    return true
  }

  function getCopies(node: NodeState): readonly ReplicaEntry[] {
    const cached = cache.get(node.id)
    if (cached && isUntouched(cached.node, node)) return cached.copies
    const copies = protocol.replica(trackFieldReads(node, fields))
    cache.set(node.id, { node, copies })
    return copies
  }

  return (from, to) => {
    const before = getCopies(from)
    return isUntouched(from, to) ? undefined : [before, getCopies(to)]
  }
}

const NONE: readonly never[] = []

const fieldOf = (context: unknown, field: PropertyKey): unknown =>
  typeof context === 'object' && context !== null ? Reflect.get(context, field) : undefined

/** Returns a copy of `node` that records in `fields` the name of every context field that is read. */
function trackFieldReads(node: NodeState, fields: Set<PropertyKey>): NodeState {
  const { context } = node
  if (typeof context !== 'object' || context === null) return node
  const get = (target: object, field: PropertyKey): unknown => {
    fields.add(field)
    return Reflect.get(target, field)
  }
  return { ...node, context: new Proxy(context, { get }) }
}

/** Returns the entries that differ between two lists, after trimming their common prefix and suffix. */
function diffCopies(before: readonly ReplicaEntry[], after: readonly ReplicaEntry[]): StoredWritesStepDiff | undefined {
  const shorter = Math.min(before.length, after.length)
  let head = 0
  while (head < shorter && isSame(before[head], after[head])) head++
  if (head === before.length && head === after.length) return undefined
  let tail = 0
  while (tail < shorter - head && isSame(before[before.length - 1 - tail], after[after.length - 1 - tail])) tail++
  if (head + tail === 0) return { removed: before, added: after }
  return { removed: before.slice(head, before.length - tail), added: after.slice(head, after.length - tail) }
}

const isSame = (a: ReplicaEntry | undefined, b: ReplicaEntry | undefined): boolean =>
  a === b || (a?.op === b?.op && a?.key === b?.key && a?.state === b?.state)

type StoredWrite = ReplicaEntry & { readonly op: string }

/** Up to this length, searching a list is faster than building a set. */
const SHORT_LIST = 8

/** Returns the entries of `copies` whose write is not in `others`, ignoring rolled-back entries. */
export function subtractReplicaEntries(
  copies: readonly ReplicaEntry[],
  others: readonly ReplicaEntry[],
): readonly StoredWrite[] {
  if (copies.length === 0) return NONE
  // Most steps add or commit one write.
  if (copies.length === 1 && others.length <= 1) {
    const op = getOpIdUnlessRolledBack(copies[0] as ReplicaEntry)
    const isNew = op !== undefined && !(others[0] && getOpIdUnlessRolledBack(others[0]) === op)
    return isNew ? (copies as readonly StoredWrite[]) : NONE
  }
  const known = others.length > SHORT_LIST ? new Set(others.map(getOpIdUnlessRolledBack)) : undefined
  return copies.filter((copy): copy is StoredWrite => {
    const op = getOpIdUnlessRolledBack(copy)
    return op !== undefined && !(known?.has(op) ?? others.some((other) => getOpIdUnlessRolledBack(other) === op))
  })
}

export const getOpIdUnlessRolledBack = ({ op, state }: ReplicaEntry): string | undefined =>
  state === 'undone' ? undefined : op
