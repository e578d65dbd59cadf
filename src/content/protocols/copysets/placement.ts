import {
  scaleToIntegerRange,
  randomFromKeyPrefix,
  hashRngKeyPrefix,
  sampleUniform,
} from '../../../core/engine/random.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'

export const replicaPlacementSchemes = ['anywhere', 'window', 'copysets'] as const

/**
 * Defines which machines may hold a chunk's replicas. Machines are numbered from 0. Counts are integers, and `replicas`
 * ≤ `machines`.
 */
export interface ChunkReplicaPlacement {
  readonly scheme: (typeof replicaPlacementSchemes)[number]
  readonly machines: number
  readonly replicas: number
  readonly scatterWidth: number
  /** The seed for shuffling the machines into replica groups. */
  readonly random: number
}

/** Machine numbers in ascending order. */
type Machines = readonly number[]

/** Picks `count` distinct machines uniformly at random. Slow if `count` is well above half of `machines`. */
export function pickRandomMachines(random: number, machines: number, count: number): Machines {
  const drawn = new Set<number>()
  for (let i = 0; drawn.size < count; i++)
    drawn.add(scaleToIntegerRange(sampleUniform(random, `${i}`), 0, machines - 1))
  return ascending([...drawn])
}

/**
 * Returns a copyset (the machines that hold all replicas of a chunk) in which every machine is dead, if any. Assumes
 * that every copyset that the placement allows holds at least one chunk (§3.2).
 */
export function findDeadCopyset(placement: ChunkReplicaPlacement, dead: Machines): Machines | undefined {
  if (dead.length < placement.replicas) return undefined
  switch (placement.scheme) {
    case 'anywhere':
      return dead.slice(0, placement.replicas)
    case 'window':
      return findInWindow(placement, dead)
    case 'copysets':
      return findInPermutations(placement, dead)
  }
}

/** Finds dead machines that held all replicas of a chunk, if replicas are at most `scatterWidth` apart (§2.1). */
function findInWindow(
  { machines, replicas, scatterWidth }: ChunkReplicaPlacement,
  dead: Machines,
): Machines | undefined {
  const wrapped = [...dead, ...dead.slice(0, replicas - 1).map((machine) => machine + machines)]
  const first = dead.findIndex((machine, i) => (wrapped[i + replicas - 1] ?? Infinity) - machine <= scatterWidth)
  return first < 0 ? undefined : ascending(wrapped.slice(first, first + replicas).map((machine) => machine % machines))
}

/** Finds a fully dead replica group, where the groups are slices of shuffled lists of the machines (§4). */
function findInPermutations(placement: ChunkReplicaPlacement, dead: Machines): Machines | undefined {
  const { machines, replicas } = placement
  const deadSet = new Set(dead)
  for (const { order, indexes } of getPermutations(placement)) {
    for (const machine of dead) {
      const index = indexes[machine] ?? 0
      if (index % replicas !== 0 || !deadSet.has(order[(index + 1) % machines] ?? 0)) continue
      const set = Array.from({ length: replicas }, (_, i) => order[(index + i) % machines] ?? 0)
      if (set.every((member) => deadSet.has(member))) return ascending(set)
    }
  }
  return undefined
}

/** Returns the copysets of the `copysets` scheme, as one list per permutation. Returns the first `limit` of each. */
export function listCopysets(placement: ChunkReplicaPlacement, limit: number): readonly (readonly Machines[])[] {
  const { machines, replicas } = placement
  return getPermutations(placement).map(({ order }) =>
    Array.from({ length: Math.min(limit, Math.ceil(machines / replicas)) }, (_, group) =>
      ascending(Array.from({ length: replicas }, (_replica, i) => order[(group * replicas + i) % machines] ?? 0)),
    ),
  )
}

const ascending = (machines: Machines): Machines => machines.toSorted((a, b) => a - b)

/** Returns ⌈scatterWidth / (replicas − 1)⌉ shuffled lists of the machines, to be sliced into replica groups (§4). */
const getPermutations = memoizeWeak(({ machines, replicas, scatterWidth, random }: ChunkReplicaPlacement) =>
  Array.from({ length: Math.ceil(scatterWidth / (replicas - 1)) }, (_, i) =>
    shuffle(machines, sampleUniform(random, `permutation ${i}`)),
  ),
)

/** Returns a random permutation (`order`) and its inverse (`indexes`), by the inside-out Fisher–Yates shuffle. */
function shuffle(machines: number, random: number) {
  const [order, indexes] = [new Uint16Array(machines), new Uint16Array(machines)]
  const prefix = hashRngKeyPrefix(Math.floor(random * Number.MAX_SAFE_INTEGER), 0, 0, 0, 0)
  for (let machine = 0; machine < machines; machine++) {
    const index = scaleToIntegerRange(randomFromKeyPrefix(prefix, 0, machine, 0), 0, machine)
    order[machine] = order[index] ?? 0
    order[index] = machine
  }
  for (let index = 0; index < machines; index++) indexes[order[index] ?? 0] = index
  return { order, indexes }
}
