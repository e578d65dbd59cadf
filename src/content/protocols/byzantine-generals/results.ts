import {
  countWithNoun,
  describeDelay,
  describeLossCause,
  describeObstacle,
  describeStopped,
  describeUnreachable,
  describeWrongClock,
  explainRuleOff,
  explainWaitingForClock,
  findDecisionResults,
  getTarget,
  isClockFault,
  plural,
  type ComparedResult,
  type Micros,
  type NodeState,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { Config } from './general.ts'
import type { State } from './invariants.ts'
import { countPlans, listValues, listVotes } from './oral-messages.ts'

type Context = ResultContext<State, Config>
type General = NodeState<State>

const clocks = () => 'each general times its rounds by its own clock'

export const results: ResultRules<State, Config> = {
  question: () => 'Do the loyal lieutenants agree, and obey a loyal commander?',

  clocks,

  find(context) {
    const found = findDecisionResults<State>(
      {
        notes: ['usesOnlyValue', 'followsMajority', 'findsNoMajority', 'obeysSigned', 'hasTwoOrders', 'hasNoOrder'],
        getDecision: ({ decision }) => (decision ? `to ${decision}` : undefined),
        noun: 'loyal lieutenants',
        mustDecide: ({ kind }) => kind !== 'commander',
        explainAgreement: (lieutenants, at) => explainAgreement(lieutenants, at, context),
        explainWaiting: ({ id }, at) => explainWaitingForClock(id, clocks(), at, context),
      },
      context,
    )
    return found
      .filter((result) => !isAgreementInDisobedience(result, context))
      .map((result) => addRoundsDetail(result, context))
  },

  explain(result, context) {
    if (result.kind === 'violation') return explainViolation(result, context)
    if (result.kind !== 'unchanged' && result.kind !== 'same-outcome') return undefined

    const loyal = context.run.serversAt(context.run.to).filter(({ up, byzantine }) => up === 'up' && !byzantine)
    const text = 'every loyal lieutenant reaches the same decision anyway, from the ORDERs that it has or their default'
    return decideAsInBaseline(loyal, context) ? { kind: 'unchanged', text } : undefined
  },
}

/** Lieutenants that agree against the order of a loyal commander have not tolerated anything. */
function isAgreementInDisobedience({ kind, nodes = [] }: Result, { run }: Context): boolean {
  const generals = run.serversAt(run.to)
  const commander = generals.find((general) => general.context.kind === 'commander')
  const isLoyal =
    commander !== undefined && commander.up !== 'down' && !commander.byzantine && !commander.context.hasCrashed
  const decision = generals.find(({ id }) => id === nodes[0])?.context.decision
  return (kind === 'tolerated' || kind === 'recovered') && isLoyal && decision !== commander.context.decision
}

/** Adds what an agreement owes to the synchronous rounds. */
function addRoundsDetail(result: Result, context: Context): Result {
  const { kind, at, nodes = [], detail = '' } = result
  const { run, from, config, names } = context
  if ((kind !== 'tolerated' && kind !== 'different-result') || at === from) return result

  const generals = run.serversAt(at)
  if (findUninformed(generals.filter(({ id }) => nodes.includes(id)))) {
    const model = `The algorithm assumes synchronous rounds, in which every ORDER arrives in time, and at most ${countWithNoun(config.m, 'faulty general')}.`
    return { ...result, detail: `${model} ${detail}`.trim() }
  }

  const stopped = generals.find(({ id, up }) => id === getTarget(context) && up !== 'up')
  if (!stopped || detail) return result
  return { ...result, detail: `A round ends at a fixed time, so no lieutenant waits for ${names(stopped.id)}.` }
}

/** Returns a lieutenant that has no signed order although another one has, which the algorithm should rule out. */
function findUninformed(lieutenants: readonly General[]): General | undefined {
  const uninformed = lieutenants.filter(({ context }) => context.kind === 'signed' && context.signedOrders.length === 0)
  return uninformed.length < lieutenants.length ? uninformed[0] : undefined
}

function decideAsInBaseline(generals: readonly General[], { baseline }: Context): boolean {
  const usual = baseline.serversAt(baseline.to)
  return generals.every(({ id, context }) =>
    usual.some((other) => other.id === id && other.context.decision === context.decision),
  )
}

/** Returns why a lieutenant lacks ORDERs from `senders`. */
const describeCause = (id: string, senders: readonly string[], at: Micros, context: Context) =>
  describeObstacle(id, senders, at, context) ?? describeWrongClock([id, ...senders], at, context)

function explainAgreement(lieutenants: readonly General[], at: Micros, context: Context): string {
  const { run, names } = context
  const uninformed = findUninformed(lieutenants)
  if (uninformed) {
    const cause = describeCause(uninformed.id, [uninformed.context.commander], at, context)
    return `${names(uninformed.id)}’s default happens to match. They agree only by luck: ${names(uninformed.id)} got no order in time${cause ? ` (${cause})` : ''}`
  }

  // A faulty general does not report the ORDERs that it discards.
  const target = run.serversAt(at).find(({ id }) => id === getTarget(context))
  const isFaulty = target?.up !== 'up' || Boolean(target.byzantine) || target.context.hasCrashed
  const isAnyLate = run.notes('discardsLate').length > 0 || run.undelivered.length > 0
  if (isClockFault(context) && !isAnyLate && !isFaulty)
    return 'the wrong clock shifts one general’s rounds, but no ORDER arrives after its round has ended'

  const affected = [
    context.delayed?.to,
    ...run.undelivered.map(({ to }) => to),
    ...run.notes('discardsLate').map(({ node }) => node),
  ]
  const example = lieutenants.find(({ id }) => affected.includes(id)) ?? lieutenants[0]
  return example ? explainDecision(example, at, context) : ''
}

/** Returns the rule by which a lieutenant has made its decision. */
function explainDecision({ id, context: general }: General, at: Micros, context: Context): string {
  const { names, config } = context
  const commander = names(general.commander)
  const cause = describeCause(id, [general.commander], at, context)
  const noOrder = `${names(id)} got no order in time, and the default is “retreat”${cause ? `: ${cause}` : ''}`

  if (general.kind === 'signed') {
    const { length } = general.signedOrders
    if (length === 0) return noOrder
    if (length === 1)
      return `“${general.decision}” is the only order with ${commander}’s signature that ${names(id)} got`
    return `${names(id)} still gets two different orders with ${commander}’s signature, which exposes ${commander} as a traitor`
  }
  if (general.kind !== 'oral') return noOrder

  // If others have an order, the default is only one of the votes.
  const hasAnyOrder = context.run
    .serversAt(at)
    .some(({ context: other }) => other.kind === 'oral' && !other.tree.isMissing)
  if (general.tree.isMissing && general.decision === 'retreat' && (!hasAnyOrder || config.m === 0)) return noOrder

  const votes = config.rules['majority-at-every-level'] ? listVotes(general.tree) : listValues(general.tree)
  const { attack, retreat } = countPlans(votes)
  if (attack === retreat) return `no value has a majority at ${names(id)}, and the default is “retreat”`
  const count = Math.max(attack, retreat)
  return `a lieutenant follows the majority, and ${count} of ${names(id)}’s ${votes.length} values say “${general.decision}”`
}

const RULE_REASONS = {
  'majority-at-every-level': 'a lieutenant takes one vote over all values, and most of those have passed a traitor',
  'unforgeable-signatures': 'a traitor can forge a second order, and two orders mean “retreat”',
}

/** Returns why the traitors can cause a violation without any other fault. */
function explainTreason(fact: string, generals: readonly General[], context: Context): string | undefined {
  const { algorithm, m } = context.config
  const { length } = generals.filter(({ byzantine }) => byzantine)
  const traitors = countWithNoun(length, 'traitor')
  if (length === 0) return undefined
  if (length > m) return `${fact}, because ${traitors} can lie in every round: that takes m = ${length}, but m is ${m}`
  if (algorithm === 'oral' && generals.length <= 3 * length)
    return `${fact}, because a lieutenant cannot tell who lies: with ${traitors}, oral messages need ${3 * length + 1} generals`
  return explainRuleOff(fact, RULE_REASONS, context)
}

function explainViolation({ check, nodes, at }: ComparedResult, context: Context): string | undefined {
  const { run, history, names } = context
  const generals = run.serversAt(at)
  const [first, second] = nodes.map((id) => generals.find((general) => general.id === id))
  if (!first || !second) return undefined

  const fact =
    check === 'commander-obeyed'
      ? `${names(second.id)} decides to ${second.context.decision} against loyal ${names(first.id)}’s order`
      : `${names(first.id)} attacks but ${names(second.id)} retreats`

  const treason = explainTreason(fact, generals, context)
  if (treason && decideAsInBaseline([first, second], context)) return treason

  if (second.context.kind === 'signed') {
    const count = ({ context: general }: General) => (general.kind === 'signed' ? general.signedOrders.length : 1)
    const [uninformed, informed] = count(first) < count(second) ? [first, second] : [second, first]
    if (uninformed.context.kind === 'commander') return treason
    const cause = describeCause(uninformed.id, [informed.id], at, context)
    return `${fact}, because ${names(uninformed.id)} missed one of the signed orders${cause ? `: ${cause}` : ''}`
  }

  const hasMissedOrder = history.notes('assumesRetreat').some((note) => note.at <= at)
  if (!hasMissedOrder) return treason
  const traitors = generals.flatMap(({ id, byzantine }) => (byzantine ? id : []))
  const loyal = generals.flatMap(({ id, byzantine }) => (byzantine ? [] : id))

  // The algorithm tolerates anything from a traitor, so only an ORDER between loyal generals counts.
  const lost = history.undelivered.find(
    (message) => message.at <= at && loyal.includes(message.from) && loyal.includes(message.to),
  )
  const stalled = history.events
    .filter((event) => event.kind === 'stall')
    .find(({ node, messageId }) => loyal.includes(node) && loyal.includes(messageId.from))
  const cause =
    (lost && describeLossCause(lost, context)) ??
    describeStopped(loyal, at, context) ??
    describeDelay(at, context) ??
    (stalled && describeUnreachable(stalled.messageId.from, [stalled.node], stalled.at, context)) ??
    describeWrongClock(loyal, at, context)
  if (treason && !cause) return treason

  const others = `, on top of the ${plural(traitors.length, 'traitor', 'traitors')} ${names(...traitors)}`
  return `${fact}: ${cause ?? 'an ORDER missed its round'}, and a missing ORDER counts as “retreat”${traitors.length > 0 ? others : ''}`
}
