import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { cluster } from '../testing/stage.ts'
import { distance } from './geometry.ts'
import { layoutOf, type Layout } from './layout.ts'
import type { Placeable } from './regions.ts'

const laptop = { width: 956, height: 540, scale: 1 }
const projector = { width: 1280, height: 430, scale: 1.6 }
const phone = { width: 390, height: 352, scale: 1 }
const box = fc.constantFrom(laptop, projector, phone, { width: 640, height: 700, scale: 1 })
const nodes = fc.tuple(fc.integer({ min: 1, max: 9 }), fc.integer({ min: 0, max: 3 })).map(([s, c]) => cluster(s, c))
/** Each node on side 0, 1 or 2, or on none. */
const sided = fc
  .tuple(nodes, fc.array(fc.integer({ min: 0, max: 3 }), { minLength: 12, maxLength: 12 }))
  .map(([all, sides]): [readonly Placeable[], string[][]] => [
    all,
    [0, 1, 2]
      .map((side) => all.filter((_, i) => sides[i] === side).map((node) => node.id))
      .filter((side) => side.length > 0),
  ])

const sizeOf = (node: Placeable, { sizes }: Layout): number => (node.client ? sizes.client : sizes.radius)

const placeOf = (layout: Layout, id: string) => {
  const place = layout.places.get(id)
  if (!place) throw new Error(`${id} has no place`)
  return place
}

describe('whatever the nodes, the sides and the stage', () => {
  test('everybody is on the stage, and nobody stands on anybody', () => {
    fc.assert(
      fc.property(sided, box, ([all, sides], stage) => {
        const layout = layoutOf(all, sides, stage)
        for (const [i, a] of all.entries()) {
          const place = placeOf(layout, a.id)
          const size = sizeOf(a, layout)
          expect(place.x).toBeGreaterThanOrEqual(size)
          expect(place.x).toBeLessThanOrEqual(stage.width - size)
          expect(place.y).toBeGreaterThanOrEqual(size)
          expect(place.y).toBeLessThanOrEqual(stage.height - size)
          for (const b of all.slice(i + 1)) {
            expect(distance(place, placeOf(layout, b.id))).toBeGreaterThan(size + sizeOf(b, layout))
          }
        }
      }),
    )
  })

  test('the same input gives the same layout', () => {
    fc.assert(
      fc.property(sided, box, ([all, sides], stage) => {
        expect(layoutOf(all, sides, stage)).toEqual(layoutOf(all, sides, stage))
      }),
      { numRuns: 30 },
    )
  })
})

describe('where the scenario says where', () => {
  const placed: readonly Placeable[] = [
    { id: 'n1', client: false, at: [0.27, 0.32] },
    { id: 'n2', client: false, at: [0.67, 0.26] },
    { id: 'n3', client: false, at: [0.7, 0.7] },
    { id: 'c1', client: true, at: [0.11, 0.74] },
  ]

  test('nodes stand there', () => {
    expect(placeOf(layoutOf(placed, [], laptop), 'n3')).toEqual({ x: 0.7 * 956, y: 0.7 * 540 })
  })
})

test('discs that may be smaller leave room for what is written under each, in the type of a hall', () => {
  const server = (id: string, x: number, y: number) => ({ id, client: false, at: [x, y] as const })
  const column = [server('a', 0.62, 0.16), server('b', 0.62, 0.5), server('c', 0.62, 0.84)]
  const all = [...column, server('d', 0.33, 0.28), server('e', 0.33, 0.72), server('f', 0.88, 0.33)]
  const hall = { width: 1818, height: 670, scale: 27 / 14 }
  const linesIn = (stage: typeof hall & { leastShare?: number }) =>
    column.map(({ id }) => layoutOf(all, [], stage).rooms.get(id)?.text.lines ?? 0)
  expect(Math.min(...linesIn(hall))).toBe(0)
  expect(Math.min(...linesIn({ ...hall, leastShare: 0.5 }))).toBeGreaterThan(0)
})

describe('sizes', () => {
  test('discs have a radius of 64 up to three servers, 52 up to five, 44 up to eight, and less on a phone', () => {
    const radiusOf = (servers: number, stage: typeof laptop) =>
      Math.round(layoutOf(cluster(servers, 0), [], stage).sizes.radius)
    expect([3, 5, 8].map((servers) => radiusOf(servers, laptop))).toEqual([64, 52, 44])
    expect([3, 7].map((servers) => radiusOf(servers, phone))).toEqual([38, 23])
  })

  test('on a projector no text is under 20 px, and up to seven names are 28 or more', () => {
    for (const servers of [3, 5, 7]) {
      const { name, label, small, pill, cell } = layoutOf(cluster(servers, 1), [], projector).sizes
      expect(Math.min(label, small, pill, cell)).toBeGreaterThanOrEqual(20)
      expect(name).toBeGreaterThanOrEqual(28)
    }
  })
})
