// @module-tag slow
import { describe, expect, test } from 'vitest'
import { getOpening } from '#runtime/player/opening.ts'
import type { Player } from '#runtime/player/player.ts'
import { getStageCaption } from './caption.ts'
import { getPlayerCaption } from './playback-caption.ts'
import { findFlashes, play, watch } from './testing/watch-captions.ts'

const getTexts = (player: Player, seconds: number) => watch(player, seconds).map(({ text }) => text)

function watchOpening(player: Player) {
  const { endsAt } = getOpening(player.run())
  return watch(player, 60, () => player.getState().at >= endsAt)
}

describe('an opening', () => {
  test('is about the election while the candidate collects votes', async () => {
    const player = await play('raft-5')
    const { timeline } = player.run()
    const hasVote = () =>
      timeline.trace.some(
        (event) => 'note' in event && event.note === 'voteGranted' && event.at <= player.getState().at,
      )
    watch(player, 20, hasVote)
    expect(getPlayerCaption(player)).toMatchObject({ heading: '', text: expect.stringMatching(/starts an election/) })
  })

  test.each(['raft-1', 'raft-25', 'gossip-64-grid', 'raft-from-raft-commit-rule', 'two-phase-commit-5'])(
    'has three to five key events and ends in time in %s',
    async (id) => {
      const player = await play(id)
      const captions = watchOpening(player)
      expect(getOpening(player.run()).keyEvents.length).toBeOneOf([3, 4, 5])
      expect(player.playback().elapsedMs).toBeLessThan(23_000)
      expect(findFlashes(captions)).toEqual([])
    },
  )

  test('gets other key events if the run lacks the declared ones', async () => {
    const player = await play('two-phase-commit', { stage: { keyEvents: ['unknown'] } })
    expect(getTexts(player, 20).join('\n')).toMatch(/starts transaction[^]*votes yes[^]*commits T1[^]*gets an OK/)
  })

  test('does not change the run', async () => {
    const played = await play('raft-5')
    const fresh = await play('raft-5')
    watchOpening(played)
    expect(played.run().timeline.checksum()).toBe(fresh.run().timeline.checksum())
  })

  test('ends when the user acts', async () => {
    const player = await play('raft-5')
    watch(player, 4)
    player.intervene({ do: 'crash', node: 'n5' })
    expect(getOpening(player.run()).keyEvents).toEqual([])
  })
})

describe.each(['token-ring', 'nakamoto', 'two-phase-commit'])('captions in %s neither lag nor flash', (id) => {
  test.each([0.25, 2, 4, 20])('at %d times the speed', async (speed) => {
    const player = await play(id)
    player.setSpeed(speed)
    expect(findFlashes(watch(player, 12))).toEqual([])
  })

  test('during a fast-forward', async () => {
    const player = await play(id)
    player.intervene({ do: 'crash', node: 'n2' })
    player.expect(100_000 * player.run().plan.pace)
    expect(findFlashes(watch(player, 10))).toEqual([])
  })
})

test('captions neither lag nor flash in a scenario with other settings', async () => {
  const captions = watch(await play('scenarios/raft-leader-election', { seed: 7 }), 20)
  expect(captions.length).toBeGreaterThan(2)
  expect(findFlashes(captions)).toEqual([])
})

test('a later request has its caption until the response replaces it', async () => {
  const player = await play('raft-5')
  watch(player, 24)
  player.intervene({ do: 'op', op: 'write', key: 'x', value: 2, client: 'c1' })
  const texts = getTexts(player, 6)
  expect(texts[0]).toMatch(/x = 2/)
  expect(texts.at(-1)).toBe('Ana gets an OK for x = 2.')
  expect(texts.length).toBeLessThanOrEqual(3)
})

test('an idle sandbox returns to its summary', async () => {
  const player = await play('swim')
  expect(getTexts(player, 30).at(-1)).toBe(player.run().plan.authored.question)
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
