import { MAX_LISTED_SOLUTIONS, type TruncatedList } from './case-kind.ts'

/** A search for the orders in which operations or transactions can run. Items are indexes, and sets are bit masks. */
export interface OrderSearchProblem {
  /** In ascending order. */
  readonly items: readonly number[]
  /** For each index, all items that must not come after it. */
  readonly predecessors: readonly bigint[]
  /** The items that an order may leave out. */
  readonly optional?: bigint
  readonly start: readonly number[]
  /** Returns the state after the item, or `undefined` if the item cannot run in this state. */
  apply(state: readonly number[], item: number): readonly number[] | undefined
}

/** The remaining work that order searches may do. Several searches can share one budget. */
export interface OrderSearchBudget {
  stepsLeft: number
}

export interface OrderSearchResult extends TruncatedList<readonly number[]> {
  /** A longest beginning of an order. It shows where an unsuccessful search gets stuck. */
  readonly longestPrefix: readonly number[]
}

/** Returns a budget without a limit for a case that must be decided. */
export const createOrderSearchBudget = (mustDecide: boolean): OrderSearchBudget => ({
  stepsLeft: mustDecide ? Infinity : 1_000_000,
})

export const toBitMask = (items: readonly number[]): bigint =>
  items.reduce((mask, item) => mask | (1n << BigInt(item)), 0n)

/**
 * Finds the first order, or counts all orders, by dynamic programming over the set of placed items and the state.
 * Returns `undefined` if the budget runs out or the count is too large to be exact.
 */
export function searchValidOrders(
  problem: OrderSearchProblem,
  goal: 'first' | 'all',
  budget: OrderSearchBudget,
): OrderSearchResult | undefined {
  const required = toBitMask(problem.items) & ~(problem.optional ?? 0n)
  const moves = problem.items.map((item) => {
    const bit = toBitMask([item])
    const before = problem.predecessors[item] ?? 0n
    // Placing an item rules out its optional predecessors that are not placed yet.
    return { item, needs: before & required, tested: (before & required) | bit, covers: before | bit }
  })
  const counts = new Map<string, number>()
  const list: number[][] = []
  const path: number[] = []
  const limit = goal === 'first' ? 1 : MAX_LISTED_SOLUTIONS
  let longestPrefix: number[] = []

  function count(placed: bigint, state: readonly number[]): number {
    if (path.length > longestPrefix.length) longestPrefix = [...path]
    if ((placed & required) === required) {
      if (list.length < limit) list.push([...path])
      return 1
    }
    const key = `${placed.toString(32)} ${state.join()}`
    const known = counts.get(key)
    // Until the list is full, a state that leads to orders is visited again to list them.
    if (known !== undefined && (known === 0 || list.length >= limit)) return known
    budget.stepsLeft -= moves.length + state.length
    let total = 0
    for (const { item, needs, tested, covers } of moves) {
      if (budget.stepsLeft < 0 || (goal === 'first' && total > 0)) break
      const next = (placed & tested) === needs ? problem.apply(state, item) : undefined
      if (!next) continue
      path.push(item)
      total += count(placed | covers, next)
      path.pop()
    }
    counts.set(key, total)
    return total
  }

  const total = count(0n, problem.start)
  return budget.stepsLeft < 0 || !Number.isSafeInteger(total) ? undefined : { count: total, list, longestPrefix }
}

/** Returns the edges of a shortest path, which is empty if `from` is `to`. */
export function findShortestPath<Edge extends { readonly from: number; readonly to: number }>(
  edgesByStart: ReadonlyMap<number, readonly Edge[]>,
  from: number,
  to: number,
): readonly Edge[] | undefined {
  const paths = new Map<number, readonly Edge[]>([[from, []]])
  for (const [node, path] of paths) {
    if (node === to) return path
    for (const edge of edgesByStart.get(node) ?? []) if (!paths.has(edge.to)) paths.set(edge.to, [...path, edge])
  }
  return undefined
}
