import { expect, test } from 'vitest'
import type { RunPlan } from '#engine/simulator/plan.ts'
import type { NodeState } from '#engine/simulator/protocol.ts'
import type { WorldSnapshot } from '#engine/simulator/world.ts'
import { countLinkCrossings } from './force-positions.ts'
import { findModuleLayout } from './module-layout.ts'
import { layOutSmallCluster } from './stage-layout.ts'

const nodes = [1, 2, 3, 4, 5, 6, 7].map((n) => ({ id: `n${n}`, name: `S${n}`, client: false }))
const tree = [1, 2, 3, 4, 5, 6].map((child) => [child, (child - 1) >> 1] as const)
const ring = nodes.map((_, index) => [index, (index + 1) % nodes.length] as const)

function findLayout(links: readonly (readonly [number, number])[], as: 'successors' | 'topology') {
  const pairs = links.map(([a, b]) => [`n${a + 1}`, `n${b + 1}`] as const)
  const view = ({ id }: NodeState) => ({
    successor: as === 'successors' ? new Map<string, string>(pairs).get(id) : undefined,
  })
  const plan = { nodes, protocol: { view }, scenario: { network: as === 'topology' ? { topology: pairs } : {} } }
  const world = { nodes: nodes.map(({ id }) => ({ state: { id }, client: false })) }
  return findModuleLayout(world as unknown as WorldSnapshot, plan as unknown as RunPlan)
}

test.for(['successors', 'topology'] as const)('a tree from %s has no crossings, and keeps its servers large', (as) => {
  for (const box of [
    { width: 1025, height: 400, scale: 1 },
    { width: 390, height: 420, scale: 1 },
  ]) {
    const { positions, sizes } = findLayout(tree, as)!(nodes, [], box)

    expect(countLinkCrossings([...positions.values()], tree)).toBe(0)
    expect(sizes.radius).toBeGreaterThan(0.85 * layOutSmallCluster(nodes, [], box).sizes.radius)
  }
})

test('a ring of successors stays on the circle', () => {
  expect(findLayout(ring, 'successors')).toBeUndefined()
})
