import { expect, test } from 'vitest'
import { getCounterfactualDiff } from '../../../view-model/narration/counterfactual/diff-results.ts'
import { runLibraryScenario } from '../../../view-model/narration/testing/sample-runs.ts'
import { rowsOf } from './differing.ts'

test('The bucket chain: at the end, what nobody can judge is no longer “not decided yet”', async () => {
  const story = await runLibraryScenario('E9')
  const run = story.intervene(story.timeline.momentAt(230_000), { atMs: 230, do: 'crash', node: 'n5' })
  const { endsAt } = run.plan
  run.timeline.advanceTo(endsAt)
  const apart = getCounterfactualDiff(run, run.timeline.momentAt(endsAt))
  const rows = (isOver: boolean) =>
    apart && rowsOf(apart, run.plan, isOver).find(({ what }) => what === 'The replicas agree')
  expect(rows(true)).toMatchObject({
    yours: { text: 'cannot be decided' },
    story: { text: 'broken at the end' },
  })
  expect(rows(false)).toMatchObject({ yours: { text: 'not decided yet' } })
})
