import type { RunStepReducer, Micros, Protocol } from '#engine/simulator/protocol.ts'
import { appliesWithSettings } from '#engine/simulator/protocol/settings.ts'

/** The time of an invariant's first violation (`undefined` if none) and the invariant's own state. */
export interface InvariantReducerState {
  readonly at: Micros | undefined
  readonly state: unknown
}

export const createInvariantReducers = ({ invariants }: Protocol): readonly RunStepReducer<InvariantReducerState>[] =>
  invariants.map((invariant) => ({
    id: `witness/${invariant.id}`,
    isActive: (config) => appliesWithSettings(invariant, config),
    start: (nodes, config) => ({ at: undefined, state: invariant.start(nodes, config) }),
    step(progress, event, before, after, config, effects) {
      if (progress.at !== undefined) return progress
      const { state, violation } = invariant.step(progress.state, event, before, after, config, effects)
      return { at: violation && event.at, state }
    },
  }))
