import { expect, test } from 'vitest'
import { Trail } from './trail.ts'

test('has the place where a message was 300 ms ago, but not an older one', () => {
  const trail = new Trail()
  for (let ms = 0; ms <= 1000; ms += 100) trail.add({ x: ms, y: 0 }, ms)

  expect(trail.distanceTo({ x: 700, y: 0 }, 1000)).toBe(0)
  expect(trail.distanceTo({ x: 100, y: 0 }, 1000)).toBe(500)
  expect(trail.distanceTo({ x: 700, y: 0 }, 2000)).toBe(Infinity)
})
