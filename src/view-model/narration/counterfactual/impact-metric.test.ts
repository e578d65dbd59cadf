import { expect, test } from 'vitest'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import { Run } from '#runtime/run.ts'
import { describeLastEditEffect } from './edit-effect.ts'
import { runWithInterventions, openShareLinkForTest } from '../testing/sample-runs.ts'

/** Opens a share link, adds an intervention and returns the description of its effect at each time. */
async function describeEffectAt(link: string, intervention: Intervention, ...seconds: readonly number[]) {
  const { scenario, protocol } = (await openShareLinkForTest(link)).run.plan
  const run = runWithInterventions(Run.create(scenario, protocol), intervention)
  return seconds.map((at) => describeLastEditEffect(run, run.timeline.momentAt(at * 1_000_000))?.now)
}

const crash = (node: string): Intervention => ({ atMs: 3000, do: 'crash', node })

test('counts only failed visits, not failed attempts to publish an address', async () => {
  expect(await describeEffectAt('#ABwjZpxmXMX_cnQ', crash('names'), 5.37, 13)).toEqual([
    'So one visit fails.',
    'So 46 visits fail instead of 24.',
  ])
  expect(await describeEffectAt('#ADH_3pxmYhMXMuJBPSlcS', crash('names'), 13)).toEqual([
    'So 51 visits fail instead of three.',
  ])
})

test('describes pages that never arrive as abandoned rather than late', async () => {
  expect(await describeEffectAt('#ABu7RPbKslQw4', crash('s1'), 14)).toEqual([
    'So ten of Ana’s requests time out instead of six.',
  ])
})

test('reports that both runs have no leader after split votes', async () => {
  expect(await describeEffectAt('#AB77JM-QxEuP8MQ', { atMs: 1000, do: 'crash', node: 'n1' }, 2)).toEqual([
    'No node is the leader anyway: S2, S3 and S4 are competing candidates.',
  ])
})

test('reports unreachable writes next to lost ones until the run ends', async () => {
  const kill = { atMs: 2200, do: 'crash', node: 'n2' } as const
  const expected = 'So five acknowledged writes are lost instead of ten, but four are unavailable.'
  expect(await describeEffectAt('#ABwBzNhE12aoQDA', kill, 3, 3.5, 5.9, 6)).toEqual([
    'So four of Ben’s writes are unavailable because S2 has crashed.',
    expected,
    expected,
    'So nine acknowledged writes are lost instead of ten, but two fewer of Ben’s requests succeed.',
  ])
})
