import type { NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { getBenOrPhaseIndex, getBenOrQuorumSize } from './definitions.ts'
import type { BenOrBit, BenOrConfig, BenOrState, BenOrValue, ReceivedBenOrMessage } from './definitions.ts'

export type UndeliveredBenOrMessage = ReceivedBenOrMessage & { readonly to: NodeId }

/** A "configuration" in FLP's terms: the states of the nodes that still take part, and the undelivered messages. */
export interface BenOrGlobalState {
  readonly nodes: readonly BenOrState[]
  readonly undelivered: readonly UndeliveredBenOrMessage[]
}

/** The search grows exponentially with the number of nodes, and runs once for each hint. */
const MAX_NODES = 5
/** Keeps the search short if a message was altered to have a huge round number. */
const MAX_PHASES_AHEAD = 100

/** Returns the end of the sentence "Valency is not computed …", or undefined if it can be computed. */
export function explainUnknownValency(
  servers: readonly NodeState<BenOrState>[],
  { coin, rules }: BenOrConfig,
): string | undefined {
  if (coin !== 'fixed') return 'for random coins'
  if (servers.some(({ context }) => context.members.length > MAX_NODES)) return `for more than ${MAX_NODES} nodes`
  if (servers.some(({ byzantine }) => byzantine !== undefined)) return 'with a Byzantine node'
  const isSafe = rules['majority-to-propose'] && rules['f-plus-one-to-decide'] && rules['adopt-proposed-value']
  return isSafe ? undefined : 'while agreement can be violated'
}

/** The value that each node sends in one phase, or null if it sends nothing that is not sent already. */
type Broadcasts = readonly (BenOrValue | null)[]

/**
 * Returns the values that some schedule can still decide, if the coin always gives 0. Two values mean "bivalent".
 *
 * A node's future depends only on which messages it counts in each phase. So the search takes one phase at a time, and
 * keeps the set of all possible broadcasts. It ends when that set repeats.
 */
export function findReachableBenOrDecisions(configuration: BenOrGlobalState, config: BenOrConfig): readonly BenOrBit[] {
  const { nodes, undelivered } = configuration
  const decisions = new Set(nodes.flatMap(({ decision }) => (decision ? [decision.value] : [])))
  if (decisions.size > 0) return [...decisions]
  const phases = nodes.map(({ awaits, round }) => (awaits ? getBenOrPhaseIndex({ type: awaits, round }) : 0))
  const known = [...undelivered, ...nodes.flatMap(({ received }) => received)].map(getBenOrPhaseIndex)
  const lastKnownPhase = Math.max(0, ...known.filter((phase) => phase < Math.max(...phases) + MAX_PHASES_AHEAD))
  const seen = new Set<string>()
  let possible: readonly Broadcasts[] = [nodes.map(({ round, input }) => (round === 0 ? input : null))]
  for (let phase = Math.min(...phases); nodes.length > 0 && possible.length > 0 && decisions.size < 2; phase++) {
    const isInPhase = (message: ReceivedBenOrMessage) => getBenOrPhaseIndex(message) === phase
    const inboxes = nodes.map((node) => getInbox(node, undelivered, isInPhase))
    // After the last message that already exists, all rounds are alike and the order of the nodes does not matter.
    const isAfterKnown = phase >= lastKnownPhase
    const next: Broadcasts[] = []
    for (const sent of possible) {
      const choices = nodes.map(({ members }, i) => {
        const [own = null, { counted = [], available = [] } = {}] = [sent[i], inboxes[i]]
        if (own === null && phases[i] !== phase) return [null]
        const others = sent.filter((value, k): value is BenOrValue => value !== null && k !== i)
        const quorum = getBenOrQuorumSize(members.length, config)
        const tallies = listTallies(own === null ? counted : [own, ...counted], [...available, ...others], quorum)
        const results = tallies.map(({ value, count }): BenOrValue => {
          if (phase % 2 === 0) return 2 * count > members.length ? value : '?'
          if (count > config.f) decisions.add(value)
          return value
        })
        return results.length > 0 ? [...new Set(results)] : [null]
      })
      for (const broadcasts of listCombinations(choices)) {
        const key = isAfterKnown
          ? `${phase % 2} ${broadcasts.map(String).toSorted().join()}`
          : `${phase}: ${broadcasts.join()}`
        if (!seen.has(key)) next.push(broadcasts)
        seen.add(key)
      }
    }
    possible = next
  }
  return [...decisions].toSorted((a, b) => a - b)
}

/** Returns the values of one phase that the node has already counted, and those that it can still receive. */
function getInbox(
  { self, received }: BenOrState,
  undelivered: readonly UndeliveredBenOrMessage[],
  isInPhase: (message: ReceivedBenOrMessage) => boolean,
) {
  const counted = received.filter(isInPhase)
  const bySender = new Map(
    undelivered.flatMap((message) =>
      message.to === self && isInPhase(message) ? [[message.from, message.value]] : [],
    ),
  )
  for (const { from } of counted) bySender.delete(from)
  return { counted: counted.map(({ value }) => value), available: [...bySender.values()] }
}

const countOf = (values: readonly BenOrValue[], wanted: BenOrValue): number =>
  values.filter((value) => value === wanted).length

/** Returns the more frequent bit and its count for each way to fill the quorum. Without any bit it is 0, like the coin. */
function listTallies(counted: readonly BenOrValue[], available: readonly BenOrValue[], quorum: number) {
  const missing = Math.max(0, quorum - counted.length)
  const tallies: { readonly value: BenOrBit; readonly count: number }[] = []
  for (let moreZeros = 0; moreZeros <= countOf(available, 0); moreZeros++) {
    for (let moreOnes = 0; moreOnes <= countOf(available, 1) && moreZeros + moreOnes <= missing; moreOnes++) {
      if (missing - moreZeros - moreOnes > countOf(available, '?')) continue
      const [zeros, ones] = [countOf(counted, 0) + moreZeros, countOf(counted, 1) + moreOnes]
      tallies.push({ value: ones > zeros ? 1 : 0, count: Math.max(zeros, ones) })
    }
  }
  return tallies
}

const listCombinations = (choices: readonly Broadcasts[]): readonly Broadcasts[] =>
  choices.reduce<readonly Broadcasts[]>(
    (prefixes, options) => prefixes.flatMap((prefix) => options.map((option) => prefix.concat([option]))),
    [[]],
  )
