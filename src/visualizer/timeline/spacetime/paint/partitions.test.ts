import { expect, test } from 'vitest'
import type { PartitionInterval } from '#visualizer/scene/fault-intervals.ts'
import { getCracks } from './partitions.ts'

/** The lanes are at y = 50, 150 and 250. */
const coords = {
  scale: 1,
  left: 0,
  right: 1000,
  repeatLabelX: 0,
  lanes: ['n1', 'n2', 'n3'],
  laneSpacing: 100,
  firstLaneY: 50,
  height: 300,
}

function listCracks(sides: PartitionInterval['sides'], { now = 1000, isCut = false } = {}) {
  const partition = { from: 100, to: 500, sides, isCut } as PartitionInterval
  return getCracks([partition], coords, now).map((points) => ({
    from: Math.round(points[0]?.x ?? 0),
    to: Math.round(points.at(-1)?.x ?? 0),
    y: Math.round((points[0]?.y ?? 0) / 50) * 50,
  }))
}

test('a crack runs between the sides until the heal', () => {
  expect(listCracks([['n1', 'n2'], ['n3']])).toEqual([{ from: 100, to: 500, y: 200 }])
})

test('a lane between two lanes of the other side has a crack above and below', () => {
  expect(listCracks([['n1', 'n3'], ['n2']])).toMatchObject([{ y: 100 }, { y: 200 }])
})

test('a crack ends at the playhead', () => {
  expect(listCracks([['n1'], ['n2', 'n3']], { now: 300 })).toMatchObject([{ to: 300 }])
  expect(listCracks([['n1'], ['n2', 'n3']], { now: 50 })).toEqual([])
})

test('a cut link has no crack, because other messages cross between its lanes', () => {
  expect(listCracks([['n1'], ['n2']], { isCut: true })).toEqual([])
})
