import { expect, test } from 'vitest'
import { loadScenario } from '../../content/scenario-registry.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import { createPlayer } from '../../runtime/player/player.ts'
import { Run } from '../../runtime/run.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { canHaveFix, linesOfOneRun, presentFix, presentScenario, seriesOf } from './choose.ts'
import { dialsOnPage, sweepOf } from './sweep.ts'

async function workOf(id: string, variant?: string): Promise<Workspace> {
  const origin = await loadScenario(id)
  const protocol = await loadProtocol(origin.protocol)
  const scenario = variant === undefined ? origin : applyVariant(origin, variant)
  const player = createPlayer({ run: Run.create(scenario, protocol), variant, at: 0 })
  return { origin, isPreset: true, protocol, player }
}
const choice = { withFix: false, variesDelays: false }

test('what its author says of many runs goes for the scenario as it is, and for its variants', async () => {
  const [asItIs, fixed] = seriesOf(await workOf('F1'), { ...choice, withFix: true })
  expect(asItIs?.expect.some(({ over }) => over)).toBe(false)
  expect(fixed?.expect.filter(({ over }) => over)).toHaveLength(3)
  const [narrow, more] = seriesOf(await workOf('F1', 'narrow'), choice)
  expect(narrow?.expect.filter(({ over }) => over)).toHaveLength(1)
  expect(more).toBeUndefined()
})

test('of a scenario that someone has changed nobody has said anything', async () => {
  const work = await workOf('F1', 'fixed')
  expect(seriesOf(work, { ...choice, variesDelays: true })[0]?.expect).toEqual([])
  work.player.seek(100_000)
  work.player.intervene({ do: 'crash', node: 'n2' })
  const [edited] = seriesOf(work, choice)
  expect(edited?.expect).toEqual([])
  expect(edited?.scenario.script.at(1)).toMatchObject({ atMs: 100, do: 'crash', node: 'n2' })
})

test('the fix meets the learner’s own faults too; beside itself it is not offered', async () => {
  const work = await workOf('E3')
  work.player.intervene({ do: 'crash', node: 'n2' })
  const [asItIs, fixed] = seriesOf(work, { ...choice, withFix: true })
  expect(fixed?.scenario.script).toEqual(asItIs?.scenario.script)
  expect(fixed?.scenario.script).toEqual(presentScenario(work).script)
  expect(fixed?.scenario.knobs).not.toEqual(asItIs?.scenario.knobs)
  expect(presentFix(await workOf('E3', 'fixed'))).toBeUndefined()
})

test('a line that names a message by its birth belongs to one run', async () => {
  const scenario = await loadScenario('E3')
  const script = [
    { atMs: 10, do: 'drop', from: 'n1', to: 'n2', type: 'append', sentAtMs: 5 },
    { atMs: 20, do: 'drop', from: 'n1', to: 'n2', nth: 1 },
  ] as const
  expect(linesOfOneRun({ ...scenario, script })).toBe(1)
})

test('the fix is a second curve, but not of a dial that would undo it; a point that cannot be played keeps its place', async () => {
  const work = await workOf('F1')
  const { plan } = work.player.run()
  const turned = (id: string, values: number[]) =>
    dialsOnPage(plan).flatMap((dial) => (dial.id === id ? [{ parameter: dial, values }] : []))
  expect(canHaveFix(work, turned('electionTimeoutMs.width', [0]))).toBe(false)
  const turns = turned('nodes', [3, 7])
  expect(canHaveFix(work, turns)).toBe(true)
  const [asked] = turns.map((turn) => sweepOf(plan, seriesOf(work, { ...choice, withFix: true }), turn, undefined))
  expect(asked?.sweep?.refused.map(({ spot }) => spot)).toEqual([0, 1].map((line) => ({ line, step: 0 })))
  expect(asked?.series).toMatchObject([
    { differs: 'Servers = 7', scenario: { nodes: 7, knobs: { electionTimeoutMs: [100, 100] } } },
    { differs: 'the fix, Servers = 7', scenario: { nodes: 7, knobs: { electionTimeoutMs: [100, 200] } } },
  ])
})
