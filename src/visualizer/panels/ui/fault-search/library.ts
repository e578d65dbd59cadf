import { loadScenario } from '#content/scenario-registry.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'

/** Loads the course's scenarios of a protocol, in whose setups the search also tries a changed setting. */
export async function loadLibraryScenarios(protocol: string): Promise<readonly Scenario[]> {
  const { scenarioCards } = await import('#content/scenario-cards.ts')
  return Promise.all(
    [...scenarioCards.values()].filter((card) => card.protocol === protocol).map(({ id }) => loadScenario(id)),
  )
}
