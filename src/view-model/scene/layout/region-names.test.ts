import { expect, test } from 'vitest'
import { distanceTo } from './geometry.ts'
import { layoutOf } from './layout.ts'
import type { Placeable } from './regions.ts'
import { ringLayoutOf } from './ring-layout.ts'
import { clashesOf, stages } from './testing/clashes.ts'

const node = (id: string, region?: string, name = id): Placeable => ({
  id,
  name,
  client: id.startsWith('c'),
  ...(region !== undefined && { region }),
})
const three = [
  node('n1', 'Frankfurt'),
  node('n2', 'Frankfurt'),
  node('n3', 'Virginia'),
  node('n4', 'Virginia'),
  node('n5', 'Tokyo'),
  node('c1', 'Frankfurt'),
]
const namesIn = (nodes: readonly Placeable[]) => layoutOf(nodes, [], stages.laptop).regions.map(({ name }) => name)

test.each(Object.entries(stages))(
  'on a %s each region has its name next to one of its nodes, over nothing',
  (_, box) => {
    const layout = layoutOf(three, [], box)
    expect(layout.regions.map(({ name }) => name)).toEqual(['Frankfurt', 'Virginia', 'Tokyo'])
    expect(clashesOf(layout, three)).toEqual([])
    for (const { nodes, rect } of layout.regions) {
      const nearest = [...layout.places].toSorted(([, a], [, b]) => distanceTo(rect, a) - distanceTo(rect, b))[0]
      expect(nodes).toContain(nearest?.[0])
    }
  },
)

test('a name that one of its nodes has is not written twice, nor one that everybody is in', () => {
  expect(namesIn([node('n1', 'London', 'London'), node('n2', 'Sydney'), node('c1', 'London')])).toEqual(['Sydney'])
  expect(namesIn([node('n1', 'London'), node('n2', 'London')])).toEqual([])
  expect(namesIn([node('n1', 'London'), node('n2')])).toEqual(['London'])
})

test('128 servers, each in a region of its own, are laid out at once', () => {
  const many = Array.from({ length: 128 }, (_, i) => node(`n${i}`, `Region ${i}`))
  const before = process.cpuUsage()
  expect(ringLayoutOf(many, [], stages.laptop).regions).not.toEqual([])
  expect(process.cpuUsage(before).user / 1000).toBeLessThan(2000)
})
