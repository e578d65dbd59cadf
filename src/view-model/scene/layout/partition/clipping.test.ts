import { expect, test } from 'vitest'
import { clipPartitionToGraph } from './clipping.ts'

const stage = { width: 200, height: 100, scale: 1 }
const toPoints = (...pairs: readonly [number, number][]) => pairs.map(([x, y]) => ({ x, y }))
const shapes = {
  areas: [{ side: 0, outline: toPoints([-50, 0], [250, 0], [250, 60], [-50, 30]) }],
  cracks: [toPoints([-50, 30], [250, 60])],
}

test('a partition ends where a figure beside the graph begins', () => {
  expect(clipPartitionToGraph(shapes, { ...stage, width: 100 }, stage)).toEqual({
    areas: [{ side: 0, outline: toPoints([-50, 0], [100, 0], [100, 45], [-50, 30]) }],
    cracks: [toPoints([-50, 30], [100, 45])],
  })
})

test('a partition of a graph that fills the stage is unchanged', () => {
  expect(clipPartitionToGraph(shapes, stage, stage)).toEqual(shapes)
})
