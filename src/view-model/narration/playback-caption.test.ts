// @module-tag slow
import { expect, test } from 'vitest'
import type { Player } from '#runtime/player/player.ts'
import { getStageCaption } from './caption.ts'
import { getPlayerCaption } from './playback-caption.ts'
import { play, watch, findRushed } from './testing/watch-captions.ts'

test.each<[string, (player: Player) => void]>([
  ['at four times the speed', (player) => player.setSpeed(4)],
  ['during a fast-forward', (player) => player.expect(100_000 * player.run().plan.pace)],
])('captions stay long enough %s', async (_, hurry) => {
  const player = await play('token-ring')
  hurry(player)
  const captions = watch(player, 20)
  expect(captions.length).toBeGreaterThan(2)
  expect(findRushed(player, captions)).toEqual([])
})

test('the new leader gets a caption, and the votes do not', async () => {
  const texts = watch(await play('raft-5'), 20).map(({ text }) => text)
  expect(texts.join('\n')).toMatch(/becomes (the )?leader/)
  expect(texts.filter((text) => /votes for/.test(text)).length).toBeLessThanOrEqual(1)
})

test('a fault of the user gets its caption at once, and a pause shows the latest event', async () => {
  const player = await play('token-ring')
  watch(player, 5)
  player.intervene({ do: 'crash', node: 'n2' })
  expect(getPlayerCaption(player)).toMatchObject({ heading: '', text: expect.stringMatching(/ crashes\./) })

  watch(player, 2)
  player.pause()
  expect(getPlayerCaption(player)).toEqual(getStageCaption(player.run(), player.getState().moment, 'paused'))
})
