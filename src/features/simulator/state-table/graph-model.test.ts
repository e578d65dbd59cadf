import { expect, test } from 'vitest'
import type { StateTableGraph } from '../../../core/engine/protocol/state-tables.ts'
import { groupBy } from '../../../lib/lists.ts'
import { momentAtMs, runDefaultScenario } from '../../../view-model/narration/testing/sample-runs.ts'
import { buildStateGraphs, layOutStateGraph, VERTEX_HEIGHT_PX } from './graph-model.ts'

const graph: StateTableGraph = {
  title: 'Wait-for graph',
  vertices: ['n1', 'n2', 'n3'],
  edges: [
    { from: 'n1', to: 'n2', isInCycle: true },
    { from: 'n2', to: 'n1', isInCycle: true },
    { from: 'n3', to: 'n1' },
  ],
}

const toVertices = (ids: readonly string[]) => ids.map((id) => ({ id, text: id }))

test('a graph shows node names, and is hidden while a node is', () => {
  const run = runDefaultScenario()
  const world = run.timeline.worldAt(momentAtMs(run, 0))
  const definition = { tables: () => [], graphs: () => [graph] }
  const build = (...hidden: string[]) =>
    buildStateGraphs({ definition, world, plan: run.plan, spoilers: new Set(hidden), selected: undefined })
  expect(build()).toMatchObject([{ vertices: [{ id: 'n1', text: 'S1' }, { text: 'S2' }, { text: 'S3' }] }])
  expect(build('n2')).toEqual([])
})

test('opposite edges are drawn apart, and only the vertices of the cycle are highlighted', () => {
  const { vertices, edges } = layOutStateGraph({ ...graph, vertices: toVertices(['n1', 'n2', 'n3']) })
  expect(vertices.map(({ isInCycle }) => isInCycle)).toEqual([true, true, false])
  expect(edges[0]?.labelAt).not.toEqual(edges[1]?.labelAt)
})

test.each([1, 2, 3, 4, 5, 7, 9, 13, 16])('%i vertices do not overlap', (count) => {
  const labels = Array.from({ length: count }, (_, i) => `S${i + 1}`)
  const { vertices } = layOutStateGraph({ vertices: toVertices(labels), edges: [] })
  const overlapping = vertices.filter((a) =>
    vertices.some((b) => a !== b && Math.abs(a.x - b.x) < a.width && Math.abs(a.y - b.y) < VERTEX_HEIGHT_PX),
  )
  expect(overlapping).toEqual([])
})

test('a tree keeps a chain on one row and gives each fork its own', () => {
  const edges = ['ab', 'bc', 'bd', 'de', 'af'].map(([from = '', to = '']) => ({ from, to }))
  const { vertices } = layOutStateGraph({ layout: 'tree', vertices: toVertices('a b c d e f'.split(' ')), edges })
  const group = (axis: 'x' | 'y') =>
    [...groupBy(vertices, (vertex) => vertex[axis]).values()].map((same) => same.map(({ id }) => id).join(''))
  expect(group('y')).toEqual(['abc', 'de', 'f'])
  expect(group('x')).toEqual(['a', 'bf', 'cd', 'e'])
})
