import { groupBy } from '#engine/lib/lists.ts'
import type { Config, RunStepReducer } from '../protocol.ts'

type Reducer = RunStepReducer<unknown>

/** The `filter` of a reducer whose state is complete at the start of the run. */
export const skipAllStepsFilter = (): boolean => false

export interface ReducerGroup {
  readonly filter: Reducer['filter']
  readonly members: readonly { readonly index: number; readonly reducer: Reducer; readonly step: Reducer['step'] }[]
}

/** Groups the reducers that need steps with these settings. */
export function groupReducersByFilter(
  reducers: readonly Reducer[],
  config: Config,
  isWorking: (index: number) => boolean,
): readonly ReducerGroup[] {
  const active = [...reducers.entries()].filter(
    ([index, reducer]) =>
      isWorking(index) && reducer.filter !== skipAllStepsFilter && (reducer.isActive?.(config) ?? true),
  )
  const byFilter = groupBy(active, ([, { filter }]) => filter)

  return Array.from(byFilter, ([filter, group]) => ({
    filter,
    // oxlint-disable-next-line unbound-method -- the caller passes `reducer` as `this`, which is faster than binding
    members: group.map(([index, reducer]) => ({ index, reducer, step: reducer.step })),
  }))
}
