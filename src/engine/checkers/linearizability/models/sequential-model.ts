import type { HistoryCall } from '../../history/history.ts'

/**
 * The sequential specification of an object (a model, as in Knossos): how it behaves when calls run one at a time.
 * States and operations are integers. A model is built for one list of calls, and states that none of those calls can
 * tell apart share a number.
 */
export interface SequentialModel {
  /** The initial state, or every relevant state if the initial value is unknown. */
  readonly initialStates: readonly number[]
  completedOp(call: HistoryCall): number
  /** Returns the operation id for a call with no response, or `NO_EFFECT_MODEL_OP_ID` if no other call can observe it. */
  pendingOp(call: HistoryCall): number
  /** Returns the next state, or `ILLEGAL_MODEL_STATE` if `op` is illegal in `state`. */
  step(state: number, op: number): number
  isReadOnly(op: number): boolean
  /** Returns false if `op` is illegal in `state` and stays illegal until one of `enablersOf(op)` runs. */
  mayEnable(state: number, op: number): boolean
  /** Returns the operations that can make `op` legal again. For a read of 1, these are the writes of 1. */
  enablersOf(op: number): readonly number[]
  /** Returns true if no call in the history observes `state` or depends on it. The search tries such states last. */
  isUnobserved(state: number): boolean
}

export const NO_EFFECT_MODEL_OP_ID = -1
export const ILLEGAL_MODEL_STATE = -1

/** Assigns integer ids to operations, each a kind with up to two arguments. */
export class ModelOpInterner {
  readonly kinds: number[] = []
  readonly arg1: number[] = []
  readonly arg2: number[] = []
  private readonly ids = new Map<number, number>()

  idOf(kind: number, arg1 = 0, arg2 = 0): number {
    const key = (arg2 * 33_554_432 + arg1) * 8 + kind
    const known = this.ids.get(key)
    if (known !== undefined) return known
    const id = this.kinds.length
    this.kinds.push(kind)
    this.arg1.push(arg1)
    this.arg2.push(arg2)
    this.ids.set(key, id)
    return id
  }
}

export function memoizeModelStep(step: (state: number, op: number) => number): typeof step {
  const cache = new Map<number, number>()
  return (state, op) => {
    const key = state * 67_108_864 + op
    let next = cache.get(key)
    if (next === undefined) {
      next = step(state, op)
      cache.set(key, next)
    }
    return next
  }
}
