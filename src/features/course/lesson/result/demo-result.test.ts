// @vitest-environment happy-dom
import { afterAll, expect, test, vi } from 'vitest'
import { openPresetScenario } from '#ui/state/workspace.ts'
import { api } from '#worker/counterfactual.ts'
import * as workers from '#ui/browser/workers.ts'
import { findDemoResult } from './demo-result.ts'

vi.spyOn(workers, 'runInWorker').mockImplementation((_, job) => job(api as never))
afterAll(() => vi.restoreAllMocks())

async function finishDemo(hasCrash: boolean) {
  const workspace = await openPresetScenario('E1')
  const { player } = workspace
  player.seek(1_000_000)
  if (hasCrash) player.intervene({ do: 'crash', node: 'n2' })
  player.annotate({ stops: [{ when: 1000, say: 'Watch S2.' }] })
  player.seek(player.run().plan.endsAt)
  return findDemoResult(workspace)
}

test('a demo of a scenario ends with the effect of its own fault', { tags: 'slow' }, async () => {
  expect((await finishDemo(true))?.text).toMatch(/^Action in this run: Crash S2\. .*writes/)
})

test('a demo without a fault of its own keeps the narration', async () => {
  expect(await finishDemo(false)).toBeUndefined()
})
