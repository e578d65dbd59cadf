import { capitalize } from '#lib/format-text.ts'
import { getReachableNodes } from '#core/engine/network/reachability.ts'
import type { Micros, NodeId, NodeState } from '#core/engine/protocol.ts'
import type { ComparedResult, Result } from '#core/engine/protocol/results.ts'
import { describeLossCause, describeTimeoutCause } from './causes.ts'
import { getReachableServers, getRunningServers, getTarget, isClockFault, type Context } from './context.ts'
import { getNotesOfRequest, getNotesUntil } from './notes.ts'
import { describeMissingQuorum, describeRemainingQuorum, type Quorum } from './quorum.ts'
import {
  explainIdleMessage,
  explainLostRequest,
  explainUnsafeStep,
  findUsualRequest,
  type UnsafeSteps,
} from './replication.ts'
import { explainCutOffClient, explainDelay, explainToleratedMessage, type MessageReasons } from './requests.ts'

/** The results of protocols in which a leader replicates requests, and a quorum can replace the leader. */

export interface LeaderAlgorithm<S> extends MessageReasons {
  readonly words: {
    readonly leader: string
    /** `term` */
    readonly epoch: string
    /** `a majority` */
    readonly quorum: string
    /** The messages that the leader sends regularly: `heartbeats`. */
    readonly signal: string
    /** `to win an election` */
    readonly election: string
  }
  /** The notes with which a server starts to replace the leader. */
  readonly timeoutNotes: readonly string[]
  /** How many servers must time out to replace the leader. Default: 1. */
  readonly timeoutsNeeded?: number
  readonly unsafeSteps?: UnsafeSteps
  isLeader(server: NodeState<S>): boolean
  getEpoch(server: NodeState<S>): number
  /** The quorum that makes `server` the leader. */
  getQuorum(server: NodeState<S>): Quorum
  /** The quorum that a request needs, if it is another one. */
  getCommitQuorum?(server: NodeState<S>): Quorum
  /** Returns false if clients cannot use the server's group. */
  servesClients?(server: NodeState<S>): boolean
  /** Returns how `leader` has just become the leader: `3 of 5 servers voted for S3`. */
  describeElection(leader: NodeState<S>, at: Micros): string | undefined
  /** Returns how a server that was away gets what it lacks. */
  describeCatchUp(leader: NodeState<S>, at: Micros): string
}

export function explainWithLeader<S>(
  result: ComparedResult,
  context: Context<S>,
  algorithm: LeaderAlgorithm<S>,
): string | Partial<Result> | null | undefined {
  switch (result.kind) {
    case 'lost-write':
    case 'violation':
      return explainUnsafeStep(result, algorithm.unsafeSteps ?? {}, context)

    case 'failover':
      return explainFailover(result, context, algorithm)

    case 'blocked':
    case 'rejected':
      return (
        explainCutOffClient(result, context) ??
        explainUnavailable(result, context, algorithm) ??
        explainWrongServer(result, context, algorithm)
      )

    case 'different-result':
      return explainOtherValue(result, context)

    case 'delayed':
      return explainSlowerQuorum(result, context, algorithm) ?? explainDelay(result, context)

    case 'tolerated':
      return explainTolerated(result, context, algorithm)

    case 'recovered':
      return explainRecovered(result, context, algorithm)

    case 'unchanged':
    case 'same-outcome':
      return isClockFault(context)
        ? undefined
        : (explainIdleMessage(result, algorithm, context) ?? explainLeadership(result, context, algorithm))

    default:
      return undefined
  }
}

/** Returns `rule` with the `guarantee` that follows from it, which holds only if all safety rules are on. */
export const withGuarantee = (rule: string, guarantee: string, rules: Readonly<Record<string, boolean>>): string =>
  Object.values(rules).every(Boolean) ? `${rule} ${guarantee}` : `${rule} but does no harm in this run`

/** Returns the leaders, including those that are down, newest first. */
function getLeaders<S>(at: Micros, { run }: Context<S>, algorithm: LeaderAlgorithm<S>): readonly NodeState<S>[] {
  const leaders = run.serversAt(at).filter((server) => algorithm.isLeader(server))
  return leaders.toSorted((a, b) => algorithm.getEpoch(b) - algorithm.getEpoch(a))
}

export const getRunningLeaders = <S>(at: Micros, context: Context<S>, algorithm: LeaderAlgorithm<S>) =>
  getLeaders(at, context, algorithm).filter(({ up }) => up === 'up')

const getCommitQuorum = <S>(server: NodeState<S>, algorithm: LeaderAlgorithm<S>): Quorum =>
  algorithm.getCommitQuorum?.(server) ?? algorithm.getQuorum(server)

function explainFailover<S>({ fact, at, nodes }: ComparedResult, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const leaders = getRunningLeaders(at, context, algorithm)
  const leader = leaders.find(({ id }) => nodes.includes(id))
  if (!leader) return undefined

  // A server that restarts in an old epoch only believes that it is the leader.
  const { voters } = algorithm.getQuorum(leader)
  const isReplaced = leaders.some(
    (other) => voters.includes(other.id) && algorithm.getEpoch(other) > algorithm.getEpoch(leader),
  )
  if (isReplaced) return null

  const cause = describeFailoverCause(leader, at, context, algorithm)
  const election = algorithm.describeElection(leader, at)
  if (cause === undefined) return election && `${fact}, because ${election}`
  if (election === undefined) return `${fact}, because ${cause}`
  return `${fact}, because ${cause}. ${capitalize(election)}`
}

function describeFailoverCause<S>(
  successor: NodeState<S>,
  at: Micros,
  context: Context<S>,
  algorithm: LeaderAlgorithm<S>,
): string | undefined {
  const { run, from, isRepair, names } = context
  const { words } = algorithm
  const { voters, need } = algorithm.getQuorum(successor)
  const beforeAction = from - 1
  const former = getLeaders(beforeAction, context, algorithm).find(({ id }) => voters.includes(id))

  if (isRepair) {
    const lackedQuorum = getReachableNodes(run.worldAt(beforeAction), successor.id, voters).length < need
    if (lackedQuorum && former?.up !== 'up') return `${words.quorum} can communicate again`

    const hasHigherEpoch = (server: NodeState<S>) => former && algorithm.getEpoch(server) > algorithm.getEpoch(former)
    const disrupter = run.serversAt(beforeAction).find((server) => voters.includes(server.id) && hasHigherEpoch(server))
    if (former?.up === 'up' && disrupter) {
      return `${names(disrupter.id)} timed out while cut off, and its higher ${words.epoch} deposed ${names(former.id)}`
    }
  }

  const timeouts = getNotesUntil(at, context, ...algorithm.timeoutNotes).filter(({ node }) => voters.includes(node))
  const watchers = [...new Set(timeouts.map(({ node }) => node))]
  const decidingWatcher = watchers[(algorithm.timeoutsNeeded ?? 1) - 1]
  const timeout = timeouts.find(({ node }) => node === decidingWatcher)
  if (!former || !timeout) return undefined

  return describeTimeoutCause({ watcher: timeout.node, peer: former.id, signal: words.signal }, timeout.at, context)
}

function explainUnavailable<S>(result: ComparedResult, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const { kind, fact, at } = result
  const { run, names, formatRequest } = context
  const { words } = algorithm

  const world = run.worldAt(at)
  const request = result.request ?? world.operations.find(({ outcome }) => outcome === 'open')
  if (!request) return undefined

  const reached = getReachableServers(request.client, at, context)
  const servesClients = (server: NodeState<S>) => algorithm.servesClients?.(server) ?? true
  const leaders = getRunningLeaders(at, context, algorithm).filter(servesClients)

  const leader = leaders.find(({ id }) => reached.includes(id))
  if (leader) {
    const purpose = `to ${request.op.op === 'read' ? 'answer' : 'commit'} ${formatRequest(request)}`
    const reason = describeMissingQuorum(getCommitQuorum(leader, algorithm), purpose, world, context)
    return reason && (kind === 'blocked' ? reason : `${fact}, because ${reason}`)
  }

  // Without a leader, the request is blocked only if none of the client's servers can become the leader.
  const servers = run.serversAt(at).filter((server) => reached.includes(server.id) && servesClients(server))
  const candidates = servers.filter(({ byzantine }) => !byzantine)
  const reasons = candidates.map((server) =>
    describeMissingQuorum(algorithm.getQuorum(server), words.election, world, context),
  )
  const [reason] = reasons
  const client = names(request.client)
  if (reason !== undefined && reasons.every(Boolean)) {
    const title = candidates.length < servers.length ? `correct ${words.leader}` : words.leader
    return { text: `${client} reaches no ${title}. ${reason}`, detail: result.request ? fact : '' }
  }

  const lasting = getRunningLeaders(run.to, context, algorithm).find(servesClients)
  if (!lasting || lasting.id !== leaders[0]?.id) return undefined
  return `${fact}, because only the ${words.leader}, ${names(lasting.id)}, accepts requests, and ${client} is cut off from it`
}

/** Explains a request that has not reached a leader, although there is one or can be one. */
function explainWrongServer<S>(result: ComparedResult, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const { kind, fact, at } = result
  const { run, names } = context
  const { leader } = algorithm.words
  const isLeader = (id: NodeId, time: Micros) => getLeaders(time, context, algorithm).some((server) => server.id === id)
  if (kind === 'blocked')
    return explainLostRequest(result, (id, time) => (isLeader(id, time) ? `the ${leader}` : undefined), context)

  const response = run.events.find(
    (event) => event.kind === 'deliver' && event.at === at && event.node === result.request?.client,
  )
  if (response?.kind !== 'deliver') return undefined

  const server = response.messageId.from
  const sentAt = run.events.find(({ id }) => id === response.send)?.at ?? at
  if (isLeader(server, sentAt)) return undefined
  return `${fact}, because only the ${leader} accepts requests, and ${names(server)} was not the ${leader} when the request arrived`
}

/** Names the write that makes a read differ. A message that one follower lacks is not the reason. */
export function explainOtherValue({ fact, at, request }: ComparedResult, context: Context): string {
  const { run, names, formatRequest } = context
  const server = request?.responder ?? request?.op.to
  if (request?.op.op !== 'read' || server === undefined) return fact

  const values = [request.value, findUsualRequest(request, context)?.value]
  const write = run
    .worldAt(at)
    .operations.findLast(({ op }) => op.op === 'write' && op.key === request.op.key && values.includes(op.value))
  if (!write) return fact

  const verb = write.op.value === request.value ? 'applied' : 'not applied'
  return `${fact}, because ${names(server)} had ${verb} ${names(write.client)}’s ${formatRequest(write)} when it served the read`
}

/** Explains a request that is late without a retry, because a message between the servers did not arrive. */
function explainSlowerQuorum<S>(result: ComparedResult, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const { fact, at, undelivered } = result
  const { words } = algorithm
  const [leader] = getRunningLeaders(at, context, algorithm)
  const hasRetried = getNotesOfRequest(result, context, 'clientAsksAgain', 'retries').length > 0
  if (!leader || hasRetried || context.action.do === 'slowLink') return undefined

  const { voters, need } = getCommitQuorum(leader, algorithm)
  const lost = undelivered.find(({ from, to }) => voters.includes(from) && voters.includes(to))
  if (!lost || need === 1) return undefined
  return `${fact}, because the ${words.leader} must wait for ${words.quorum}, and ${describeLossCause(lost, context)}`
}

/** Explains an action that no request shows, by whether a leader can still commit. */
function explainLeadership<S>(
  result: ComparedResult,
  context: Context<S>,
  algorithm: LeaderAlgorithm<S>,
): Partial<Result> | undefined {
  const { run, from, second, isRepair, names } = context
  const { words } = algorithm

  // The network shows the answer, so it does not wait for a late timeout.
  const at = Math.min(result.at, from + 2 * second)
  const world = run.worldAt(at)
  const shown = { at, detail: result.note && result.at === at ? result.fact : '' }

  const running = getRunningServers(at, context)
  const target = getTarget(context)
  const isOfTarget = (server: NodeState<S>) =>
    target === undefined || algorithm.getQuorum(server).voters.includes(target)
  const leader = getRunningLeaders(at, context, algorithm).find(isOfTarget)
  const server =
    leader ??
    running.find(
      (other) => isOfTarget(other) && !describeMissingQuorum(algorithm.getQuorum(other), '', world, context),
    ) ??
    running.find(isOfTarget)
  if (!server) {
    const last = getRunningServers(from - 1, context).find(isOfTarget)
    const needed = last && (algorithm.isLeader(last) ? getCommitQuorum(last, algorithm) : algorithm.getQuorum(last))
    if (!needed || !describeMissingQuorum(needed, '', run.worldAt(from - 1), context)) return undefined

    const text = `${words.quorum} was already missing: ${names(needed.node)} was the last of ${needed.voters.length} ${needed.noun ?? 'servers'} that was running`
    return { ...shown, kind: 'unchanged', text }
  }

  const quorum = leader ? getCommitQuorum(leader, algorithm) : algorithm.getQuorum(server)
  const purpose = leader ? 'to commit anything' : words.election
  const missing = describeMissingQuorum(quorum, purpose, world, context)
  if (missing) {
    const wasMissing = describeMissingQuorum(quorum, purpose, run.worldAt(from - 1), context)
    if (!wasMissing) return { ...shown, kind: 'blocked', text: missing, nodes: [server.id] }
    return { ...shown, kind: 'unchanged', text: `${missing}. It already reached too few before` }
  }

  const { voters, need, noun = 'servers' } = quorum
  const count = `${getReachableNodes(world, server.id, voters).length} of ${voters.length} ${noun}`
  if (!leader)
    return { ...shown, kind: 'same-outcome', text: `${count} can communicate, which is enough ${words.election}` }

  const title = algorithm.servesClients?.(leader) === false ? 'leader' : words.leader
  const reach = `the ${title}, ${names(leader.id)}, is connected to ${count}, counting itself`
  return isRepair
    ? { ...shown, kind: 'recovered', text: `${reach}. ${capitalize(algorithm.describeCatchUp(leader, at))}` }
    : { ...shown, kind: 'tolerated', text: `${reach}, and needs ${need} to commit` }
}

/** Returns the node of the latest action, or the receiving end of its link. */
function getFaultTarget({ action }: Context): NodeId | undefined {
  if ('node' in action) return action.node
  return 'to' in action ? action.to : undefined
}

function explainTolerated<S>(result: ComparedResult, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const { fact, at, request } = result
  const { run, from, names } = context
  const { words } = algorithm

  if (isClockFault(context)) return undefined

  const aboutMessage = explainToleratedMessage(result, context, algorithm)
  if (aboutMessage) return aboutMessage

  const leaders = getRunningLeaders(at, context, algorithm)
  const target = getFaultTarget(context)
  const ofTarget = leaders.filter((leader) => algorithm.getQuorum(leader).voters.some((id) => id === target))
  const quorums = (ofTarget.length > 0 ? ofTarget : leaders).map((leader) => getCommitQuorum(leader, algorithm))

  const world = run.worldAt(at)
  const remaining = quorums.map((quorum) => describeRemainingQuorum(quorum, words.quorum, world)).find(Boolean)
  if (remaining !== undefined) return `${remaining}, so ${fact}`

  const [quorum] = quorums
  const wasInFlight = request !== undefined && request.calledAt <= from
  if (!quorum) {
    const [former] = getLeaders(from - 1, context, algorithm)
    if (!former || !wasInFlight) return undefined
    return `${fact}, but only because the ${words.leader}, ${names(former.id)}, had already sent its messages. The next request needs a new ${words.leader}`
  }

  const missing = wasInFlight && describeMissingQuorum(quorum, 'for the next request', world, context)
  if (missing) return `${fact}, but only because it got through in time. ${missing}`
  if (quorum.need === quorum.voters.length) return undefined

  const { node, need, voters, noun = 'servers' } = quorum
  return `${fact}, because the ${words.leader}, ${names(node)}, needs responses from only ${need} of ${voters.length} ${noun}`
}

function explainRecovered<S>(
  { fact, at, request, detail = '' }: ComparedResult,
  context: Context<S>,
  algorithm: LeaderAlgorithm<S>,
) {
  const { action, from, names } = context
  const { words } = algorithm
  const leaders = getRunningLeaders(at, context, algorithm)

  const waitingClient = request && request.calledAt < from ? request.client : undefined
  const available = waitingClient === undefined ? undefined : findAvailableLeader(waitingClient, at, context, algorithm)
  if (waitingClient !== undefined && available && !findAvailableLeader(waitingClient, from - 1, context, algorithm)) {
    const quorum = getCommitQuorum(available, algorithm).need > 1 ? `, that has ${words.quorum}` : ''
    return `${fact}, because ${names(waitingClient)} now reaches a ${words.leader}, ${names(available.id)}${quorum}`
  }

  const leadsRepairedNode = (server: NodeState<S>) =>
    !('node' in action) || algorithm.getQuorum(server).voters.some((id) => id === action.node)
  const leader = leaders.find(leadsRepairedNode)
  if (!leader) return undefined

  // A request does not wait for a server that is catching up.
  const catchUp = capitalize(algorithm.describeCatchUp(leader, at))
  const serving = request && action.do === 'heal' && findAvailableLeader(request.client, at, context, algorithm)
  if (!request || !serving) return `${fact}. ${catchUp}`

  const anyway = findUsualRequest(request, context)?.outcome === 'ok' ? ', as it would without this repair' : ''
  const text = `${fact}${anyway}, because the ${words.leader}, ${names(serving.id)}, reaches ${words.quorum}`
  return { text, detail: `${catchUp}. ${detail}`.trim(), ...(anyway && { kind: 'same-outcome' as const }) }
}

/** Returns a leader that the client reaches, and that reaches enough servers to commit a request. */
function findAvailableLeader<S>(client: NodeId, at: Micros, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const reached = getReachableServers(client, at, context)

  return getRunningLeaders(at, context, algorithm).find((leader) => {
    const { voters, need } = getCommitQuorum(leader, algorithm)
    const hasQuorum = getReachableNodes(context.run.worldAt(at), leader.id, voters).length >= need
    return hasQuorum && reached.includes(leader.id) && (algorithm.servesClients?.(leader) ?? true)
  })
}
