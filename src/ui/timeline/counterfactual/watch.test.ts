import { expect, test } from 'vitest'
import { momentAtMs, runDefaultScenario } from '../../../view-model/narration/testing/sample-runs.ts'
import { isStillSo } from './watch.ts'

test('what was found is told for a moment, and never of an act that came after it', () => {
  const told = runDefaultScenario()
  const run = told
    .intervene(momentAtMs(told, 2000), { atMs: 0, do: 'crash', node: 'n2' })
    .intervene(momentAtMs(told, 4000), { atMs: 0, do: 'crash', node: 'n3' })
  run.timeline.advanceTo(run.plan.endsAt)
  const found = { run, moment: momentAtMs(run, 3900) }
  expect([3800, 3950, 4050, 12_000].map((ms) => isStillSo(found, ms * 1000))).toEqual([false, true, false, false])
  const fast = { run: told, moment: momentAtMs(told, 3900) }
  expect([1, 10].map((speed) => isStillSo(fast, 6_000_000, speed))).toEqual([false, true])
})
