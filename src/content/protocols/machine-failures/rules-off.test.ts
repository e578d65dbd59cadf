import { expect, test } from 'vitest'
import { runToEnd } from '../../../runtime/verdicts.ts'
import { clusterScenario } from '../testing/scenario-builders.ts'
import { protocol } from './protocol.ts'
import { SCALED_YEAR_MS, fiveRacksForOneYear } from './testing/scenarios.ts'

test('without `spares-are-watched`, undetected spare failures increase downtime', () => {
  const scenario = clusterScenario(protocol, fiveRacksForOneYear, {
    knobs: { afrPct: 20, ttrHours: 24 },
    endMs: 5 * SCALED_YEAR_MS,
  })
  const runWith = (rulesOff: readonly string[]) => {
    const { verdicts, measures } = runToEnd({ ...scenario, rulesOff }, protocol)
    const why = verdicts.find(({ holds }) => holds === false)?.why
    return { why, waitingHours: Math.round(100 * (measures['waitingHoursPerYear'] ?? NaN)) / 100 }
  }
  const on = runWith([])
  const off = runWith(['spares-are-watched'])
  expect(on.why).toBeUndefined()
  expect(off.why).toMatch(/^A machine of service \d+ in n\d was broken, and nobody rebuilt it\.$/)
  expect(off.waitingHours).toBeGreaterThan(10 * on.waitingHours)
})
