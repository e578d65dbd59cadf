import type { HistoryCall } from '../../history.ts'
import { UNOBSERVABLE_OP_ID, type SequentialModel } from '../models/sequential-model.ts'

/** The input of the linearization search. Calls are identified by their index in the problem. */
export interface LinearizationSearchInput {
  readonly model: SequentialModel
  /** Calls that must be linearized, in invocation order. */
  readonly completed: CompletedCalls
  /** Calls that may take effect at any time after their invocation, or never. */
  readonly pending: readonly PendingCallGroup[]
  /** Operations that may take effect at any time and any number of times. */
  readonly freeOps: readonly number[]
}

interface CompletedCalls {
  readonly calls: Int32Array
  readonly ops: Int32Array
  readonly starts: Float64Array
  readonly ends: Float64Array
}

export interface PendingCallGroup {
  readonly op: number
  readonly calls: readonly number[]
  readonly starts: readonly number[]
}

/** Builds the search input for the history up to and including `until`. Calls that end later are pending. */
export function buildLinearizationInput(
  calls: readonly HistoryCall[],
  model: SequentialModel,
  until: number,
  freeOps: readonly number[] = [],
): LinearizationSearchInput {
  const completed: number[] = []
  const pending = new Map<number, { op: number; calls: number[]; starts: number[] }>()
  for (let index = 0; index < calls.length; index++) {
    const call = calls[index] as HistoryCall
    if (call.start > until) break
    if (call.end <= until && call.end !== Infinity) {
      completed.push(index)
      continue
    }
    const op = model.pendingOp(call)
    if (op === UNOBSERVABLE_OP_ID) continue
    const group = pending.get(op) ?? { op, calls: [], starts: [] }
    pending.set(op, group)
    group.calls.push(index)
    group.starts.push(call.start)
  }
  return { model, completed: indexCompletedCalls(calls, completed, model), pending: [...pending.values()], freeOps }
}

function indexCompletedCalls(
  calls: readonly HistoryCall[],
  indexes: readonly number[],
  model: SequentialModel,
): CompletedCalls {
  const { length } = indexes
  const ops = new Int32Array(length)
  const starts = new Float64Array(length)
  const ends = new Float64Array(length)
  for (let i = 0; i < length; i++) {
    const call = calls[indexes[i] as number] as HistoryCall
    ops[i] = model.completedOp(call)
    starts[i] = call.start
    ends[i] = call.end
  }
  return { calls: new Int32Array(indexes), ops, starts, ends }
}
