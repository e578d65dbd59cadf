import {
  describeClient,
  describeOpKind,
  describeRead,
  sessionOf,
  abbreviateValue,
  describeCompletionTime,
} from '../operation-strings.ts'
import type { Call, History } from '../history.ts'
import type { ConsistencyViolation, ConsistencyResult } from '../history-result.ts'
import { isRead } from '../linearizability/problem.ts'
import { findOrderViolation } from './write-order.ts'
import type { ObservedWrite } from './write-order.ts'
import { checkPerKey } from './check-per-key.ts'
import type { ObjectHistory } from './object-history.ts'
import { getReadElements, isCollectionRead } from './collection-reads.ts'
import type { CollectionReads } from './collection-reads.ts'

/**
 * Checks that any read that shows a write also shows, before it, everything that the write's session had read (Terry et
 * al., PDIS 1994, §3.3). Only reads of a whole list or set can reveal a violation.
 */
export const checkWritesFollowReads = (history: History): ConsistencyResult =>
  checkPerKey(history, 'No answer shows a write without what its client had read before.', (object) =>
    findOrderViolation(object, { required: earlierReads, check }),
  )

/** Maps each write to its session's earlier reads, omitting those that a later read contains. */
function earlierReads(object: ObjectHistory, reads: CollectionReads): ReadonlyMap<Call, readonly Call[]> {
  const predecessors = new Map<Call, readonly Call[]>()
  const seen = new Map<string, readonly Call[]>()
  const inOrder = [...object.updates, ...object.reads.filter(isCollectionRead)].sort((a, b) => a.start - b.start)
  for (const call of inOrder) {
    const earlier = seen.get(sessionOf(call)) ?? []
    if (!isRead(call)) predecessors.set(call, earlier)
    else seen.set(sessionOf(call), [...earlier.filter((read) => !reads.isContainedIn(read, call)), call])
  }
  return predecessors
}

function check({ write, read, index, reads }: ObservedWrite, seen: Call): ConsistencyViolation | undefined {
  const elements = getReadElements(seen)
  if (elements.length <= Math.min(reads.prefixLength(seen), reads.prefixLength(read), index)) return undefined
  const missing = elements.find((value) => {
    const position = reads.indexOf(value, read)
    return position < 0 || position > index
  })
  if (missing === undefined) return undefined
  const how = reads.indexOf(missing, read) < 0 ? 'is there without' : 'stands before'
  return {
    holds: false,
    why: `${describeRead(read)}: ${describeClient(write)}'s ${describeOpKind(write)} ${how} ${abbreviateValue(missing)}, which ${describeClient(seen)} had read ${describeCompletionTime(seen)}.`,
    culprit: read,
    operations: [seen.id, write.id, read.id],
  }
}
