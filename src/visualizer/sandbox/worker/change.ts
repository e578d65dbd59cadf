import { loadProtocolById, loadProtocolFor } from '#content/protocol-registry.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { runScenarioHeadless } from '#runtime/verdicts.ts'
import { describeOriginalRun } from '#view-model/narration/original-run.ts'

export const api = {
  /** Says what the original algorithm does with the script of a changed one, if the changed run fails. */
  async describeOriginalRun(scenario: Scenario) {
    const [changed, original] = await Promise.all([loadProtocolFor(scenario), loadProtocolById(scenario.protocol)])
    return describeOriginalRun(runScenarioHeadless(scenario, changed), original)
  },
}
