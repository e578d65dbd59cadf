import { describe, expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import corpus from './corpus.json' with { type: 'json' }
import { decodeLink } from './link.ts'
import { createPlan } from '../../core/engine/plan.ts'
import { Simulation } from '../../core/engine/simulation.ts'
import { openLink } from './share.ts'

const catalog = { ids: scenarioIds, loadScenario, protocolOf: loadProtocolFor }

/**
 * Links that have been given away. They open for ever and say what they said: entries are added, never changed and never removed.
 */
describe.each(corpus)('$name', ({ link, document }) => {
  test('says what it said', () => {
    expect(decodeLink(link)).toEqual(document)
  })

  test('opens and plays, and with a scenario of its own is the run that was shared, while its protocol has that version', async () => {
    const { base, protocolVersion, checksum } = decodeLink(link)
    const { origin, scenario } = await openLink(link, catalog)
    expect(origin.id).toBe('preset' in base ? base.preset : base.scenario.id)
    const protocol = await loadProtocolFor(scenario)
    const plan = createPlan(scenario, protocol)
    const simulation = new Simulation(plan)
    simulation.runTo(plan.endsAt)
    expect(simulation.steps).toBeGreaterThan(0)
    const isSame = 'scenario' in base && protocolVersion === protocol.version
    expect(simulation.checksum()).toMatch(isSame ? checksum : /^\w{4}$/)
  })
})
