// @module-tag slow
import { expect, test } from 'vitest'
import { computeForcePositions, countLinkCrossings, type NodeIndexPair } from './force-positions.ts'
import { minPairDistance } from './geometry.ts'

const linksWhere = (count: number, isLinked: (a: number, b: number) => boolean): readonly NodeIndexPair[] =>
  Array.from({ length: count ** 2 }, (_, i): NodeIndexPair => [Math.floor(i / count), i % count]).filter(
    ([a, b]) => a < b && isLinked(a, b),
  )

test.each<[string, number, (a: number, b: number) => boolean]>([
  ['grid', 25, (a, b) => b - a === 5 || (b - a === 1 && b % 5 > 0)],
  ['grid', 128, (a, b) => b - a === 12 || (b - a === 1 && b % 12 > 0)],
  ['tree', 40, (a, b) => a === Math.floor((b - 1) / 3)],
  ['tree', 128, (a, b) => a === Math.floor((b - 1) / 2)],
  ['cycle', 12, (a, b) => b - a === 1 || b - a === 11],
  ['disconnected graph', 9, (a, b) => b - a === 1 && b % 4 > 0],
])('a %s of %i nodes has no crossing links or overlapping nodes, and is deterministic', (_, count, isLinked) => {
  const links = linksWhere(count, isLinked)
  const points = computeForcePositions(count, links)
  expect(countLinkCrossings(points, links)).toBe(0)
  expect(minPairDistance(points)).toBeGreaterThan(20)
  expect(computeForcePositions(count, links)).toEqual(points)
})
