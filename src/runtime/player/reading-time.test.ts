import { expect, test } from 'vitest'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { loadScenario } from '../../content/scenario-registry.ts'
import { isCaptionWorthy } from '../../core/engine/trace.ts'
import { Run } from '../run.ts'
import { createPlayer } from './player.ts'
import { READING_MS } from './reading-time.ts'

async function play(id: string, speed = 1) {
  const scenario = await loadScenario(id)
  const player = createPlayer({ run: Run.create(scenario, await loadProtocolFor(scenario)), at: 0 })
  player.setSpeed(speed)
  player.play()
  return player
}

/** Returns for how many real ms the votes of Raft's first election stay in the caption. */
async function measureVotesMs(speed: number): Promise<number> {
  const player = await play('raft-5', speed)
  const notes = () =>
    player
      .run()
      .timeline.trace.filter((event) => event.at <= player.getState().at && isCaptionWorthy(event))
      .flatMap((event) => (event.kind === 'note' ? event.note : []))
  let ms = 0
  for (; !notes().includes('becameLeader'); player.tick(20)) if (notes().at(-1) === 'voteGranted') ms += 20
  return ms
}

test.each([0.5, 1, 4])('a series of similar captions gets the reading time once, at speed %d', async (speed) => {
  expect(Math.abs((await measureVotesMs(speed)) - READING_MS / speed)).toBeLessThanOrEqual(20)
})

test('the playhead does not depend on the frame rate', async () => {
  const [smooth, jerky] = [await play('pbft'), await play('pbft')]
  for (let frame = 0; frame < 600; frame++) smooth.tick(10)
  for (let frame = 0; frame < 3; frame++) jerky.tick(2000)
  expect(smooth.getState().at).toBeLessThan(6000 * smooth.run().plan.pace)
  expect(Math.abs(smooth.getState().at - jerky.getState().at)).toBeLessThanOrEqual(1)
})

test.each(['pbft-7', 'ricart-agrawala', 'gossip-64', 'mapreduce'])('%s does not crawl', async (id) => {
  const player = await play(id)
  for (let frame = 0; frame < 300; frame++) player.tick(100)
  expect(player.getState().at).toBeGreaterThan(15_000 * player.run().plan.pace)
})
