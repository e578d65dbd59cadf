import { expect, test } from 'vitest'
import type { Stop } from '../../core/engine/scenario.ts'
import { linkTo } from '../share/linkTo.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { createPlayer } from '../../runtime/player/player.ts'
import { Run } from '../../runtime/run.ts'
import { openPreset, openSharedLink, type Workspace } from '../../ui/state/workspace.ts'
import { addressBytesMax, bytesOf } from './code.ts'
import { untold, untouched } from './shorter.ts'
import { fresh } from '../scenario-editor/begin.ts'

const stops: readonly Stop[] = ['one', 'two', 'three'].map((name, place) => ({
  when: 500 * place,
  say: `What a lecturer says at stop ${name}, in as many words as it takes (${name.repeat(40)}).`,
}))

async function demo() {
  const work = await openPreset('E1')
  work.player.seek(1_000_000)
  work.player.intervene({ do: 'crash', node: 'n2' })
  work.player.annotate({ title: 'Mine', stops })
  return work
}

test('without its texts a demo is the same run at the same moment, and has a code', async () => {
  const work = await demo()
  const shorter = untold(work)
  if (!shorter) throw new Error('it has a title and stops of its own')
  const run = shorter.player.run()
  const { scenario, script } = work.player.run().plan
  expect(run.plan.script).toEqual(script)
  expect(run.timeline.checksum()).toBe(work.player.run().timeline.checksum())
  expect(shorter.player.getState().at).toBe(1_000_000)
  expect(run.plan.scenario.title).toBe('The spare master')
  expect(run.plan.scenario.stops).not.toEqual(scenario.stops)
  expect(bytesOf(await linkTo(shorter))).toBeLessThan(addressBytesMax / 2)
})

test('a cluster of one’s own goes without any texts', async () => {
  const raft = await loadProtocol('raft')
  const scenario = { ...fresh(raft).scenario, stops }
  const player = createPlayer({ run: Run.create(scenario, raft), at: 500_000 })
  player.intervene({ do: 'crash', node: 'n2' })
  const work: Workspace = { origin: scenario, isPreset: false, protocol: raft, player }
  const shorter = untold(work)
  if (!shorter) throw new Error('it has stops')
  const link = await linkTo(shorter)
  expect(bytesOf(link)).toBeLessThan(addressBytesMax / 2)
  const opened = await openSharedLink(link)
  expect(opened.shared?.checksum).toBe(player.run().timeline.checksum())
  expect(opened.player.run().plan).toMatchObject({
    script: player.run().plan.script,
    scenario: { stops: [] },
  })
})

test('as it came, nothing was done in it', async () => {
  const { plan } = untouched(await demo()).player.run()
  expect(plan.scenario.title).toBe('The spare master')
  expect(plan.script).toHaveLength(2)
})

test('what is told as the scenario tells it has nothing to leave out', async () => {
  const work = await openPreset('E1')
  work.player.intervene({ do: 'crash', node: 'n2' })
  expect(untold(work)).toBeUndefined()
})
