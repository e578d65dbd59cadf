import { expect, test } from 'vitest'
import { scenarioIds } from '../../../content/scenario-registry.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { openPreset } from '../../../ui/state/workspace.ts'
import { isOwn } from '../../saved-work/unsaved.ts'
import { findAuthoredAndEdited } from '../../lesson/counterfactual/authored-run.ts'
import { isAtLessonEnd } from '../../lesson/lesson-end.ts'
import {
  haveSameInitialState,
  describeDivergence,
  findRunDivergence,
} from '../../../view-model/narration/compare/trace-divergence.ts'
import { endComparing, pairIn } from './pair.ts'
import { hasFixApplied, getFixedRun, compareWithVariant } from '../../../ui/state/variant-runs.ts'
import { summarizeOutcomes } from '../../../view-model/narration/compare/outcomes.ts'

function compared(player: Player) {
  const pair = pairIn(player.getState())
  if (!pair) throw new Error('nothing is compared')
  return pair
}

async function atItsFix(id: string, variant?: string) {
  const work = await openPreset(id, variant)
  const { player, origin } = work
  while (player.getState().status !== 'ended') {
    player.seekToEnd()
    if (player.getState().status === 'asking') player.answer('skip')
  }
  const fix = origin.variants?.find((each) => each.id === 'fixed')
  if (!fix) throw new Error('it has no fix')
  compareWithVariant(work, fix, 'in whatever language')
  return work
}

test.each([
  ['E3', 'opening'],
  ['E3', undefined],
  ['B2', undefined],
])('%s %s: back from the fix stands the end of the story, and nothing was done', async (id, variant) => {
  const work = await atItsFix(id, variant)
  const { player } = work
  const story = player.getState().runs[0]?.run
  endComparing(player)
  expect(player.run()).toBe(story)
  expect(isAtLessonEnd(player.getState())).toBe(true)
  expect(isOwn(work)).toBe(false)
  expect(findAuthoredAndEdited(work)).toEqual({ authored: 0, edited: 1 })
})

test('whoever looks at the fixed run alone is told that it is the fixed one, whatever was done in it', async () => {
  const work = await atItsFix('E3', 'opening')
  const { player } = work
  player.compare(null)
  expect(hasFixApplied(player.run(), work)).toBe(true)
  expect(findAuthoredAndEdited(work)).toEqual({ authored: 0, edited: 1 })
  player.seek(1_000_000)
  player.intervene({ do: 'crash', node: 'n2' })
  expect(hasFixApplied(player.run(), work)).toBe(true)
  expect(isOwn(work)).toBe(true)
})

test.each(scenarioIds)('%s is not its own fix', async (id) => {
  const work = await openPreset(id)
  expect(hasFixApplied(work.player.run(), work)).toBe(false)
})

test('what the fix does not mend is said of it, and how it was', async () => {
  const { player } = await atItsFix('E3', 'opening')
  const [a, b] = player.getState().runs.map(({ run }) => {
    run.timeline.advanceTo(run.plan.endsAt)
    return { run, moment: run.timeline.momentAt(run.plan.endsAt) }
  })
  const fixed = a && b && summarizeOutcomes(a, b)?.[1]
  expect(fixed).toMatchObject({
    tone: 'kept',
    broken: ['One writer at a time'],
    why: 'S1 and S2 were both primary from 4.96 s to 8.9 s.',
  })
})

test('Three shards become four: runs that begin with other data differ from the beginning, and the price is no outcome', async () => {
  const { player } = await atItsFix('K3')
  player.seek(20_000)
  expect(haveSameInitialState(compared(player))).toBe(false)
  expect(findRunDivergence(compared(player))?.at).toBe(0)
  const [a, b] = player.getState().runs.map(({ run }) => ({ run, moment: run.timeline.momentAt(20_000) }))
  expect(a && b && summarizeOutcomes(a, b)?.[1]).toMatchObject({ text: 'S1 has 318 keys.', isNeutral: true })
})

test('Safe mode isn’t: runs that begin alike are the same until something else happens', async () => {
  const { player } = await atItsFix('E3')
  expect(haveSameInitialState(compared(player))).toBe(true)
  expect(findRunDivergence(compared(player))?.at).toBeGreaterThan(0)
})

test.each([
  ['D10', 'good-clocks', 'the clock of S1 is set to another time by the same line of the script', 50],
  ['G8', 'fixed', 'S1 counts the same like in another place', 1107],
])('%s %s: two runs part where %s', async (id, variant, _what, ms) => {
  const work = await openPreset(id)
  const { player, origin } = work
  const other = origin.variants?.find((each) => each.id === variant)
  if (!other) throw new Error('there is no such variant')
  compareWithVariant(work, other, 'in whatever language')
  player.seek(ms * 1000 - 1)
  expect(findRunDivergence(compared(player))).toBeUndefined()
  player.seek(ms * 1000)
  expect(findRunDivergence(compared(player))?.at).toBe(ms * 1000)
  player.seek(2_000_000)
  expect(findRunDivergence(compared(player))?.at).toBe(ms * 1000)
})

test('Vector clocks catch concurrency, and its fix: where they part is told by what differs', async () => {
  const work = await openPreset('D7')
  const { player } = work
  player.seek(1_020_000)
  player.intervene({ do: 'crash', node: 'S1' })
  const run = player.run()
  const fixed = getFixedRun(run, work)
  if (!fixed) throw new Error('D7 has a fix')
  const mine = player.getState().shown
  player.addRun(fixed, { title: 'fixed' })
  player.compare(mine)
  player.seekToEnd()
  const parting = findRunDivergence(compared(player))
  expect(parting && describeDivergence(parting, run.plan)).toEqual([
    '0.84 s: Ana writes cart = tea through S1; the write is stamped 3.840 s.',
    '0.84 s: Ana writes cart = tea through S1; the write is stamped {S1:1}.',
  ])
})

test('what no words tell apart is said once', async () => {
  const { plan } = (await openPreset('D7')).player.run()
  const first = { at: 840_000, step: 9, text: 'S1 sends ok to Ana.' }
  const branch = { first, notable: undefined }
  expect(describeDivergence({ at: first.at, a: branch, b: branch }, plan)).toEqual([
    '0.84 s: S1 sends ok to Ana. That is so in both runs, but not with the same data.',
  ])
})
