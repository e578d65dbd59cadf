import type { Protocol } from '../../core/engine/protocol.ts'
import type { ScenarioError } from '../../core/engine/scenario-errors.ts'
import { getKnobName } from '../../view-model/scene/intervention-labels.ts'
import { strings } from './strings.ts'

/** Explains why a setup is invalid, with the setting's label instead of its id. `editedKnob` is the one in the form. */
export function describeSetupError(error: ScenarioError, { knobs }: Protocol, editedKnob?: string): string {
  const problem = { found: error.found, expected: error.expected }
  if (error.path === 'nodes') return strings.invalidCluster(problem)
  const [name, knob] = Object.entries(knobs).find(([other]) => error.path === `knobs.${other}`) ?? []
  if (!knob) return error.message
  if (name === editedKnob) return strings.invalidValue(problem)
  return strings[knob.kind === 'text' ? 'textDoesNotFit' : 'settingDoesNotFit']({ ...problem, knob: getKnobName(knob) })
}
