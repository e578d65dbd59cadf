import type { Protocol } from '../../core/engine/protocol.ts'
import { ScenarioError } from '../../core/engine/errors.ts'
import { createPlan } from '../../core/engine/plan.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { SweepParameter, ParameterValue } from './parameters.ts'
import { applySweepPoint } from './sweep.ts'

export interface SweepAxis {
  readonly parameter: SweepParameter
  readonly values: readonly ParameterValue[]
}

export interface ParameterSetting {
  readonly parameter: SweepParameter
  readonly value: ParameterValue
}

export const getAxisSettings = ({ parameter, values }: SweepAxis): readonly ParameterSetting[] =>
  values.map((value) => ({ parameter, value }))

/** The scenario to run at a grid point, or the reason why that point is invalid. */
export type SweepCell = { readonly scenario: Scenario } | { readonly error: string }

/** Applies the settings to `base` and returns the scenario as normalized by `createPlan`. */
export function buildSweepCell(base: Scenario, protocol: Protocol, settings: readonly ParameterSetting[]): SweepCell {
  try {
    const patched = settings.reduce(
      (scenario, { parameter, value }) => applySweepPoint(scenario, { patch: parameter.patchAt(value, scenario) }),
      base,
    )
    return { scenario: createPlan(patched, protocol).scenario }
  } catch (error) {
    if (error instanceof ScenarioError) return { error: error.message }
    throw error
  }
}
