import { expect, test } from 'vitest'
import type { Intervention } from '../../core/engine/interventions.ts'
import { getUserEdits } from '../../core/engine/user-edits.ts'
import { verdictsAt } from '../../runtime/verdicts.ts'
import { describeInterventions } from '../scene/intervention-labels.ts'
import { captionAt } from './caption.ts'
import { didText } from './counterfactual/describe-action.ts'
import { twinsAt } from './counterfactual/run-pair.ts'
import { at, opened, openingRun } from './testing/opening.ts'

const crashes = (atMs: number, ...nodes: readonly string[]): Intervention[] =>
  nodes.map((node) => ({ atMs, do: 'crash', node }))

test('the verdict and the caption name all servers that crashed together', async () => {
  const run = await opened('A8')
  const verdict = verdictsAt(run, at(run, 6000)).find(({ check }) => check === 'acked-writes-survive')
  expect(verdict?.why).toMatch(/its last live copies went when n2, n3 and n4 crashed at 2005 ms\.$/)
  const edited = run.edit([...run.plan.script, ...crashes(50, 'n8', 'n9')])
  edited.timeline.advanceTo(edited.plan.endsAt)
  expect(captionAt(edited, at(edited, 50)).text).toMatch(/^S8 and S9 crash at the same time/)
})

test('simultaneous crashes are one action, and the run is compared with one without any of them', async () => {
  const story = await opened('A8')
  const run = story.edit(crashes(2005, 'n5', 'n6', 'n7'))
  expect(getUserEdits(run.plan).map((edit) => didText(edit, run.plan))).toEqual([
    'Taken back: Crash S2, S3 and S4.',
    'You killed S5, S6 and S7.',
  ])
  expect(twinsAt(run, run.plan.endsAt)?.without.plan.script).toEqual([])
})

test('simultaneous cuts are counted', () => {
  const cuts = ['n2', 'n3'].map((to) => ({ atMs: 500, do: 'cut', from: 'n1', to }) as const)
  const run = openingRun(cuts)
  expect(describeInterventions(cuts, run.plan)).toMatch(/ and 1 more at the same time$/)
  expect(captionAt(run, at(run, 500)).text).toMatch(/One more change of this kind happens at the same time\.$/)
})
