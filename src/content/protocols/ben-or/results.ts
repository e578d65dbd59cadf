import {
  describeObstacle,
  describeStopped,
  describeUnreachable,
  explainRuleOff,
  findDecisionResults,
  getReachableNodes,
  type Micros,
  type NodeState,
  type ResultContext,
  type ResultRules,
} from '#kit'
import { getPhaseMessages, getQuorumSize, type Config, type State } from './server.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  question: () => 'Do all correct nodes still decide the same value?',

  clocks: () => 'Ben-Or’s algorithm is asynchronous, so it uses no clocks or timeouts',

  find(context) {
    // A node that waits for the user to deliver a message is not blocked.
    if (context.run.worldAt(context.from).isManual) return []
    return findDecisionResults<State>(
      {
        notes: ['decides'],
        getDecision: ({ decision }) => decision?.value.toString(),
        explainAgreement: (_nodes, at) => explainAgreement(at, context),
        explainWaiting: (node, at) => explainWaiting(node, at, context),
      },
      context,
    )
  },

  explain({ kind, check, fact }, context) {
    if (check === 'termination') return null
    return kind === 'violation' ? explainRuleOff(fact, RULE_REASONS, context) : undefined
  },
}

const RULE_REASONS = {
  'majority-to-propose': 'a node may propose without a majority, so one round can have proposals of both values',
  'f-plus-one-to-decide': 'a node decides on a single proposal, which the others can miss',
  'adopt-proposed-value': 'a node flips its coin even if it has seen a proposal',
}

function explainAgreement(at: Micros, { run, config, action }: Context): string {
  const { length } = run.serversAt(at)
  const quorum = getQuorumSize(length, config)
  if (action.do === 'heal') return `the delayed messages arrive, so each phase gets the ${quorum} that it needs`
  if (action.do === 'duplicate') return 'a node counts only one message from each sender in a phase'
  if (quorum === length) return `the messages of all ${length} nodes still arrive in each phase`
  return `each phase waits for only n − f = ${quorum} of ${length} messages, whichever arrive first`
}

function explainWaiting({ id, context: node }: NodeState<State>, at: Micros, context: Context): string {
  const { config, names, run } = context
  const senders = getPhaseMessages(node).map(({ from }) => from)
  const missing = node.members.filter((member) => !senders.includes(member))
  const quorum = getQuorumSize(node.members.length, config)
  const noun = node.awaits === 'propose' ? 'proposals' : 'reports'
  const need = `${names(id)} needs ${quorum} of ${node.members.length} ${noun} in round ${node.round}`

  // Up to f silent nodes do not block a phase, so the sentence names every kind of obstacle.
  const select = (holds: (other: NodeState<State>) => boolean) =>
    run.serversAt(at).flatMap((other) => (missing.includes(other.id) && holds(other) ? other.id : []))
  const crashed = select(({ up }) => up === 'down')
  const paused = select(({ up }) => up === 'paused')
  const restarted = select((other) => other.up === 'up' && other.context.hasCrashed)
  const correct = select((other) => other.up === 'up' && !other.context.hasCrashed)
  const reachable = getReachableNodes(run.worldAt(at), id, correct)
  const isQuorumReachable = senders.length + reachable.length >= quorum
  const obstacles = [
    describeStopped(crashed, at, context),
    describeStopped(paused, at, context),
    restarted.length > 0 && `${names(...restarted)} cannot rejoin after a crash`,
    describeUnreachable(id, correct, at, context),
    isQuorumReachable && describeObstacle(id, reachable, at, context),
  ].filter(Boolean)
  return obstacles.length > 0 ? `${need}, but ${obstacles.join(', and ')}` : `${need}, and has only ${senders.length}`
}
