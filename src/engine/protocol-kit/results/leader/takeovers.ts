import type { Micros, NodeId } from '#engine/simulator/protocol.ts'
import type { Statement, Wording } from '#engine/simulator/protocol/results.ts'
import type { TraceEvent } from '#engine/simulator/trace.ts'
import { because, findMissing, getObstacle } from '../causes.ts'
import { getNextActionTime, getServer, getServerIds, type Context } from '../context.ts'
import { getArrivals } from '../messages.ts'
import { getNotesUntil } from '../notes.ts'
import { describeMissingQuorum } from '../quorum.ts'
import { describeNoteTiming, describeTimeoutCause } from '../timing.ts'
import {
  getAttempts,
  getRunningLeaders,
  getTrigger,
  isLeaderAt,
  withRejections,
  type LeaderAlgorithm,
  type Note,
} from './algorithm.ts'

/** The reasons why a leader steps down or is replaced. */

/** A higher epoch has ended the reign of `leader`. `timeout` is where the creator of that epoch gave up on it. */
interface Deposal {
  readonly leader: NodeId
  readonly at: Micros
  readonly timeout: Note
}

export function explainTakeover<S>(
  statement: Statement,
  former: NodeId,
  context: Context<S>,
  algorithm: LeaderAlgorithm<S>,
): Wording | undefined {
  const { fact, at, nodes, what } = statement
  const [successor] = nodes
  if (successor === undefined) return undefined

  const election = algorithm.describeElection(successor, at)
  const attempt = findWinningAttempt(successor, at, context, algorithm)
  const timeout = attempt && findFirstTimeout(attempt, former, context, algorithm)
  if (!timeout) return { text: fact, remark: election }

  const disruption = describeDisruption(former, timeout, at, context, algorithm)
  if (disruption && successor === former) return { text: `${disruption}, which was elected again`, remark: election }

  // A repair explains only the first election after it.
  const isFirst = what.is === 'takeover' && what.nth === 1
  const cause =
    disruption ??
    (isFirst ? describeRestoredQuorum(timeout, context, algorithm) : undefined) ??
    describeSilence(former, timeout, at, context, algorithm)
  return { text: because(fact, cause), remark: election }
}

/** Names a server that has deposed the leader, unless it has simply timed out and won. */
function describeDisruption<S>(
  former: NodeId,
  winning: Note,
  at: Micros,
  context: Context<S>,
  algorithm: LeaderAlgorithm<S>,
) {
  const { history, from, names } = context
  const end = history.events.findLast((event) => event.at <= at && endsReign(event, [former], context, algorithm))
  const deposal = end && toDeposal(end, context, algorithm)
  if (!deposal || hasLedSince(deposal, at, context, algorithm)) return undefined

  const { timeout } = deposal
  const rival = names(timeout.node)
  const blow = `higher ${algorithm.words.epoch} deposed ${names(former)}`
  if (timeout.at < from && wasCutOff(deposal, context)) return `${rival} timed out while cut off, and its ${blow}`
  if (timeout.node === winning.node) return undefined

  const cause = describeTimeout(timeout, former, context, algorithm)
  return cause ? `${cause}, and ${rival}’s ${blow}` : `${rival} timed out, and its ${blow}`
}

const hasLedSince = <S>({ leader, at }: Deposal, until: Micros, context: Context<S>, algorithm: LeaderAlgorithm<S>) =>
  context.history.events
    .filter((event) => event.kind === 'state' && event.node === leader && event.at > at && event.at < until)
    .some((event) => isLeaderAt(leader, event.at, context, algorithm))

function wasCutOff({ leader, timeout }: Deposal, context: Context): boolean {
  const { node, at: until } = timeout
  const contact = getArrivals(node, { since: 0, until }, context).findLast(({ messageId }) => messageId.from === leader)
  const wait = { node, peers: [leader], since: contact?.at ?? 0, until }
  const missing = findMissing({ ...wait, needs: ({ from }) => from === leader }, context)
  return missing
    .map((lost) => getObstacle(lost, context))
    .some((obstacle) => obstacle === 'partition' || obstacle === 'cut')
}

/** Credits a repair without which the candidate gets too few replies, and no new leader is elected. */
function describeRestoredQuorum<S>(timeout: Note, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const { actionIsRepair, from, previous } = context
  const candidate = getServer(timeout.node, from, context)
  if (!actionIsRepair || !candidate) return undefined

  const unrepaired = { ...context, run: previous, history: previous }
  const quorum = withRejections(algorithm.getElectionQuorum(candidate), unrepaired)
  const leaders = getRunningLeaders(previous.to, unrepaired, algorithm).filter(({ id }) => quorum.voters.includes(id))
  if (leaders.some(({ id }) => !isLeaderAt(id, from - 1, context, algorithm))) return undefined

  const wasDown = getServer(timeout.node, from, unrepaired)?.up !== 'up'
  const lacksQuorum = describeMissingQuorum(quorum, '', { since: from, until: previous.to }, unrepaired) !== undefined
  const isNeeded = wasDown ? leaders.length === 0 : lacksQuorum
  return isNeeded ? `${algorithm.words.quorum} can communicate again` : undefined
}

/** Returns why the followers have got no signal, and what has prolonged the election. */
function describeSilence<S>(
  former: NodeId,
  timeout: Note,
  at: Micros,
  context: Context<S>,
  algorithm: LeaderAlgorithm<S>,
) {
  const { names } = context
  const cause =
    describeTimeout(timeout, former, context, algorithm) ?? describeResignation(former, timeout, context, algorithm)
  const setback = algorithm.describeSetback?.({
    since: findLastContact(timeout, former, context, algorithm),
    until: at,
  })
  const timedOut = `${names(timeout.node)} timed out`

  const { epochKey } = algorithm
  const hasRetried = getAttempts({ since: timeout.at, until: at }, context, algorithm).some(
    ({ node, values }) => node === timeout.node && values[epochKey] !== timeout.values[epochKey],
  )

  if (setback) return `${cause ?? timedOut}, and then ${setback}`
  if (cause && timeout.node === former) return cause
  if (cause && hasRetried) return `${cause}, and the first attempt to replace ${names(former)} failed`
  return cause ? `${cause}, which made ${names(timeout.node)} time out` : timedOut
}

function describeTimeout<S>(note: Note, leader: NodeId, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const wasElectedAt = (at: Micros) => {
    const before = getServer(leader, at - 1, context)
    return before?.up === 'up' && !algorithm.isLeader(before) && isLeaderAt(leader, at, context, algorithm)
  }
  const election = context.history.events
    .filter((event) => event.kind === 'state' && event.node === leader && event.at < note.at)
    .findLast(({ at }) => wasElectedAt(at))

  // A server that has since followed another leader no longer waits for a signal from this one's earlier reign.
  const signal = findLastSignal(note, leader, context, algorithm)
  const changedLeaderAt = signal && signal.messageId.from !== leader ? signal.at : 0

  const timeout = {
    note,
    peer: leader,
    types: algorithm.signals,
    owedSince: Math.max(election?.at ?? 0, changedLeaderAt),
    namesHeartbeats: !algorithm.lacksHeartbeats,
  }
  return describeTimeoutCause(timeout, context) ?? algorithm.describeSuspicion?.(note, leader)
}

function describeResignation<S>(former: NodeId, timeout: Note, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const { history, names } = context
  const { resignationNote = '', words } = algorithm
  const last = history.notes(resignationNote).findLast(({ node, at }) => node === former && at <= timeout.at)
  if (!last || hasLedSince({ leader: former, at: last.at, timeout }, timeout.at, context, algorithm)) return undefined
  return `${names(former)} stepped down without replies from ${words.quorum}`
}

export function explainRepeatedTakeovers<S>(
  { at }: Statement,
  context: Context<S>,
  algorithm: LeaderAlgorithm<S>,
): Wording | undefined {
  const { run, names } = context
  const { words, signals } = algorithm
  const until = getNextActionTime(at, context)
  const servers = getServerIds(at, context)
  const ends = run.events.filter((event) => event.at <= until && endsReign(event, servers, context, algorithm))
  const deposals = ends.flatMap((end) => toDeposal(end, context, algorithm) ?? [])
  const latest = deposals.findLast((deposal) => deposal.at <= at)
  if (!latest || deposals.length < 2) return explainResignations(at, context, algorithm)

  const { timeout, leader } = latest
  const cause = describeTimeout(timeout, leader, context, algorithm)
  const rivals = [...new Set(deposals.map((deposal) => deposal.timeout.node))]
  const victim = `${deposals.length === ends.length ? 'every' : 'the'} ${words.leader} with a higher ${words.epoch}`
  if (rivals.length > 1) return because(`servers keep timing out and deposing ${victim}`, cause)

  const [first = latest] = deposals
  const arrivals = getArrivals(timeout.node, { since: first.at, until }, context)
  const isDeaf = arrivals.every(({ message }) => !signals.includes(message.type))
  const text = `${names(timeout.node)} keeps timing out and deposes ${victim}`
  return isDeaf ? { text: because(text, 'no heartbeat reaches it'), remark: cause } : because(text, cause)
}

function explainResignations<S>(at: Micros, context: Context<S>, { words, resignationNote = '' }: LeaderAlgorithm<S>) {
  const [, second] = getNotesUntil(at, context, resignationNote)
  const fact = `the ${words.leader} keeps stepping down without timely replies from ${words.quorum}`
  return second && because(fact, describeNoteTiming(second, getServerIds(at, context), context))
}

export function explainStepDown<S>({ fact, at, nodes }: Statement, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const { run, names } = context
  const { words } = algorithm
  const end = run.events.find((event) => event.at === at && endsReign(event, nodes, context, algorithm))
  const news = getTrigger(end, context)
  if (!news || words.epoch === undefined) return undefined
  return because(fact, `it receives a higher ${words.epoch} from ${names(news.messageId.from)}`)
}

// Evidence

/** Returns true if one of `nodes` stops being a leader, although it has not crashed. */
function endsReign<S>(event: TraceEvent, nodes: readonly NodeId[], context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  if (event.kind !== 'state' || !nodes.includes(event.node)) return false
  return (
    isLeaderAt(event.node, event.at - 1, context, algorithm) && !isLeaderAt(event.node, event.at, context, algorithm)
  )
}

function toDeposal<S>(end: TraceEvent, context: Context<S>, algorithm: LeaderAlgorithm<S>): Deposal | undefined {
  const news = getTrigger(end, context)
  const sender = news && getServer(news.messageId.from, news.messageId.sentAt, context)
  if (!news || !sender || algorithm.words.epoch === undefined) return undefined

  // The sender may only pass on the epoch of another server.
  const { voters } = algorithm.getElectionQuorum(sender)
  const attempts = getAttempts({ since: 0, until: news.messageId.sentAt }, context, algorithm).filter(
    ({ values }) => values[algorithm.epochKey] === algorithm.getEpoch(sender),
  )
  const attempt =
    attempts.find(({ node }) => node === sender.id) ?? attempts.findLast(({ node }) => voters.includes(node))
  return attempt && { leader: news.node, at: end.at, timeout: findFirstTimeout(attempt, news.node, context, algorithm) }
}

/** Follows the messages of an election back to the server whose timer has started it. */
function findWinningAttempt<S>(successor: NodeId, at: Micros, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const { run } = context
  const winner = getServer(successor, at, context)
  if (!winner) return undefined

  const { voters } = algorithm.getElectionQuorum(winner)
  const attempts = getAttempts({ since: 0, until: at }, context, algorithm).filter(
    ({ node, values }) => voters.includes(node) && values[algorithm.epochKey] === algorithm.getEpoch(winner),
  )

  let origin = run.events.findLast((event) => event.kind === 'state' && event.node === successor && event.at === at)
  while (origin && origin.kind !== 'timer' && origin.kind !== 'call') origin = run.eventAt(origin.cause)
  if (origin?.kind === 'call' && origin.operator) return undefined

  const starter = origin?.node
  return attempts.findLast(({ node }) => node === starter) ?? attempts.at(-1)
}

/** Returns the first attempt of the same server since it last followed `leader`. */
function findFirstTimeout<S>(attempt: Note, leader: NodeId, context: Context<S>, algorithm: LeaderAlgorithm<S>): Note {
  const since = findLastContact(attempt, leader, context, algorithm)
  return (
    getAttempts({ since, until: attempt.at }, context, algorithm).find(({ node }) => node === attempt.node) ?? attempt
  )
}

/** Returns when a server last followed `leader` before an attempt. If it last followed another or none, the attempt's time. */
function findLastContact<S>(attempt: Note, leader: NodeId, context: Context<S>, algorithm: LeaderAlgorithm<S>) {
  const signal = findLastSignal(attempt, leader, context, algorithm)
  return signal?.messageId.from === leader ? signal.at : attempt.at
}

/** Returns the last signal that a server accepted before an attempt, from `leader` or from any other leader. */
function findLastSignal<S>(
  { node, at: until }: Note,
  leader: NodeId,
  context: Context<S>,
  algorithm: LeaderAlgorithm<S>,
) {
  const getEpoch = (id: NodeId, at: Micros) => {
    const server = getServer(id, at, context)
    return server ? algorithm.getEpoch(server) : 0
  }
  return getArrivals(node, { since: 0, until }, context)
    .filter(({ messageId }) => algorithm.signals.includes(messageId.type))
    .findLast(({ at, messageId: { from, sentAt } }) => {
      const isFromLeader = from === leader || isLeaderAt(from, sentAt, context, algorithm)
      return isFromLeader && getEpoch(node, at) <= getEpoch(from, sentAt)
    })
}
