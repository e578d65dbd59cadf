import type { Reducer, Micros, Protocol } from '../../../../core/engine/protocol.ts'

/** When a promise of the protocol was broken first. */
export interface Promised {
  readonly at: Micros | undefined
  readonly h: unknown
}

export const promisesOf = ({ invariants }: Protocol): readonly Reducer<Promised>[] =>
  invariants.map((invariant) => ({
    id: `witness/${invariant.id}`,
    start: (nodes, config) => ({ at: undefined, h: invariant.start(nodes, config) }),
    step(known, event, before, after, config) {
      if (known.at !== undefined) return known
      const { state: h, violation } = invariant.step(known.h, event, before, after, config)
      return { at: violation && event.at, h }
    },
  }))
