import type { HistoryCall } from '../../history/history.ts'
import { NO_EFFECT_MODEL_OP_ID, type SequentialModel } from '../models/sequential-model.ts'

/** The input of the linearization search. Calls are identified by their index in the problem. */
export interface SearchInput {
  readonly model: SequentialModel
  /** Calls that must be linearized, in invocation order. */
  readonly completed: CompletedCalls
  /** Calls that may take effect at any time after their invocation, or never. */
  readonly pending: readonly EquivalentPendingCalls[]
  /** Operations that may take effect at any time and any number of times. */
  readonly freeOps: readonly number[]
}

interface CompletedCalls {
  readonly calls: number[]
  readonly ops: number[]
  readonly starts: number[]
  readonly ends: number[]
}

export interface EquivalentPendingCalls {
  readonly op: number
  readonly calls: readonly number[]
  readonly starts: readonly number[]
}

/** Builds the search input for the history up to and including `until`. Calls that end later are pending. */
export function buildSearchInput(
  calls: readonly HistoryCall[],
  model: SequentialModel,
  until: number,
  freeOps: readonly number[] = [],
): SearchInput {
  const completed: CompletedCalls = { calls: [], ops: [], starts: [], ends: [] }
  const pending = new Map<number, { op: number; calls: number[]; starts: number[] }>()
  for (let index = 0; index < calls.length; index++) {
    const call = calls[index] as HistoryCall
    if (call.start > until) break
    if (call.end <= until && call.end !== Infinity) {
      completed.calls.push(index)
      completed.starts.push(call.start)
      completed.ends.push(call.end)
      continue
    }
    const op = model.pendingOp(call)
    // A pending call adds nothing if its operation is free anyway.
    if (op === NO_EFFECT_MODEL_OP_ID || freeOps.includes(op)) continue
    const group = pending.get(op) ?? { op, calls: [], starts: [] }
    pending.set(op, group)
    group.calls.push(index)
    group.starts.push(call.start)
  }
  for (const index of completed.calls) completed.ops.push(model.completedOp(calls[index] as HistoryCall))
  return { model, completed, pending: [...pending.values()], freeOps }
}
