import fc from 'fast-check'
import { expect, test } from 'vitest'
import { loadScenario } from '../../content/scenario-registry.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { msToMicros } from '../../core/engine/protocol.ts'
import type { Intervention } from '../../core/engine/interventions.ts'
import { Run } from '../../runtime/run.ts'
import { lostCrownAt, restOf } from './crown.ts'
import { bodyOf, edgesOf } from './layout/node-extents.ts'
import { isWithin, overlap, rectAround } from './layout/geometry.ts'
import { layoutOf, standing } from './layout/layout.ts'
import { stages } from './layout/testing/clashes.ts'
import type { NodeModel } from './nodes.ts'
import { cluster } from './testing/stage.ts'

const scenario = await loadScenario('E3')
const protocol = await loadProtocol(scenario.protocol)
const crownAt = (script: readonly Intervention[], ms: number) => {
  const { timeline } = Run.create({ ...scenario, script }, protocol)
  timeline.advanceTo(msToMicros(ms))
  return lostCrownAt(timeline, timeline.momentAt(msToMicros(ms)))
}

test('the crown of a primary that is killed lies beside it until another one is elected, and goes there', () => {
  const kill = { atMs: 1000, do: 'crash', node: 'n1' } as const
  expect(crownAt([kill], 999)).toBeUndefined()
  expect(crownAt([kill], 1000)).toEqual({ from: 'n1', since: msToMicros(1000) })
  expect(crownAt([kill], 1200)).toEqual({ from: 'n1', since: msToMicros(1000) })
  expect(crownAt([kill], 6000)).toMatchObject({ from: 'n1', to: expect.stringMatching(/n[23]/) })
})

test('nobody has lost it where a second one leads as well', () => {
  expect(crownAt(scenario.script ?? [], 7000)).toBeUndefined()
})

test('it lies within the stage and on no other server, wherever its wearer stands', () => {
  fc.assert(
    fc.property(fc.integer({ min: 2, max: 5 }), fc.integer({ min: 0, max: 2 }), (servers, clients) => {
      const nodes = cluster(servers, clients)
      const looks = nodes as unknown as readonly NodeModel[]
      const layout = layoutOf(nodes, [], stages.laptop)
      for (const { id } of nodes.slice(0, servers)) {
        const spot = rectAround(restOf(id, looks, layout)!, 12, 12)
        expect(isWithin(spot, edgesOf(stages.laptop))).toBe(true)
        const others = standing(nodes, layout.places).filter((other) => other.id !== id)
        expect(others.filter((other) => overlap(spot, bodyOf(other, layout.sizes)))).toEqual([])
      }
    }),
    { numRuns: 15 },
  )
})
