import type { RunStepReducer, Micros, Protocol } from '../../../../core/engine/protocol.ts'

/** The time of an invariant's first violation (`undefined` if none) and the invariant's own state. */
interface InvariantReducerState {
  readonly at: Micros | undefined
  readonly state: unknown
}

export const createOracleInvariantReducers = ({
  invariants,
}: Protocol): readonly RunStepReducer<InvariantReducerState>[] =>
  invariants.map((invariant) => ({
    id: `witness/${invariant.id}`,
    start: (nodes, config) => ({ at: undefined, state: invariant.start(nodes, config) }),
    step(progress, event, before, after, config) {
      if (progress.at !== undefined) return progress
      const { state, violation } = invariant.step(progress.state, event, before, after, config)
      return { at: violation && event.at, state }
    },
  }))
