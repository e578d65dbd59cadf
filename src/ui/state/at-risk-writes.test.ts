import { expect, test } from 'vitest'
import { protocol } from '../../content/protocols/primary-backup/protocol.ts'
import { scenario } from '../../content/scenarios/e3-write-concern.ts'
import { createPlayer } from '../../runtime/player/player.ts'
import { Run } from '../../runtime/run.ts'
import { AtRiskWritesCache, getAtRiskWrites } from './at-risk-writes.ts'

/** Returns a player that is stopped at a question, with a write already at risk. */
function playerAtQuestion() {
  const player = createPlayer({ run: Run.create(scenario, protocol), at: 0 })
  player.seekToEnd()
  while (player.getState().stop?.stop.ask === undefined) {
    player.continueFromStop()
    player.seekToEnd()
  }
  expect(getAtRiskWrites(player.run(), player.getState().moment).size).toBeGreaterThan(0)
  return player
}

test('hides at-risk writes until the question is answered or skipped', () => {
  const player = playerAtQuestion()
  expect(new AtRiskWritesCache(player).get().size).toBe(0)
  player.answer(0)
  expect(new AtRiskWritesCache(player).get().size).toBeGreaterThan(0)

  const skipping = playerAtQuestion()
  skipping.continueFromStop()
  const atRisk = new AtRiskWritesCache(skipping)
  atRisk.refresh()
  expect(atRisk.get().size).toBeGreaterThan(0)
})

test('shows at-risk writes once the user edits the run', () => {
  const player = playerAtQuestion()
  player.intervene({ do: 'skew', node: 'n1', offsetMs: 5 })
  expect(new AtRiskWritesCache(player).get().size).toBeGreaterThan(0)
})
