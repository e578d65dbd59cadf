// @module-tag slow
import { expect, test } from 'vitest'
import { createKeyedRng } from '#engine/simulator/primitives/keyed-rng.ts'
import { distance, type Point } from '../../layout/geometry.ts'
import { getEdge, outlineMembers } from './outline.ts'

const RADIUS = 30

/** The even-odd rule, on the polygon that is drawn. */
const isInside = (polygon: readonly Point[], { x, y }: Point): boolean =>
  polygon.filter((a, i) => {
    const b = polygon.at(i - 1)!
    return a.y > y !== b.y > y && x < a.x + ((y - a.y) * (b.x - a.x)) / (b.y - a.y)
  }).length %
    2 ===
  1

test('encloses every member and no other node, wherever the nodes are', () => {
  for (let seed = 1; seed <= 300; seed++) {
    const rng = createKeyedRng(seed)
    const nodes: Point[] = []
    for (let i = 0; i < 14; i++) {
      const at = { x: rng.integer(`x${i}`, 0, 500), y: rng.integer(`y${i}`, 0, 300) }
      // Dragging keeps nodes this far apart.
      if (nodes.every((other) => distance(other, at) >= 2.2 * RADIUS)) nodes.push(at)
    }
    const members = nodes.filter((_, i) => rng.integer(`member${i}`, 0, 1) === 1)
    const outsiders = nodes.filter((node) => !members.includes(node))
    const bodies = members.map((center) => ({ center, extras: [{ x: center.x, y: center.y + (seed % 3) * 20 }] }))
    const { parts, bridges } = outlineMembers(bodies, outsiders, RADIUS, 15)
    const polygons = parts.map(getEdge)
    const getEnclosed = ({ x, y }: Point) =>
      [0, 1, 2, 3, 4, 5].map((angle) => {
        const rim = { x: x + 0.85 * RADIUS * Math.cos(angle), y: y + 0.85 * RADIUS * Math.sin(angle) }
        return polygons.some((polygon) => isInside(polygon, rim))
      })
    expect(members.flatMap(getEnclosed), `seed ${seed}`).not.toContain(false)
    expect(outsiders.flatMap(getEnclosed), `seed ${seed}`).not.toContain(true)
    expect(bridges).toHaveLength(Math.max(0, parts.length - 1))
  }
})
