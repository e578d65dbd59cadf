import type { Violation, Reducer, Invariant, Micros } from '../../engine/protocol.ts'

interface Found extends Violation {
  readonly at: Micros
  readonly trace: number
  /** It came with a message: `trace` is its delivery. */
  readonly byMessage: boolean
}

export interface Watched {
  readonly h: unknown
  /** The first violation: it is not undone, though what it found may be over. */
  readonly violation?: Found
  /** Of all violations those that are not over, the newest last. */
  readonly standing: readonly Found[]
  /** When the last of them was over. */
  readonly until?: Micros
}

/** A protocol's invariant as a fold that keeps its first violation, and knows what of all that it found is still so. */
// oxlint-disable-next-line no-explicit-any -- each invariant has a memory of its own type
export function watch(invariant: Invariant<any>): Reducer<Watched> {
  return {
    id: `invariant/${invariant.id}`,
    start: (nodes, config) => ({ h: invariant.start(nodes, config), standing: [] }),
    step(watched, event, before, after, config) {
      const { violation: first, standing } = watched
      // Nothing more is to be learnt where the first cannot be over.
      if (first !== undefined && !invariant.isResolved) return watched
      const { state: h, violation } = invariant.step(watched.h, event, before, after, config)
      const isLeft = (found: Found): boolean =>
        !found.nodes.includes(after.id) || !invariant.isResolved?.(found, before, after, h)
      const left = standing.every(isLeft) ? standing : standing.filter(isLeft)
      if (violation !== undefined && !left.some(isOfSame(violation))) {
        const { at, traceId: trace, from } = event
        const found = { ...violation, at, trace, byMessage: from !== undefined }
        return { h, violation: first ?? found, standing: [...left, found] }
      }
      if (h === watched.h && left === standing) return watched
      const isOver = left.length === 0 && standing.length > 0
      return { ...watched, h, standing: left, ...(isOver && { until: event.at }) }
    },
  }
}

/** An invariant may find the same again with every step. */
const isOfSame =
  ({ nodes, entries }: Violation) =>
  (other: Violation): boolean =>
    other.nodes.join() === nodes.join() && other.entries?.join() === entries?.join()
