import type { Protocol } from '../../core/engine/protocol.ts'
import { ScenarioError } from '../../core/engine/errors.ts'
import { createPlan } from '../../core/engine/plan.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { SweepParameter, Value } from './parameters.ts'
import { scenarioAt } from './sweep.ts'

/** A dial, and the values at which it is played. */
export interface SweepAxis {
  readonly dial: SweepParameter
  readonly values: readonly Value[]
}

export interface Setting {
  readonly dial: SweepParameter
  readonly value: Value
}

export const settingsOf = ({ dial, values }: SweepAxis): readonly Setting[] => values.map((value) => ({ dial, value }))

/** What is played at a point, or why nothing can be. */
export type Cell = { readonly scenario: Scenario } | { readonly whyNot: string }

/** The scenario with its dials set so, as its plan has it, and so as every run of it will have it. */
export function cellAt(base: Scenario, protocol: Protocol, settings: readonly Setting[]): Cell {
  try {
    const turned = settings.reduce(
      (scenario, { dial, value }) => scenarioAt(scenario, { patch: dial.patchAt(value, scenario) }),
      base,
    )
    return { scenario: createPlan(turned, protocol).scenario }
  } catch (error) {
    if (error instanceof ScenarioError) return { whyNot: error.message }
    throw error
  }
}
