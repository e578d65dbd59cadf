import type { ReplicaEntry, NodeId, NodeState, Protocol } from '../../engine/protocol.ts'

/** What a node serves, in the pieces in which its protocol keeps it. */
export type Pieces = readonly (readonly ReplicaEntry[])[]

/** What one step did to the copies of a node. A node that is down serves none. */
export interface ReplicaChange {
  readonly before: Pieces
  readonly after: Pieces
  /** The parts in which these two differ. */
  readonly gone: readonly ReplicaEntry[]
  readonly fresh: readonly ReplicaEntry[]
}

export type ReplicaChanges = (before: NodeState, after: NodeState) => ReplicaChange | undefined

export const isLive = (node: NodeState, copy: ReplicaEntry): boolean => node.up !== 'down' && copy.state !== 'undone'

/**
 * Compares a node's copies before and after a step; undefined where they cannot have changed. Most steps touch no copy, and a
 * log is long: so it calls `replica` only after a field that `replica` reads has changed, and keeps each node's last answer.
 */
export function replicaChanges(protocol: Protocol): ReplicaChanges {
  const fields = new Set<PropertyKey>()
  const lastOf = new Map<NodeId, { readonly node: NodeState; readonly copies: Pieces }>()
  const inPieces = (node: NodeState): Pieces => protocol.replicaChunks?.(node) ?? [protocol.replica(node)]
  let last: { readonly from: NodeState; readonly to: NodeState; readonly change: ReplicaChange } | undefined

  function isUntouched(from: NodeState, to: NodeState): boolean {
    if (from.up !== to.up || from.leaf !== to.leaf) return false
    for (const field of fields) if (fieldOf(from.context, field) !== fieldOf(to.context, field)) return false
    return fields.size > 0
  }

  function served(node: NodeState): Pieces {
    const known = lastOf.get(node.id)
    if (known && (known.node === node || isUntouched(known.node, node))) return known.copies
    const copies = node.up === 'down' ? NONE : inPieces(watched(node, fields))
    lastOf.set(node.id, { node, copies })
    return copies
  }

  return (from, to) => {
    if (isUntouched(from, to)) return undefined
    if (last?.from === from && last.to === to) return last.change
    const before = served(from)
    const after = served(to)
    const change = { before, after, ...difference(before, after) }
    last = { from, to, change }
    return change
  }
}

const NONE: Pieces = []

const fieldOf = (context: unknown, field: PropertyKey): unknown =>
  typeof context === 'object' && context !== null ? Reflect.get(context, field) : undefined

/** The same node; which fields of its context are read goes to `fields`. */
function watched(node: NodeState, fields: Set<PropertyKey>): NodeState {
  const { context } = node
  if (typeof context !== 'object' || context === null) return node
  const get = (target: object, field: PropertyKey): unknown => {
    fields.add(field)
    return Reflect.get(target, field)
  }
  return { ...node, context: new Proxy(context, { get }) }
}

/** Logs change at their end: the pieces that have stayed need no look inside. */
function difference(before: Pieces, after: Pieces): Pick<ReplicaChange, 'gone' | 'fresh'> {
  let same = 0
  while (same < before.length && before[same] === after[same]) same++
  return differenceOf(joined(before.slice(same)), joined(after.slice(same)))
}

/** Several times as quick as `flat`, and comes to the same for pieces. */
const joined = (pieces: Pieces): readonly ReplicaEntry[] =>
  pieces.length === 1 ? (pieces[0] ?? []) : ([] as readonly ReplicaEntry[]).concat(...pieces)

/** Registers change in one place: what lies between equal ends differs. */
function differenceOf(
  before: readonly ReplicaEntry[],
  after: readonly ReplicaEntry[],
): Pick<ReplicaChange, 'gone' | 'fresh'> {
  const shorter = Math.min(before.length, after.length)
  let head = 0
  while (head < shorter && isSame(before[head], after[head])) head++
  let tail = 0
  while (tail < shorter - head && isSame(before.at(-1 - tail), after.at(-1 - tail))) tail++
  return { gone: before.slice(head, before.length - tail), fresh: after.slice(head, after.length - tail) }
}

const isSame = (a: ReplicaEntry | undefined, b: ReplicaEntry | undefined): boolean =>
  a === b || (a?.op === b?.op && a?.key === b?.key && a?.state === b?.state)

/** Ids of the operations of which live copies are among `copies`, but not among `others`. */
export function liveOnlyIn(copies: readonly ReplicaEntry[], others: readonly ReplicaEntry[]): readonly string[] {
  const known = new Set(others.map(liveOp))
  return copies.flatMap((copy) => {
    const op = liveOp(copy)
    return op === undefined || known.has(op) ? [] : [op]
  })
}

export const liveOp = ({ op, state: fate }: ReplicaEntry): string | undefined => (fate === 'undone' ? undefined : op)
