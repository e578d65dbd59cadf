import type { HandledNodeEvent, Invariant, Metric, NodeId, NodeState } from '../../../../core/engine/protocol.ts'
import { counterMetric } from '../../../../core/protocol-kit/counter-metric.ts'
import { getCommander, getLieutenants, getBattlePlan, isSingleRelayState, ONLY_SINGLE_RELAY } from './definitions.ts'
import type { SingleRelayState, SingleRelayMessage } from './definitions.ts'
import type { BattlePlan } from '../oral-message-tree.ts'

/** A global view of the latest order: what was sent, which generals lied, and what each lieutenant decided. */
interface OrderRound {
  readonly number: number
  readonly commander: NodeId
  readonly ordered: BattlePlan
  readonly lieutenants: readonly NodeId[]
  /** The order that each lieutenant received from the commander. */
  readonly received: Readonly<Record<NodeId, BattlePlan>>
  /** Generals that sent a plan other than the one that they ordered or received. */
  readonly traitors: readonly NodeId[]
  /** True if the commander has issued an earlier order without lying to any lieutenant. */
  readonly hadLoyalOrder: boolean
  readonly decisions: Readonly<Record<NodeId, BattlePlan>>
}

const hasLoyalOrder = (round: OrderRound | null): boolean =>
  round !== null && (round.hadLoyalOrder || !round.traitors.includes(round.commander))

function trackRound(
  round: OrderRound | null,
  event: HandledNodeEvent,
  before: NodeState<SingleRelayState>,
  after: NodeState<SingleRelayState>,
): OrderRound | null {
  const { id, context } = after
  const { number, decision } = context
  const commander = getCommander(context)
  if (id === commander) {
    // A commander that lost its disk reuses numbers, so a new order is recognized by the change of its own number.
    if (decision === null || number === before.context.number) return round
    return {
      number,
      commander,
      ordered: decision,
      lieutenants: getLieutenants(context),
      received: {},
      traitors: [],
      hadLoyalOrder: hasLoyalOrder(round),
      decisions: {},
    }
  }
  if (round === null || number !== round.number) return round
  const updated = recordMessage(round, id, event)
  return decision === null || updated.decisions[id] === decision
    ? updated
    : { ...updated, decisions: { ...updated.decisions, [id]: decision } }
}

function recordMessage(round: OrderRound, id: NodeId, { from, message }: HandledNodeEvent): OrderRound {
  const incoming = message as SingleRelayMessage | undefined
  if (
    from === undefined ||
    (incoming?.type !== 'order' && incoming?.type !== 'report') ||
    incoming.number !== round.number
  )
    return round
  const isOrder = incoming.type === 'order'
  const plan = getBattlePlan(incoming)
  const isLie = plan !== (isOrder ? round.ordered : round.received[from])
  if (!isLie && (!isOrder || round.received[id] !== undefined)) return round
  return {
    ...round,
    // A lieutenant acts on the first copy of an order and ignores later ones.
    received: isOrder ? { [id]: plan, ...round.received } : round.received,
    traitors: isLie && !round.traitors.includes(from) ? [...round.traitors, from] : round.traitors,
  }
}

const getLoyalDecisions = ({ decisions, traitors }: OrderRound): readonly (readonly [NodeId, BattlePlan])[] =>
  Object.entries(decisions).filter(([id]) => !traitors.includes(id))

/** Creates an invariant on the loyal generals' decisions: IC1 or IC2 in Lamport, Shostak & Pease 1982, §1. */
const consistencyCondition = (
  id: string,
  title: string,
  findViolation: (round: OrderRound) => { readonly why: string; readonly nodes: readonly NodeId[] } | undefined,
): Invariant<OrderRound | null, SingleRelayState> => ({
  id,
  title,
  only: ONLY_SINGLE_RELAY,
  start: () => null,
  step(previous, event, before, after) {
    const state = trackRound(previous, event, before, after)
    const violation = state === null || state.decisions === previous?.decisions ? undefined : findViolation(state)
    return violation ? { state, violation } : { state }
  },
  // A new order starts a new round, which ends the violation.
  isResolved: (_violation, _before, _after, round) => round === null || findViolation(round) === undefined,
  whyUndecided(round) {
    const waiting = round?.lieutenants.find(
      (lieutenant) => round.decisions[lieutenant] === undefined && !round.traitors.includes(lieutenant),
    )
    return waiting && `${waiting} has not decided yet.`
  },
})

export const relayGeneralsInvariants = [
  consistencyCondition('officers-agree', 'Agreement: all loyal lieutenants make the same decision', (round) => {
    const [first, ...others] = getLoyalDecisions(round)
    const other = others.find(([, plan]) => plan !== first?.[1])
    if (first === undefined || other === undefined) return undefined
    return {
      why: `${first[0]} decided to ${first[1]}, but ${other[0]} decided to ${other[1]}.`,
      nodes: [first[0], other[0]],
    }
  }),
  {
    ...consistencyCondition(
      'order-obeyed',
      'Validity: if the commander is loyal, every loyal lieutenant obeys the order',
      (round) => {
        const { commander, ordered, traitors } = round
        const disobedient = traitors.includes(commander)
          ? undefined
          : getLoyalDecisions(round).find(([, plan]) => plan !== ordered)
        if (disobedient === undefined) return undefined
        const [lieutenant, plan] = disobedient
        return {
          why: `${commander} gave the order to ${ordered}, but ${lieutenant} decided to ${plan}.`,
          nodes: [commander, lieutenant],
        }
      },
    ),
    whyVacuous: (round: OrderRound | null) =>
      hasLoyalOrder(round) ? undefined : round === null ? 'No order has been given.' : `${round.commander} lied.`,
  },
]

interface Decisions {
  readonly ordered: BattlePlan | null
  /** Each lieutenant's current decision, which may still be for the previous order. */
  readonly decisions: Readonly<Record<NodeId, BattlePlan | null>>
}

/** Counts lieutenants, loyal or not, whose decision differs from the commander's. Includes undecided ones. */
const disagreeingLieutenants: Metric<Decisions, SingleRelayState> = {
  id: 'astray',
  title: 'Lieutenants not following the commander',
  unit: 'lieutenants',
  only: ONLY_SINGLE_RELAY,
  start: () => ({ ordered: null, decisions: {} }),
  step(state, _event, _before, { id, context }) {
    if (!isSingleRelayState(context)) return state
    const { decision } = context
    if (getCommander(context) === id) return decision === state.ordered ? state : { ...state, ordered: decision }
    return decision === state.decisions[id] ? state : { ...state, decisions: { ...state.decisions, [id]: decision } }
  },
  value: ({ ordered, decisions }) =>
    ordered === null ? null : Object.values(decisions).filter((plan) => plan !== ordered).length,
}

const messagesReceived = counterMetric<SingleRelayState>({
  id: 'wordsHeard',
  title: 'Orders and reports received',
  unit: 'messages',
  only: ONLY_SINGLE_RELAY,
  step: (count, { type }) => (type === 'order' || type === 'report' ? count + 1 : count),
})

export const relayGeneralsMetrics = [disagreeingLieutenants, messagesReceived]
