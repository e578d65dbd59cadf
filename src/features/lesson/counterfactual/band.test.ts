import { expect, test } from 'vitest'
import { loadScenario } from '../../../content/scenario-registry.ts'
import { hasExactlyOneEdit } from '../../../core/engine/user-edits.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { applyVariant } from '../../../core/engine/parse-scenario.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import { findLastEditEffect } from '../../../view-model/narration/counterfactual/find-difference.ts'
import type { Finding } from '../../../view-model/narration/counterfactual/claims.ts'
import { Run } from '../../../runtime/run.ts'
import { getCaption } from '../../../view-model/narration/caption.ts'
import { bandOf, saysWhatCame, type Band, type Known } from './band.ts'

/** What is said, in which colour, and what is asked, after an act of one's own. */

const finding = (speaks: Finding['effect'], is: Finding['now'][number]['is'] = 'writes'): Finding => ({
  effect: speaks,
  now: [{ is } as Finding['now'][number]],
  without: speaks === 'nothing' ? [] : [{ is } as Finding['now'][number]],
})

const over = 'A promise broke at 2 s'

/** Ana's write is lost since somebody killed S1. */
const lost: Known = {
  did: 'You killed S1.',
  finding: finding('harm'),
  change: { now: 'So a write is lost.', without: 'Without that: none is lost.' },
  caption: { tone: 'broken', heading: over, text: 'An acknowledged write is gone.' },
  isOnlyAct: true,
  isNews: true,
  hasQuestion: false,
  isGoal: false,
  isReached: false,
  outcomes: [],
}
const plain = { tone: 'plain', over: '' } as const
const red = { tone: 'broken', over } as const
const acted = 'You killed S1. So a write is lost.'

test.each<[string, Partial<Known>, Partial<Band>]>([
  [
    'a promise that breaks by it is said in red, and below it what one has done',
    {},
    { ...red, text: 'An acknowledged write is gone.', why: `${acted} Without that: none is lost.` },
  ],
  [
    'what had been broken before is no news of the act',
    { isNews: false },
    { ...plain, text: acted, why: 'Without that: none is lost.' },
  ],
  [
    'a help is not said in red, though the stage still draws what is broken',
    { finding: finding('rescue') },
    { tone: 'plain', over, text: acted },
  ],
  [
    'the same is not said twice',
    { caption: { tone: 'broken', heading: over, text: 'A write is lost.' } },
    { ...red, text: acted, why: 'Without that: none is lost.' },
  ],
  [
    'what would be without it answers the question of the story, so it is asked',
    { hasQuestion: true },
    { ...red, why: acted, asks: true },
  ],
  [
    'where it changed nothing there is nothing to ask',
    { hasQuestion: true, finding: finding('nothing'), change: { now: 'Nothing has changed.', without: '' } },
    { asks: false },
  ],
  [
    'where nothing was said of it there is nothing to ask about',
    { hasQuestion: true, isNews: false, change: undefined },
    { ...plain, text: 'You killed S1.', asks: false },
  ],
  [
    'of two runs that are alike, the story is as bad',
    { finding: finding('nothing', 'unchanged'), change: { now: '', without: '' } },
    { ...red, why: 'It is so in the story, too. You killed S1.' },
  ],
  [
    'where more was done before, the run without the last act is not the story',
    { finding: finding('nothing', 'unchanged'), change: { now: '', without: '' }, isOnlyAct: false },
    { ...red, why: 'You killed S1.' },
  ],
  [
    'beside a goal there is room for the act alone',
    { isGoal: true, hasQuestion: true },
    { ...red, why: 'You killed S1.', asks: false },
  ],
  [
    'and not even for that, where the promise would be broken without it, too',
    { isGoal: true, finding: finding('nothing') },
    { ...red, why: '' },
  ],
  ['whoever was to break it is not alarmed', { isGoal: true, isReached: true }, { ...plain, text: acted }],
  [
    'each guess gets its verdict, and that comes first',
    { outcomes: ['So it came.', 'You were right.'], isNews: false },
    { why: 'So it came. You were right. Without that: none is lost.' },
  ],
  [
    'before the first difference is found, only the act is said',
    { finding: undefined, change: undefined, caption: { tone: 'plain', heading: '', text: 'Ana asks.' } },
    { ...plain, text: 'You killed S1.', why: '', asks: false },
  ],
])('%s', (_what, change, band) => {
  expect(bandOf({ ...lost, ...change })).toMatchObject(band)
})

test('once another leads, the bare act holds back nobody who says what it has changed', () => {
  expect([undefined, finding('nothing'), finding('otherwise', 'leads')].map(saysWhatCame)).toEqual([false, false, true])
})

const cuts = (['n2', 'n3'] as const).map((to) => ({ atMs: 2000, do: 'cut', from: 'n1', to }) as const)
const fills = { atMs: 1500, do: 'diskFull', node: 'n2', on: true } as const
const edits = { atMs: 12_000, do: 'op', client: 'c1', op: 'edit', key: 'file', value: 77 } as const

test.each<[string, string, number, readonly Intervention[], boolean]>([
  ['Token 33: a promise breaks that the story keeps', 'E11', 17, [fills, edits], false],
  ['Safe mode isn’t: two lead, others than there', 'E3 opening', 5.2, [...cuts, { atMs: 2600, do: 'heal' }], false],
  [
    'Safe mode isn’t: a disk that is not needed',
    'E3 opening',
    5.2,
    [{ atMs: 2600, do: 'noFsync', node: 'n2', on: true }],
    true,
  ],
])('%s: it is so in the story, too, only where it is', async (_what, name, seconds, acts, isSo) => {
  const [id = '', variant] = name.split(' ')
  const origin = await loadScenario(id)
  const scenario = variant === undefined ? origin : applyVariant(origin, variant)
  const story = Run.create(scenario, await loadProtocol(scenario.protocol))
  const run = story.edit([...story.plan.script, ...acts])
  run.timeline.advanceTo(seconds * 1_000_000)
  const moment = run.timeline.momentAt(seconds * 1_000_000)
  const { tone, why } = bandOf({
    ...lost,
    finding: findLastEditEffect(run, moment),
    caption: getCaption(run, moment),
    isOnlyAct: hasExactlyOneEdit(run.plan, moment.at),
  })
  expect([tone, why.includes('in the story')]).toEqual(['broken', isSo])
})
