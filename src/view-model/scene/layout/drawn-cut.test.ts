import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { PartitionPath } from '../../../core/engine/interventions.ts'
import { cluster } from '../testing/stage.ts'
import { drawnOf, sidesOf } from './drawn-cut.ts'
import { crossing } from './crack.ts'
import type { Point } from './geometry.ts'
import { layoutOf, parted, standing } from './layout.ts'
import { stages } from './testing/clashes.ts'

const nodes = cluster(3, 2)
const { laptop, hall, phone } = stages
const layout = layoutOf(nodes, [], laptop)

/** From the top to the bottom, or from left to right, with a hand that is not steady. */
const stroke = fc
  .tuple(fc.boolean(), fc.array(fc.double({ min: 0.1, max: 0.9, noNaN: true }), { minLength: 4, maxLength: 9 }))
  .map(([isUpright, outs]) =>
    outs.map((out, i): Point => {
      const way = i / (outs.length - 1)
      return isUpright
        ? { x: out * laptop.width, y: way * laptop.height }
        : { x: way * laptop.width, y: out * laptop.height }
    }),
  )

test('whoever stands on different sides of a drawn line is parted by the crack, wherever it was drawn', () => {
  fc.assert(
    fc.property(stroke, (points) => {
      const along = drawnOf(points, laptop)
      const sides = sidesOf(along, layout.places, laptop)
      if (sides.some(({ length }) => length === 0)) return
      const { faults, grounds, places } = parted(layout, nodes, sides, along)
      expect(faults).toHaveLength(1)
      expect(grounds.map(({ side }) => side)).toEqual([0, 1])
      for (const a of sides[0])
        for (const b of sides[1]) expect(crossing(places.get(a)!, places.get(b)!, faults), `${a} ${b}`).toBeDefined()
    }),
  )
})

test('the crack follows the line to a larger window, and gives way to a server on which it was drawn', () => {
  const along = drawnOf(
    [
      { x: 478, y: 0 },
      { x: 478, y: 540 },
    ],
    laptop,
  )
  const large = layoutOf(nodes, [], hall)
  const sides = sidesOf(along, large.places, hall)
  const [fault = []] = parted(large, nodes, sides, along).faults
  for (const node of standing(nodes, large.places)) {
    const away = Math.min(...fault.map(({ x, y }) => Math.hypot(x - node.x, y - node.y)))
    expect(away).toBeGreaterThan(node.client ? large.sizes.client : large.sizes.radius)
  }
})

test('where it would part others, as on a phone, the crack runs between those whom it parts', () => {
  const sides = [['n1'], ['n2', 'n3', 'c1', 'c2']]
  const { places } = layoutOf(nodes, sides, phone)
  const beyond: PartitionPath = [
    [0, 100],
    [1, 100],
  ]
  expect(sidesOf(beyond, places, phone)[1]).toEqual([])
  const split = (along?: PartitionPath) => parted(layoutOf(nodes, sides, phone), nodes, sides, along).faults
  expect(split(beyond)).toEqual(split())
})
