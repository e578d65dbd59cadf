import type { Graph } from './graph.ts'
import { componentsOf, statesOf } from './walks.ts'
import type { Rules } from './walks.ts'

/** Bits that are kept at most: 128 MiB. */
const LIMIT = 1_073_741_824

/** Whether one can go from a state of a graph, 2 · node + layer, to another one; undefined: the graph is too large to tell. */
export function reachIn(graph: Graph, rules: Rules): ((from: number, to: number) => boolean) | undefined {
  const { count, step } = statesOf(graph, rules)
  const seen = graph.nodes.length * 2
  const words = Math.ceil(seen / 32)
  if (count * words * 32 > LIMIT) return undefined
  const component = componentsOf(graph, rules)
  // A component reaches no other with a higher number: in their order each finds the others done.
  const inOrder = Array.from({ length: count }, (_, state) => state).sort(
    (a, b) => (component[a] as number) - (component[b] as number),
  )
  const reached = new Int32Array(
    (1 + Math.max(-1, ...inOrder.slice(-1).map((last) => component[last] as number))) * words,
  )
  for (const state of inOrder) {
    const row = (component[state] as number) * words
    for (let at = 0, next = step(state, at); next !== undefined; next = step(state, ++at)) {
      if (next < 0) continue
      if (next < seen) reached[row + (next >> 5)] = (reached[row + (next >> 5)] as number) | (1 << (next & 31))
      const from = (component[next] as number) * words
      if (from !== row)
        for (let word = 0; word < words; word++)
          reached[row + word] = (reached[row + word] as number) | (reached[from + word] as number)
    }
  }
  return (from, to) => ((reached[(component[from] as number) * words + (to >> 5)] as number) & (1 << (to & 31))) !== 0
}
