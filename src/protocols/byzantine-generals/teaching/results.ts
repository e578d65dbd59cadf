import { countWithNoun, plural, type Micros, type NodeId, type NodeState } from '#kit'
import {
  because,
  describeAmnesia,
  describeLossCause,
  describeStopped,
  describeTiming,
  explainRuleOff,
  findDecisionResult,
  getEvents,
  getField,
  getRunningServers,
  getServerIds,
  getTarget,
  isClockFault,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
  type Statement,
  type UndeliveredMessage,
  type Wording,
} from '#result-kit'
import type { Config, NoteName } from '../general.ts'
import type { State } from '../invariants.ts'
import { countPlans, listValues, listVotes } from '../oral-messages.ts'

type Context = ResultContext<State, Config, NoteName>
type General = NodeState<State>

export const results: ResultRules<State, Config, NoteName> = {
  premises: {
    followsMajority: { assumesRetreat: ['node'], commands: [] },
    findsNoMajority: { assumesRetreat: ['node'], commands: [] },
    obeysSigned: { acceptsSigned: ['node'], signsAndCommands: [] },
    hasTwoOrders: { acceptsSigned: ['node'], signsAndCommands: [] },
    hasNoOrder: { acceptsSigned: ['node'], signsAndCommands: [] },
  },
  question: () => 'Do the loyal lieutenants agree, and obey a loyal commander?',

  clocks: (context) =>
    hasUsualDecisions(context)
      ? 'each general times its rounds by its own clock, and here that changes no decision'
      : undefined,

  find(context) {
    const found = findDecisionResult(
      {
        notes: ['usesOnlyValue', 'followsMajority', 'findsNoMajority', 'obeysSigned', 'hasTwoOrders', 'hasNoOrder'],
        getDecision: ({ decision }) => (decision ? `to ${decision}` : undefined),
        noun: 'loyal lieutenants',
        mustDecide: ({ kind }) => kind !== 'commander',
        explainAgreement: (lieutenants, at) => explainAgreement(lieutenants, at, context),
        remarkOnAgreement: (lieutenants, at) => remarkOnRounds(lieutenants, at, context),
      },
      context,
    )
    return found && !isAgreementInDisobedience(found, context) ? [found] : []
  },

  explain(statement, context) {
    if (statement.kind === 'violation') return explainViolation(statement, context)

    // The next ORDER on a link does not replace a lost one, as the general sentence would suggest.
    const isHarmless = statement.what.is === 'noDifference' || statement.what.is === 'absorbed'
    return isHarmless && hasUsualDecisions(context) ? 'each loyal lieutenant decides as it would anyway' : undefined
  },
}

const getState = (node: NodeId, run: Context['run']) => run.serversAt(run.to).find(({ id }) => id === node)?.context

const decideAsIn = (other: Context['run'], generals: readonly General[]): boolean =>
  generals.every(({ id, context }) => getState(id, other)?.decision === context.decision)

function hasUsualDecisions(context: Context): boolean {
  const loyal = getRunningServers(context.run.to, context).filter(({ byzantine }) => !byzantine)
  return decideAsIn(context.previous, loyal)
}

/** Returns the ORDERs that a fault has stopped, or has held back until their round was over. */
function getMissedOrders(at: Micros, { history }: Context): readonly UndeliveredMessage[] {
  const discards = history.notes('discardsLate')
  const late = history.late.filter(
    ({ from, to, arrivedAt }) =>
      arrivedAt > at ||
      discards.some((note) => note.node === to && note.at === arrivedAt && note.values['from'] === from),
  )
  return [...history.undelivered, ...late].filter((lost) => lost.at <= at)
}

/** Returns the generals that stopped before they sent any ORDER. */
function describeSilent(ids: readonly NodeId[], at: Micros, context: Context): string | undefined {
  const senders = getEvents({ since: 0, until: at }, context).flatMap((event) =>
    event.kind === 'send' ? event.node : [],
  )
  const silent = ids.filter((id) => !senders.includes(id))
  return describeStopped(silent, at, context) ?? describeAmnesia(silent, { since: 0, until: at }, context)
}

// The lieutenants agree

/** Lieutenants that agree against the order of a loyal commander have not tolerated anything. */
function isAgreementInDisobedience({ kind, nodes: [lieutenant = ''] }: OwnFinding, { run }: Context): boolean {
  const commander = run.serversAt(run.to).find((general) => general.context.kind === 'commander')
  if (!commander || (kind !== 'tolerated' && kind !== 'recovered')) return false

  const isLoyal = commander.up !== 'down' && !commander.byzantine && !commander.context.hasCrashed
  return isLoyal && getState(lieutenant, run)?.decision !== commander.context.decision
}

function remarkOnRounds(lieutenants: readonly General[], at: Micros, context: Context): string | undefined {
  const { run, config, names } = context
  if (findUninformed(lieutenants))
    return `The algorithm assumes synchronous rounds, in which every ORDER arrives in time, and at most ${countWithNoun(config.m, 'faulty general')}`

  const stopped = run.serversAt(at).find(({ id, up }) => id === getTarget(context) && up !== 'up')
  return stopped && `A round ends at a fixed time, so no lieutenant waits for ${names(stopped.id)}`
}

/** Returns a lieutenant that has no signed order although another one has, which the algorithm should rule out. */
function findUninformed(lieutenants: readonly General[]): General | undefined {
  const uninformed = lieutenants.filter(({ context }) => context.kind === 'signed' && context.signedOrders.length === 0)
  return uninformed.length < lieutenants.length ? uninformed[0] : undefined
}

function explainAgreement(lieutenants: readonly General[], at: Micros, context: Context): string | undefined {
  const { run, names } = context
  const uninformed = findUninformed(lieutenants)
  if (uninformed) return `${names(uninformed.id)} got no order in time, and its default matches only by luck`

  // A faulty general does not report the ORDERs that it discards.
  const isTargetLoyal = getRunningServers(at, context).some(
    ({ id, byzantine }) => id === getTarget(context) && !byzantine,
  )
  const affected = [
    ...getMissedOrders(at, context).map(({ to }) => to),
    ...run.notes('discardsLate').map(({ node }) => node),
  ]
  if (isClockFault(context) && isTargetLoyal && affected.length === 0)
    return 'clocks only time the rounds, and no ORDER reaches a loyal lieutenant after its round has ended'

  const example = lieutenants.find(({ id }) => affected.includes(id)) ?? lieutenants[0]
  return example && explainDecision(example, at, context)
}

/** Returns the rule by which a lieutenant has made its decision. */
function explainDecision(lieutenant: General, at: Micros, context: Context): string | undefined {
  const { id, context: general } = lieutenant
  const { run, names, config } = context
  const commander = names(general.commander)

  if (general.kind === 'signed') {
    const { length } = general.signedOrders
    if (length === 0) return explainDefault(lieutenant, at, context)
    if (length === 1)
      return `“${general.decision}” is the only order with ${commander}’s signature that ${names(id)} got`

    const exposure = config.rules['unforgeable-signatures'] ? `, which exposes ${commander} as a traitor` : ''
    return `${names(id)} gets two different orders with ${commander}’s signature${exposure}`
  }
  if (general.kind !== 'oral') return undefined

  // If others have an order, the default is only one of the votes.
  const hasAnyOrder = run.serversAt(at).some(({ context: other }) => other.kind === 'oral' && !other.tree.isMissing)
  const usesDefault = general.tree.isMissing && general.decision === 'retreat' && (!hasAnyOrder || config.m === 0)
  if (usesDefault) return explainDefault(lieutenant, at, context)

  const votes = config.rules['majority-at-every-level'] ? listVotes(general.tree) : listValues(general.tree)
  const { attack, retreat } = countPlans(votes)
  if (attack === retreat) return `no value has a majority at ${names(id)}, and the default is “retreat”`

  const count = `a lieutenant follows the majority, and ${Math.max(attack, retreat)} of ${names(id)}’s ${votes.length} values say “${general.decision}”`
  // A “retreat” may be a default, and a deeper tree has majorities, which no general has sent.
  if (config.m !== 1 || general.decision !== 'attack') return count

  const senders = [general.commander, ...Object.keys(general.tree.relays)]
  return `${count}: those from ${names(...senders.filter((_, index) => votes[index] === 'attack'))}`
}

function explainDefault({ id, context: { commander } }: General, at: Micros, context: Context): string {
  const lost = getMissedOrders(at, context).find(({ from, to }) => from === commander && to === id)
  const cause = lost ? describeLossCause(lost, context) : describeSilent([commander], at, context)
  const reason = `that is the default, and ${context.names(id)} got no order in time`
  return cause ? `${reason}: ${cause}` : reason
}

// A guarantee is violated

const RULE_REASONS = {
  'majority-at-every-level': 'a lieutenant takes one vote over all values, and too many of those have passed a traitor',
  'unforgeable-signatures': 'a traitor can forge a second order, and two orders mean “retreat”',
}

function explainViolation(statement: Statement, context: Context): Wording | undefined {
  const { check, nodes, at } = statement
  const { run, names } = context
  const [first, second] = nodes.map((id) => run.serversAt(at).find((general) => general.id === id))
  if (!first?.context.decision || !second?.context.decision) return undefined

  const fact =
    check === 'commander-obeyed'
      ? `${names(second.id)} decides to ${second.context.decision} against loyal ${names(first.id)}’s order`
      : `${names(first.id)} attacks but ${names(second.id)} retreats`
  const short = { ...statement, fact }

  const treason = explainTreason(short, context)
  if (treason && decideAsIn(context.baseline, [first, second])) return treason

  const explainMissed = second.context.kind === 'signed' ? explainMissedSignature : explainMissedOrder
  return explainMissed(short, [first, second], context) ?? treason ?? fact
}

/** Returns why the traitors can cause a violation without any other fault. */
function explainTreason(statement: Statement, context: Context): string | undefined {
  const { fact, at } = statement
  const { algorithm, m } = context.config
  const generals = context.run.serversAt(at)
  const { length } = generals.filter(({ byzantine }) => byzantine)
  const hasLie = getEvents({ since: 0, until: at }, context).some(
    (event) => event.kind === 'note' && (event.note === 'byzantineLie' || event.note === 'byzantineSilence'),
  )
  if (!hasLie) return undefined

  const traitors = countWithNoun(length, 'traitor')
  if (length > m) return because(fact, `tolerating ${traitors} takes m = ${length}, but m is ${m}`)
  if (algorithm === 'oral' && generals.length <= 3 * length)
    return because(
      fact,
      `a lieutenant cannot tell who lies: with ${traitors}, oral messages need ${3 * length + 1} generals`,
    )
  return explainRuleOff(statement, RULE_REASONS, context)
}

const describeWrongTiming = (pair: readonly General[], at: Micros, context: Context) =>
  describeTiming({ nodes: getServerIds(at, context), at, occursIn: (other) => decideAsIn(other, pair) }, context)

function getSignedValues({ context: general }: General): readonly unknown[] {
  return general.kind === 'signed' ? general.signedOrders.map(({ value }) => value) : [general.decision]
}

function explainMissedSignature({ fact, at }: Statement, pair: readonly General[], context: Context) {
  const values = pair.flatMap(getSignedValues)
  const lacks = (general: General, value: unknown) => !getSignedValues(general).includes(value)
  const uninformed = pair.find(
    (general) => general.context.kind === 'signed' && values.some((value) => lacks(general, value)),
  )
  if (!uninformed) return undefined

  const lost = getMissedOrders(at, context).findLast(
    ({ to, message }) => to === uninformed.id && lacks(uninformed, getField(message, 'value')),
  )
  const cause = lost ? describeLossCause(lost, context) : describeWrongTiming(pair, at, context)
  const missed = `${context.names(uninformed.id)} missed a signed order`
  return because(fact, cause ? `${missed}: ${cause}` : missed)
}

function explainMissedOrder({ fact, at }: Statement, pair: readonly General[], context: Context): Wording | undefined {
  const { run, history, names } = context
  const defaulters = history.notes('assumesRetreat').flatMap((note) => (note.at <= at ? note.node : []))
  const retreater = pair.find((general) => general.context.kind === 'oral' && general.context.decision === 'retreat')
  if (defaulters.length === 0 || !retreater) return undefined

  // The algorithm tolerates anything from a traitor, and a missing “retreat” equals its default.
  const traitors = run.serversAt(at).flatMap(({ id, byzantine }) => (byzantine ? id : []))
  const loyal = getServerIds(at, context).filter((id) => !traitors.includes(id))
  const missed = getMissedOrders(at, context).filter(
    ({ from, to, message }) =>
      loyal.includes(from) && defaulters.includes(to) && getField(message, 'value') === 'attack',
  )
  // A loss elsewhere is not the cause if the lieutenant's own ORDER is late.
  const isLate = history
    .notes('discardsLate')
    .some(({ node, values }) => node === retreater.id && loyal.includes(String(values['from'])))
  const isLostLater = history.undelivered.some(
    (sent) => sent.to === retreater.id && loyal.includes(sent.from) && sent.at > at,
  )
  const elsewhere = isLate || isLostLater ? undefined : missed.find(({ from }) => from !== retreater.id)
  const lost = missed.find(({ to }) => to === retreater.id) ?? elsewhere
  const cause = lost
    ? describeLossCause(lost, context)
    : (describeWrongTiming(pair, at, context) ?? describeSilent(loyal, at, context))

  const remark = `That fault comes on top of the ${plural(traitors.length, 'traitor', 'traitors')} ${names(...traitors)}`
  return {
    text: because(fact, `${cause ?? 'an ORDER missed its round'}, and a missing ORDER counts as “retreat”`),
    remark: cause && traitors.length > 0 ? remark : undefined,
  }
}
