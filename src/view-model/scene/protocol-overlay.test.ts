import { describe, expect, test } from 'vitest'
import type { ProtocolVisual, CollectionItem } from '../../core/engine/protocol/visuals.ts'
import { getStageElementSizes } from './layout/stage-sizes.ts'
import { testStageViewports } from './testing/layout-overlaps.ts'
import { splitStageForOverlay, layOutProtocolOverlay } from './protocol-overlay.ts'

const figure: ProtocolVisual = { is: 'figure', key: 'keys', text: '742', description: 'keys must move' }
const ring = (key: string, count: number): ProtocolVisual => ({
  is: 'collection',
  key,
  as: 'ring',
  name: key,
  items: Array.from({ length: count }, (_, i): CollectionItem => ({
    text: `S${i}`,
    span: [i / count, (i + 1) / count],
  })),
})
const row: ProtocolVisual = { is: 'collection', key: 'parts', as: 'row', name: 'Keys', items: [{ text: '258 stay' }] }
const track = (key: string, text?: string): ProtocolVisual => ({
  is: 'collection',
  key,
  as: 'track',
  name: key,
  ...(text !== undefined && { text }),
  items: [
    { text: 'up', span: [0, 1], state: 'confirmed' },
    { text: 'down', span: [0.5, 0.501], state: 'out' },
    { text: 'down', span: [0.7, 0.701], state: 'out' },
  ],
})

describe.each(Object.entries(testStageViewports))('on stage %s', (_, box) => {
  const { nodes, overlay: area } = splitStageForOverlay(box)
  const sizes = getStageElementSizes(40, box)

  test('splits the stage between nodes and overlay without overlap', () => {
    expect(nodes.width < area.left || nodes.height < area.top).toBe(true)
    expect(area.right).toBeLessThan(box.width)
    expect(area.bottom).toBeLessThan(box.height)
  })

  test("keeps a ring's size when an inner ring and a row are added", () => {
    const shapeOf = (...visuals: readonly ProtocolVisual[]) =>
      layOutProtocolOverlay([figure, ring('now', 12), ...visuals], area, sizes).collections[0]?.shapes[0]?.d
    expect(shapeOf(ring('before', 12), row)).toBe(shapeOf())
  })

  test('places all collections inside the overlay area', () => {
    for (const visuals of [[ring('now', 12), ring('before', 3), row], ['a', 'b', 'c'].map((key) => track(key))]) {
      for (const { x, y } of layOutProtocolOverlay([figure, ...visuals], area, sizes).collections) {
        expect(x).toBeGreaterThanOrEqual(area.left)
        expect(x).toBeLessThan(area.right)
        expect(y).toBeGreaterThan(area.top)
        expect(y).toBeLessThan(area.bottom)
      }
    }
  })
})

test("lists identical items once in a collection's description", () => {
  const { overlay: area } = splitStageForOverlay(testStageViewports.laptop)
  const { description, collections } = layOutProtocolOverlay(
    [figure, track('Rack 1', 'of 87.7 h')],
    area,
    getStageElementSizes(40, testStageViewports.laptop),
  )
  expect([description, ...collections.map((collection) => collection.description)]).toEqual([
    '742 keys must move',
    'Rack 1: up, confirmed; down, inactive: of 87.7 h',
  ])
})
