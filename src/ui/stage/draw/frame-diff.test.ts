import { expect, test } from 'vitest'
import { protocol } from '../../../content/protocols/primary-backup/protocol.ts'
import { scenario } from '../../../content/scenarios/e3-write-concern.ts'
import { Run } from '../../../runtime/run.ts'
import { diffStageFrames, type StageFrame } from './frame-diff.ts'

const run = Run.create(scenario, protocol)

function frameAt(ms: number, isPlaying: boolean, { timeline, plan } = run): StageFrame {
  const at = ms * 1000
  timeline.advanceTo(at)
  const moment = timeline.momentAt(at)
  const eventCount = timeline.traceCount(moment)
  return {
    world: timeline.worldAt(moment),
    at,
    plan,
    trace: timeline.trace,
    eventCount,
    risks: new Map(),
    isPlaying,
  }
}

test('reports deliveries during playback, but not after a seek', () => {
  expect(diffStageFrames(frameAt(3, true), frameAt(1, true))).toMatchObject({
    isLive: true,
    deliveries: new Map([['n1', ['c1@0']]]),
  })
  expect(diffStageFrames(frameAt(3, false), frameAt(1, false))).toMatchObject({
    isLive: false,
    deliveries: new Map(),
  })
  expect(diffStageFrames(frameAt(3, false), undefined).isLive).toBe(false)
})

test('treats a user edit as live even while paused', () => {
  const edited = run.intervene({ at: 3000, step: 0 }, { atMs: 3, do: 'crash', node: 'n2' })
  expect(diffStageFrames(frameAt(3, false, edited), frameAt(3, false)).isLive).toBe(true)
})

test('reports client requests when playback is too fast to show messages', () => {
  expect(diffStageFrames(frameAt(1001, true), frameAt(1000, true)).isTooFast).toBe(false)
  const { isTooFast, callers } = diffStageFrames(frameAt(1220, true), frameAt(1000, true))
  expect([isTooFast, callers]).toEqual([true, ['c1', 'c1']])
})
