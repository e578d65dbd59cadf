import { expect, test } from 'vitest'
import { protocol } from '../../../content/protocols/primary-backup/protocol.ts'
import { scenario } from '../../../content/scenarios/e3-write-concern.ts'
import { Run } from '../../../runtime/run.ts'
import { diffFrames, type Shown } from './frame-diff.ts'

const run = Run.create(scenario, protocol)

function shownAt(ms: number, isPlaying: boolean, { timeline, plan } = run): Shown {
  const at = ms * 1000
  timeline.advanceTo(at)
  const moment = timeline.momentAt(at)
  const traced = timeline.traceCount(moment)
  return {
    world: timeline.worldAt(moment),
    at,
    plan,
    trace: timeline.trace,
    eventCount: traced,
    risks: new Map(),
    isPlaying,
  }
}

test('while the run plays it is told who has got a message; where the playhead is put nothing happens', () => {
  expect(diffFrames(shownAt(3, true), shownAt(1, true))).toMatchObject({
    isLive: true,
    reached: new Map([['n1', ['c1@0']]]),
  })
  expect(diffFrames(shownAt(3, false), shownAt(1, false))).toMatchObject({
    isLive: false,
    reached: new Map(),
  })
  expect(diffFrames(shownAt(3, false), undefined).isLive).toBe(false)
})

test('an act happens now, whether the run plays or not', () => {
  const acted = run.intervene({ at: 3000, step: 0 }, { atMs: 3, do: 'crash', node: 'n2' })
  expect(diffFrames(shownAt(3, false, acted), shownAt(3, false)).isLive).toBe(true)
})

test('where it hurries, what clients ask is counted: no message would be seen to fly', () => {
  expect(diffFrames(shownAt(1001, true), shownAt(1000, true)).isHurried).toBe(false)
  const { isHurried, asked } = diffFrames(shownAt(1220, true), shownAt(1000, true))
  expect([isHurried, asked]).toEqual([true, ['c1', 'c1']])
})
