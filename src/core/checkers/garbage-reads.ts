import type { Value } from '../engine/protocol.ts'
import { describeCall, describeRead, describeWrittenValue } from './operation-strings.ts'
import type { Call, History } from './history.ts'
import { findEarliestViolation } from './history-result.ts'
import type { ConsistencyViolation, ConsistencyResult } from './history-result.ts'
import { isRead } from './linearizability/problem.ts'
import { hadNoEffect, getObservedObjects, getWrittenValue } from './session-guarantees/object-history.ts'
import type { ObjectHistory } from './session-guarantees/object-history.ts'
import { parseSiblings } from './siblings.ts'
import {
  getReadElements,
  isCollectionRead,
  toComparable,
  getCollectionReads,
} from './session-guarantees/collection-reads.ts'

/**
 * Checks that no read returns a value that was never written, written only by a failed operation, or written only
 * later. Initial values are allowed; for a run, `initialValues` lists them.
 */
export function checkNoGarbageReads(history: History, initialValues?: ReadonlySet<Value>): ConsistencyResult {
  if (history.calls.some(({ does }) => does === 'txn'))
    return { holds: null, why: 'What transactions see is judged with their isolation.' }
  const objects = getObservedObjects(history)
  const violations = objects.flatMap((object) => {
    const garbage = object.kind === 'text' ? undefined : findGarbageRead(object, initialValues)
    return garbage ? [toViolation(garbage, history)] : []
  })
  const text = objects.find(({ kind }) => kind === 'text')
  if (text && violations.length === 0)
    return { holds: null, why: 'This check does not look inside texts that were appended to.' }
  return (
    findEarliestViolation(violations) ?? { holds: true, why: 'Nobody was shown anything that had not been written.' }
  )
}

interface GarbageRead {
  readonly read: Call
  readonly value: Value
}

function findGarbageRead(object: ObjectHistory, initialValues?: ReadonlySet<Value>): GarbageRead | undefined {
  const calledAt = new Map<Value, number>()
  for (const call of object.updates.toReversed()) calledAt.set(toComparable(getWrittenValue(call)), call.start)
  const mayBeInitial = createInitialMatcher(object, initialValues)
  const reads = getCollectionReads(object)
  let checkedPrefix = 0
  for (const read of object.reads) {
    const isList = object.kind !== 'register' && isCollectionRead(read)
    const values = isList ? getReadElements(read) : (parseSiblings(read.output, calledAt) ?? [read.output])
    const prefixLength = isList ? reads.prefixLength(read) : 0
    for (let index = Math.min(checkedPrefix, prefixLength); index < values.length; index++) {
      const value = values[index] as Value
      const isWritten = (calledAt.get(toComparable(value)) ?? Infinity) < read.end
      if (!isWritten && !mayBeInitial(value)) return { read, value }
    }
    checkedPrefix = Math.max(checkedPrefix, prefixLength)
  }
  return undefined
}

function createInitialMatcher(
  { kind, initial }: ObjectHistory,
  initialValues: ReadonlySet<Value> | undefined,
): (value: Value) => boolean {
  if (initialValues) return (value) => value === null || initialValues.has(toComparable(value))
  if (initial !== 'any') {
    const values = kind === 'register' ? [initial.value] : [initial.value, ...[initial.value].flat()]
    const names = new Set(values.map(toComparable))
    return (value) => names.has(toComparable(value))
  }
  // The initial value is unknown, but a register had at most one.
  let first: Value | undefined
  return (value) => {
    first ??= toComparable(value)
    return kind !== 'register' || first === toComparable(value)
  }
}

function toViolation({ read, value }: GarbageRead, { calls }: History): ConsistencyViolation {
  const writers = calls.filter(
    (call) => call.key === read.key && !isRead(call) && toComparable(getWrittenValue(call)) === toComparable(value),
  )
  const before = writers.find((call) => hadNoEffect(call) && call.start < read.end)
  const later = writers.find((call) => !hadNoEffect(call))
  const [cause, how] = before
    ? [before, `only ${describeCall(before)} asked for that, and it failed`]
    : later
      ? [later, `${describeCall(later)} was asked for only later`]
      : [undefined, `nobody ${describeWrittenValue(value)}`]
  return {
    holds: false,
    why: `${describeRead(read)}, but ${how}.`,
    culprit: read,
    operations: cause ? [cause.id, read.id] : [read.id],
  }
}
