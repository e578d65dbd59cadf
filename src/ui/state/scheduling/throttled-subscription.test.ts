import { afterEach, expect, test, vi } from 'vitest'
import type { Player } from '../../../runtime/player/player.ts'
import { subscribeThrottled } from './throttled-subscription.ts'

afterEach(() => vi.useRealTimers())

test('during playback, runs one slow task per frame: all polls first, then the renders', async () => {
  vi.useFakeTimers()
  const frames: (() => void)[] = []
  const player = {
    getState: () => ({ status: 'playing' }),
    subscribe: () => () => {},
    onFrame: (frame: () => void) => frames.push(frame),
  } as unknown as Player
  const done: string[] = []
  const slowTask = (label: string) => () => {
    done.push(label)
    vi.advanceTimersByTime(1)
  }
  for (const name of ['a', 'b']) {
    const [poll, render] = [slowTask(`poll ${name}`), slowTask(`render ${name}`)]
    subscribeThrottled(player, () => {
      poll()
      return render
    })
  }
  const perFrame: (readonly string[])[] = []
  for (let frame = 0; frame < 5; frame++) {
    for (const draw of frames) draw()
    await Promise.resolve()
    perFrame.push(done.splice(0))
  }
  expect(perFrame).toEqual([['poll a'], ['poll b'], ['render a'], ['render b'], []])
})
