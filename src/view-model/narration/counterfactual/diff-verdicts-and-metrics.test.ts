import { expect, test } from 'vitest'
import { loadScenario } from '../../../content/scenario-registry.ts'
import { loadProtocolById } from '../../../content/protocol-registry.ts'
import { msToMicros } from '../../../core/engine/protocol.ts'
import { applyScenarioVariant } from '../../../core/engine/parse-scenario.ts'
import { Run } from '../../../runtime/run.ts'
import { getCounterfactualDiff } from './diff-verdicts-and-metrics.ts'

test.each([
  ['E5', 'n3', 3000],
  ['J4', 'n2', 1000],
])('%s: never attributes a violation from before the edit to the edit', async (...args) => {
  const [id, node, atMs] = args
  const scenario = await loadScenario(id)
  const script = [...(scenario.script ?? []), { atMs, do: 'crash', node } as const]
  const run = Run.create(scenario, await loadProtocolById(scenario.protocol)).edit(script)
  run.timeline.advanceTo(run.plan.endsAt)
  const differing = getCounterfactualDiff(run, run.timeline.momentAt(run.plan.endsAt))?.verdicts ?? []
  expect(differing).not.toEqual([])
  const violationTimes = differing.map(
    ({ actual, counterfactual }) => (actual.holds === false ? actual : counterfactual).at,
  )
  expect(violationTimes.filter((at = 0) => at < msToMicros(atMs))).toEqual([])
})

test('counts a write on a crashed disk as out of reach, then as lost at the end', async () => {
  const scenario = applyScenarioVariant(await loadScenario('E3'), 'opening')
  const script = [...(scenario.script ?? []), { atMs: 7800, do: 'crash', node: 'n1' } as const]
  const run = Run.create(scenario, await loadProtocolById(scenario.protocol)).edit(script)
  run.timeline.advanceTo(run.plan.endsAt)
  const countsAt = (ms: number) =>
    getCounterfactualDiff(run, run.timeline.momentAt(msToMicros(ms)))?.metrics.filter(({ measure }) =>
      ['ackedLost', 'outOfReach'].includes(measure),
    )
  expect(countsAt(7900)).toEqual([{ measure: 'outOfReach', actual: 1, counterfactual: 0 }])
  expect(countsAt(11_990)).toEqual([
    { measure: 'ackedLost', actual: 0, counterfactual: 1 },
    { measure: 'outOfReach', actual: 1, counterfactual: 0 },
  ])
  expect(countsAt(run.plan.endsAt / 1000)).toEqual([])
})

test('compares both runs after all steps of an instant, even from a step within it', async () => {
  const scenario = await loadScenario('A3')
  const script = [{ atMs: 1000, do: 'skew', node: 'S1', offsetMs: 5000 } as const, ...(scenario.script ?? [])]
  const run = Run.create(scenario, await loadProtocolById(scenario.protocol)).edit(script)
  run.timeline.advanceTo(run.plan.endsAt)
  const { step } = run.timeline.momentAt(msToMicros(2004) - 1)
  const endOfInstant = run.timeline.momentAt(msToMicros(2004))
  expect(endOfInstant.step).toBeGreaterThan(step + 1)
  expect(getCounterfactualDiff(run, { ...endOfInstant, step: step + 1 })?.metrics).toEqual([])
})
