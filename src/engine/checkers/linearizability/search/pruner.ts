import type { SearchInput } from './input.ts'

/** The calls that do one operation. */
interface OpSupply {
  /** True if the operation may take effect at any time and any number of times. */
  isFree: boolean
  /** The indexes of the completed calls, in ascending order. */
  readonly completed: number[]
  /** The index of the group of pending calls, or -1. */
  group: number
}

/**
 * Detects dead ends in the linearization search. For example, a read of 1 is a dead end if the register holds 2 and no
 * remaining write of 1 starts before the read ends.
 */
export class LinearizationPruner {
  private readonly input: SearchInput
  /** These two lists are indexed by operation. */
  private readonly supplies: (OpSupply | undefined)[] = []
  private readonly enablers: (readonly number[] | undefined)[] = []

  constructor(input: SearchInput) {
    this.input = input
    const { completed, pending, freeOps } = input
    const supplyOf = (op: number) => (this.supplies[op] ??= { isFree: false, completed: [], group: -1 })
    for (let call = 0; call < completed.ops.length; call++) supplyOf(completed.ops[call] as number).completed.push(call)
    for (const [group, { op }] of pending.entries()) supplyOf(op).group = group
    for (const op of freeOps) supplyOf(op).isFree = true
  }

  /**
   * Returns true if `call` is illegal in `state` and no remaining call can make it legal in time. The first `count`
   * entries of `candidates` are the calls before index `frontier` that are not linearized yet.
   */
  isDeadEnd(
    call: number,
    state: number,
    candidates: Int32Array,
    count: number,
    frontier: number,
    pendingCounts: Int32Array,
  ): boolean {
    const { model, completed, pending } = this.input
    const { ops, starts } = completed
    const op = ops[call] as number
    if (model.mayEnable(state, op)) return false
    const end = completed.ends[call] as number
    const enablers = (this.enablers[op] ??= model.enablersOf(op))
    for (let e = 0; e < enablers.length; e++) {
      const enabler = enablers[e] as number
      const supply = this.supplies[enabler]
      if (supply === undefined) continue
      const { isFree, group } = supply
      if (isFree) return false
      if (group !== -1 && (pending[group]?.starts[pendingCounts[group] as number] ?? Infinity) < end) return false
      for (let i = 0; i < count; i++) {
        const other = candidates[i] as number
        if (ops[other] === enabler && other !== call && (starts[other] as number) < end) return false
      }
      const later = findFirstAtLeast(supply.completed, frontier)
      if (later !== -1 && (starts[later] as number) < end) return false
    }
    return true
  }
}

/** Returns the first number that is at least `min`, or -1. */
function findFirstAtLeast(ascending: readonly number[], min: number): number {
  let low = 0
  for (let high = ascending.length; low < high;) {
    const middle = (low + high) >>> 1
    if ((ascending[middle] as number) < min) low = middle + 1
    else high = middle
  }
  return low < ascending.length ? (ascending[low] as number) : -1
}
