import type { Scenario } from '#core/engine/scenario/schema.ts'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import { checkProgress } from '#runtime/fault-search/progress.ts'

export const api = {
  check: async (scenario: Scenario) => checkProgress(scenario, await loadProtocolFor(scenario)),
}
