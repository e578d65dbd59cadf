import { expect, test } from 'vitest'
import { at, openingRun } from '../../../view-model/narration/testing/opening.ts'
import { isStillSo } from './watch.ts'

test('what was found is told for a moment, and never of an act that came after it', () => {
  const told = openingRun()
  const run = told
    .intervene(at(told, 2000), { atMs: 0, do: 'crash', node: 'n2' })
    .intervene(at(told, 4000), { atMs: 0, do: 'crash', node: 'n3' })
  run.timeline.advanceTo(run.plan.endsAt)
  const found = { run, moment: at(run, 3900) }
  expect([3800, 3950, 4050, 12_000].map((ms) => isStillSo(found, ms * 1000))).toEqual([false, true, false, false])
  const fast = { run: told, moment: at(told, 3900) }
  expect([1, 10].map((speed) => isStillSo(fast, 6_000_000, speed))).toEqual([false, true])
})
