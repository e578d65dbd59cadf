import type { Value } from '../../engine/protocol.ts'
import { groupCallsByKey } from '../history.ts'
import type { Call, History, ModelName } from '../history.ts'
import { createSequentialModel } from '../linearizability/models/create-model.ts'
import { NO_OP } from '../linearizability/models/model.ts'
import type { SequentialModel } from '../linearizability/models/model.ts'
import { isRead, whyNotCheckable, createLinearizabilityProblem, asPending } from '../linearizability/problem.ts'
import type { LinearizabilityProblem } from '../linearizability/problem.ts'
import { getUniqueWriters } from '../session-guarantees/write-order.ts'
import { buildObjectHistory, getWrittenValue } from '../session-guarantees/object-history.ts'
import type { ObjectHistory } from '../session-guarantees/object-history.ts'
import {
  getReadElements,
  isCollectionRead,
  toComparable,
  getCollectionReads,
} from '../session-guarantees/collection-reads.ts'
import type { CollectionReads } from '../session-guarantees/collection-reads.ts'

/** One object in a history, with its sequential specification. */
export interface SequentialObject extends ObjectHistory {
  /** The calls, without failed calls and incomplete reads. */
  readonly calls: readonly Call[]
  readonly spec: SequentialModel
  /** All values that were read, so unread writes can be ignored. Null if other calls also observe the state. */
  readonly valuesRead: ReadonlySet<Value> | null
  /** The write of each value, or null if the value was written more than once. */
  readonly writers: ReadonlyMap<Value, Call | null>
  readonly collectionReads: CollectionReads
  /** The model operation of each completed call, and of each pending write if `valuesRead` is set. */
  readonly ops: ReadonlyMap<Call, number>
}

/** Splits a history into its objects, or returns the reason why it cannot be checked. */
export function buildSequentialObjects(history: History): readonly SequentialObject[] | string {
  const { model, calls } = history
  if (model !== 'multi-register' && calls.some(({ does }) => does === 'txn'))
    return 'What transactions see is judged with their isolation.'
  const entries = model === 'multi-register' ? [['', calls] as const] : [...groupCallsByKey(calls)]
  const objects: SequentialObject[] = []
  for (const [key, keyCalls] of entries) {
    const object = buildObjectHistory(key, keyCalls, history)
    const problem = createLinearizabilityProblem(getModelName(object, model), object.initial, keyCalls)
    const reason = whyNotCheckable(problem)
    if (reason !== null) return reason
    objects.push(createObject(object, problem))
  }
  return objects
}

function createObject(object: ObjectHistory, problem: LinearizabilityProblem): SequentialObject {
  const { calls } = problem
  const spec = createSequentialModel(problem)
  const valuesRead = calls.some(({ does }) => does === 'cas') ? null : collectValuesRead(object)
  const certain = calls.filter((call) => call.outcome === 'ok' || (valuesRead && !isRead(call)))
  return {
    ...object,
    calls,
    spec,
    valuesRead,
    writers: getUniqueWriters(object),
    collectionReads: getCollectionReads(object),
    ops: new Map(certain.map((call) => [call, spec.completedOp(call)])),
  }
}

function collectValuesRead({ kind, reads }: ObjectHistory): ReadonlySet<Value> | null {
  if (kind === null || kind === 'text') return null
  return new Set(reads.flatMap((read) => getValuesReturned(kind, read)).map(toComparable))
}

/** Returns the elements of a collection read, or the single value of any other read. */
export const getValuesReturned = (kind: ObjectHistory['kind'], read: Call): readonly Value[] =>
  kind !== 'register' && isCollectionRead(read) ? getReadElements(read) : [read.output]

function getModelName({ kind, updates }: ObjectHistory, model: ModelName): ModelName {
  if (kind === 'register') return updates.length === 0 && model === 'register' ? model : 'cas-register'
  return kind === 'text' ? 'kv' : (kind ?? model)
}

/** A call that the sequential consistency checker must order. */
export interface SequentialStep {
  readonly id: number
  readonly call: Call
  /** The index of the call's process. `index` is the call's position in that process's program order. */
  readonly process: number
  readonly index: number
  readonly object: number
  readonly op: number
  /** False if the call may never have taken effect. */
  readonly isCompleted: boolean
}

/** The input of the sequential consistency check: the calls of each process, in program order. */
export interface SequentialProblem {
  readonly processes: readonly (readonly SequentialStep[])[]
  /** All calls, in invocation order. */
  readonly steps: readonly SequentialStep[]
  readonly objects: readonly SequentialObject[]
}

/** Builds the problem. Calls for which `isChecked` is false count as pending, so their responses are ignored. */
export function buildSequentialProblem(
  objects: readonly SequentialObject[],
  isChecked: (call: Call) => boolean,
): SequentialProblem {
  const processes: SequentialStep[][] = []
  const processIds = new Map<string, number>()
  const steps: SequentialStep[] = []
  const sorted = objects
    .flatMap(({ calls }, object) => calls.map((call) => ({ call, object })))
    .sort((a, b) => a.call.start - b.call.start)
  for (const { call, object } of sorted) {
    const isCompleted = call.outcome === 'ok' && isChecked(call)
    const op = getModelOp(call, isCompleted, objects[object] as SequentialObject)
    if (op === NO_OP) continue
    const process = processIds.get(call.process) ?? processIds.size
    processIds.set(call.process, process)
    const processSteps = (processes[process] ??= [])
    const step = { id: steps.length, call, process, index: processSteps.length, object, op, isCompleted }
    processSteps.push(step)
    steps.push(step)
  }
  return { processes, steps, objects }
}

function getModelOp(call: Call, isCompleted: boolean, { spec, valuesRead, ops }: SequentialObject): number {
  if (!isCompleted && isRead(call)) return NO_OP
  if (!isCompleted && valuesRead === null) return spec.pendingOp(asPending(call))
  const matters = isCompleted || valuesRead?.has(toComparable(getWrittenValue(call)))
  return matters ? (ops.get(call) ?? NO_OP) : NO_OP
}
