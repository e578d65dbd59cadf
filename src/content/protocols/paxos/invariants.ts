import { microsToMs } from '../../../core/engine/protocol.ts'
import type { Invariant, Metric, Micros, NodeId, NodeState, Value } from '../../../core/engine/protocol.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { counterMetric } from '../../../core/protocol-kit/counter-metric.ts'
import type { PaxosProposal, PaxosServer } from './definitions.ts'

function getNewlyAccepted(before: NodeState<PaxosServer>, after: NodeState<PaxosServer>): PaxosProposal | null {
  const { accepted } = after.context.disk
  return accepted === before.context.disk.accepted ? null : accepted
}

const toProposalKey = (proposal: PaxosProposal | null): string => JSON.stringify([proposal?.n, proposal?.value])

const describeChoice = (acceptors: readonly NodeId[], { value }: PaxosProposal): string =>
  `${acceptors.join(' and ')} ${acceptors.length === 1 ? 'has' : 'have'} accepted ${String(value)}`

interface AgreementState {
  readonly clusterSize: number
  /** The acceptors of each proposal, keyed by number and value: a proposer that lost its disk can reuse a number. */
  readonly acceptors: Readonly<Record<string, readonly NodeId[]>>
  /** The first value that was chosen or learned. */
  readonly chosen: { readonly value: Value; readonly why: string } | null
}

/**
 * Agreement. "A value is chosen when a single proposal with that value has been accepted by a majority of the
 * acceptors" (§2.2), and "a process never learns that a value has been chosen unless it actually has been" (§2.1).
 */
const singleValueChosen: Invariant<AgreementState, PaxosServer> = {
  id: 'one-value',
  title: 'Agreement: only one value is ever chosen',
  start(nodes) {
    const acceptors: Record<string, readonly NodeId[]> = {}
    let chosen: AgreementState['chosen'] = null
    for (const { id, context } of nodes) {
      const { accepted } = context.disk
      if (!accepted) continue
      const ids = [...(acceptors[toProposalKey(accepted)] ?? []), id]
      acceptors[toProposalKey(accepted)] = ids
      if (ids.length === majorityOf(nodes.length))
        chosen = { value: accepted.value, why: describeChoice(ids, accepted) }
    }
    return { clusterSize: nodes.length, acceptors, chosen }
  },
  step(previous, _event, before, after) {
    const accepted = getNewlyAccepted(before, after)
    const proposal = toProposalKey(accepted)
    const acceptors = accepted ? [...new Set([...(previous.acceptors[proposal] ?? []), after.id])] : []
    const state = accepted ? { ...previous, acceptors: { ...previous.acceptors, [proposal]: acceptors } } : previous
    const learned = after.context.chosen === before.context.chosen ? null : after.context.chosen
    const decision =
      accepted && acceptors.length === majorityOf(state.clusterSize)
        ? {
            value: accepted.value,
            why: describeChoice(acceptors, accepted),
            nodes: acceptors,
          }
        : learned && {
            value: learned.value,
            why: `${after.id} concluded that ${String(learned.value)} was chosen`,
            nodes: [after.id],
          }
    if (!decision) return { state }
    const { value, why, nodes } = decision
    if (!state.chosen) return { state: { ...state, chosen: { value, why } } }
    if (JSON.stringify(state.chosen.value) === JSON.stringify(value)) return { state }
    return { state, violation: { why: `${state.chosen.why}, but ${why}.`, nodes } }
  },
}

export const paxosInvariants = [singleValueChosen]

/** The time from the first client request until a proposer learns the chosen value. */
const decidedAfterMs: Metric<{ readonly since: Micros | null; readonly until: Micros | null }, PaxosServer> = {
  id: 'decidedAfterMs',
  title: 'Time until a proposer learns the chosen value',
  unit: 'ms',
  start: () => ({ since: null, until: null }),
  step(state, { at, type }, _before, after) {
    if (state.since === null) return type === 'request' ? { ...state, since: at } : state
    return state.until === null && after.context.chosen ? { ...state, until: at } : state
  },
  value: ({ since, until }) => (since === null || until === null ? null : microsToMs(until - since)),
  lowerBound: ({ since, until }, at) => (since !== null && until === null ? microsToMs(at - since) : null),
}

/** The number of times that a proposer started phase 1. */
const prepareRounds = counterMetric<PaxosServer>({
  id: 'attempts',
  title: 'Prepare rounds',
  unit: 'attempts',
  step: (sum, _event, { context: before }, { context: after }) =>
    after.proposal && after.proposal.n !== before.proposal?.n ? sum + 1 : sum,
})

/** The position of the chosen value among the requested values: 1 for the first request, 2 for the second, etc. */
const chosenRequestRank: Metric<{ readonly requested: readonly Value[]; readonly chosen: Value }, PaxosServer> = {
  id: 'chosenWish',
  title: 'Chosen request (1 = first)',
  unit: 'requests',
  start: () => ({ requested: [], chosen: null }),
  step(state, _event, { context: before }, { context: after }) {
    const { preferredValue, chosen } = after
    const isNew =
      preferredValue !== null && preferredValue !== before.preferredValue && !state.requested.includes(preferredValue)
    if (!isNew && (chosen === null || state.chosen !== null)) return state
    return {
      requested: isNew ? [...state.requested, preferredValue] : state.requested,
      chosen: state.chosen ?? chosen?.value ?? null,
    }
  },
  value: ({ requested, chosen }) => (chosen === null ? null : requested.indexOf(chosen) + 1),
}

export const paxosMetrics = [decidedAfterMs, prepareRounds, chosenRequestRank]
