import fc from 'fast-check'
import { expect, test } from 'vitest'
import { stubLayoutNodes, parseNodeGroups } from '../../testing/world-builders.ts'
import { lerpPoint } from '../geometry.ts'
import { simplifyStroke, splitNodesByLine } from './drawn-line.ts'
import { findBridges } from './neutral.ts'
import { findPartitionCrossing } from './zigzag.ts'
import { layOutSmallCluster, applyPartitionToLayout } from '../stage-layout.ts'
import { usesRingLayout } from '../ring/threshold.ts'
import { layOutRing } from '../ring/ring-layout.ts'
import { testStageViewports } from '../../testing/layout-overlaps.ts'

const laptop = testStageViewports.laptop
const layOut = (count: number, clients: number, sides: readonly (readonly string[])[], plannedSides = sides) => {
  const nodes = stubLayoutNodes(count, clients)
  const layOutCluster = usesRingLayout(nodes.length) ? layOutRing : layOutSmallCluster
  const before = layOutCluster(nodes, plannedSides, laptop)
  return { nodes, before, after: applyPartitionToLayout(before, nodes, sides) }
}

/** Assigns each node to side 0 or 1, or to none. */
const clusterWithSides = fc.tuple(
  fc.integer({ min: 2, max: 9 }),
  fc.integer({ min: 0, max: 3 }),
  fc.array(fc.integer({ min: 0, max: 2 }), { minLength: 12, maxLength: 12 }),
)
const sidesOf = (servers: number, clients: number, sideOf: readonly number[]) =>
  [0, 1].map((side) =>
    stubLayoutNodes(servers, clients)
      .filter((_, i) => sideOf[i] === side)
      .map(({ id }) => id),
  )

test('moves no node or slot when a partition starts', () => {
  fc.assert(
    fc.property(clusterWithSides, ([servers, clients, sideOf]) => {
      const { before, after } = layOut(servers, clients, sidesOf(servers, clients, sideOf), [])
      expect(after.positions).toBe(before.positions)
      // Only a row's `stretch` may change, because it stops at the crack.
      const withoutStretch = ({ slots }: typeof before) =>
        [...slots.values()].map((nodeSlots) => ({ ...nodeSlots, cells: { ...nodeSlots.cells, stretch: undefined } }))
      expect(withoutStretch(after)).toEqual(withoutStretch(before))
    }),
  )
})

test('crosses every link between the sides with a crack, and no other link', () => {
  fc.assert(
    fc.property(clusterWithSides, ([servers, clients, sideOf]) => {
      const sides = sidesOf(servers, clients, sideOf)
      const { after } = layOut(servers, clients, sides, [])
      if (after.cracks.length === 0) return
      const crossed = (a: string, b: string) =>
        findPartitionCrossing(after.positions.get(a)!, after.positions.get(b)!, after.cracks) !== undefined
      const [left = [], right = []] = sides
      for (const a of left) for (const b of right) expect(crossed(a, b), `${a} ${b}`).toBe(true)
      for (const side of sides)
        for (const a of side) for (const b of side) expect(crossed(a, b), `${a} ${b}`).toBe(false)
    }),
  )
})

test('places a planned partition so that one crack separates it, also on a ring', () => {
  for (const count of [5, 50]) {
    const ids = stubLayoutNodes(count, 0).map(({ id }) => id)
    const sides = [ids.filter((_, i) => i % 2 === 0), ids.filter((_, i) => i % 2 === 1)]
    expect(layOut(count, 0, sides).after.cracks).toHaveLength(1)
  }
})

test('draws at least two cracks and three areas for three sides', () => {
  const { after } = layOut(3, 3, parseNodeGroups('n1 c1 | n2 c2 | n3 c3'))
  expect(after.cracks.length).toBeGreaterThan(1)
  expect(after.areas.map(({ side }) => side)).toEqual([0, 1, 2])
})

test('draws a circle around each node if no straight line separates the sides', () => {
  const { after } = layOut(4, 0, parseNodeGroups('n1 n3 | n2 n4'), [])
  expect(after.cracks).toEqual([])
  expect(after.areas.map(({ side }) => side)).toEqual([0, 0, 1, 1])
})

test('gives a node on no side a neutral area', () => {
  const { after } = layOut(3, 1, [['n1'], ['n2', 'n3']])
  expect(after.areas.at(-1)?.side).toBeUndefined()
})

test('beside a drawn line, the area of a node on no side reaches the crack, and its links cross it on bridges', () => {
  const { nodes, before } = layOut(3, 1, [])
  const at = (id: string) => before.positions.get(id)!
  const y = (at('n1').y + at('n2').y) / 2
  const along = simplifyStroke(
    [0, laptop.width].map((x) => ({ x, y })),
    laptop,
  )
  const sides = splitNodesByLine(along, before.positions, laptop).map((side) => side.filter((id) => id !== 'c1'))
  const { areas, cracks } = applyPartitionToLayout(before, nodes, sides, along)

  expect(areas.map(({ side }) => side)).toEqual([0, 1, undefined])
  expect(areas[2]!.outline.some((point) => findPartitionCrossing(at('c1'), point, cracks) !== undefined)).toBe(true)

  const hasBridge = (id: string) => findBridges((part) => lerpPoint(at('c1'), at(id), part), cracks).length > 0
  expect(['n1', 'n2'].filter(hasBridge)).toHaveLength(1)
})
