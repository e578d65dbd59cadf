import { expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { loadProtocol, loadProtocolFor } from '../../content/protocol-registry.ts'
import { changeAt } from './counterfactual/change.ts'
import { createShareLink, openShareLink } from '../../runtime/share-link/share-run.ts'
import { Run } from '../../runtime/run.ts'
import { standingAt } from './run-status.ts'
import { captionAt } from './caption.ts'

/** What is said of runs that somebody has acted upon. */

async function runOf(link: string): Promise<Run> {
  const { scenario, authored: told } = await openShareLink(link, { ids: scenarioIds, loadScenario, loadProtocolFor })
  return Run.create(scenario, await loadProtocol(scenario.protocol), told)
}

function saidAt(run: Run, ms: number): string {
  run.timeline.advanceTo(ms * 1000)
  const { text, detail } = captionAt(run, run.timeline.momentAt(ms * 1000))
  return [text, detail].filter(Boolean).join(' ')
}

test('Counting moving money: a payment that was dropped is in no bank, and that is why it is not counted', async () => {
  const run = await runOf('#AFwE9pmCbra2sIstvCbORfqUMxQVkOUp3Z-A')
  expect(saidAt(run, 4000)).toBe(
    '20 euros that were sent are in no bank’s count. Bank B counted 280, but the banks began with 300: 20 had been sent and had not arrived.',
  )
})

test('Silent or dead: who has stopped working since is not said to work', async () => {
  const early = await runOf('#ADnviLgIdK8fvFcKoW977YIw')
  expect(saidAt(early, 22_000)).toBe('W2 worked on task 2, although Spare had taken it over.')
  const late = await runOf('#ADvJtLgIdFL8zm1HSNvf4qRw')
  expect(saidAt(late, 22_000)).toBe('W3 worked on task 3, although W2 had taken it over.')
})

test('The bucket chain: what is not sent again may be there all the same', async () => {
  const scenario = await loadScenario('E9')
  const story = Run.create(scenario, await loadProtocol(scenario.protocol))
  const run = story.intervene({ at: 230_000, step: 0 }, { atMs: 230, do: 'crash', node: 'n5' })
  expect(saidAt(run, 611)).toBe(
    'S4 now comes after S2, and S2 does not send it what the tail has not confirmed, whether S4 has it or not: x = 2.',
  )
})

test('Five seconds ahead: that the older write stays, which bears the higher stamp, is kept by the stamps alone', async () => {
  const scenario = await loadScenario('D2')
  const run = Run.create(scenario, await loadProtocol(scenario.protocol))
  expect(saidAt(run, 4500)).toMatch(/^Ana was told OK for x = new. It is lost\./)
  const { holding } = standingAt(run, run.timeline.frontier)
  expect(holding.map(({ title }) => title)).toContain(
    'By its stamp, what a server drops is older than what it has instead',
  )
})

test('Vote for a new master: what a dead server would let go of once it is back is lost, here and beside it', async () => {
  const scenario = await loadScenario('E2')
  const story = Run.create(scenario, await loadProtocol(scenario.protocol))
  const run = story.intervene({ at: 1_280_000, step: 0 }, { atMs: 1280, do: 'crash', node: 'n3' })
  expect(saidAt(run, 7000)).toMatch(/^Ana was told OK for 30 writes that are lost\./)
  expect(changeAt(run, run.timeline.frontier)?.now).toBe('30 acknowledged writes are lost all the same.')
})

test('a cluster of one’s own: whoever opens its link reads the question first, whatever was done later', async () => {
  const { id: _, beats: __, stops: ___, lesson: ____, variants: _____, ...rest } = await loadScenario('E3')
  const origin: Scenario = { ...rest, id: 'own', question: 'Who has the last word?' }
  const protocol = await loadProtocol(origin.protocol)
  const acted = Run.create(origin, protocol).intervene({ at: 3_000_000, step: 0 }, { atMs: 0, do: 'crash', node: 'n2' })
  const { scenario } = acted.plan
  const made = { protocolVersion: protocol.version, checksum: acted.timeline.checksum() }
  const link = createShareLink({ origin, isPreset: false, scenario, hasStaleText: true, ...made }, protocol)
  expect(saidAt(await runOf(link), 0)).toBe('Who has the last word?')
})
