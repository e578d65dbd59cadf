import { IntList } from './state-store.ts'

/** A move between two states. All three are ids. */
export interface Edge {
  readonly source: number
  readonly move: number
  readonly target: number
}

const UNVISITED = 0
/** Higher than any number of a visit, so that a finished component lowers no link. */
const FINISHED = 0x7fff_ffff

/** Some of the moves between the states of a search. */
export class MoveGraph {
  private readonly moves = new IntList()
  private readonly targets = new IntList()
  /** By state, the range of its edges in `moves` and `targets`. */
  private readonly starts = new IntList()
  private readonly ends = new IntList()

  /** Add all the edges of one state before those of another. */
  add(source: number, move: number, target: number): void {
    const { starts, ends, targets } = this
    while (starts.length <= Math.max(source, target)) {
      starts.push(0)
      ends.push(0)
    }

    if (ends.at(source) === 0) starts.items[source] = targets.length
    this.moves.push(move)
    targets.push(target)
    ends.items[source] = targets.length
  }

  /** Returns the edges of a state that stay within `states`. */
  listEdges(source: number, states: ReadonlySet<number>): readonly Edge[] {
    const edges: Edge[] = []
    for (let edge = this.starts.at(source); edge < this.ends.at(source); edge++) {
      const target = this.targets.at(edge)
      if (states.has(target)) edges.push({ source, move: this.moves.at(edge), target })
    }
    return edges
  }

  /**
   * Returns the strongly connected components of the included states that contain a cycle (Tarjan 1972). Each lists its
   * states in ascending order, and the component with the lowest state comes first.
   */
  listComponents(isIncluded: (state: number) => boolean): readonly (readonly number[])[] {
    const { starts, ends, targets } = this
    const visitOf = new Int32Array(starts.length)
    const lowLinkOf = new Int32Array(starts.length)
    const nextEdgeOf = starts.items.slice()
    const components: number[][] = []
    const unfinished: number[] = []
    const path: number[] = []
    let visits = 0

    const isNew = (state: number) => visitOf[state] === UNVISITED && ends.at(state) > 0 && isIncluded(state)
    const lower = (state: number, link: number) => (lowLinkOf[state] = Math.min(lowLinkOf[state] as number, link))

    const enter = (state: number) => {
      visitOf[state] = lowLinkOf[state] = ++visits
      unfinished.push(state)
      path.push(state)
    }

    const leave = (state: number) => {
      path.pop()
      const lowLink = lowLinkOf[state] as number
      if (lowLink < (visitOf[state] as number)) return lower(path.at(-1) as number, lowLink)

      const component = unfinished.splice(unfinished.lastIndexOf(state))
      for (const member of component) visitOf[member] = FINISHED
      return (component.length > 1 || this.hasLoop(state)) && components.push(component.sort((a, b) => a - b))
    }

    for (let root = 0; root < starts.length; root++) {
      if (isNew(root)) enter(root)

      for (let state = path.at(-1); state !== undefined; state = path.at(-1)) {
        const edge = (nextEdgeOf[state] as number)++
        const target = targets.at(edge)
        if (edge === ends.at(state)) leave(state)
        else if (isNew(target)) enter(target)
        else if (visitOf[target] !== UNVISITED) lower(state, visitOf[target] as number)
      }
    }

    return components.sort(([a = 0], [b = 0]) => a - b)
  }

  /** Returns a shortest path within `states` whose last edge is wanted, or undefined if there is none. */
  findPath(from: number, states: ReadonlySet<number>, isWanted: (edge: Edge) => boolean): readonly Edge[] | undefined {
    const edgeTo = new Map<number, Edge | undefined>([[from, undefined]])

    for (const state of edgeTo.keys()) {
      for (const edge of this.listEdges(state, states)) {
        if (isWanted(edge)) return traceBack(edge, edgeTo)
        if (!edgeTo.has(edge.target)) edgeTo.set(edge.target, edge)
      }
    }
    return undefined
  }

  private hasLoop(state: number): boolean {
    for (let edge = this.starts.at(state); edge < this.ends.at(state); edge++) {
      if (this.targets.at(edge) === state) return true
    }
    return false
  }
}

function traceBack(last: Edge, edgeTo: ReadonlyMap<number, Edge | undefined>): readonly Edge[] {
  const path: Edge[] = []
  for (let edge: Edge | undefined = last; edge; edge = edgeTo.get(edge.source)) path.push(edge)
  return path.toReversed()
}
