import type { Protocol } from '#core/engine/protocol.ts'
import { ScenarioError } from '#core/engine/scenario/errors.ts'
import { createRunPlan } from '#core/engine/plan.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import type { SweepParameter, SweepParameterValue } from './sweep-parameters.ts'
import { applySweepPoint } from './sweep-point.ts'

export interface SweepAxis {
  readonly parameter: SweepParameter
  readonly values: readonly SweepParameterValue[]
}

export interface SweepParameterSetting {
  readonly parameter: SweepParameter
  readonly value: SweepParameterValue
}

export const getSweepAxisSettings = ({ parameter, values }: SweepAxis): readonly SweepParameterSetting[] =>
  values.map((value) => ({ parameter, value }))

export type SweepCellResult = { readonly scenario: Scenario } | { readonly error: string }

/** Applies the settings to `base` and returns the scenario as normalized by `createRunPlan`. */
export function buildSweepCellScenario(
  base: Scenario,
  protocol: Protocol,
  settings: readonly SweepParameterSetting[],
): SweepCellResult {
  try {
    const patched = settings.reduce(
      (scenario, { parameter, value }) => applySweepPoint(scenario, { patch: parameter.patchAt(value, scenario) }),
      base,
    )
    return { scenario: createRunPlan(patched, protocol).scenario }
  } catch (error) {
    if (error instanceof ScenarioError) return { error: error.message }
    throw error
  }
}
