import type { Micros, NodeState } from '#engine/simulator/protocol.ts'
import type { Revision, Statement, Wording } from '#engine/simulator/protocol/results.ts'
import { because, describeLossCause } from '../causes.ts'
import { getNextActionTime, getServer, getServerIds, getTarget, type Context } from '../context.ts'
import { getNewLosses } from '../messages.ts'
import { describeQuorum } from '../quorum.ts'
import { findUsualRequest } from '../requests.ts'
import {
  askedSince,
  findResponse,
  getAttempts,
  getReceipts,
  getRepairTime,
  getRunningLeaders,
  getSignalled,
  getTrigger,
  isLeaderAt,
  type LeaderAlgorithm,
} from './algorithm.ts'
import { describeMissingVotes } from './stalls.ts'

/** The reasons why a leader goes on committing requests after a fault or a repair. */

/** Returns the quorum that has acknowledged a request, and the period from its arrival to the response. */
function findCommit<S>({ request }: Statement, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const response = findResponse(request, context)
  const responder = response && getServer(response.from, response.sentAt, context)
  if (request?.outcome !== 'ok' || !response || !responder || !algorithm.isLeader(responder)) return undefined

  const receipts = getReceipts(request, response.sentAt, context, algorithm)
  const receipt = receipts.find(({ node, at }) => node === responder.id && isLeaderAt(node, at, context, algorithm))
  if (!receipt) return undefined

  // If there are several groups, the one that the action has hit matters.
  const leader = findAffectedLeader(response.sentAt, context, algorithm)
  const isOfOtherGroup = leader && !algorithm.getElectionQuorum(responder).voters.includes(leader.id)
  const quorum = askedSince(receipt.at, algorithm.getCommitQuorum(isOfOtherGroup ? leader : responder), context)
  return { responder: responder.id, quorum, period: { since: receipt.at, until: response.sentAt } }
}

function findAffectedLeader<S>(at: Micros, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const target = getTarget(context) ?? getNewLosses(context)[0]?.to
  const isAffected = (leader: NodeState<S>) => algorithm.getElectionQuorum(leader).voters.some((id) => id === target)
  return getRunningLeaders(at, context, algorithm).find(isAffected)
}

const nameCommitQuorum = <S>({ words }: LeaderAlgorithm<S>) => words.commitQuorum ?? words.quorum

function describeCommit<S>(statement: Statement, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const commit = findCommit(statement, context, algorithm)
  return commit && describeQuorum(commit.quorum, nameCommitQuorum(algorithm), commit.period, context)
}

export function explainSuccess<S>(statement: Statement, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const { fact, request } = statement
  const response = findResponse(request, context)
  if (response && response.sentAt <= context.from)
    return because(fact, `${context.names(response.from)} had already sent its response`)

  const commit = describeCommit(statement, context, algorithm)
  return commit && because(fact, commit)
}

/** Explains a request that the leader holds for longer, because the action has stopped a message of its quorum. */
export function explainSlowerQuorum<S>(statement: Statement, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const { words } = algorithm
  const commit = findCommit(statement, context, algorithm)
  if (!commit || commit.quorum.need === 1) return undefined

  const { quorum, period } = commit
  const sends = new Set(getNewLosses(context).map(({ send }) => send))
  const lost = statement.undelivered
    .filter(({ send, sentAt }) => sends.has(send) && sentAt >= period.since)
    .find(({ from, to }) => quorum.voters.includes(from) && quorum.voters.includes(to))
  return (
    lost && {
      text: because(statement.fact, describeLossCause(lost, context)),
      remark: `The ${words.leader} must wait for ${nameCommitQuorum(algorithm)}`,
    }
  )
}

export function explainRecovery<S>(
  statement: Statement,
  context: Context<S>,
  algorithm: LeaderAlgorithm<S>,
): Wording | undefined {
  const { fact, at, what, nodes, request } = statement
  const servers = getServerIds(at, context)
  if (what.is === 'convergence') {
    const catchUp = algorithm.describeCatchUp(nodes.length > 0 ? nodes : what.changed, at)
    if (nodes.length > 1) return { text: fact, remark: catchUp }
    return { text: because(fact, catchUp), remark: catchUp && algorithm.catchUpRemark }
  }
  if (!request) return undefined

  const target = getTarget(context)
  const remark = algorithm.describeCatchUp(target === undefined ? servers : [target], at)
  const needsRepair = findUsualRequest(request, context)?.outcome !== 'ok'
  if (!needsRepair && remark && target !== undefined) return { text: remark, remark: algorithm.catchUpRemark ?? fact }

  const contact = needsRepair ? describeRestoredContact(statement, context, algorithm) : undefined
  return because(fact, contact ?? describeCommit(statement, context, algorithm))
}

/** Explains a request that has waited for the link between its client and the leader, and not for a quorum. */
function describeRestoredContact<S>(statement: Statement, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const { request } = statement
  const { run, history, previous, from, names } = context
  const commit = findCommit(statement, context, algorithm)
  if (!request || !commit || request.calledAt >= from) return undefined

  const response = JSON.stringify(getTrigger(run.eventAt(request.returnId ?? -1), context)?.message)
  if (history.undelivered.some(({ message, why }) => why !== 'waiting' && JSON.stringify(message) === response))
    return `${names(commit.responder)} repeats the response that was lost`

  const usual = getReceipts(request, previous.to, { ...context, run: previous, history: previous }, algorithm)
  const arrivesAnyway = usual.some(({ node, at }) => node === commit.responder && at >= from)
  if (commit.period.since < from || arrivesAnyway) return undefined
  return `it now reaches the ${algorithm.words.leader}, ${names(commit.responder)}`
}

/** Explains that a server becomes a candidate, if it then gets too few replies. */
export function explainCandidacy<S>({ at, nodes }: Statement, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const attempt = getAttempts({ since: at, until: at }, context, algorithm).find(({ node }) => nodes.includes(node))
  const missing = attempt && describeMissingVotes(attempt, getRepairTime(at, context), context, algorithm)
  return missing && `${algorithm.words.election} starts but fails, because ${missing}`
}

/** Judges a fault that no request shows, by the servers that the leader's signals reach with it and without it. */
export function reviewReach<S>(context: Context<S>, algorithm: LeaderAlgorithm<S>): Revision | undefined {
  const { from, previous, names } = context
  const { words, signals } = algorithm
  const period = { since: from + 1, until: getNextActionTime(from, context) }
  const leader = findAffectedLeader(period.until, context, algorithm)
  const lost = getNewLosses(context).find((loss) => loss.from === leader?.id && signals.includes(loss.message.type))
  if (!leader || !lost || !isLeaderAt(leader.id, from, context, algorithm)) return undefined

  const { voters, need, noun = 'servers' } = algorithm.getCommitQuorum(leader)
  const countReached = (side: Context<S>) => {
    const unheard = side.run.undelivered.flatMap((loss) => (loss.to === leader.id ? loss.from : []))
    const signalled = getSignalled(leader.id, period, side, algorithm).filter((id) => !unheard.includes(id))
    return voters.filter((id) => id === leader.id || signalled.includes(id)).length
  }
  const count = countReached(context)
  if (lost.at >= period.until || countReached({ ...context, run: previous, history: previous }) < need) return undefined

  const reach = `the ${words.leader}, ${names(leader.id)}, is in contact with ${count} of ${voters.length} ${noun}, counting itself`
  const describe = () => `${reach}, and needs ${need} to commit`
  return {
    kind: count < need ? 'blocked' : 'tolerated',
    at: lost.at,
    subject: { type: 'leader' },
    nodes: [leader.id],
    describe,
  }
}
