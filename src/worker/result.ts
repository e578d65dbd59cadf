import { loadResultRules } from '#content/protocol-displays.ts'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import { extendedRunBudget } from '#core/engine/run/budget.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { getUserScriptEdits } from '#core/engine/scenario/user-edits.ts'
import { Run } from '#runtime/run.ts'
import { findFaultAnswer, type FaultAnswer } from '#view-model/results/answer.ts'
import type { ExplainedEdit } from '#view-model/results/explained-edit.ts'
import { tryFault } from '#view-model/results/trial.ts'

const loadProtocolAndRules = (scenario: Scenario) =>
  Promise.all([loadProtocolFor(scenario), loadResultRules(scenario.protocol)])

/** Worker API that finds the result of a fault, which takes several runs. */
export const api = {
  /** Loads the code that the scenario's answers need. */
  async load(scenario: Scenario): Promise<void> {
    await loadProtocolAndRules(scenario)
  },

  async findAnswer(scenario: Scenario, authored: Scenario, explained: ExplainedEdit): Promise<FaultAnswer | undefined> {
    const [protocol, rules] = await loadProtocolAndRules(scenario)
    const run = Run.create(scenario, protocol, authored, extendedRunBudget)
    const edits = getUserScriptEdits(run.plan)
    const edit = edits[explained.index]
    return edit && findFaultAnswer(run, edit, rules, edits[explained.lastIndex])
  },

  /** Returns how the scenario ends with each of the faults alone. */
  async tryFaults(scenario: Scenario, authored: Scenario, faults: readonly Intervention[]) {
    const [protocol, rules] = await loadProtocolAndRules(scenario)
    const run = Run.create(scenario, protocol, authored, extendedRunBudget)
    return faults.map((fault) => tryFault(run, fault, rules))
  },
}
