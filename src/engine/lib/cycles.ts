interface Edge {
  readonly from: string
  readonly to: string
}

/** Returns the vertices of a shortest cycle that starts with `edge`, if there is one. */
export function findCycleThroughEdge(edges: readonly Edge[], edge: Edge): readonly string[] | undefined {
  const paths = new Map([[edge.to, [edge.from]]])
  for (const [vertex, path] of paths) {
    if (vertex === edge.from) return path
    for (const { from, to } of edges) if (from === vertex && !paths.has(to)) paths.set(to, [...path, vertex])
  }
  return undefined
}

export function findCycle(edges: readonly Edge[]): readonly string[] | undefined {
  for (const edge of edges) {
    const cycle = findCycleThroughEdge(edges, edge)
    if (cycle) return cycle
  }
  return undefined
}
