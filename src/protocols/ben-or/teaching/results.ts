import { countWithNoun, formatAll, type Micros, type NodeState } from '#kit'
import {
  definePremises,
  explainRuleOff,
  findDecisionResult,
  findMissing,
  findNoteAtCopy,
  getField,
  isClockFault,
  listObstacles,
  type ResultContext,
  type ResultRules,
  type UndeliveredMessage,
  type Wait,
  type Wording,
} from '#result-kit'
import { getPhaseMessages, getQuorumSize, type Config, type NoteName, type State } from '../server.ts'

type Context = ResultContext<State, Config, NoteName>
type Node = NodeState<State>

const clocks = () => 'Ben-Or’s algorithm is asynchronous, so it uses no clocks or timeouts'

export const results: ResultRules<State, Config, NoteName> = {
  premises: definePremises({
    waiting: { 'reports|proposesValue|proposesNothing|!decides': ['node'] },
  }),
  question: () => 'Do all correct nodes still decide the same value?',

  clocks,

  find(context) {
    // A node that waits for the user to deliver a message is not blocked.
    if (context.run.worldAt(context.from).isManual) return []

    const found = findDecisionResult(
      {
        notes: ['decides'],
        getDecision: ({ decision }) => decision?.value.toString(),
        explainAgreement: (_nodes, at) => explainAgreement(at, context),
        explainLateness: (nodes) => explainExtraRounds(nodes, context),
        getWait: (node, at) => getProgress(node, at, context),
        explainWaiting: (node, at) => explainWaiting(node, at, context),
      },
      context,
    )
    return [found]
  },

  // `find` reports the undecided nodes.
  review: ({ check }) => (check === 'termination' ? 'dismiss' : undefined),

  explain: (statement, context) =>
    statement.kind === 'violation' ? explainRuleOff(statement, RULE_REASONS, context) : undefined,
}

const RULE_REASONS = {
  'majority-to-propose': 'a node may propose without a majority, so one round can have proposals of both values',
  'f-plus-one-to-decide': 'a node decides on a single proposal, which the others can miss',
  'adopt-proposed-value': 'a node flips its coin even if it has seen a proposal',
}

function explainAgreement(at: Micros, context: Context): string {
  const { run, previous, config, actionIsRepair } = context
  if (isClockFault(context)) return clocks()

  const { length } = run.serversAt(at)
  const quorum = getQuorumSize(length, config)
  const isUnblocked = actionIsRepair && previous.notes('decides').length < run.notes('decides').length
  if (isUnblocked) return `the delayed messages arrive, so each phase gets the ${quorum} that it needs`

  const ignored = findNoteAtCopy(context, 'ignoresMessage')
  if (ignored && ignored.at <= at) return 'a node counts only one message from each sender in a phase'
  if (quorum === length) return `the messages of ${formatAll(length)} nodes still arrive in each phase`
  return `each phase waits for only n − f = ${quorum} of ${length} messages, whichever arrive first`
}

function explainExtraRounds(nodes: readonly Node[], { previous }: Context): string | undefined {
  const getLastRound = (all: readonly Node[]) => Math.max(...all.map(({ context }) => context.decision?.round ?? 0))
  const usual = previous.serversAt(previous.to).filter(({ id }) => nodes.some((node) => node.id === id))
  const extra = getLastRound(nodes) - getLastRound(usual)
  return extra > 0 ? `other messages arrive first, which costs ${countWithNoun(extra, 'more round')}` : undefined
}

/** Returns the wait for the messages of a node's present phase. */
function getWait({ id, context: node }: Node, at: Micros): Wait {
  const senders = getPhaseMessages(node).map(({ from }) => from)
  const needs = ({ to, message }: UndeliveredMessage) =>
    to === id && message.type === node.awaits && getField(message, 'round') === node.round
  return { node: id, peers: node.members.filter((member) => !senders.includes(member)), since: 0, until: at, needs }
}

function getProgress(node: Node, at: Micros, { history }: Context) {
  const { round, awaits } = node.context
  const { peers, needs } = getWait(node, at)
  return { round, awaits, peers, losses: history.undelivered.filter((lost) => lost.at <= at && needs(lost)).length }
}

/** Up to f silent nodes do not block a phase, so the sentence names every obstacle, or none if there are more. */
const MAX_OBSTACLES = 2

function explainWaiting(node: Node, at: Micros, context: Context): Wording {
  const { run, config, names } = context
  const { members, awaits, round } = node.context
  const noun = awaits === 'propose' ? 'proposals' : 'reports'
  const quorum = `${getQuorumSize(members.length, config)} of ${members.length} ${noun}`
  const need = `${names(node.id)} needs ${quorum} in round ${round}`

  const wait = getWait(node, at)
  const peers = run.serversAt(at).filter(({ id, up }) => up === 'up' && wait.peers.includes(id))
  const missing = findMissing(wait, context)
  const silent = peers.filter(({ id }) => missing.every(({ from }) => from !== id))
  const restarted = silent.flatMap(({ id, context: peer }) => (peer.hasCrashed ? id : []))
  const others = silent.flatMap(({ id }) => (restarted.includes(id) ? [] : id))

  const obstacles = [
    ...listObstacles(wait, context),
    restarted.length > 0 && `${names(...restarted)} cannot rejoin after a crash`,
    others.length > 0 && `none arrives from ${names(...others)}`,
  ].filter(Boolean)
  const cause = obstacles.length > MAX_OBSTACLES ? `gets none from ${names(...wait.peers)}` : obstacles.join(', and ')

  const labels = [{ nodes: [node.id], text: 'cannot decide', detail: `needs ${quorum}` }]
  return { text: `${need}, but ${cause}`, labels, missing }
}
