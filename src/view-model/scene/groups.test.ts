import { expect, test } from 'vitest'
import type { NodeGroup } from '../../core/engine/visuals.ts'
import { distance } from './layout/geometry.ts'
import { layoutOf } from './layout/layout.ts'
import { tiesIn } from './groups.ts'

const ids = Array.from({ length: 9 }, (_, i) => `n${i + 1}`)
const box = { width: 956, height: 540, scale: 1 }
const { places, sizes } = layoutOf(
  ids.map((id) => ({ id, client: false })),
  [],
  box,
)
/** Each on three neighbours. */
const parts = ids.map((_, i): NodeGroup => {
  const ends = [0, 1, 2].map((next) => ids[(i + next) % ids.length]!)
  return { is: 'tie', key: `part ${i}`, as: 'part', nodeIds: ends, description: `Part ${i}` }
})

test('a part is missing where none of its hosts is up, and says so', () => {
  const down = new Set(['n2', 'n3', 'n4'])
  const missing = tiesIn(parts, places, sizes, (id) => !down.has(id)).filter(({ isMissing }) => isMissing)
  expect(missing.map(({ says }) => says)).toEqual(['Part 1, missing'])
  expect(missing[0]?.dots.map(({ isUp }) => isUp)).toEqual([false, false, false])
})

test('no two copies lie on each other, or on a node', () => {
  const dots = tiesIn(parts, places, sizes, () => true).flatMap((tie) => tie.dots)
  expect(dots).toHaveLength(27)
  for (const [i, dot] of dots.entries()) {
    for (const other of dots.slice(0, i)) expect(distance(dot, other)).toBeGreaterThan(12 * sizes.unit)
    for (const place of places.values()) expect(distance(dot, place)).toBeGreaterThan(sizes.radius)
  }
})
