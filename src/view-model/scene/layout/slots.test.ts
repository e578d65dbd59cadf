import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../../content/scenario-registry.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import { createPlan } from '../../../core/engine/plan.ts'
import { cluster } from '../testing/stage.ts'
import { filled } from './fit-to-stage.ts'
import { layoutOf } from './layout.ts'
import { roomsFor } from './slots.ts'
import { sizesFor } from './sizes.ts'
import { clashesOf, stages } from './testing/clashes.ts'

for (const [name, stage] of Object.entries(stages)) {
  test(`on a ${name} nothing that is written near up to nine servers lies on anything else`, () => {
    const nodes = fc
      .tuple(fc.integer({ min: 1, max: 9 }), fc.integer({ min: 0, max: 3 }))
      .map(([servers, clients]) => cluster(servers, clients))
    const sideOf = fc.array(fc.integer({ min: 0, max: 2 }), { minLength: 12, maxLength: 12 })
    fc.assert(
      fc.property(nodes, sideOf, (all, drawn) => {
        const apart = [0, 1].map((side) => all.filter((_, i) => drawn[i] === side).map((node) => node.id))
        expect(clashesOf(layoutOf(all, apart, stage), all)).toEqual([])
      }),
      { numRuns: 20 },
    )
  })
}

test.each([3, 5])('each of %i servers has room for what it stores and a line about it, on every stage', (servers) => {
  const all = cluster(servers, 2)
  const without = Object.entries(stages).flatMap(([name, stage]) => {
    const { rooms } = layoutOf(all, [], stage)
    return all
      .filter(({ id, client }) => !client && !(rooms.get(id)!.text.lines > 0 && rooms.get(id)!.cells.width > 0))
      .map(({ id }) => `${id} on a ${name}`)
  })
  expect(without).toEqual([])
})

test('a server right below another has room all the same', () => {
  const box = { ...stages.phone, height: 176 }
  const nodes = ['n1', 'n2'].map((id, i) => ({ id, client: false, x: 195, y: 48 + i * 46 }))
  const room = roomsFor(nodes, box, sizesFor(12, box)).get('n2')
  expect([room!.cells.width > 0, room!.text.lines > 0]).toEqual([true, true])
})

test('on every stage there is room for what Ana was told before her writes were lost', async () => {
  const scenario = await loadScenario('E3')
  const { nodes, script } = createPlan(scenario, await loadProtocol(scenario.protocol))
  const apart = script.find((line) => line.do === 'partition')?.sides ?? []
  const without = Object.entries(stages).flatMap(([name, box]) =>
    layoutOf(filled(nodes, box), apart, box).rooms.get('c1')?.receipt ? [] : [name],
  )
  expect(without).toEqual([])
})

describe.each(scenarioIds)('%s', (id) => {
  test('on every stage nothing lies on anything else, and the picture fills it', async () => {
    const scenario = await loadScenario(id)
    const { nodes, script } = createPlan(scenario, await loadProtocol(scenario.protocol))
    const apart = script.find((line) => line.do === 'partition')?.sides ?? []
    for (const [name, box] of Object.entries(stages)) {
      const placed = filled(nodes, box)
      const layout = layoutOf(placed, apart, box)
      expect(clashesOf(layout, placed), name).toEqual([])
      const places = [...layout.places.values()]
      const spanOf = (values: readonly number[]) => Math.max(...values) - Math.min(...values) + 2 * layout.sizes.radius
      const span = Math.max(spanOf(places.map(({ x }) => x)), spanOf(places.map(({ y }) => y)))
      expect(span / Math.min(box.width, box.height), name).toBeGreaterThan(0.7)
    }
  })
})
