import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { LessonStop } from '../../core/engine/scenario-schema.ts'
import { counterTestProtocol, counterTestScenario } from '../../core/engine/testing/counter-protocol.ts'
import { Run } from '../../runtime/run.ts'
import { simulateTestRunToEnd } from '../../runtime/testing/finish-run.ts'
import {
  swapLessonStopContents,
  listLessonStopsInTimeOrder,
  isSameLessonStopTime,
  getLessonStopAnchors,
} from './stop-order-and-anchors.ts'
import type { RunMoment } from '../../core/engine/timeline.ts'
import { locateAllLessonStops } from '../../runtime/player/sync-between-players.ts'
import { openPresetScenario } from '../../ui/state/workspace.ts'

const runOf = (stops: readonly LessonStop[]) =>
  Run.create(counterTestScenario({ stops: [...stops] }), counterTestProtocol)
const listed = (stops: readonly LessonStop[]) => listLessonStopsInTimeOrder(runOf(stops))
const listTexts = (stops: readonly LessonStop[]) => listed(stops).map(({ stop }) => stop.say)

const onBeat: LessonStop['when'] = { note: 'beat' }

describe('listLessonStopsInTimeOrder', () => {
  test('sorts stops in playback order, not insertion order', () => {
    const stops = [300, 0, 120].map((when) => ({ when, say: `at ${when}` }))
    expect(listTexts(stops)).toEqual(['at 0', 'at 120', 'at 300'])
  })

  test('lists unreached stops last, without a moment', () => {
    const list = listed([
      { when: { note: 'nothing of the kind' }, say: 'never' },
      { when: 100_000, say: 'after the end' },
      { when: 100, say: 'there' },
    ])
    expect(list.map(({ stop, moment }) => [stop.say, moment?.at])).toEqual([
      ['there', 100_000],
      ['never', undefined],
      ['after the end', undefined],
    ])
  })

  test('gives stops with the same text distinct keys', () => {
    const list = listed([100, 200].map((when) => ({ when, say: 'Look.' })))
    expect(new Set(list.map(({ key }) => key)).size).toBe(2)
  })
})

describe('swapLessonStopContents', () => {
  const first: LessonStop = { when: 100, say: 'one', note: 'slowly' }
  const second: LessonStop = { when: onBeat, say: 'other', ask: 'What now?' }

  test('swaps the content and leaves the times and anchors in place', () => {
    expect(swapLessonStopContents([first, second], 0, 1)).toEqual([
      { when: 100, say: 'other', ask: 'What now?' },
      { when: onBeat, say: 'one', note: 'slowly' },
    ])
  })

  test('reverses the order of two stops at the same time', () => {
    const both = ['a', 'b'].map((say) => ({ when: 100, say }))
    expect(listTexts(both)).toEqual(['a', 'b'])
    expect(listTexts(swapLessonStopContents(both, 0, 1))).toEqual(['b', 'a'])
  })

  test('is its own inverse and never changes the times', () => {
    const stops = fc.uniqueArray(fc.nat(999), { minLength: 2, maxLength: 6 })
    fc.assert(
      fc.property(stops, fc.nat(5), fc.nat(5), (times, a, b) => {
        const list = times.map((when) => ({ when, say: `at ${when}` }))
        const once = swapLessonStopContents(list, a, b)
        expect(once.map(({ when }) => when)).toEqual(times)
        expect(swapLessonStopContents(once, a, b)).toEqual(list)
      }),
    )
  })
})

/** In scenario E1, a crash happens at 2,345 ms and S2 is promoted at 2,545 ms. */
async function runAt(atMs: number): Promise<[Run, RunMoment]> {
  const run = simulateTestRunToEnd((await openPresetScenario('E1')).player.run())
  const at = atMs * 1000
  return [run, { ...run.timeline.momentAt(at), at }]
}

test('offers only the time as an anchor if no note is emitted at that moment', async () => {
  expect(getLessonStopAnchors(...(await runAt(2500.5)))).toEqual([{ when: 2500.5, time: '2.50 s' }])
})

test('offers a note emitted at that moment as an anchor', async () => {
  const [run, moment] = await runAt(2545)
  const [timeAnchor, ...eventAnchors] = getLessonStopAnchors(run, moment)
  expect(timeAnchor.when).toBe(2545)
  expect(eventAnchors).toContainEqual(
    expect.objectContaining({ when: { note: 'promoted' }, event: expect.stringContaining('S2') }),
  )
})

test('locates a stop anchored to a note at the step that emitted it', async () => {
  const [run] = await runAt(0)
  const { trace } = run.timeline
  const last = trace.findLast((event) => event.kind === 'note')
  if (last?.kind !== 'note') throw new Error('Expected E1 to emit a note')
  const anchor = getLessonStopAnchors(run, run.timeline.momentOfStep(last.step)).find(
    ({ event }) => event !== undefined,
  )
  if (!anchor) throw new Error('Expected an event anchor')
  const [located] = locateAllLessonStops(run.annotate({ stops: [{ when: anchor.when, say: 'There.' }] }))
  expect(located?.moment).toEqual(run.timeline.momentOfStep(last.step))
})

test('treats an omitted nth as the first occurrence', () => {
  expect(isSameLessonStopTime({ note: 'promoted' }, { note: 'promoted', nth: 1 })).toBe(true)
  expect(isSameLessonStopTime({ note: 'promoted' }, { note: 'promoted', nth: 2 })).toBe(false)
  expect(isSameLessonStopTime({ note: 'promoted' }, 100)).toBe(false)
  expect(isSameLessonStopTime(100, 100)).toBe(true)
})
