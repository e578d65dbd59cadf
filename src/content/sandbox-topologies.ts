import { toNodeSpecs } from '../core/engine/node-display-names.ts'
import type { AlgorithmSandboxSetup, AlgorithmSandboxTopology } from './algorithm-sandbox.ts'

const MAX_RACK_SIZE = 8

const toLink = (from: string, to: string): [string, string] => [from, to]

/**
 * Returns the links of a sandbox's network, or `undefined` for a full mesh. The servers fill a grid row by row, form a
 * binary tree, or form racks. A rack is a full mesh, and the first servers of the racks form a ring.
 */
export function createTopologyLinks(
  topology: AlgorithmSandboxTopology,
  { nodes, clients = 1 }: Pick<AlgorithmSandboxSetup, 'nodes' | 'clients'>,
): [string, string][] | undefined {
  if (topology === 'mesh') return undefined
  const ids = toNodeSpecs('n', nodes).map(({ id }) => id)
  const count = ids.length
  const width = Math.ceil(Math.sqrt(count))
  const rackSize = Math.min(width, MAX_RACK_SIZE)
  const lastRack = count - 1 - ((count - 1) % rackSize)
  // `a` is less than `b`.
  const isLinked = {
    grid: (a: number, b: number) => b === a + width || (b === a + 1 && b % width !== 0),
    tree: (a: number, b: number) => a === Math.floor((b - 1) / 2),
    racks: (a: number, b: number) =>
      Math.floor(a / rackSize) === Math.floor(b / rackSize) ||
      (a % rackSize === 0 && (b === a + rackSize || (a === 0 && b === lastRack))),
  }[topology]
  const clientSpecs = toNodeSpecs('c', clients)
  return [
    ...ids.flatMap((to, b) => ids.slice(0, b).flatMap((from, a) => (isLinked(a, b) ? [toLink(from, to)] : []))),
    // The clients are attached to servers that are spread evenly, starting with the first.
    ...clientSpecs.map(({ id }, i) => toLink(id, ids[Math.floor((i * count) / clientSpecs.length)] ?? id)),
  ]
}
