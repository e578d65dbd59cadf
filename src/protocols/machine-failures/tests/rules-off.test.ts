import { expect, test } from 'vitest'
import { runScenarioHeadless } from '#engine/run/verdicts.ts'
import { clusterTestScenario } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import { MS_PER_MODEL_YEAR, fiveRackScenario } from './scenarios.ts'

test('without `spares-are-watched`, undetected spare failures increase downtime', () => {
  const scenario = clusterTestScenario(protocol, fiveRackScenario, {
    knobs: { afrPct: 20, ttrHours: 24 },
    endMs: 5 * MS_PER_MODEL_YEAR,
  })
  const runWith = (rulesOff: readonly string[]) => {
    const { verdicts, measures } = runScenarioHeadless({ ...scenario, rulesOff }, protocol)
    const why = verdicts.find(({ holds }) => holds === false)?.why
    return { why, waitingHours: Math.round(100 * (measures['waitingHoursPerYear'] ?? NaN)) / 100 }
  }
  const on = runWith([])
  const off = runWith(['spares-are-watched'])
  expect(on.why).toBeUndefined()
  expect(off.why).toMatch(/^A machine for service \d+ in n\d had failed and was not being rebuilt\.$/)
  expect(off.waitingHours).toBeGreaterThan(10 * on.waitingHours)
})
