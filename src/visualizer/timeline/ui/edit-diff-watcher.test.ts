import { expect, test } from 'vitest'
import { runDefaultScenario } from '#visualizer/captions/testing/default-run.ts'
import { momentAtMs } from '#visualizer/captions/testing/sample-runs.ts'
import { isDiffUpToDate } from './edit-diff-watcher.ts'

test('a result goes stale with age or after a newer edit, and lasts longer at high speed', () => {
  const authored = runDefaultScenario()
  const run = authored
    .intervene(momentAtMs(authored, 2000), { atMs: 0, do: 'crash', node: 'n2' })
    .intervene(momentAtMs(authored, 4000), { atMs: 0, do: 'crash', node: 'n3' })
  run.timeline.advanceTo(run.plan.endsAt)
  const result = { run, moment: momentAtMs(run, 3900) }
  const isFreshAt = (ms: number) => isDiffUpToDate(result, ms * 1000)
  expect([3800, 3950, 4050, 12_000].map(isFreshAt)).toEqual([false, true, false, false])
  const fast = { run: authored, moment: momentAtMs(authored, 3900) }
  expect([1, 10].map((speed) => isDiffUpToDate(fast, 6_000_000, speed))).toEqual([false, true])
})
