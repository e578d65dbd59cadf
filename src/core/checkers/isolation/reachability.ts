import type { TxnDependencyGraph } from './dependency-graph.ts'
import { getStrongComponentIds, buildLayeredDependencyGraph } from './graph-traversal.ts'
import type { DependencyPathRules } from './graph-traversal.ts'

/** The maximum size of the reachability matrix, in bits (128 MiB). */
const MAX_MATRIX_BITS = 1_073_741_824

/** Returns a reachability test between states (`2 * node + layer`), or undefined if the graph is too large. */
export function computeGraphReachability(
  graph: TxnDependencyGraph,
  rules: DependencyPathRules,
): ((from: number, to: number) => boolean) | undefined {
  const { count, successor } = buildLayeredDependencyGraph(graph, rules)
  const nodeStates = graph.nodes.length * 2
  const words = Math.ceil(nodeStates / 32)
  if (count * words * 32 > MAX_MATRIX_BITS) return undefined
  const component = getStrongComponentIds(graph, rules)
  // A component reaches only lower ids, so ascending order completes its successors first.
  const sorted = Array.from({ length: count }, (_, state) => state).sort(
    (a, b) => (component[a] as number) - (component[b] as number),
  )
  const reached = new Int32Array(
    (1 + Math.max(-1, ...sorted.slice(-1).map((last) => component[last] as number))) * words,
  )
  for (const state of sorted) {
    const row = (component[state] as number) * words
    for (let i = 0, next = successor(state, i); next !== undefined; next = successor(state, ++i)) {
      if (next < 0) continue
      if (next < nodeStates) reached[row + (next >> 5)] = (reached[row + (next >> 5)] as number) | (1 << (next & 31))
      const from = (component[next] as number) * words
      if (from !== row)
        for (let word = 0; word < words; word++)
          reached[row + word] = (reached[row + word] as number) | (reached[from + word] as number)
    }
  }
  return (from, to) => ((reached[(component[from] as number) * words + (to >> 5)] as number) & (1 << (to & 31))) !== 0
}
