import { getMajoritySize, iterateSubsets } from '../quorums.ts'
import { compareProposalNumbers, type ProposalNumber } from './acceptors.ts'
import { countAcceptors, type AcceptorSet, type ProposalSlot } from './slots.ts'

/**
 * Searches the executions of Paxos that fit a case. An acceptor agrees to requests in the order of their numbers, so
 * an execution can be built one number at a time. The search goes from the highest number down.
 */

/** The limit for all questions about a case together. */
const MAX_STEPS = 300_000

/** Something that an execution must contain: a proposal with this value, and who accepts it. */
export type ExecutionGoal = { readonly value: string; readonly n?: ProposalNumber } & (
  | { readonly type: 'chosen early' | 'chosen' }
  | { readonly type: 'accepted late'; readonly by: AcceptorSet }
)

/** A proposal of an execution. */
export interface PlannedProposal {
  readonly slot: ProposalSlot
  readonly value: string
  /** The acceptors of the proposal, besides `slot.accepted`. */
  readonly acceptors: AcceptorSet
  /** Empty if a step has sent the proposal. */
  readonly quorum: AcceptorSet
  /** Whether the quorum must have promised before the rows. */
  readonly isEarly: boolean
}

/** A higher proposal needs the highest proposal that this quorum reports, if there is one, to have this value. */
interface Demand {
  readonly quorum: AcceptorSet
  readonly value: string
}

interface SearchState {
  readonly demands: readonly Demand[]
  /** The acceptors that made an unwritten promise for a higher number, and so cannot accept late. */
  readonly bound: AcceptorSet
  readonly goal: ExecutionGoal | undefined
}

type Move = readonly [proposal: PlannedProposal | undefined, next: SearchState]

const unite = (sets: readonly AcceptorSet[]): AcceptorSet => sets.reduce((all, set) => all | set, 0)

/** Returns the same key for states that differ only in acceptors that no longer matter. */
function toKey({ demands, bound, goal }: SearchState): string {
  const relevant = goal ? bound : bound & unite(demands.map(({ quorum }) => quorum))
  const demandKeys = demands.map(({ quorum, value }) => `${quorum} ${value}`).toSorted()
  return `${relevant} ${Object.values(goal ?? {}).join(' ')},${demandKeys.join()}`
}

function takeFirst(set: AcceptorSet, count: number): AcceptorSet | undefined {
  if (count <= 0) return 0
  const rest = set === 0 ? undefined : takeFirst(set & (set - 1), count - 1)
  return rest === undefined ? undefined : rest | (set & -set)
}

/** Returns the fewest of the `free` acceptors that reach the goal by accepting the slot's proposal. */
function pickForGoal(goal: ExecutionGoal, slot: ProposalSlot, free: AcceptorSet, majority: number) {
  if (goal.n !== undefined && compareProposalNumbers(goal.n, slot.n) !== 0) return undefined
  if (goal.type === 'accepted late') return takeFirst(free & slot.mayAcceptLate & goal.by, 1)
  const lacking = majority - countAcceptors(slot.accepted)
  if (goal.type === 'chosen early') return takeFirst(free & slot.mayAcceptEarly, lacking)
  return takeFirst(free & slot.mayAcceptLate, lacking) ?? takeFirst(free, lacking)
}

/** Returns the values of `isEarly` that are possible for the slot's proposal, the preferred one first. */
function listTimings(slot: ProposalSlot): readonly boolean[] {
  if (slot.acceptedInRows) return [true]
  return slot.mayAcceptEarly ? [false, true] : [false]
}

/** Picks a free member of each quorum that has no acceptor yet. By accepting, it hides all lower proposals from it. */
function pickHelpers(demands: readonly Demand[], accepting: AcceptorSet, free: AcceptorSet): AcceptorSet {
  return unite(demands.map(({ quorum }) => (quorum & accepting ? 0 : (takeFirst(quorum & free, 1) ?? 0))))
}

/** Adds what the proposal's quorum requires of the lower proposals. */
function addQuorum({ demands, bound, goal }: SearchState, proposal: PlannedProposal): SearchState {
  const { slot, value, quorum, isEarly } = proposal
  const isNew = quorum !== 0 && !demands.some((demand) => demand.quorum === quorum && demand.value === value)
  return {
    demands: isNew ? [...demands, { quorum, value }] : demands,
    bound: isEarly ? bound | (quorum & slot.unwritten) : bound,
    goal,
  }
}

export function createExecutionSearch(slots: readonly ProposalSlot[], acceptorCount: number) {
  const majority = getMajoritySize(acceptorCount)
  const members = Array.from({ length: acceptorCount }, (_, row) => 1 << row)
  const quorums = Array.from(iterateSubsets(members, majority), unite)
  const known = new Map<string, readonly PlannedProposal[] | undefined>()
  /** The states from which every quorum has been tried for a proposal. */
  const exhausted = new Set<string>()
  let steps = 0

  /** Prefers quorums without unwritten promises, and then those with an acceptor of the proposal, to be its proposer. */
  function listQuorums(slot: ProposalSlot, accepting: AcceptorSet, isEarly: boolean): AcceptorSet[] {
    const able = slot.mayPromiseEarly | (isEarly ? 0 : slot.promisedInSteps | slot.mayPromiseLate)
    const getCost = (quorum: AcceptorSet) =>
      2 * countAcceptors(isEarly ? quorum & slot.unwritten : 0) + Number((quorum & accepting) === 0)
    return quorums.filter((quorum) => (quorum & ~able) === 0).toSorted((a, b) => getCost(a) - getCost(b))
  }

  /** Yields the ways to send the slot's proposal with a value. With `goal`, the proposal must reach that goal. */
  function* iterateProposals(slot: ProposalSlot, value: string, state: SearchState, goal?: ExecutionGoal) {
    const { demands, bound } = state
    const blocked = unite(demands.filter((demand) => demand.value !== value).map(({ quorum }) => quorum))
    if (slot.accepted & blocked) return

    for (const isEarly of listTimings(slot)) {
      const free = ((isEarly ? slot.mayAcceptEarly : 0) | (slot.mayAcceptLate & ~bound)) & ~blocked
      const needed = goal ? pickForGoal(goal, slot, free, majority) : 0
      if (needed === undefined) continue

      const helpers = pickHelpers(demands, slot.accepted | needed, free)
      for (const acceptors of new Set([needed, needed | helpers])) {
        const accepting = slot.accepted | acceptors
        if (accepting === 0) continue

        const open = demands.filter(({ quorum }) => (quorum & accepting) === 0)
        const rest = { demands: open, bound, goal: goal ? undefined : state.goal }
        const key = `${slot.n} ${value} ${isEarly} ${bound} ${toKey(rest)}`
        if (exhausted.has(key)) continue

        for (const quorum of slot.isSentInSteps ? [0] : listQuorums(slot, accepting, isEarly)) {
          const proposal = { slot, value, acceptors, quorum, isEarly }
          yield [proposal, addQuorum(rest, proposal)] satisfies Move
        }
        exhausted.add(key)
      }
    }
  }

  function* iterateMoves(slot: ProposalSlot, state: SearchState): Generator<Move> {
    const { goal, demands } = state
    if (goal && (slot.value ?? goal.value) === goal.value) yield* iterateProposals(slot, goal.value, state, goal)
    if (slot.accepted === 0) yield [undefined, state]
    for (const value of slot.value === undefined ? new Set(demands.map((demand) => demand.value)) : [slot.value])
      yield* iterateProposals(slot, value, state)
  }

  /** Plans the lowest `count` slots. */
  function search(count: number, state: SearchState): readonly PlannedProposal[] | undefined {
    const slot = slots[count - 1]
    if (!slot) return state.goal ? undefined : []

    const key = `${count} ${toKey(state)}`
    if (!known.has(key)) known.set(key, isHopeless(count, state) ? undefined : tryMoves(slot, count, state))
    return known.get(key)
  }

  function tryMoves(slot: ProposalSlot, count: number, state: SearchState): readonly PlannedProposal[] | undefined {
    for (const [proposal, next] of iterateMoves(slot, state)) {
      if (++steps > MAX_STEPS) return undefined

      const lower = search(count - 1, next)
      if (lower) return proposal ? [...lower, proposal] : lower
    }
    return undefined
  }

  /** Tries the state without one of its parts, because simpler states have far fewer combinations. */
  function isHopeless(count: number, state: SearchState): boolean {
    const simpler = [
      ...state.demands.map((_, at) => ({ ...state, demands: state.demands.toSpliced(at, 1) })),
      ...(state.goal ? [{ ...state, goal: undefined }] : []),
    ]
    return simpler.some((part) => !search(count, part))
  }

  return {
    /** Returns the proposals of an execution in ascending order, or `undefined` if there is none or the search gave up. */
    find: (goal?: ExecutionGoal) => search(slots.length, { demands: [], bound: 0, goal }),
    /** Returns the lowest slot that no execution explains together with those below it. */
    findCulprit: () => slots.find((_, at) => !search(at + 1, { demands: [], bound: 0, goal: undefined })),
    hasGivenUp: () => steps > MAX_STEPS,
  }
}
