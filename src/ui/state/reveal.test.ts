import { expect, test } from 'vitest'
import { createPlayer } from '../../runtime/player/player.ts'
import { showEvidence } from './reveal.ts'
import { getRunStatus } from '../../view-model/narration/run-status.ts'
import { useUi } from './ui-store.ts'
import { runLibraryScenario } from '../../view-model/narration/testing/sample-runs.ts'

// J1: the write was overwritten before it was acknowledged. E1: its server never came back. D1: two copies never agreed.
test.each(['J1', 'E1', 'D1'])('%s: what is broken leads to where it is shown broken', async (id) => {
  const run = await runLibraryScenario(id)
  const player = createPlayer({ run, at: run.plan.endsAt })
  const { violated: broken } = getRunStatus(run, player.getState().moment)
  expect(broken).not.toEqual([])
  for (const verdict of broken) {
    showEvidence(player, verdict)
    const { moment } = player.getState()
    expect(getRunStatus(run, moment).violated.map(({ check }) => check)).toContain(verdict.check)
    expect(useUi.getState().selection).not.toBeNull()
  }
})
