import { partitionPoint, groupBy } from '#engine/lib/lists.ts'
import type { Value } from '#engine/simulator/protocol.ts'
import type { RowPredicate } from '#engine/simulator/protocol/row-predicate.ts'

/** Adya's direct serialization graph: the nodes are transactions and the edges are their dependencies. */

/** Kinds of dependency between transactions, as bit flags. `rwProcess` and `rwRealtime` are inferred from time. */
export const dependencyFlags = {
  ww: 1,
  wr: 2,
  rw: 4,
  process: 8,
  realtime: 16,
  rwProcess: 32,
  rwRealtime: 64,
  rwPredicate: 128,
} as const
export type DependencyKind = (typeof dependencyFlags)[keyof typeof dependencyFlags]

const { rw, rwProcess, rwRealtime, rwPredicate } = dependencyFlags
export const ANTI_DEPENDENCY_MASK = rw | rwProcess | rwRealtime | rwPredicate

export interface DependencyEdge {
  readonly to: number
  readonly kind: DependencyKind
  readonly evidence: DependencyCause
}

/** The read or write that justifies a dependency edge. */
export interface DependencyCause {
  readonly key?: string
  /** The query's condition, if the dependency comes from a select. `seen` then holds the rows found. */
  readonly predicate?: RowPredicate
  readonly seen?: Value
  readonly overwritten?: Value
  readonly written?: Value
  /** The history position at which the edge first became detectable. */
  readonly at: number
  /** Set if this edge is based on a read that contradicts its own transaction. Holds that transaction's index. */
  readonly inconsistentReader?: number
  /** If the edge follows from a write order that `findUnavoidableCycle` deduced, the index of that order. */
  readonly forcedOrder?: number
}

/**
 * A "hub": a shared list of edge targets that keeps the graph small. One edge to a hub stands for an edge to each
 * target from `offset` on, except to its own source. Without hubs, 5,000 readers and 5,000 overwriters of one value
 * would need 25 million edges.
 */
export interface TxnGraphHub {
  readonly kind: DependencyKind
  readonly targets: readonly TxnGraphHubTarget[]
}

export interface TxnGraphHubTarget {
  readonly to: number
  readonly evidence: DependencyCause
}

export interface TxnGraphHubEdge {
  readonly hub: number
  readonly offset: number
  readonly evidence: DependencyCause
}

export interface DependencyGraph {
  /** The id of each node in the parent graph, if this is a subgraph. */
  readonly nodes: readonly number[]
  readonly edges: readonly (readonly DependencyEdge[])[]
  readonly hubEdges: readonly (readonly TxnGraphHubEdge[])[]
  readonly hubs: readonly TxnGraphHub[]
}

export class DependencyGraphBuilder {
  readonly #edges: DependencyEdge[][]
  readonly #hubEdges: TxnGraphHubEdge[][]
  readonly #hubs: TxnGraphHub[] = []

  constructor(size: number) {
    this.#edges = Array.from({ length: size }, () => [])
    this.#hubEdges = Array.from({ length: size }, () => [])
  }

  addEdge(from: number, to: number, kind: DependencyKind, evidence: DependencyCause): void {
    if (from !== to) this.#edges[from]?.push({ to, kind, evidence })
  }

  addHub(kind: DependencyKind, targets: readonly TxnGraphHubTarget[]): number {
    return this.#hubs.push({ kind, targets }) - 1
  }

  addHubEdge(from: number, hub: number, offset: number, evidence: DependencyCause): void {
    this.#hubEdges[from]?.push({ hub, offset, evidence })
  }

  build(): DependencyGraph {
    return { nodes: [...this.#edges.keys()], edges: this.#edges, hubEdges: this.#hubEdges, hubs: this.#hubs }
  }
}

/** Extracts induced subgraphs, each in time proportional to its own size. */
export class SubgraphExtractor {
  readonly #graph: DependencyGraph
  readonly #slots: readonly (readonly HubSlot[])[]

  constructor(graph: DependencyGraph) {
    this.#graph = graph
    const slots: HubSlot[][] = graph.nodes.map(() => [])
    for (const [hub, { targets }] of graph.hubs.entries()) {
      for (const [offset, { to }] of targets.entries()) slots[to]?.push({ hub, offset })
    }
    this.#slots = slots
  }

  /** Returns the subgraph induced by `nodes`, which are renumbered from 0. */
  extract(nodes: readonly number[]): DependencyGraph {
    const nodeIds = new Map(nodes.map((node, i) => [node, i]))
    const slots = groupBy(
      nodes.flatMap((node) => this.#slots[node] ?? []),
      ({ hub }) => hub,
    )
    const hubIds = new Map([...slots.keys()].map((hub, i) => [hub, i]))
    const offsets = new Map(
      [...slots].map(([hub, hubSlots]) => [hub, hubSlots.map(({ offset }) => offset).sort((a, b) => a - b)]),
    )
    const renumber = <T extends { readonly to: number }>(item: T): readonly T[] => {
      const to = nodeIds.get(item.to)
      return to === undefined ? [] : [{ ...item, to }]
    }
    return {
      nodes,
      edges: nodes.map((node) => (this.#graph.edges[node] ?? []).flatMap(renumber)),
      hubEdges: nodes.map((node) =>
        (this.#graph.hubEdges[node] ?? []).flatMap((edge) => {
          const hub = hubIds.get(edge.hub)
          const offset = lowerBound(offsets.get(edge.hub) ?? [], edge.offset)
          return hub === undefined ? [] : [{ ...edge, hub, offset }]
        }),
      ),
      hubs: [...offsets].map(([hub, hubOffsets]) => {
        const { kind, targets } = this.#graph.hubs[hub] as TxnGraphHub
        return { kind, targets: hubOffsets.flatMap((offset) => renumber(targets[offset] as TxnGraphHubTarget)) }
      }),
    }
  }
}

interface HubSlot {
  readonly hub: number
  readonly offset: number
}

/** Returns the index of the first number that is at least `min`, or the length if there is none. */
export const lowerBound = (ascending: readonly number[], min: number): number =>
  partitionPoint(ascending, (value) => value < min)
