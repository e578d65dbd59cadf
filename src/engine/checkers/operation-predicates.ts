import { memoizeWeak } from '#engine/lib/memoize.ts'
import type { Protocol } from '#engine/simulator/protocol.ts'
import type { OpSemantics } from '#engine/simulator/protocol/op-semantics.ts'
import type { OperationRecord } from '#engine/simulator/world.ts'

/** Returns a function that gives a request's kind (read, write, …), or undefined if checkers ignore it. */
export function createOpKindLookup(
  protocol: Protocol,
): (record: Pick<OperationRecord, 'op'>) => OpSemantics | undefined {
  const kinds = new Map(protocol.operations.map(({ op, semantics }) => [op, semantics]))
  return ({ op }) => kinds.get(op.op)
}

const getOpKindLookup = memoizeWeak(createOpKindLookup)

/** Returns the kind of a single request. */
export const getSemantics = (record: OperationRecord, plan: { readonly protocol: Protocol }): OpSemantics | undefined =>
  getOpKindLookup(plan.protocol)(record)

/** Returns true for a write that succeeded. A `cas` that returned `false` wrote nothing. */
export function isAcknowledgedWrite(record: OperationRecord, kind: OpSemantics | undefined): boolean {
  if (kind === undefined || kind === 'read' || record.outcome !== 'ok') return false
  return kind !== 'cas' || record.value !== false
}

/** Returns true if a write's OK arrived after its client timed out. As in Jepsen, its outcome stays unknown. */
export const isWriteAckedAfterTimeout = (record: OperationRecord, kind: OpSemantics | undefined): boolean =>
  record.late !== undefined && isAcknowledgedWrite({ ...record, ...record.late }, kind)

/** Returns true if the operation's response reveals state, and so constrains a consistency check. */
export const opKindObservesState = (kind: OpSemantics | undefined): boolean =>
  kind === 'read' || kind === 'cas' || kind === 'acquire' || kind === 'release'

/** Returns true for writes that replace the previous value, unlike `append` and `add`. */
export const isOverwritingOpKind = (kind: OpSemantics): boolean => kind === 'write' || kind === 'cas'
