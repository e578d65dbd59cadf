// @module-tag slow
import { describe, expect, it } from 'vitest'
import { selectedScenarioIds } from '#testing/selection.ts'
import { algorithmCatalog } from '../catalog/algorithms.ts'
import { loadProtocolFor } from '../catalog/protocol-registry.ts'
import { scenarioCards } from '../catalog/scenario-cards.ts'
import { loadScenario } from '../catalog/scenario-registry.ts'

const outageIds = selectedScenarioIds.filter((id) => scenarioCards.get(id)?.outage)
const scenarios = await Promise.all(outageIds.map(loadScenario))

describe.each(scenarios)('the outage $id', (scenario) => {
  const { id, outage, sources, model, stops, variants, lesson } = scenario

  it('links a source, and says what we simplified', () => {
    expect(sources.some(({ url }) => url)).toBe(true)
    expect(model).toBeDefined()
  })

  it('has a card whose heading no other card has', () => {
    const alike = [...scenarioCards.values()].filter((card) =>
      (['system', 'year', 'result'] as const).every((field) => card.outage?.[field] === outage?.[field]),
    )
    expect(alike).toHaveLength(1)
  })

  it('has a year, unless it is documented behavior', () => {
    expect(outage?.year === undefined).toBe(outage?.kind === 'documented behavior')
  })

  it('has a prediction, a fix with its cost, a goal and a sandbox', () => {
    expect(stops?.some(({ ask }) => ask)).toBe(true)
    expect(variants?.[0]?.price).toBeDefined()
    expect(lesson?.reached).toBeDefined()
    expect(algorithmCatalog.flatMap((algorithm) => algorithm.scenarios)).toContain(id)
  })

  it('gives real names only to settings that exist', async () => {
    const { knobs, rules } = await loadProtocolFor(scenario)
    const ids = [...Object.keys(knobs), ...rules.map((rule) => rule.id)]

    for (const setting of outage?.settings ?? []) expect(ids).toContain(setting.id)
  })
})
