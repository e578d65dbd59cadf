import { expect, test } from 'vitest'
import { protocol } from '../../content/protocols/primary-backup/protocol.ts'
import { scenario } from '../../content/scenarios/e3-write-concern.ts'
import { createPlayer } from '../../runtime/player/player.ts'
import { Run } from '../../runtime/run.ts'
import { AtRiskWrites, endangeredAt } from './at-risk-writes.ts'

/** Where the story asks, with a write at risk already. */
function asked() {
  const player = createPlayer({ run: Run.create(scenario, protocol), at: 0 })
  player.seekToEnd()
  while (player.getState().stop?.stop.ask === undefined) {
    player.continueFromStop()
    player.seekToEnd()
  }
  expect(endangeredAt(player.run(), player.getState().moment).size).toBeGreaterThan(0)
  return player
}

test('nothing is at risk on the stage until the question is answered, or skipped', () => {
  const player = asked()
  expect(new AtRiskWrites(player).now().size).toBe(0)
  player.answer(0)
  expect(new AtRiskWrites(player).now().size).toBeGreaterThan(0)

  const skipping = asked()
  skipping.continueFromStop()
  const dangers = new AtRiskWrites(skipping)
  dangers.look()
  expect(dangers.now().size).toBeGreaterThan(0)
})

test('a run that was acted upon has no question to spoil', () => {
  const player = asked()
  player.intervene({ do: 'skew', node: 'n1', offsetMs: 5 })
  expect(new AtRiskWrites(player).now().size).toBeGreaterThan(0)
})
