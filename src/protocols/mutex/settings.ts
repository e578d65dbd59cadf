import type { InvalidKnobReason, NodeBootInfo, NodeId } from '#kit'
import type { Config } from './spec.ts'

/** Reads and validates the settings that a user types: the coordinator, the ring, the voting sets and the clocks. */

/** Returns the number at the end of a node's id or name, or `NaN`. */
export const getNodeNumber = (name: string): number => Number(/\d+$/.exec(name)?.[0])

/** Returns `3` for `n3`, and any other id unchanged. */
export const shortenNodeId = (id: NodeId): string => id.replace(/^n(?=\d+$)/, '')

const splitWords = (text: string): readonly string[] => text.split(/[\s,;{}()[\]]+/).filter((word) => word !== '')

/** Finds a node by its id or its number, so that `n2`, `S2`, `P2` and `2` are the same node. */
const findNode = (word: string, nodes: readonly NodeId[]): NodeId | undefined =>
  nodes.find((id) => id.toLowerCase() === word.toLowerCase()) ??
  nodes.find((id) => /^[a-z]?\d+$/i.test(word) && getNodeNumber(id) === getNodeNumber(word))

const findNodes = (text: string, nodes: readonly NodeId[]): readonly NodeId[] => [
  ...new Set(splitWords(text).flatMap((word) => findNode(word, nodes) ?? [])),
]

/** Splits `1 2; 2 3` or `V1 = {1, 2}, V2 = {2, 3}` into one text per set. */
const splitVotingSets = (text: string): readonly string[] =>
  text
    .split(/[;}\n]/)
    .map((set) => set.replace(/^.*[=:]/, ''))
    .filter((set) => splitWords(set).length > 0)

/** Perfect difference sets, by number of nodes. Any two of their rotations have exactly one common member. */
const VOTING_SET_OFFSETS: Readonly<Record<number, readonly number[]>> = {
  3: [0, 1],
  7: [0, 1, 3],
  13: [0, 1, 3, 9],
  21: [0, 1, 4, 14, 16],
  31: [0, 1, 3, 8, 12, 18],
}

export function getVotingSet(self: NodeId, nodes: readonly NodeId[], config: Config): readonly NodeId[] {
  const index = nodes.indexOf(self)
  const typed = splitVotingSets(config.votingSets)[index]
  if (typed !== undefined) return findNodes(typed, nodes)
  const intersects = config.rules['sets-intersect']
  const offsets = VOTING_SET_OFFSETS[nodes.length]?.slice(0, intersects ? undefined : -1)
  if (offsets) return offsets.flatMap((offset) => nodes[(index + offset) % nodes.length] ?? [])
  // The sets also intersect if the last row of the grid is incomplete.
  const width = Math.ceil(Math.sqrt(nodes.length))
  const isInRow = (i: number) => Math.floor(i / width) === Math.floor(index / width)
  return nodes.filter((_, i) => i % width === index % width || (intersects && isInRow(i)))
}

function getRing({ resource, ringOrder }: Config, nodes: readonly NodeId[]): readonly NodeId[] {
  const members = nodes.filter((id) => id !== findNodes(resource, nodes)[0])
  const typed = findNodes(ringOrder, members)
  return typed.length > 0 ? typed : members
}

export const usesClocks = ({ algorithm, deadlockHandling }: Config): boolean =>
  algorithm === 'lamport' || algorithm === 'ricart-agrawala' || (algorithm === 'maekawa' && deadlockHandling)

type Boot = NodeBootInfo<Config>

export const getInitialClock = ({ self, members, config }: Boot): number =>
  Number(splitWords(config.initialClocks)[members.indexOf(self)] ?? 0)

export const getCoordinator = ({ self, members, config }: Boot): NodeId =>
  findNodes(config.coordinator, members)[0] ?? members[0] ?? self

export const getResource = ({ members, config }: Boot): NodeId | null => findNodes(config.resource, members)[0] ?? null

export function getInitialTokenHolder({ members, config }: Boot): NodeId | undefined {
  const ring = getRing(config, members)
  return findNodes(config.tokenStart, ring)[0] ?? ring[0]
}

/** Returns the next node on the ring, or null if there is no other node. */
export function getSuccessor({ self, members, config }: Boot): NodeId | null {
  const ring = getRing(config, members)
  return (ring.includes(self) && ring.length > 1 && ring[(ring.indexOf(self) + 1) % ring.length]) || null
}

export function validateSetup(config: Config, nodes: readonly NodeId[]): InvalidKnobReason | undefined {
  type TextKnob = 'coordinator' | 'resource' | 'ringOrder' | 'tokenStart' | 'votingSets' | 'initialClocks'
  const check = (knob: TextKnob, isValid: boolean, expected: string): InvalidKnobReason | undefined =>
    isValid || config[knob].trim() === '' ? undefined : { knob, found: JSON.stringify(config[knob]), expected }
  const listNumbers = (ids: readonly NodeId[]) => ids.map(shortenNodeId).join(', ')
  const checkNodes = (knob: TextKnob, ids: readonly NodeId[], count: number, expected: string) =>
    check(
      knob,
      splitWords(config[knob]).length === count && findNodes(config[knob], ids).length === count,
      `${expected} ${listNumbers(ids)}`,
    )

  if (config.algorithm === 'central') return checkNodes('coordinator', nodes, 1, 'one of the nodes')
  if (config.algorithm === 'token-ring') {
    const ring = getRing({ ...config, ringOrder: '' }, nodes)
    return (
      checkNodes('resource', nodes, 1, 'one of the nodes') ??
      check('resource', ring.length > 0, 'no resource, because the ring needs at least one node') ??
      checkNodes('ringOrder', ring, ring.length, 'an order of the nodes') ??
      checkNodes('tokenStart', ring, 1, 'one of the nodes')
    )
  }
  const clocks = splitWords(config.initialClocks)
  const areClocksValid = clocks.length === nodes.length && clocks.every((word) => /^\d{1,9}$/.test(word))
  const clockProblem = check('initialClocks', areClocksValid, `one whole number per node, ${nodes.length} in total`)
  if (config.algorithm !== 'maekawa') return clockProblem
  const sets = splitVotingSets(config.votingSets)
  const unknown = sets.flatMap(splitWords).find((word) => findNode(word, nodes) === undefined)
  if (unknown !== undefined) {
    return { knob: 'votingSets', found: JSON.stringify(unknown), expected: `one of the nodes ${listNumbers(nodes)}` }
  }
  const expected = `one set per node, ${nodes.length} in total, separated by semicolons`
  return check('votingSets', sets.length === nodes.length, expected) ?? clockProblem
}

/** Typed voting sets need not intersect, so that a user can see what goes wrong. */
export function findDisjointVotingSets(
  { votingSets }: Config,
  nodes: readonly NodeId[],
): readonly NodeId[] | undefined {
  const pair = findDisjointPair(splitVotingSets(votingSets).map((set) => findNodes(set, nodes)))
  return pair?.flatMap((index) => nodes[index] ?? [])
}

function findDisjointPair(sets: readonly (readonly unknown[])[]): readonly number[] | undefined {
  for (const [i, set] of sets.entries()) {
    const j = sets.findIndex((other) => !other.some((member) => set.includes(member)))
    if (j >= 0) return [i, j]
  }
  return undefined
}

export function getWarnings(config: Config): readonly string[] {
  if (config.algorithm === 'token-ring' && config.regenerate) {
    return ['A timeout cannot distinguish a lost token from a slow one, so regeneration can create a second token.']
  }
  if (config.algorithm !== 'maekawa') return []
  const sets = splitVotingSets(config.votingSets).map((set) =>
    splitWords(set).map((word) => getNodeNumber(word) || word),
  )
  const disjoint = findDisjointPair(sets)?.map((index) => index + 1)
  return [
    disjoint && `Voting sets ${disjoint.join(' and ')} have no common member, so two nodes can enter at once.`,
    !config.deadlockHandling &&
      config.initialClocks.trim() !== '' &&
      'The initial clocks have no effect without deadlock handling.',
  ].filter((warning) => typeof warning === 'string')
}
