import { loadResultRules } from '../content/protocol-displays.ts'
import { loadProtocolFor } from '../content/protocol-registry.ts'
import { extendedRunBudget } from '../core/engine/run/budget.ts'
import type { Scenario } from '../core/engine/scenario/schema.ts'
import { getUserScriptEdits } from '../core/engine/scenario/user-edits.ts'
import { Run } from '../runtime/run.ts'
import { findFaultAnswer, type FaultAnswer } from '../view-model/narration/counterfactual/results/answer.ts'

/** Worker API that finds the result of a fault, which takes several runs. */
export const api = {
  /** `editIndex` is the fault's index among the user's edits. */
  async findAnswer(scenario: Scenario, authored: Scenario, editIndex: number): Promise<FaultAnswer | undefined> {
    const [protocol, rules] = await Promise.all([loadProtocolFor(scenario), loadResultRules(scenario.protocol)])
    const run = Run.create(scenario, protocol, authored, extendedRunBudget)
    const edit = getUserScriptEdits(run.plan)[editIndex]
    return edit && findFaultAnswer(run, edit, rules)
  },
}
