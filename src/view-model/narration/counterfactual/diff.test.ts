import { expect, test } from 'vitest'
import { loadScenario } from '../../../content/scenario-registry.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import { msToMicros } from '../../../core/engine/protocol.ts'
import { applyVariant } from '../../../core/engine/parse-scenario.ts'
import { Run } from '../../../runtime/run.ts'
import { apartAt } from './diff.ts'

test.each([
  ['E5', 'n3', 3000],
  ['J4', 'n2', 1000],
])('%s: no act mends or breaks what was broken before it: up to then both runs are one', async (...given) => {
  const [id, node, atMs] = given
  const scenario = await loadScenario(id)
  const script = [...(scenario.script ?? []), { atMs, do: 'crash', node } as const]
  const run = Run.create(scenario, await loadProtocol(scenario.protocol)).edit(script)
  run.timeline.advanceTo(run.plan.endsAt)
  const broken = apartAt(run, run.timeline.momentAt(run.plan.endsAt))?.broken ?? []
  expect(broken).not.toEqual([])
  const since = broken.map(({ yours, story }) => (yours.holds === false ? yours : story).at)
  expect(since.filter((at = 0) => at < msToMicros(atMs))).toEqual([])
})

test('what only a dead disk has is out of reach, until the end tells that it is as lost as without the act', async () => {
  const scenario = applyVariant(await loadScenario('E3'), 'opening')
  const script = [...(scenario.script ?? []), { atMs: 7800, do: 'crash', node: 'n1' } as const]
  const run = Run.create(scenario, await loadProtocol(scenario.protocol)).edit(script)
  run.timeline.advanceTo(run.plan.endsAt)
  const countsAt = (ms: number) =>
    apartAt(run, run.timeline.momentAt(msToMicros(ms)))?.measured.filter(({ measure }) =>
      ['ackedLost', 'outOfReach'].includes(measure),
    )
  expect(countsAt(7900)).toEqual([{ measure: 'outOfReach', yours: 1, story: 0 }])
  expect(countsAt(11_990)).toEqual([
    { measure: 'ackedLost', yours: 0, story: 1 },
    { measure: 'outOfReach', yours: 1, story: 0 },
  ])
  expect(countsAt(run.plan.endsAt / 1000)).toEqual([])
})

test('in the middle of an instant, too, both runs are compared after all of it', async () => {
  const scenario = await loadScenario('A3')
  const script = [{ atMs: 1000, do: 'skew', node: 'S1', offsetMs: 5000 } as const, ...(scenario.script ?? [])]
  const run = Run.create(scenario, await loadProtocol(scenario.protocol)).edit(script)
  run.timeline.advanceTo(run.plan.endsAt)
  const { step } = run.timeline.momentAt(msToMicros(2004) - 1)
  const whole = run.timeline.momentAt(msToMicros(2004))
  expect(whole.step).toBeGreaterThan(step + 1)
  expect(apartAt(run, { ...whole, step: step + 1 })?.measured).toEqual([])
})
