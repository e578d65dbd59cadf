import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { loadScenario } from '../../../content/scenario-registry.ts'
import { parseEssay } from '../../../view-model/essay/parser/parse-essay.ts'
import { loadProtocolFor } from '../../../content/protocol-registry.ts'
import { ALONE_MS, REST_MS, FigureController } from './FigureController.ts'
import { BETWEEN_SHOWINGS_MS, SHOWINGS } from './autoplay.ts'

const chapter = (runs: string) => `# Three

_What if one dies?_

[Kill S1](act:kill), wait [0.3 s](set:wait), [cover it](set:cover=on) or [not](set:cover=off).

\`\`\`figure three
scenario: E3
runs: ${runs}
change: { pace: 1000, endMs: 4000, script: [], workload: [] }
numbers:
  wait: { sets: knobs.detectMs, from: 300, to: 900, by: 100 }
choices:
  cover: { sets: stage.covered, of: { off: [], on: [n1] } }
acts:
  kill: [{ do: crash, node: n1 }]
says:
  - { say: "**They are three.**" }
\`\`\`
`

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }))
afterEach(() => void vi.useRealTimers())

async function inSight(runs: 'live' | 'whole', isStill = false) {
  const [figure] = parseEssay(chapter(runs)).essay.figures
  if (!figure) throw new Error('The chapter has a figure')
  const running = new FigureController(figure, {
    origin: await loadScenario('E3'),
    protocolOf: loadProtocolFor,
    isStill: () => isStill,
    onChange: () => {},
    fail: (error) => expect.unreachable(String(error)),
  })
  running.see(true)
  await running.wake()
  const player = () => {
    if (!running.shown) throw new Error('It is awake')
    return running.shown.player
  }
  return {
    running,
    player,
    status: () => player().getState().status,
    done: () =>
      player()
        .run()
        .plan.script.map((line) => line.do),
    waitMs: () => player().run().plan.scenario.knobs?.['detectMs'],
  }
}

test('a live figure plays only while it is in sight, and not against Pause', async () => {
  const { running, status } = await inSight('live')
  expect(status()).toBe('playing')
  running.see(false)
  expect(status()).toBe('paused')
  running.see(true)
  await running.toggle()
  running.see(false)
  running.see(true)
  expect(status()).toBe('paused')
})

test('untouched, it rests at its end and begins again', async () => {
  const { player, status } = await inSight('live')
  player().seekToEnd()
  vi.advanceTimersByTime(REST_MS)
  expect([status(), player().getState().at]).toEqual(['playing', 0])
})

test('what was done stays until nobody has read on for a minute, also at the end', async () => {
  const { running, player, done } = await inSight('live')
  await running.say('kill')
  player().seekToEnd()
  vi.advanceTimersByTime(ALONE_MS - 1)
  running.attend()
  vi.advanceTimersByTime(ALONE_MS - 1)
  expect(done()).toEqual(['crash'])
  vi.advanceTimersByTime(1)
  expect(done()).toEqual([])
})

test('a number stays while it is in sight, and begins again a minute after it has left', async () => {
  const { running, waitMs } = await inSight('whole')
  running.set('wait', 500)
  await running.wake()
  vi.advanceTimersByTime(2 * ALONE_MS)
  expect(running.setting['wait']).toBe(500)
  running.see(false)
  vi.advanceTimersByTime(ALONE_MS)
  await running.wake()
  expect([waitMs(), running.canUndo]).toEqual([300, false])
})

test('a whole drag is taken back as one, and then the act before it', async () => {
  const { running, done, waitMs } = await inSight('live')
  await running.say('kill')
  for (const value of [400, 500, 600]) {
    running.set('wait', value, value > 400)
    await running.wake()
  }
  expect([waitMs(), done()]).toEqual([600, ['crash']])
  running.undo()
  expect([waitMs(), done()]).toEqual([300, ['crash']])
  running.undo()
  expect([done(), running.canUndo]).toEqual([[], false])
})

test('in a live figure a choice keeps the acts and the moment', async () => {
  const { running, player } = await inSight('live')
  player().seek(500_000)
  await running.say('kill')
  player().seek(900_000)
  const { script } = player().run().plan
  running.set('cover', 'on')
  await running.wake()
  expect([player().run().plan.script, player().getState().at]).toEqual([script, 900_000])
})

test('with reduced motion nothing plays, and a verb leads to what has come of it', async () => {
  const { running, player, status } = await inSight('live', true)
  expect(status()).toBe('paused')
  await running.say('kill')
  expect(status()).toBe('paused')
  expect(player().getState().at).toBeGreaterThan(0)
})

test('a whole run is shown from its beginning twice, and then stands at its moment until it is asked for', async () => {
  const { running, player, status } = await inSight('whole')
  for (let showing = 0; showing < SHOWINGS; showing++) {
    expect([status(), running.shareShown]).toEqual(['playing', 0])
    player().tick(10_000)
    expect([status(), running.shareShown]).toEqual(['ended', undefined])
    vi.advanceTimersByTime(BETWEEN_SHOWINGS_MS)
  }
  expect(status()).toBe('ended')
  await running.toggle()
  expect([status(), running.shareShown]).toEqual(['playing', 0])
})

test('a number that moves shows at once what comes of it, and so does taking it back', async () => {
  const { running, status } = await inSight('whole')
  running.set('wait', 500)
  await running.wake()
  expect(status()).toBe('ended')
  running.undo()
  expect(status()).toBe('ended')
})
