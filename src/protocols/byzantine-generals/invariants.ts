import {
  counterMetric,
  getMessagesSentInStep,
  type Invariant,
  type InvariantViolation,
  type Metric,
  type NodeId,
  type RunStepReducer,
  type StateOf,
} from '#kit'
import type { commander as commanderMachine, Message, Plan } from './general.ts'
import { countPlans, type oralLieutenant } from './oral-messages.ts'
import type { signedLieutenant } from './signed-messages.ts'

export type State = StateOf<typeof commanderMachine | typeof oralLieutenant | typeof signedLieutenant>

/** The loyal generals and their decisions. A general is loyal unless it was made Byzantine or has crashed. */
interface LoyalGenerals {
  /** Null if the commander is not loyal. */
  readonly commander: NodeId | null
  /** The order that the loyal commander sent. */
  readonly order: Plan | null
  readonly lieutenants: readonly { readonly id: NodeId; readonly decision: Plan | null }[]
}

const findUndecided = ({ lieutenants }: LoyalGenerals) => lieutenants.find(({ decision }) => decision === null)

const trackLoyalGenerals: Omit<RunStepReducer<LoyalGenerals, State>, 'id'> = {
  start: ([commander, ...lieutenants]) => ({
    commander: commander?.id ?? null,
    order: null,
    lieutenants: lieutenants.map(({ id }) => ({ id, decision: null })),
  }),
  step(loyal, { type }, before, { id, context: { decision } }, _config, effects = []) {
    if (type === 'byzantine' || type === 'crash') {
      // A fault after the last decision does not change the result.
      if (!findUndecided(loyal)) return loyal
      if (id === loyal.commander) return { ...loyal, commander: null, order: null }
      return { ...loyal, lieutenants: loyal.lieutenants.filter((other) => other.id !== id) }
    }
    if (id === loyal.commander) {
      const [sent] = getMessagesSentInStep<Message>({ effects }, 'order')
      return sent ? { ...loyal, order: sent.message.value } : loyal
    }
    if (!decision || decision === before.context.decision) return loyal
    return { ...loyal, lieutenants: loyal.lieutenants.map((other) => (other.id === id ? { id, decision } : other)) }
  },
}

function describeUndecided(loyal: LoyalGenerals): InvariantViolation | undefined {
  const waiting = findUndecided(loyal)
  return (
    waiting && {
      why: `${waiting.id} has not decided yet.`,
      nodes: [waiting.id],
      halves: [{ node: waiting.id, text: 'undecided', isWaiting: true }],
    }
  )
}

const toDecisionHalf = (node: NodeId, plan: string | null) => ({ node, text: `decided to ${plan}`, noteValues: {} })

const checkLoyalGenerals = (
  findViolation: (loyal: LoyalGenerals) => InvariantViolation | undefined,
): Omit<Invariant<LoyalGenerals, State>, 'id' | 'title'> => ({
  start: (nodes, config) => trackLoyalGenerals.start(nodes, config),
  step(previous, ...step) {
    const state = trackLoyalGenerals.step(previous, ...step)
    const violation = state === previous ? undefined : findViolation(state)
    return violation ? { state, violation } : { state }
  },
  whyUndecided: (loyal) => describeUndecided(loyal)?.why,
})

/** The interactive consistency conditions of Lamport, Shostak & Pease 1982, §1, and termination. */
export const invariants: readonly Invariant<LoyalGenerals, State>[] = [
  {
    id: 'lieutenants-agree',
    title: 'IC1: all loyal lieutenants obey the same order',
    ...checkLoyalGenerals(({ lieutenants }) => {
      const [attacker, retreater] = ['attack', 'retreat'].map(
        (plan) => lieutenants.find(({ decision }) => decision === plan)?.id,
      )
      if (attacker === undefined || retreater === undefined) return undefined
      return {
        why: `${attacker} and ${retreater} are loyal, but ${attacker} decided to attack and ${retreater} decided to retreat.`,
        nodes: [attacker, retreater],
        halves: [toDecisionHalf(attacker, 'attack'), toDecisionHalf(retreater, 'retreat')],
      }
    }),
    whyVacuous: ({ lieutenants }) => (lieutenants.length < 2 ? 'Fewer than two lieutenants are loyal.' : undefined),
  },
  {
    id: 'commander-obeyed',
    title: 'IC2: if the commander is loyal, every loyal lieutenant obeys its order',
    ...checkLoyalGenerals(({ commander, order, lieutenants }) => {
      const disobedient = lieutenants.find(({ decision }) => decision !== null && decision !== order)
      if (commander === null || order === null || !disobedient) return undefined
      const { id, decision } = disobedient
      return {
        why: `${commander} is loyal and gave the order to ${order}, but the loyal lieutenant ${id} decided to ${decision}.`,
        nodes: [commander, id],
        halves: [{ node: commander, text: `ordered ${order}` }, toDecisionHalf(id, decision)],
      }
    }),
    whyVacuous: ({ commander, lieutenants }) =>
      commander === null
        ? 'The commander is faulty.'
        : lieutenants.length === 0
          ? 'No lieutenant is loyal.'
          : undefined,
  },
  {
    id: 'lieutenants-decide',
    title: 'Termination: every loyal lieutenant decides',
    ...checkLoyalGenerals(() => undefined),
    findWaiting: describeUndecided,
  },
]

const countLoyalDecisions = (id: string, plan: Plan): Metric<LoyalGenerals, State> => ({
  ...trackLoyalGenerals,
  id,
  title: `Loyal lieutenants that ${plan}`,
  unit: 'lieutenants',
  value: ({ lieutenants }) => lieutenants.filter(({ decision }) => decision === plan).length,
})

const dissentingLieutenants: Metric<LoyalGenerals, State> = {
  ...trackLoyalGenerals,
  id: 'dissenting',
  title: 'Loyal lieutenants that disagree with the others',
  unit: 'lieutenants',
  value: ({ lieutenants }) =>
    Math.min(...Object.values(countPlans(lieutenants.flatMap(({ decision }) => decision ?? [])))),
}

const lieutenantsWithTwoOrders = counterMetric<State>({
  id: 'holdingTwoOrders',
  title: 'Loyal lieutenants that decided with two signed orders',
  unit: 'lieutenants',
  only: { algorithm: ['signed'] },
  step: (count, _event, before, { context, byzantine }) =>
    !byzantine &&
    context.kind === 'signed' &&
    context.signedOrders.length > 1 &&
    context.decision !== before.context.decision
      ? count + 1
      : count,
})

const composedOrders = counterMetric<State>({
  id: 'composedOrders',
  title: 'ORDERs sent by hand',
  unit: 'messages',
  step: (count, { type }, _before, _after, _config, effects = []) =>
    type === 'byzantineSend' ? count + effects.length : count,
})

const lastRoundOrders = counterMetric<State>({
  id: 'lastRoundOrders',
  title: 'ORDERs of the last round',
  unit: 'messages',
  step: (count, _event, _before, _after, { m }, effects = []) =>
    count +
    getMessagesSentInStep<Message>({ effects }, 'order').filter(({ message }) => message.path.length - 1 === m).length,
})

export const metrics = [
  countLoyalDecisions('attacking', 'attack'),
  countLoyalDecisions('retreating', 'retreat'),
  dissentingLieutenants,
  lieutenantsWithTwoOrders,
  composedOrders,
  lastRoundOrders,
]
