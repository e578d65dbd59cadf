import { expect, test } from 'vitest'
import { loadLibraryRunForTest } from '#view-model/narration/testing/sample-runs.ts'
import { hasExactlyOneEdit } from '#core/engine/scenario/user-edits.ts'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import { findLastEditEffect } from '#view-model/narration/counterfactual/edit-effect.ts'
import type { CounterfactualFinding } from '#view-model/narration/counterfactual/claims.ts'
import { getStageCaption } from '#view-model/narration/caption.ts'
import { buildEffectCaption, editHasEffect, type EffectCaption, type EffectCaptionInput } from './effect-caption.ts'

type Claim = CounterfactualFinding['now'][number]

function finding(effect: CounterfactualFinding['effect'], is: Claim['is'] = 'writes'): CounterfactualFinding {
  const claims = [{ is } as Claim]
  return { effect, now: claims, without: effect === 'nothing' ? [] : claims }
}

const heading = 'A guarantee was violated at 2 s'

/** The base case: the user killed S1, and Ana's write was lost. */
const baseInput: EffectCaptionInput = {
  editText: 'You killed S1.',
  finding: finding('caused'),
  findingText: { now: 'So a write is lost.', without: 'Without that: none is lost.' },
  caption: { tone: 'broken', heading, text: 'An acknowledged write is gone.' },
  isOnlyEdit: true,
  hasNewViolation: true,
  hasQuestion: false,
  hasGoal: false,
  isGoalReached: false,
  outcomes: [],
}
const plain = { tone: 'plain', heading: '' } as const
const red = { tone: 'broken', heading } as const
const editAndEffect = 'You killed S1. So a write is lost.'

test.each<[string, Partial<EffectCaptionInput>, Partial<EffectCaption>]>([
  [
    'shows a new violation in red, with the edit below it',
    {},
    { ...red, text: 'An acknowledged write is gone.', detail: `${editAndEffect} Without that: none is lost.` },
  ],
  ['keeps the effect of a moved fault as the main sentence', { isMove: true }, { ...red, text: editAndEffect }],
  [
    'says that the run ends before the harm shows',
    { hasNewViolation: false, isCutShort: true },
    { detail: 'The run ends too soon to show the whole effect. Press Play to continue it.' },
  ],
  [
    'does not attribute an earlier violation to the edit',
    { hasNewViolation: false },
    { ...plain, text: editAndEffect, detail: 'Without that: none is lost.' },
  ],
  [
    'does not show a helpful edit in red, but keeps the violation heading',
    { finding: finding('prevented') },
    { tone: 'plain', heading, text: editAndEffect },
  ],
  [
    'does not repeat a violation that the effect already describes',
    { caption: { tone: 'broken', heading, text: 'A write is lost.' } },
    { ...red, text: editAndEffect, detail: 'Without that: none is lost.' },
  ],
  [
    'offers the pending question instead of a counterfactual that reveals its answer',
    { hasQuestion: true },
    { ...red, detail: editAndEffect, offersQuestion: true },
  ],
  [
    'offers no question if the edit changed nothing',
    { hasQuestion: true, finding: finding('nothing'), findingText: { now: 'Nothing has changed.', without: '' } },
    { offersQuestion: false },
  ],
  [
    'offers no question if no effect is described',
    { hasQuestion: true, hasNewViolation: false, findingText: undefined },
    { ...plain, text: 'You killed S1.', offersQuestion: false },
  ],
  [
    'says that the authored run has the same violation if the edit changed nothing',
    { finding: finding('nothing', 'unchanged'), findingText: { now: '', without: '' } },
    { ...red, detail: 'This also happens in the original run. You killed S1.' },
  ],
  [
    'makes no claim about the authored run if there are earlier edits',
    { finding: finding('nothing', 'unchanged'), findingText: { now: '', without: '' }, isOnlyEdit: false },
    { ...red, detail: 'You killed S1.' },
  ],
  [
    'with a goal, shows only the edit below the violation',
    { hasGoal: true, hasQuestion: true },
    { ...red, detail: 'You killed S1.', offersQuestion: false },
  ],
  [
    'with a goal, omits the edit if it did not cause the violation',
    { hasGoal: true, finding: finding('nothing') },
    { ...red, detail: '' },
  ],
  [
    'does not show a violation in red once the goal is reached',
    { hasGoal: true, isGoalReached: true },
    { ...plain, text: editAndEffect },
  ],
  [
    'puts the feedback on predictions first',
    { outcomes: ['So it came.', 'You were right.'], hasNewViolation: false },
    { detail: 'So it came. You were right. Without that: none is lost.' },
  ],
  [
    'shows only the edit until its effect is known',
    { finding: undefined, findingText: undefined, caption: { tone: 'plain', heading: '', text: 'Ana asks.' } },
    { ...plain, text: 'You killed S1.', detail: '', offersQuestion: false },
  ],
])('%s', (_label, overrides, expected) => {
  expect(buildEffectCaption({ ...baseInput, ...overrides })).toMatchObject(expected)
})

test('a leader change is a visible effect, but a missing or empty finding is not', () => {
  const findings = [undefined, finding('nothing'), finding('other', 'leaders')]
  expect(findings.map(editHasEffect)).toEqual([false, false, true])
})

const cuts = (['n2', 'n3'] as const).map((to) => ({ atMs: 2000, do: 'cut', from: 'n1', to }) as const)
const fillDisk = { atMs: 1500, do: 'diskFull', node: 'n2', on: true } as const
const editFile = { atMs: 12_000, do: 'op', client: 'c1', op: 'edit', key: 'file', value: 77 } as const

test.each<[string, string, number, readonly Intervention[], boolean]>([
  ['E11 with a violation that the authored run lacks', 'E11', 17, [fillDisk, editFile], false],
  ['E3 with split brain between different leaders', 'E3 opening', 5.2, [...cuts, { atMs: 2600, do: 'heal' }], false],
  ['E3 with an irrelevant disk fault', 'E3 opening', 5.2, [{ atMs: 2600, do: 'noFsync', node: 'n2', on: true }], true],
])(
  '%s: mentions the authored run only if it has the same violation',
  async (_label, name, seconds, interventions, expected) => {
    const [id = '', variant] = name.split(' ')
    const authored = await loadLibraryRunForTest(id, variant)
    const run = authored.edit([...authored.plan.script, ...interventions])
    run.timeline.advanceTo(seconds * 1_000_000)
    const moment = run.timeline.momentAt(seconds * 1_000_000)
    const { tone, detail } = buildEffectCaption({
      ...baseInput,
      finding: findLastEditEffect(run, moment),
      caption: getStageCaption(run, moment),
      isOnlyEdit: hasExactlyOneEdit(run.plan, moment.at),
    })
    expect([tone, detail.includes('in the original run')]).toEqual(['broken', expected])
  },
)
