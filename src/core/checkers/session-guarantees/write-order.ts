import type { Value } from '../../engine/protocol.ts'
import type { Call } from '../history.ts'
import type { ConsistencyViolation } from '../history-result.ts'
import { getWrittenValue } from './object-history.ts'
import type { ObjectHistory } from './object-history.ts'
import { getReadElements, isCollectionRead, toComparable, getCollectionReads } from './collection-reads.ts'
import type { CollectionReads } from './collection-reads.ts'

/** A write as it appears in a read of a whole list or set. */
export interface ObservedWrite {
  readonly write: Call
  readonly read: Call
  /** The index in a list, or `Infinity` in a set, which has no order. */
  readonly index: number
  readonly reads: CollectionReads
}

/** A rule for which calls must be ordered before a write. */
interface OrderingRule {
  /** Maps each write to the calls of its session that must precede it. */
  readonly required: (object: ObjectHistory, reads: CollectionReads) => ReadonlyMap<Call, readonly Call[]>
  readonly check: (observed: ObservedWrite, required: Call) => ConsistencyViolation | undefined
}

/**
 * Returns the first violation of an ordering rule among the writes that reads observed. Skips values with several
 * writers, and reads that cannot show two writes at once: of a register, a string or a list's last element.
 */
export function findOrderViolation(
  object: ObjectHistory,
  { required, check }: OrderingRule,
): ConsistencyViolation | undefined {
  const isList = object.kind === 'list'
  if (!isList && object.kind !== 'set') return undefined
  const writers = getUniqueWriters(object)
  const reads = getCollectionReads(object)
  const predecessors = required(object, reads)
  let checkedPrefix = 0
  for (const read of object.reads.filter(isCollectionRead)) {
    const elements = getReadElements(read)
    const prefixLength = reads.prefixLength(read)
    for (let i = Math.min(checkedPrefix, prefixLength); i < elements.length; i++) {
      const write = writers.get(toComparable(elements[i] as Value))
      for (const call of (write && predecessors.get(write)) ?? []) {
        const violation = check({ write: write as Call, read, index: isList ? i : Infinity, reads }, call)
        if (violation) return violation
      }
    }
    // A list prefix that passed once does not need to be checked again.
    if (isList) checkedPrefix = Math.max(checkedPrefix, prefixLength)
  }
  return undefined
}

/** Maps each written value to its writer, or to null if several calls wrote it. */
export function getUniqueWriters({ updates }: ObjectHistory): ReadonlyMap<Value, Call | null> {
  const writers = new Map<Value, Call | null>()
  for (const call of updates) {
    const name = toComparable(getWrittenValue(call))
    writers.set(name, writers.has(name) ? null : call)
  }
  return writers
}
