import type { Config, StepInfo, Invariant, NodeState } from '../engine/protocol.ts'

interface Tried<H> {
  readonly h: H
  readonly isTried: boolean
}

/** A promise with a condition: until a step has met that, nothing could have broken the promise, and it is not called kept. */
export const whenever = <H, S>(
  invariant: Pick<Invariant<H, S>, 'id' | 'title' | 'start' | 'step'>,
  whyUntested: (h: H) => string,
  isMet: (h: H, event: StepInfo, before: NodeState<S>, after: NodeState<S>, config: Config) => boolean,
): Invariant<Tried<H>, S> => ({
  id: invariant.id,
  title: invariant.title,
  start: (nodes, config) => ({ h: invariant.start(nodes, config), isTried: false }),
  step(tried, event, before, after, config) {
    const { state: h, violation } = invariant.step(tried.h, event, before, after, config)
    const isTried = tried.isTried || isMet(h, event, before, after, config)
    const next = h === tried.h && isTried === tried.isTried ? tried : { h, isTried }
    return violation ? { state: next, violation } : { state: next }
  },
  whyVacuous: ({ h, isTried }) => (isTried ? undefined : whyUntested(h)),
})
