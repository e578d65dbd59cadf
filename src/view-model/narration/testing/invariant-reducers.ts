import type { RunStepReducer, Micros, Protocol } from '#core/engine/protocol.ts'
import { appliesWithSettings } from '#core/engine/protocol/settings.ts'

/** The time of an invariant's first violation (`undefined` if none) and the invariant's own state. */
export interface InvariantReducerState {
  readonly at: Micros | undefined
  readonly state: unknown
  /** For a liveness guarantee, the times at which a wait began and ended, in turn. */
  readonly waitChanges: readonly Micros[]
}

export const createInvariantReducers = ({ invariants }: Protocol): readonly RunStepReducer<InvariantReducerState>[] =>
  invariants.map((invariant) => ({
    id: `witness/${invariant.id}`,
    isActive: (config) => appliesWithSettings(invariant, config),
    start: (nodes, config) => ({ at: undefined, waitChanges: [], state: invariant.start(nodes, config) }),
    step(progress, event, before, after, config, effects) {
      if (progress.at !== undefined) return progress
      const { state, violation } = invariant.step(progress.state, event, before, after, config, effects)
      const { waitChanges } = progress
      const hasChanged = Boolean(invariant.findWaiting?.(state)) !== (waitChanges.length % 2 === 1)
      return { at: violation && event.at, state, waitChanges: hasChanged ? [...waitChanges, event.at] : waitChanges }
    },
  }))
