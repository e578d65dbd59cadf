import { partitionPoint } from '../../../lib/lists.ts'
import type { WorksheetSolution } from '../case-kind.ts'

export interface ChordCaseLookup {
  readonly key: number
  readonly from: number
}

export interface ChordCaseRing {
  readonly bits: number
  /** In ascending order. */
  readonly nodes: readonly number[]
  /** With `direct`, a node that owns the key ends the lookup, and a finger may equal the key. The default is `paper`. */
  readonly routing?: 'paper' | 'direct' | undefined
  /** The number of the first finger in a table. The default is 0. */
  readonly firstFinger?: number | undefined
}

export interface ChordCase extends ChordCaseRing {
  readonly lookups: readonly ChordCaseLookup[]
}

export type ChordSolution = WorksheetSolution<
  {
    readonly nodes: readonly number[]
    readonly fingers: Readonly<Record<string, readonly number[]>>
    readonly lookups: readonly (ChordCaseLookup & { readonly owner: number; readonly path: readonly number[] })[]
  },
  null
>

export const getChordRingSize = (bits: number): number => Number(1n << BigInt(bits))

/** Returns the first node at or after `id`. */
export const findChordOwner = ({ nodes }: ChordCaseRing, id: number): number =>
  nodes[partitionPoint(nodes, (node) => node < id)] ?? nodes[0] ?? 0

export const findChordSuccessor = (ring: ChordCaseRing, node: number): number => findChordOwner(ring, node + 1)

/** Returns whether `id` is in (from, to). An interval with equal ends goes all the way around the ring. */
const isBetweenOnRing = (id: number, from: number, to: number): boolean =>
  from < to ? from < id && id < to : from < id || id < to

export function getChordFingers(ring: ChordCaseRing, node: number) {
  const size = getChordRingSize(ring.bits)
  return Array.from({ length: ring.bits }, (_, i) => {
    const start = (node + getChordRingSize(i)) % size
    return { start, node: findChordOwner(ring, start) }
  })
}

export const formatFingerDistance = ({ firstFinger }: ChordCaseRing): string => (firstFinger ? '2^(i−1)' : '2^i')

/** The first row is the header. */
export const getChordFingerTable = (ring: ChordCaseRing, node: number): string[][] => [
  ['i', `${node} + ${formatFingerDistance(ring)}`, 'finger'],
  ...getChordFingers(ring, node).map((finger, i) =>
    [i + (ring.firstFinger ?? 0), finger.start, finger.node].map(String),
  ),
]

/** Returns the farthest finger in (node, key), or in (node, key] with direct routing. */
const findPrecedingFinger = (ring: ChordCaseRing, node: number, key: number): number | undefined =>
  getChordFingers(ring, node).findLast(
    (finger) => isBetweenOnRing(finger.node, node, key) || (ring.routing === 'direct' && finger.node === key),
  )?.node

/** Returns the nodes that a lookup visits, from its start node to the key's owner. */
export function findChordPath(ring: ChordCaseRing, { key, from }: ChordCaseLookup): number[] {
  const path: number[] = []
  const owner = findChordOwner(ring, key)
  for (let node: number | undefined = from; node !== undefined; node = findPrecedingFinger(ring, node, key)) {
    if (node === owner && ring.routing === 'direct') break
    path.push(node)
  }
  return [...path, owner]
}

/** Says where a node forwards a lookup, and why. */
export function explainChordHop(ring: ChordCaseRing, node: number, key: number): string {
  const next = findPrecedingFinger(ring, node, key)
  const successor = findChordSuccessor(ring, node)
  if (next === undefined)
    return `Key ${key} is in (${node}, ${successor}], so the lookup ends at node ${node}’s successor, node ${successor}.`
  const fingers = [...new Set(getChordFingers(ring, node).map((finger) => finger.node))]
  return `Node ${node}’s fingers point to ${fingers.join(', ')}, and the farthest one in (${node}, ${key}${ring.routing === 'direct' ? ']' : ')'} is node ${next}.`
}

export const solveChordCase = (ring: ChordCase): ChordSolution => ({
  fields: {
    nodes: ring.nodes,
    fingers: Object.fromEntries(ring.nodes.map((id) => [id, getChordFingers(ring, id).map(({ node }) => node)])),
    lookups: ring.lookups.map((lookup) => ({
      ...lookup,
      owner: findChordOwner(ring, lookup.key),
      path: findChordPath(ring, lookup),
    })),
  },
  evidence: null,
  hasGivenUp: false,
})
