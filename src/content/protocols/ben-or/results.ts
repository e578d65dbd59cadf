import { getReachableNodes } from '../../../core/engine/network/reachability.ts'
import type { Micros, NodeState } from '../../../core/engine/protocol.ts'
import type { ResultContext, ResultRules } from '../../../core/engine/protocol/results.ts'
import { describeObstacle } from '../../../core/protocol-kit/results/causes.ts'
import { findDecisionResults } from '../../../core/protocol-kit/results/decision.ts'
import { getPhaseMessages, getQuorumSize, type Config, type State } from './server.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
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

  explain: ({ check }) => (check === 'termination' ? null : undefined),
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

  const stopped = run
    .serversAt(at)
    .filter((other) => missing.includes(other.id) && other.up === 'up' && other.context.hasCrashed)
  const obstacle =
    stopped.length > 0
      ? `${names(...stopped.map((other) => other.id))} cannot rejoin after a crash`
      : describeObstacle(id, missing, at, context)
  if (!obstacle) return `${need}, and has only ${senders.length}`

  // Up to f unreachable nodes do not block a phase, so a lost message must be part of the reason.
  const reachable = getReachableNodes(run.worldAt(at), id, missing)
  const isQuorumReachable = senders.length + reachable.length >= quorum
  const loss = isQuorumReachable ? describeObstacle(id, reachable, at, context) : undefined
  return `${need}, but ${obstacle}${loss && loss !== obstacle ? ` and ${loss}` : ''}`
}
