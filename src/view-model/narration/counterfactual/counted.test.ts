import { expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../../content/scenario-registry.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { loadProtocol, loadProtocolFor } from '../../../content/protocol-registry.ts'
import { openShareLink } from '../../../runtime/share-link/share-run.ts'
import { Run } from '../../../runtime/run.ts'
import { changeAt } from './change.ts'

const catalog = { ids: scenarioIds, loadScenario, loadProtocolFor }

/** What a story counts is what its words speak of, in runs as somebody sent them. */
async function toldOf(link: string, act: Intervention, ...seconds: readonly number[]) {
  const { scenario } = await openShareLink(link, catalog)
  const story = Run.create(scenario, await loadProtocol(scenario.protocol))
  const run = story.edit([...story.plan.script, act])
  run.timeline.advanceTo(run.plan.endsAt)
  return seconds.map((at) => changeAt(run, run.timeline.momentAt(at * 1_000_000))?.now)
}

const killed = (node: string): Intervention => ({ atMs: 3000, do: 'crash', node })

test('Yesterday’s address: what Eli publishes in vain is no visit', async () => {
  expect(await toldOf('#ABwjZpxmXMX_cnQ', killed('names'), 5.37, 13)).toMatchInlineSnapshot(`
    [
      "So one visit is in vain.",
      "So 46 visits are in vain instead of 24.",
    ]
  `)
  expect(await toldOf('#ADH_3pxmYhMXMuJBPSlcS', killed('names'), 13)).toMatchInlineSnapshot(`
    [
      "So 51 visits are in vain instead of three.",
    ]
  `)
})

test('Equal turns: pages that never come do not come too late', async () => {
  expect(await toldOf('#ABu7RPbKslQw4', killed('s1'), 14)).toMatchInlineSnapshot(`
    [
      "So Ana gives up on ten pages instead of six.",
    ]
  `)
})

test('One liar among three: officers who wait because of a cut are not cured', async () => {
  const cut = { atMs: 1200, do: 'cut', from: 'n2', to: 'n3' } as const
  expect(await toldOf('#AB0wpppV1nF1eyQ', cut, 4)).toEqual(['So two officers do not act with Eli instead of one.'])
})

test('Split votes: that nobody leads is said of both runs', async () => {
  expect(await toldOf('#AB77JM-QxEuP8MQ', { atMs: 1000, do: 'crash', node: 'n1' }, 2)).toEqual([
    'Nobody leads all the same: S2, S3 and S4 stand against each other.',
  ])
})

test('Available without losing: beside what is lost stands what is out of reach, until the end', async () => {
  const kill = { atMs: 2200, do: 'crash', node: 'n2' } as const
  const said = 'So five acknowledged writes are lost instead of ten, but four are out of reach.'
  expect(await toldOf('#ABwBzNhE12aoQDA', kill, 3, 3.5, 5.9, 6)).toEqual([
    'So four of Ben’s writes are out of reach because S2 is down.',
    said,
    said,
    'So nine acknowledged writes are lost instead of ten, but two fewer of Ben’s requests succeed.',
  ])
})
