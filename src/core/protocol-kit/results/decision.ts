import type { Micros, NodeId, NodeState } from '#core/engine/protocol.ts'
import type { Result } from '#core/engine/protocol/results.ts'
import { describeWrongClock } from './causes.ts'
import type { Context } from './context.ts'
import { findLongestLasting } from './lasting.ts'

/** The results of an algorithm that runs once, and in which each node makes one final decision. */

interface Decider {
  readonly hasCrashed: boolean
}

export interface DecisionRules<S> {
  /** The names of the notes with which a node decides. */
  readonly notes: readonly string[]
  /** Returns the words after `decide`, such as `0` or `to attack`. Returns `undefined` if the node is undecided. */
  readonly getDecision: (node: S) => string | undefined
  /** The correct nodes that must decide, in the plural. Default: `correct nodes`. */
  readonly noun?: string
  /** Default: every node. */
  readonly mustDecide?: (node: S) => boolean
  /** Returns the clause after `because` for nodes that agree. */
  readonly explainAgreement: (nodes: readonly NodeState<S>[], at: Micros) => string
  /** Returns why a node that never decides is waiting at a time. */
  readonly explainWaiting: (node: NodeState<S>, at: Micros) => string | undefined
}

/** A sentence counts the nodes that decide if there are more than this, and otherwise names them. */
const MAX_NAMED_NODES = 3

/** Finds every result but a disagreement that begins after the action, which a checker reports. */
export function findDecisionResults<S extends Decider>(
  {
    notes,
    getDecision,
    noun = 'correct nodes',
    mustDecide = () => true,
    explainAgreement,
    explainWaiting,
  }: DecisionRules<S>,
  context: Context<S>,
): readonly Result[] {
  const { run, baseline, from, isRepair, names } = context

  const isCorrect = ({ up, byzantine, context: node }: NodeState<S>) =>
    up === 'up' && !byzantine && !node.hasCrashed && mustDecide(node)
  const correct = run.serversAt(run.to).filter(isCorrect)
  const ids = correct.map(({ id }) => id)
  const decisions = new Set(correct.map((node) => getDecision(node.context)))

  if (decisions.has(undefined)) {
    const getUndecided = (nodes: readonly NodeState<S>[]) =>
      nodes.flatMap((node) => (isCorrect(node) && getDecision(node.context) === undefined ? node.id : []))
    const usual = getUndecided(baseline.serversAt(baseline.to))
    const undecided = getUndecided(correct).filter((id) => !usual.includes(id))
    const describe = (at: Micros) =>
      run.serversAt(at).flatMap((node) => (undecided.includes(node.id) && explainWaiting(node, at)) || [])

    if (undecided.length === 0)
      return [{ kind: 'unchanged', at: from, text: `${names(...getUndecided(correct))} cannot decide anyway` }]
    const waiting = findLongestLasting(context, describe)
    return waiting ? [{ kind: 'blocked', ...waiting, nodes: undecided }] : []
  }

  const [restart] = run.notes('staysOut')
  if (isRepair && restart) {
    const text = `${names(restart.node)} cannot rejoin, because it lost its state and the algorithm has no recovery`
    return [
      { kind: 'blocked', at: restart.at, nodes: [restart.node], text, detail: 'It still counts as a crashed node.' },
    ]
  }

  const [decision] = decisions
  if (decision === undefined) {
    return [{ kind: 'blocked', at: from, nodes: [], text: `no ${noun} are left running that could decide` }]
  }

  const at = run.notes(...notes).findLast(({ node }) => ids.includes(node))?.at
  if (at === undefined) return [describeFinishedRun(decisions.size === 1, ids, context)]
  if (decisions.size > 1) return []

  const subject = ids.length > MAX_NAMED_NODES ? `all ${ids.length} ${noun}` : names(...ids)
  const fact = `${subject} ${ids.length > 1 ? 'decide' : 'decides'} ${decision}`
  const text = `${fact}, because ${explainAgreement(correct, at)}`

  const expected = baseline.serversAt(baseline.to).filter(isCorrect)
  const usual = [...new Set(expected.flatMap((node) => getDecision(node.context) ?? []))]
  const about = { at, nodes: ids, text }
  if (usual.every((value) => value === decision)) return [{ kind: isRepair ? 'recovered' : 'tolerated', ...about }]

  const contrast = usual.length > 1 ? 'the nodes disagree' : `the decision is ${usual[0]}`
  return [{ kind: 'different-result', ...about, detail: `Without this fault, ${contrast}.` }]
}

function describeFinishedRun(agrees: boolean, nodes: readonly NodeId[], { from, isRepair }: Context): Result {
  if (!agrees)
    return { kind: 'diverged', at: from, nodes, text: 'the nodes still disagree, because a decision is final' }

  const text = 'the correct nodes have already decided, and a decision is final'
  return { kind: isRepair ? 'unchanged' : 'tolerated', at: from, nodes, text }
}

/** Explains a node of a synchronous algorithm that is undecided because of its clock. `clockUse` is the clause of `clocks`. */
export function explainWaitingForClock(id: NodeId, clockUse: string, at: Micros, context: Context): string | undefined {
  const wrongClock = describeWrongClock([id], at, context)
  return wrongClock && `${context.names(id)} has not decided, because ${clockUse} and ${wrongClock}`
}
