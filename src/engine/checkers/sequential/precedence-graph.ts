import type { SequentialCall, SequentialProblem } from './problem.ts'

/** An ordering constraint: `from` precedes `to` in every sequentially consistent order. */
export interface Precedence {
  readonly from: SequentialCall
  readonly to: SequentialCall
  /** The read that proves the constraint, if it is neither `from` nor `to`. */
  readonly witness?: SequentialCall
  /** The two calls whose known order implies this constraint. */
  readonly premise?: readonly [earlier: SequentialCall, later: SequentialCall]
}

/**
 * The constraints on any sequentially consistent order: program order plus added edges. Each step has a vector clock
 * that counts the steps of each process that must precede it.
 */
export class PrecedenceGraph {
  readonly clocks: readonly Int32Array[]
  readonly #processes: SequentialProblem['processes']
  readonly #steps: SequentialProblem['steps']
  readonly #incoming: Precedence[][]
  readonly #outgoing: Precedence[][]
  readonly #edgeIndexes = new Map<Precedence, number>()
  /** Set once a cycle is detected: a call on the cycle, and the number of edges in the graph at that time. */
  #cycle: { readonly step: SequentialCall; readonly edgeCount: number } | undefined

  constructor({ processes, steps }: SequentialProblem) {
    this.#processes = processes
    this.#steps = steps
    this.#incoming = steps.map(() => [])
    this.#outgoing = steps.map(() => [])
    this.clocks = steps.map(({ process, index }) => {
      const clock = new Int32Array(processes.length)
      clock[process] = index
      return clock
    })
  }

  /** Adds a constraint. Returns false if it was already implied. */
  add(edge: Precedence): boolean {
    const { from, to } = edge
    const clock = this.clocks[to.id] as Int32Array
    if ((clock[from.process] as number) > from.index) return false
    this.#edgeIndexes.set(edge, this.#edgeIndexes.size)
    this.#incoming[to.id]?.push(edge)
    this.#outgoing[from.id]?.push(edge)
    this.#merge(from, to)
    return true
  }

  /** Propagates the vector clocks along all edges once. Returns true if any clock changed. */
  propagate(): boolean {
    let changed = false
    for (const step of this.#steps) {
      const previous = this.#processes[step.process]?.[step.index - 1]
      if (previous && this.#merge(previous, step)) changed = true
      for (const { from } of this.#incoming[step.id] ?? []) if (this.#merge(from, step)) changed = true
    }
    return changed
  }

  #merge(from: SequentialCall, to: SequentialCall): boolean {
    const earlier = this.clocks[from.id] as Int32Array
    const clock = this.clocks[to.id] as Int32Array
    let changed = (clock[from.process] as number) <= from.index
    if (changed) clock[from.process] = from.index + 1
    for (let process = 0; process < earlier.length; process++) {
      if ((earlier[process] as number) <= (clock[process] as number)) continue
      clock[process] = earlier[process] as number
      changed = true
    }
    if ((clock[to.process] as number) > to.index) this.#cycle ??= { step: to, edgeCount: this.#edgeIndexes.size }
    return changed
  }

  get hasCycle(): boolean {
    return this.#cycle !== undefined
  }

  /** Returns the fewest added edges that form the detected cycle. Program order links consecutive edges. */
  getCycle(): readonly Precedence[] {
    const { step, edgeCount } = this.#cycle ?? {}
    return step === undefined ? [] : this.#findPath(step, step, edgeCount ?? 0)
  }

  withPremises(edges: readonly Precedence[]): readonly Precedence[] {
    const found = new Set(edges)
    for (const edge of found) {
      if (edge.premise === undefined) continue
      const [earlier, later] = edge.premise
      for (const support of this.#findPath(earlier, later, this.#edgeIndexes.get(edge) ?? 0)) found.add(support)
    }
    return [...found]
  }

  /** Returns the shortest path from `from` to `to` that uses only program order and the first `count` edges. */
  #findPath(from: SequentialCall, to: SequentialCall, count: number): readonly Precedence[] {
    if (from !== to && from.process === to.process && from.index < to.index) return []
    const reached = this.#processes.map(() => Infinity)
    const queue: { readonly at: SequentialCall; readonly edges: readonly Precedence[] }[] = [{ at: from, edges: [] }]
    for (const { at, edges } of queue) {
      const sequence = this.#processes[at.process] ?? []
      const end = Math.min(reached[at.process] as number, sequence.length)
      for (const step of sequence.slice(at.index, end)) {
        for (const edge of this.#outgoing[step.id] ?? []) {
          if ((this.#edgeIndexes.get(edge) as number) >= count) continue
          const path = [...edges, edge]
          if (edge.to.process === to.process && edge.to.index <= to.index) return path
          queue.push({ at: edge.to, edges: path })
        }
      }
      reached[at.process] = Math.min(reached[at.process] as number, at.index)
    }
    return []
  }
}
