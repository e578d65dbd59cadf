import { loadProtocolById } from '../../../../content/protocol-registry.ts'
import { loadScenario, scenarioIds } from '../../../../content/scenario-registry.ts'
import { getScenarioCases } from './randomly-edited-runs.ts'

/** The cases of each library scenario. */
export const libraryCases = await Promise.all(
  scenarioIds.map(async (id) => {
    const scenario = await loadScenario(id)
    return getScenarioCases(scenario, await loadProtocolById(scenario.protocol))
  }),
)
