import { expect, test } from 'vitest'
import { distance, lerpPoint } from '../layout/geometry.ts'
import { bendPoint, findLinkBend, NO_BEND } from './link-curve.ts'

const box = { width: 600, height: 400, scale: 1 }
const a = { x: 50, y: 200 }
const b = { x: 550, y: 200 }

test('a link is straight if no node is in its way', () => {
  expect(findLinkBend(a, b, [{ x: 300, y: 100, radius: 60 }], box)).toBe(NO_BEND)
})

test.each([170, 200, 240])('a link curves around a node at y = %i, the same way in both directions', (y) => {
  const node = { x: 300, y, radius: 60 }
  const bend = findLinkBend(a, b, [node], box)
  expect(findLinkBend(b, a, [node], box)).toEqual(bend)
  for (let fraction = 0; fraction <= 1; fraction += 0.02)
    expect(distance(bendPoint(lerpPoint(a, b, fraction), { a, b, bend }), node)).toBeGreaterThan(59)
})
