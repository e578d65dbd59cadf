import type { Value } from '../../engine/protocol.ts'
import type { Call } from '../history.ts'
import { isRead } from '../linearizability/problem.ts'
import { getWrittenValue } from '../session-guarantees/object-history.ts'
import { toComparable } from '../session-guarantees/collection-reads.ts'
import { getValuesReturned } from './problem.ts'
import type { SequentialStep, SequentialObject, SequentialProblem } from './problem.ts'

/** The reads-from relation of one object, as far as unique values reveal it. */
export interface ReadsFrom {
  readonly object: SequentialObject
  readonly reads: readonly SequentialStep[]
  /** The writes that certainly took effect, by process and in program order. */
  readonly writes: readonly (readonly SequentialStep[])[]
  /** Returns the write of a value, if the value was written exactly once and is not the initial value. */
  readonly writerOf: (value: Value) => SequentialStep | undefined
  readonly isInitialOnly: (value: Value) => boolean
  readonly garbageRead: SequentialStep | undefined
}

/** Returns null if reads cannot be traced to writes (compare-and-set, strings, locks, unknown initial value). */
export function buildReadsFrom(
  object: SequentialObject,
  objectId: number,
  { processes, steps }: SequentialProblem,
): ReadsFrom | null {
  const { kind, initial, valuesRead, writers } = object
  if (valuesRead === null || initial === 'any') return null
  const isRegister = kind === 'register'
  const startsEmpty = initial.value === null || toComparable(initial.value) === '[]'
  if (!isRegister && !startsEmpty) return null

  const isInitial = (value: Value): boolean => isRegister && toComparable(value) === toComparable(initial.value)
  const objectSteps = steps.filter((step) => step.object === objectId)
  const stepOf = new Map(objectSteps.map((step) => [step.call, step]))
  const informative = new Set(object.reads)
  const reads = objectSteps.filter(({ call }) => informative.has(call))
  const seen = new Set<Value>()
  let garbageRead: SequentialStep | undefined
  for (const { read, value } of newlyReadValues(object, reads)) {
    seen.add(toComparable(value))
    if (!writers.has(toComparable(value)) && !isInitial(value)) garbageRead ??= read
  }
  const writerOf = (value: Value): Call | undefined =>
    isInitial(value) ? undefined : (writers.get(toComparable(value)) ?? undefined)
  const tookEffect = ({ call, isCompleted }: SequentialStep): boolean =>
    isCompleted || (seen.has(toComparable(getWrittenValue(call))) && writerOf(getWrittenValue(call)) === call)
  return {
    object,
    reads,
    writes: processes.map((sequence) =>
      sequence.filter((step) => step.object === objectId && !isRead(step.call) && tookEffect(step)),
    ),
    writerOf: (value) => stepOf.get(writerOf(value) as Call),
    isInitialOnly: (value) => isInitial(value) && !writers.has(toComparable(value)),
    garbageRead,
  }
}

/** Yields the values of each read, skipping the prefix that earlier reads already returned. */
function* newlyReadValues({ kind, collectionReads }: SequentialObject, reads: readonly SequentialStep[]) {
  let known = 0
  for (const read of reads) {
    const values = getValuesReturned(kind, read.call)
    const prefixLength = collectionReads.prefixLength(read.call)
    for (const value of values.slice(Math.min(known, prefixLength))) yield { read, value }
    known = Math.max(known, prefixLength)
  }
}
