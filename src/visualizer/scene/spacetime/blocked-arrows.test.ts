import { expect, test } from 'vitest'
import { loadLibraryRunForTest } from '#visualizer/captions/testing/sample-runs.ts'
import { getMessageArrowPixels } from './coordinates.ts'
import { getSpaceTimeDiagram } from './diagram-model.ts'

const lanes = ['n1', 'c1', 'c2', 'n2']
const coords = { lanes, laneSpacing: 100, firstLaneY: 0, scale: 1, left: 0, right: 1e7, repeatLabelX: 0, height: 300 }

test.each([1, 2])('a blocked message ends at a partition below %i lanes', async (count) => {
  const base = await loadLibraryRunForTest('fencing-tokens')
  const sides = [lanes.slice(0, count), lanes.slice(count)]
  const { timeline } = base.edit([{ atMs: 0, do: 'partition', sides }])
  const at = 1_000_000
  timeline.advanceTo(at)
  const model = getSpaceTimeDiagram(timeline, timeline.momentAt(at), 'figure')
  model.advance(timeline.momentAt(at))

  const blocked = model.arrows.between(0, at).filter(({ end }) => end?.outcome === 'blocked')
  const ends = blocked.map((arrow) => getMessageArrowPixels(arrow, coords, at).at(-1)?.y)
  expect(new Set(ends)).toEqual(new Set([count * 100 - 50]))
})
