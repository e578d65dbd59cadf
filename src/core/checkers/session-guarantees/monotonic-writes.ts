import { describeClient, describeOpKind, describeRead, sessionOf } from '../operation-strings.ts'
import type { Call, History } from '../history.ts'
import type { ConsistencyViolation, ConsistencyResult } from '../history-result.ts'
import { findOrderViolation, getUniqueWriters } from './write-order.ts'
import type { ObservedWrite } from './write-order.ts'
import { checkPerKey } from './check-per-key.ts'
import { getWrittenValue } from './object-history.ts'
import type { ObjectHistory } from './object-history.ts'
import { toComparable } from './collection-reads.ts'

/**
 * Checks that any read that shows a write also shows its session's earlier writes before it (Terry et al., PDIS 1994,
 * §3.4). Only reads of a whole list or set can reveal a violation.
 */
export const checkMonotonicWrites = (history: History): ConsistencyResult =>
  checkPerKey(history, 'No answer shows two writes of one client in the wrong order.', (object) =>
    findOrderViolation(object, { required: earlierWrites, check }),
  )

/**
 * Maps each write to its session's earlier acknowledged writes, back to the last one with a unique value. That write's
 * own predecessors are checked when it is observed.
 */
function earlierWrites(object: ObjectHistory): ReadonlyMap<Call, readonly Call[]> {
  const writers = getUniqueWriters(object)
  const predecessors = new Map<Call, readonly Call[]>()
  const last = new Map<string, readonly Call[]>()
  for (const write of object.updates) {
    const earlier = last.get(sessionOf(write)) ?? []
    predecessors.set(write, earlier)
    const isUniqueWriter = writers.get(toComparable(getWrittenValue(write))) === write
    if (write.outcome === 'ok') last.set(sessionOf(write), isUniqueWriter ? [write] : [...earlier, write])
  }
  return predecessors
}

function check({ write, read, index, reads }: ObservedWrite, earlier: Call): ConsistencyViolation | undefined {
  const earlierIndex = reads.indexOf(getWrittenValue(earlier), read)
  if (earlierIndex >= 0 && earlierIndex <= index) return undefined
  const how = earlierIndex < 0 ? 'is there without' : 'stands before'
  return {
    holds: false,
    why: `${describeRead(read)}: ${describeClient(write)}'s ${describeOpKind(write)} ${how} the ${describeOpKind(earlier)}, acknowledged before it was asked for.`,
    culprit: read,
    operations: [earlier.id, write.id, read.id],
  }
}
