import {
  countWithNoun,
  describeObstacle,
  describeWrongClock,
  explainRuleOff,
  explainWaitingForClock,
  findDecisionResults,
  isClockFault,
  type ComparedResult,
  type Micros,
  type NodeState,
  type ResultContext,
  type ResultRules,
} from '#kit'
import { getSchedule, type Config, type State } from './protocol.ts'

type Context = ResultContext<State, Config>

const clocks = () => 'each node times its rounds by its own clock'

export const results: ResultRules<State, Config> = {
  question: () => 'Do all correct nodes still decide the same value?',

  clocks,

  find: (context) =>
    findDecisionResults<State>(
      {
        notes: ['decides'],
        getDecision: ({ decision }) => decision?.toString(),
        explainAgreement: (nodes, at) => explainAgreement(nodes, at, context),
        explainWaiting: ({ id }, at) => explainWaitingForClock(id, clocks(), at, context),
      },
      context,
    ),

  explain(result, context) {
    if (result.kind === 'unchanged' && !isClockFault(context))
      return 'a node decides the minimum of its W, and that is the same with or without this change'
    return result.check === 'agreement' ? explainDisagreement(result, context) : undefined
  },
}

function explainAgreement(nodes: readonly NodeState<State>[], at: Micros, context: Context): string {
  const { run, config, names } = context
  const servers = run.serversAt(at)
  const smallest = Math.min(...servers.map((server) => server.context.input))
  const rounds = countWithNoun(getSchedule(config).count, 'round')

  const [first] = nodes
  if (first && !first.context.known.includes(smallest)) {
    const owners = servers.flatMap((server) => (server.context.input === smallest ? server.id : []))
    const cause = describeObstacle(first.id, owners, at, context) ?? describeWrongClock(owners, at, context)
    return `the smallest input, ${smallest}, did not reach ${names(...nodes.map(({ id }) => id))} in ${rounds}${cause ? `: ${cause}` : ''}`
  }

  if (first && nodes.length === 1) return `a node decides the minimum of its W after ${rounds}, and waits for no other`
  if (isClockFault(context))
    return 'the wrong clock shifts one node’s rounds, but the smallest input still reaches all in time'
  return `a correct node sends its W to all in each of ${rounds}, so the smallest input still gets around`
}

function explainDisagreement({ fact, nodes, at }: ComparedResult, context: Context): string | undefined {
  const { run, config, names } = context
  const servers = run.serversAt(at)
  const [informed, uninformed] = servers
    .filter(({ id }) => nodes.includes(id))
    .toSorted((a, b) => (a.context.decision ?? 0) - (b.context.decision ?? 0))
  if (!informed || !uninformed) return undefined

  const obstacle = describeObstacle(uninformed.id, [informed.id], at, context)
  const wrongClock = describeWrongClock(nodes, at, context)
  if (wrongClock && !obstacle) return `${fact}, because ${wrongClock}, so their rounds are not synchronous`

  const { count } = getSchedule(config)
  const missed = `${informed.context.decision} did not reach ${names(uninformed.id)} in ${countWithNoun(count, 'round')}`
  const crashes = servers.filter(({ up, context: node }) => up === 'down' || node.hasCrashed).length
  const cause = crashes >= count ? `${countWithNoun(crashes, 'crash', 'crashes')} need ${crashes + 1} rounds` : obstacle
  if (cause) return `${fact}, because ${missed}: ${cause}`
  const reasons = { 'synchronous-rounds': `${missed}: the rounds end without waiting for slow messages` }
  return explainRuleOff(fact, reasons, context) ?? `${fact}, because ${missed}`
}
