import type { Config, HandledNodeEvent, Invariant, NodeState } from '#engine/simulator/protocol.ts'

interface ConditionalState<H> {
  readonly inner: H
  readonly wasExercised: boolean
}

/** Wraps an invariant so that it is reported as untested, not as holding, until `isConditionMet` is true. */
export const conditionalInvariant = <H, S>(
  invariant: Pick<Invariant<H, S>, 'id' | 'title' | 'start' | 'step'>,
  whyVacuous: (inner: H) => string,
  isConditionMet: (
    inner: H,
    event: HandledNodeEvent,
    before: NodeState<S>,
    after: NodeState<S>,
    config: Config,
  ) => boolean,
): Invariant<ConditionalState<H>, S> => ({
  id: invariant.id,
  title: invariant.title,
  start: (nodes, config) => ({ inner: invariant.start(nodes, config), wasExercised: false }),

  step(state, event, before, after, config, effects) {
    const { state: inner, violation } = invariant.step(state.inner, event, before, after, config, effects)
    const wasExercised = state.wasExercised || isConditionMet(inner, event, before, after, config)

    const isUnchanged = inner === state.inner && wasExercised === state.wasExercised
    const next = isUnchanged ? state : { inner, wasExercised }
    return violation ? { state: next, violation } : { state: next }
  },

  whyVacuous: ({ inner, wasExercised }) => (wasExercised ? undefined : whyVacuous(inner)),
})
