import type { Invariant } from '#core/engine/protocol.ts'
import { IntList } from './state-store.ts'

/**
 * Decides whether a search has earned a liveness guarantee. Every wait ends if no execution stops during one, and no
 * cycle of states consists of waits.
 */
export class Waits {
  /** The guarantees for which something has waited in some state. */
  readonly seen = new Set<Invariant<unknown>>()
  /** The guarantees for which something still waits where the bounds end an execution. */
  readonly unfinished = new Set<Invariant<unknown>>()
  private readonly sources = new IntList()
  private readonly targets = new IntList()

  /** Records a move between two states in which something waits. Call it in the order in which states are expanded. */
  addMove(from: number, to: number): void {
    this.sources.push(from)
    this.targets.push(to)
  }

  /** Kahn's algorithm: removes the moves of each state to which no move leads. Only cycles keep moves from removal. */
  hasCycle(states: number): boolean {
    const { sources, targets } = this
    const incoming = new Int32Array(states)
    const firstMove = new Int32Array(states).fill(-1)
    for (let move = sources.length - 1; move >= 0; move--) {
      const target = targets.at(move)
      incoming[target] = (incoming[target] as number) + 1
      firstMove[sources.at(move)] = move
    }

    const free = Array.from({ length: states }, (_, state) => state).filter((state) => incoming[state] === 0)
    let removed = 0
    for (const state of free) {
      // The moves of one state are consecutive.
      let move = firstMove[state] as number
      while (move >= 0 && move < sources.length && sources.at(move) === state) {
        const target = targets.at(move)
        incoming[target] = (incoming[target] as number) - 1
        if (incoming[target] === 0) free.push(target)
        move++
        removed++
      }
    }

    return removed < sources.length
  }
}
