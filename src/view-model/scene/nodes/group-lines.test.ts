import { expect, test } from 'vitest'
import type { NodeGroupVisual } from '../../../core/engine/protocol/visuals.ts'
import { distance } from '../layout/geometry.ts'
import { layOutSmallCluster } from '../layout/stage-layout.ts'
import { buildGroupLines } from './group-lines.ts'
import { stubLayoutNodes } from '../testing/world-builders.ts'

const ids = Array.from({ length: 9 }, (_, i) => `n${i + 1}`)
const box = { width: 956, height: 540, scale: 1 }
const { positions, sizes } = layOutSmallCluster(stubLayoutNodes(9, 0), [], box)
/** Each shard is on three adjacent nodes. */
const shards = ids.map((_, i): NodeGroupVisual => {
  const nodeIds = [0, 1, 2].map((next) => ids[(i + next) % ids.length]!)
  return { is: 'group', key: `part ${i}`, as: 'shard', nodeIds, description: `Part ${i}` }
})

test('marks a shard as missing if all of its hosts are down', () => {
  const down = new Set(['n2', 'n3', 'n4'])
  const missing = buildGroupLines(shards, positions, sizes, (id) => !down.has(id)).filter(({ isMissing }) => isMissing)
  expect(missing.map(({ description }) => description)).toEqual(['Part 1, missing'])
  expect(missing[0]?.dots.map(({ isUp }) => isUp)).toEqual([false, false, false])
})

test('keeps replica dots off each other and off the nodes', () => {
  const dots = buildGroupLines(shards, positions, sizes, () => true).flatMap((group) => group.dots)
  expect(dots).toHaveLength(27)
  for (const [i, dot] of dots.entries()) {
    for (const other of dots.slice(0, i)) expect(distance(dot, other)).toBeGreaterThan(12 * sizes.unit)
    for (const position of positions.values()) expect(distance(dot, position)).toBeGreaterThan(sizes.radius)
  }
})
