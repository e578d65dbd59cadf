import { describe, expect, test } from 'vitest'
import type { Visual, Item } from '../../core/engine/visuals.ts'
import { sizesFor } from './layout/sizes.ts'
import { stages } from './layout/testing/clashes.ts'
import { halves, pictureIn } from './overlay.ts'

const figure: Visual = { is: 'figure', key: 'keys', text: '742', description: 'keys must move' }
const ring = (key: string, count: number): Visual => ({
  is: 'place',
  key,
  as: 'ring',
  name: key,
  items: Array.from({ length: count }, (_, i): Item => ({
    text: `S${i}`,
    span: [i / count, (i + 1) / count],
  })),
})
const row: Visual = { is: 'place', key: 'parts', as: 'row', name: 'Keys', items: [{ text: '258 stay' }] }
const track = (key: string, text?: string): Visual => ({
  is: 'place',
  key,
  as: 'track',
  name: key,
  ...(text !== undefined && { text }),
  items: [
    { text: 'up', span: [0, 1], state: 'sure' },
    { text: 'down', span: [0.5, 0.501], state: 'out' },
    { text: 'down', span: [0.7, 0.701], state: 'out' },
  ],
})

describe.each(Object.entries(stages))('on a %s', (_, box) => {
  const { nodes, picture: area } = halves(box)
  const sizes = sizesFor(40, box)

  test('nodes and picture share the stage: side by side, or where it is narrow one above the other', () => {
    expect(nodes.width < area.left || nodes.height < area.top).toBe(true)
    expect(area.right).toBeLessThan(box.width)
    expect(area.bottom).toBeLessThan(box.height)
  })

  test('a ring keeps its size when another comes inside it, and things below', () => {
    const shapeOf = (...marks: readonly Visual[]) =>
      pictureIn([figure, ring('now', 12), ...marks], area, sizes).places[0]?.shapes[0]?.d
    expect(shapeOf(ring('before', 12), row)).toBe(shapeOf())
  })

  test('everything lies within', () => {
    for (const marks of [[ring('now', 12), ring('before', 3), row], ['a', 'b', 'c'].map((key) => track(key))]) {
      for (const { x, y } of pictureIn([figure, ...marks], area, sizes).places) {
        expect(x).toBeGreaterThanOrEqual(area.left)
        expect(x).toBeLessThan(area.right)
        expect(y).toBeGreaterThan(area.top)
        expect(y).toBeLessThan(area.bottom)
      }
    }
  })
})

test('in words what is the same is said once', () => {
  const { picture: area } = halves(stages.laptop)
  const { says, places } = pictureIn([figure, track('Rack 1', 'of 87.7 h')], area, sizesFor(40, stages.laptop))
  expect([says, ...places.map((place) => place.says)]).toEqual([
    '742 keys must move',
    'Rack 1: up, confirmed; down, set aside: of 87.7 h',
  ])
})
