import { scaleToInteger, drawWithPrefix, hashDrawPrefix, drawUniform } from '../../../core/engine/random.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'

export const schemes = ['anywhere', 'window', 'copysets'] as const

/** Which machines may hold the copies of one chunk. Machines are numbered from 0; all numbers are whole, and `replicas` ≤ `machines`. */
export interface Placement {
  readonly scheme: (typeof schemes)[number]
  readonly machines: number
  readonly replicas: number
  readonly scatterWidth: number
  /** The draw from which the permutations follow. */
  readonly random: number
}

/** Machines, ascending. */
type Machines = readonly number[]

/** So many different machines, any as likely as any other. At most about half of them: beyond that it takes long. */
export function drawMachines(random: number, machines: number, count: number): Machines {
  const drawn = new Set<number>()
  for (let i = 0; drawn.size < count; i++) drawn.add(scaleToInteger(drawUniform(random, `${i}`), 0, machines - 1))
  return [...drawn].sort((a, b) => a - b)
}

/**
 * A copyset of which every machine is dead, if there is one. There are taken to be so many chunks that every set which the scheme allows
 * holds one (§3.2).
 */
export function deadCopyset(placement: Placement, dead: Machines): Machines | undefined {
  if (dead.length < placement.replicas) return undefined
  switch (placement.scheme) {
    case 'anywhere':
      return dead.slice(0, placement.replicas)
    case 'window':
      return inWindow(placement, dead)
    case 'copysets':
      return inPermutations(placement, dead)
  }
}

/** §2.1: the first copy is on any machine, the others on some of the S that follow it. */
function inWindow({ machines, replicas, scatterWidth }: Placement, dead: Machines): Machines | undefined {
  const round = [...dead, ...dead.slice(0, replicas - 1).map((machine) => machine + machines)]
  const first = dead.findIndex((machine, i) => (round[i + replicas - 1] ?? Infinity) - machine <= scatterWidth)
  return first < 0 ? undefined : ascending(round.slice(first, first + replicas).map((each) => each % machines))
}

/** §4: each permutation is cut into sets of R. A last set that is short is filled from the beginning. */
function inPermutations(placement: Placement, dead: Machines): Machines | undefined {
  const { machines, replicas } = placement
  const isDead = new Set(dead)
  for (const { order, places } of permutationsOf(placement)) {
    for (const machine of dead) {
      const place = places[machine] ?? 0
      if (place % replicas !== 0 || !isDead.has(order[(place + 1) % machines] ?? 0)) continue
      const set = Array.from({ length: replicas }, (_, i) => order[(place + i) % machines] ?? 0)
      if (set.every((each) => isDead.has(each))) return ascending(set)
    }
  }
  return undefined
}

const ascending = (machines: Machines): Machines => machines.toSorted((a, b) => a - b)

/** The machine at each place, and the place of each machine. */
interface Permutation {
  readonly order: Uint16Array
  readonly places: Uint16Array
}

/** §4: S / (R − 1) of them, rounded up. */
const permutationsOf = memoizeWeak(({ machines, replicas, scatterWidth, random }: Placement) =>
  Array.from({ length: Math.ceil(scatterWidth / (replicas - 1)) }, (_, i) =>
    shuffled(machines, drawUniform(random, `permutation ${i}`)),
  ),
)

/** Fisher and Yates' shuffle, from the inside out. */
function shuffled(machines: number, random: number): Permutation {
  const [order, places] = [new Uint16Array(machines), new Uint16Array(machines)]
  const lanes = hashDrawPrefix(Math.floor(random * Number.MAX_SAFE_INTEGER), 0, 0, 0, 0)
  for (let machine = 0; machine < machines; machine++) {
    const place = scaleToInteger(drawWithPrefix(lanes, 0, machine, 0), 0, machine)
    order[machine] = order[place] ?? 0
    order[place] = machine
  }
  for (let place = 0; place < machines; place++) places[order[place] ?? 0] = place
  return { order, places }
}
