import type { InterventionOf } from '../faults/interventions.ts'
import type { Config } from '../protocol.ts'
import type { Scenario } from './schema.ts'

export type SettingChange = Omit<InterventionOf<'set'>, 'atMs'>

export function withSettingChange(config: Config, { knob, value, rule = '', on = true }: SettingChange): Config {
  if (knob !== undefined) return { ...config, [knob]: value }
  return { ...config, rules: { ...config.rules, [rule]: on } }
}

/** Returns the scenario with the setting applied from the start. */
export function scenarioWithSetting(scenario: Scenario, { knob, value, rule, on }: SettingChange): Scenario {
  if (knob !== undefined) return { ...scenario, knobs: { ...scenario.knobs, [knob]: value } }
  if (rule === undefined) return scenario

  const { rulesOff = [], ...rest } = scenario
  const others = rulesOff.filter((id) => id !== rule)
  const off = on ? others : [...others, rule]
  return off.length > 0 ? { ...rest, rulesOff: off } : rest
}
