import type { HistoryCall } from '../../history.ts'
import { createSequentialModel } from '../models/create-model.ts'
import { NO_MODEL_OP_ID } from '../models/sequential-model.ts'
import { isQueueModel, isReadCall } from '../problem.ts'
import type { LinearizabilityProblem } from '../problem.ts'
import { findQueueCounterexample } from './queue-violation.ts'
import { findLinearization } from '../search/find-linearization.ts'
import { buildLinearizationInput } from '../search/search-input.ts'

/** Search budgets per check and in total, in configurations. A call is kept if its check is inconclusive. */
const SEARCH_LIMIT = 20_000
const TOTAL_SEARCH_LIMIT = 100_000

/**
 * Shrinks the calls to a minimal subset that is not linearizable even if every other call may take effect at any time
 * and any number of times. Relaxing calls in this way preserves linearizability, so the subset proves the violation.
 * `hint` is a known set of conflicting calls.
 */
export function findMinimalCounterexample(
  problem: LinearizabilityProblem,
  culprit: HistoryCall,
  hint: readonly HistoryCall[] | null,
): readonly HistoryCall[] {
  if (isQueueModel(problem.model)) return findQueueCounterexample(problem, culprit, hint)
  const checker = new SubsetChecker(problem)
  let subset = firstGuess(problem, culprit, hint, checker)
  for (let size = subset.length >>> 1; size >= 1; size >>>= 1) {
    for (let from = 0; from < subset.length;) {
      const rest: readonly HistoryCall[] = subset.filter((call, i) => call === culprit || i < from || i >= from + size)
      if (rest.length < subset.length && checker.fails(rest)) subset = rest
      else from += size
    }
  }
  return subset
}

/** Returns a failing subset to shrink: `hint`, or else the most recent calls plus the culprit's enablers. */
function firstGuess(
  problem: LinearizabilityProblem,
  culprit: HistoryCall,
  hint: readonly HistoryCall[] | null,
  checker: SubsetChecker,
): readonly HistoryCall[] {
  const { calls } = problem
  if (hint !== null && checker.fails(hint)) return hint
  const model = createSequentialModel(problem)
  const ops = calls.map((call) => (call.end === Infinity ? model.pendingOp(call) : model.completedOp(call)))
  const enablers = new Set(model.enablersOf(ops[calls.indexOf(culprit)] as number))
  for (let size = 8; size < calls.length; size *= 4) {
    const guess = calls.filter(
      (call, i) => call === culprit || i >= calls.length - size || enablers.has(ops[i] as number),
    )
    if (checker.fails(guess)) return guess
  }
  return calls
}

class SubsetChecker {
  readonly #problem: LinearizabilityProblem
  /** Groups of equivalent updates, each with its size and a pending copy of one member. */
  readonly #groupOf = new Map<HistoryCall, number>()
  readonly #groups: { readonly pending: HistoryCall; count: number }[] = []
  #budget = TOTAL_SEARCH_LIMIT

  constructor(problem: LinearizabilityProblem) {
    this.#problem = problem
    const known = new Map<string, number>()
    for (const call of problem.calls) {
      if (isReadCall(call)) continue
      const key = `${call.does} ${JSON.stringify(call.input)}`
      const group =
        known.get(key) ?? this.#groups.push({ pending: { ...call, outcome: 'unknown', end: Infinity }, count: 0 }) - 1
      known.set(key, group)
      this.#groupOf.set(call, group)
      const entry = this.#groups[group]
      if (entry) entry.count++
    }
  }

  /** Returns true if `subset` is provably not linearizable when all other calls are relaxed. */
  fails(subset: readonly HistoryCall[]): boolean {
    if (this.#budget <= 0) return false
    const counts = new Int32Array(this.#groups.length)
    for (const call of subset) {
      const group = this.#groupOf.get(call)
      if (group !== undefined) counts[group] = (counts[group] as number) + 1
    }
    const others = this.#groups
      .filter(({ count }, group) => count > (counts[group] as number))
      .map(({ pending }) => pending)
    const model = createSequentialModel({ ...this.#problem, calls: [...subset, ...others] })
    const freeOps = new Set(others.map((call) => model.pendingOp(call)).filter((op) => op !== NO_MODEL_OP_ID))
    const result = findLinearization(
      { ...buildLinearizationInput(subset, model, Infinity), freeOps: [...freeOps] },
      { limit: SEARCH_LIMIT },
    )
    this.#budget -= result.visited + subset.length
    return result.holds === false
  }
}
