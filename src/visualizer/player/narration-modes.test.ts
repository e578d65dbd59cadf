import { describe, expect, test } from 'vitest'
import type { PausePoint } from '#engine/simulator/scenario/schema.ts'
import { createPlayer, type Player } from './player.ts'
import { createTestRun } from './testing/test-player.ts'

const lessonStops: readonly PausePoint[] = [
  { when: 100, say: 'So it begins.' },
  { when: 200, say: 'A crash.', ask: 'What now?', options: [{ say: 'a' }, { say: 'b', right: true }] },
  { when: 300, say: 'That came of it.' },
  { when: 400, say: 'And then.' },
]

const createTestPlayer = (stops = lessonStops): Player => createPlayer({ run: createTestRun({ stops }), at: 0 })

/** Plays to the end and returns the text of each stop that paused playback. */
function collectStopTexts(player: Player): readonly string[] {
  const texts: string[] = []
  for (let i = 0; i < 10; i++) {
    player.seekToEnd()
    const { stop, status } = player.getState()
    if (!stop || status !== 'asking') break
    texts.push(stop.stop.say)
    player.continueFromStop()
  }
  return texts
}

describe('narration mode', () => {
  test('full pauses at every stop', () => {
    expect(collectStopTexts(createTestPlayer())).toEqual(lessonStops.map(({ say }) => say))
  })

  test('half pauses at a question and the stop after it', () => {
    const player = createTestPlayer()
    player.setNarration('half')
    expect(collectStopTexts(player)).toEqual(['A crash.', 'That came of it.'])
  })

  test('none never pauses', () => {
    const player = createTestPlayer()
    player.setNarration('none')
    expect(collectStopTexts(player)).toEqual([])
    expect(player.getState().status).toBe('ended')
  })

  test('stepping visits every stop regardless of the mode', () => {
    const player = createTestPlayer()
    player.setNarration('none')
    for (const { say } of lessonStops) {
      player.stepStop(1)
      if (player.getState().stop?.question) player.stepStop(1)
      expect(player.getState().stop?.stop.say).toBe(say)
      player.continueFromStop()
    }
    expect(player.getState().narration).toBe('none')
  })

  test('a change of mode applies from the playhead on', () => {
    const player = createTestPlayer()
    player.setNarration('none')
    player.seek(250_000)
    player.setNarration('full')
    expect(collectStopTexts(player)).toEqual(['That came of it.', 'And then.'])
  })
})

test.each([
  ['a step', (player: Player) => player.step(1, 'significant')],
  ['seeking', (player: Player) => player.seek(600_000)],
])('%s forward dismisses a plain stop without skipping the next at the same time', (_how, moveForward) => {
  const player = createTestPlayer(['one', 'two'].map((say) => ({ when: 300, say })))
  player.seekToEnd()
  const seen = [1, 2].map(() => {
    moveForward(player)
    const { stop, at } = player.getState()
    return [stop?.stop.say, at > 300_000]
  })
  expect(seen).toEqual([
    ['two', false],
    [undefined, true],
  ])
})
