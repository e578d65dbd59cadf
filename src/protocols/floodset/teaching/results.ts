import { countWithNoun, plural, type Micros, type NodeId, type NodeState } from '#kit'
import {
  because,
  definePremises,
  describeObstacle,
  describeTiming,
  explainRuleOff,
  findDecisionResult,
  getDropped,
  getRunningServers,
  isClockFault,
  type ResultContext,
  type ResultRules,
  type Statement,
  type UndeliveredMessage,
} from '#result-kit'
import { getSchedule, type Config, type Message, type NoteName, type State } from '../protocol.ts'

type Context = ResultContext<State, Config, NoteName>
type Node = NodeState<State>

export const results: ResultRules<State, Config, NoteName> = {
  premises: definePremises({
    decides: { 'learns|discardsLate': ['node'] },
  }),
  question: () => 'Do all correct nodes still decide the same value?',

  clocks: (context) =>
    hasUsualDecisions(context)
      ? 'each node times its rounds by its own clock, and here that changes no decision'
      : undefined,

  find: (context) => [
    findDecisionResult(
      {
        notes: ['decides'],
        getDecision: ({ decision }) => decision?.toString(),
        explainAgreement: (nodes, at) => explainAgreement(nodes, at, context),
      },
      context,
    ),
  ],

  explain(statement, context) {
    if (statement.check === 'agreement') return explainDisagreement(statement, context)
    if (statement.what.is !== 'noDifference' || !hasUsualDecisions(context)) return undefined
    return 'a node decides the minimum of its W, and that is the same with or without this change'
  },
}

const getState = (node: NodeId, run: Context['run']) => run.serversAt(run.to).find(({ id }) => id === node)?.context

const hasUsualDecisions = (context: Context): boolean =>
  getRunningServers(context.run.to, context).every(
    (node) => node.context.decision === getState(node.id, context.previous)?.decision,
  )

/** Returns why no message with `value` has reached a node in time. `holders` know that value. */
function describeMissedValue(value: number, node: NodeId, holders: readonly NodeId[], at: Micros, context: Context) {
  const needs = ({ to, message }: UndeliveredMessage) => to === node && (message as Message).values.includes(value)
  const obstacle = describeObstacle({ node, peers: holders, since: 0, until: at, needs }, context)

  const occursIn = (other: Context['run']) => !getState(node, other)?.known.includes(value)
  return describeTiming({ nodes: [node, ...holders], at, occursIn }, context) ?? obstacle
}

function explainAgreement(nodes: readonly Node[], at: Micros, context: Context): string | undefined {
  const { run, config, names } = context
  const [first] = nodes
  if (!first) return undefined

  const servers = run.serversAt(at)
  const smallest = Math.min(...servers.map((server) => server.context.input))
  const rounds = countWithNoun(getSchedule(config).count, 'round')
  if (!first.context.known.includes(smallest)) {
    const owners = servers.flatMap((server) => (server.context.input === smallest ? server.id : []))
    const cause = describeMissedValue(smallest, first.id, owners, at, context)
    const missed = `the smallest input, ${smallest}, did not reach ${plural(nodes.length, names(first.id), 'them')} in ${rounds}`
    return cause ? `${missed}: ${cause}` : missed
  }

  if (nodes.length === 1) return `a node decides the minimum of its W after ${rounds}, and waits for no other`
  if (isClockFault(context)) return 'clocks only time the rounds, and the smallest input still reaches all in time'
  const lost = getDropped(context)
  const known = lost && run.serversAt(lost.at).find(({ id }) => id === lost.to)?.context.known
  if (known && (lost.message as Message).values.every((value) => known.includes(value)))
    return `${names(lost.to)} already had every value of the dropped message`
  return `each sends its W to all in ${rounds}, so the smallest input still gets around`
}

function explainDisagreement(statement: Statement, context: Context): string | undefined {
  const { fact, nodes, at } = statement
  const { run, config, names } = context
  const servers = run.serversAt(at)
  const [informed, uninformed] = servers
    .filter(({ id, context: node }) => nodes.includes(id) && node.decision !== null)
    .toSorted((a, b) => Number(a.context.decision) - Number(b.context.decision))
  if (!informed || !uninformed) return undefined

  const { count } = getSchedule(config)
  const value = Number(informed.context.decision)
  const missed = `${value} did not reach ${names(uninformed.id)} in ${countWithNoun(count, 'round')}`

  const crashes = servers.filter(({ up, context: node }) => up === 'down' || node.hasCrashed).length
  const isLearnedLast = informed.context.input !== value && !informed.context.history.at(-2)?.includes(value)
  if (crashes >= count && isLearnedLast)
    return because(
      fact,
      `${missed}: tolerating ${countWithNoun(crashes, 'crash', 'crashes')} takes ${crashes + 1} rounds`,
    )

  const reasons = { 'synchronous-rounds': `${missed}: the rounds end without waiting for slow messages` }
  const cause = describeMissedValue(value, uninformed.id, [informed.id], at, context)
  return explainRuleOff(statement, reasons, context) ?? because(fact, cause ? `${missed}: ${cause}` : missed)
}
