import { expect, test } from 'vitest'
import { loadScenario } from '../content/scenario-registry.ts'
import { msToMicros } from '../core/engine/protocol.ts'
import type { Intervention } from '../core/engine/interventions.ts'
import { applyVariant } from '../core/engine/parse-scenario.ts'
import { loadProtocol } from '../content/protocol-registry.ts'
import { Run } from './run.ts'
import { measureAt, verdictsAt } from './verdicts.ts'

/** The spare master dies with five writes that nobody else has. The run is watched to its end, and then played on. */
async function playedOn(...later: readonly Intervention[]): Promise<(ms: number) => readonly unknown[]> {
  const scenario = await loadScenario('E1')
  const script = [...scenario.script, ...later]
  const ended = Run.create({ ...scenario, script }, await loadProtocol(scenario.protocol))
  ended.timeline.advanceTo(ended.plan.endsAt)
  const run = ended.extend().extend()
  run.timeline.advanceTo(run.plan.endsAt)
  return (ms) => {
    const moment = run.timeline.momentAt(msToMicros(ms))
    const verdict = verdictsAt(run, moment).find(({ check }) => check === 'acked-writes-survive')
    return [verdict?.holds, verdict?.at, verdict?.violatedAt, measureAt(run, moment, 'ackedLost')]
  }
}

test('what was lost when the run ended stays lost while it is played on', async () => {
  const said = await playedOn()
  expect(said(4990)).toEqual([null, undefined, undefined, 0])
  const atEnd = said(5000)
  expect(atEnd).toEqual([false, 5_000_000, expect.any(Number), 5])
  for (const ms of [5001, 5370, 6999, 7000]) expect(said(ms)).toEqual(atEnd)
})

test('it is lost no longer once a server serves it again: the old master returns where the new one has died', async () => {
  const said = await playedOn({ atMs: 5900, do: 'crash', node: 'n2' }, { atMs: 6000, do: 'restart', node: 'n1' })
  expect(said(5899)[3]).toBe(5)
  expect(said(6100)[3]).toBe(0)
  expect(said(7000)[0]).not.toBe(false)
})

test('a promise that was kept when the run ended is kept until something happens', async () => {
  const scenario = await loadScenario('E3')
  const opening = applyVariant(scenario, 'fixed')
  const ended = Run.create(opening, await loadProtocol(scenario.protocol))
  ended.timeline.advanceTo(ended.plan.endsAt)
  const { endsAt } = ended.plan
  const run = ended.extend()
  run.timeline.advanceTo(run.plan.endsAt)
  const said = (of: Run, at: number) =>
    verdictsAt(of, of.timeline.momentAt(at)).map(({ check, holds, at: since }) => [check, holds, since])
  const atEnd = said(ended, endsAt)
  expect(atEnd).toContainEqual(['acked-writes-survive', true, endsAt])
  expect(said(run, endsAt)).toEqual(atEnd)
  expect(said(run, endsAt + msToMicros(10))).toEqual(atEnd)
})

test('whoever has only its scenario, from a link, is told the same', async () => {
  const scenario = await loadScenario('E1')
  const protocol = await loadProtocol(scenario.protocol)
  const kill: Intervention = { atMs: 1100, do: 'crash', node: 'c1' }
  const ended = Run.create(scenario, protocol).act({ at: 1_100_000, step: 0 }, kill)
  const stops = [{ when: 5500, say: 'Nobody can reach them.' }]
  for (const run of [ended.extend(), ended.extend().extend(), ended.extend().retell({ stops })]) {
    const { plan } = run
    const opened = Run.create(plan.scenario, protocol, plan.authored)
    for (const each of [run, opened]) each.timeline.advanceTo(plan.endsAt)
    const said = (of: Run, at: number) => verdictsAt(of, of.timeline.momentAt(at))
    const broken = said(opened, 5_500_000).find(({ check }) => check === 'acked-writes-survive')
    expect(broken).toMatchObject({ holds: false, at: 5_000_000 })
    expect(said(opened, 5_500_000)).toEqual(said(run, 5_500_000))
  }
})
