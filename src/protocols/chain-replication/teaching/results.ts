import {
  plural,
  type Config,
  type Micros,
  type NodeId,
  type NodeState,
  type NoteEvent,
  type OperationRecord,
} from '#kit'
import {
  because,
  describeLossCause,
  describeObstacle,
  describeStopped,
  describeTimeoutCause,
  explainRuleOff,
  explainToleratedMessage,
  findMissing,
  findNextArrival,
  findReadAt,
  findWiped,
  getArrivals,
  getEndOfWait,
  getNewNotes,
  getNotesOfRequest,
  getPeer,
  getPeers,
  getRequestReceivers,
  getRunningServers,
  ifResent,
  type Finding,
  type MessageReasons,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
  type Revision,
  type Statement,
  type UndeliveredMessage,
} from '#result-kit'
import type { NoteName, State } from '../nodes.ts'

type Context = ResultContext<State, Config, NoteName>
type Note = NoteEvent<NoteName>

export const results: ResultRules<State, Config, NoteName> = {
  premises: {
    wrong: { sendsNothing: [] },
  },
  question: () => 'Can an update pass through the whole chain, from head to tail?',

  clocks(context) {
    if (getNewNotes(context, 'removes', 'leaseOver').length > 0) return undefined
    return 'the head orders writes without a clock, and this clock makes the master remove no server'
  },

  find: (context) => [findRemoval(context)],

  review(finding, context) {
    const { kind, what, at, nodes } = finding
    // A server that restarts with an old configuration only believes that it is the head.
    if (what.is === 'takeover' && getChain(at, context).chain[0] !== nodes[0]) return 'dismiss'
    if (kind === 'violation') return reviewOldTail(finding, context)
    return kind === 'recovered' && what.is !== 'stepDown' ? reviewRejoin(finding, context) : undefined
  },

  explain(statement, context) {
    switch (statement.kind) {
      case 'lost-write':
      case 'violation':
        return (
          explainWipe(statement, context) ??
          explainOldTail(statement, context) ??
          explainRuleOff(statement, RULES, context)
        )
      case 'failover':
        return explainFailover(statement, context)
      case 'blocked':
      case 'rejected':
      case 'outcome-unknown':
        return (
          explainBrokenChain(statement, context) ??
          explainMissingLease(statement, context) ??
          explainUnreachedEnd(statement, context)
        )
      case 'delayed':
        return explainStall(statement, context)
      case 'tolerated':
        return (
          explainToleratedMessage(statement, context, getMessageReasons(context)) ?? explainServed(statement, context)
        )
      case 'recovered':
        return explainStepDown(statement, context) ?? explainServed(statement, context)
      default:
        return undefined
    }
  },
}

const FAIL_STOP = 'The paper assumes fail-stop servers, so its master never removes a running one'
const NO_LEASE = 'The paper has no lease, because it assumes that a removed tail has stopped'

// Reading the run

/** A server that the user has added has no disk yet. */
const isMember = ({ role }: NodeState) => role !== 'newcomer'

/** Returns the master, and the configuration according to it. */
function getChain(at: Micros, { run }: Context) {
  const master = run.serversAt(at).find(({ context }) => context.kind === 'master')
  const { chain = [], full = 0 } = master?.context.disk.membership ?? {}
  return { master: master?.id ?? '', chain, upToDate: chain.slice(0, full) }
}

const formatChain = (at: Micros, context: Context): string =>
  getChain(at, context)
    .chain.map((id) => context.names(id))
    .join(' → ')

const getHolders = ({ op }: OperationRecord, at: Micros, { run }: Context): readonly NodeId[] =>
  run
    .serversAt(at)
    .filter(isMember)
    .flatMap(({ id, context }) => (context.disk.hist.some((update) => update.id === op.id) ? id : []))

const describeRemovalCause = (note: Note, context: Context) =>
  describeTimeoutCause({ note, peer: getPeer(note), types: ['beat'] }, context)

// Changes of the chain

/** Finds the removal of a running server, or else a repair of the chain, which no request may show. */
function findRemoval(context: Context): OwnFinding | undefined {
  const { actionIsRepair, names } = context
  const isRunning = (note: Note) => getRunningServers(note.at, context).some(({ id }) => id === getPeer(note))
  const removals = getNewNotes(context, 'removes')
  const removal = removals.find(isRunning) ?? removals[0]
  if (!removal || actionIsRepair) return undefined

  const { id, at } = removal
  const peer = getPeer(removal)
  const describe = () => {
    const fact = `the master removes ${names(peer)} from the chain${isRunning(removal) ? ' although it is running' : ''}`
    const cause = describeRemovalCause(removal, context)
    return {
      text: because(fact, cause && `${cause}, so the heartbeats timed out`),
      remark: isRunning(removal) ? FAIL_STOP : `That leaves the chain ${formatChain(at, context)}`,
    }
  }
  const kind = isRunning(removal) ? 'declared-dead' : 'side-effect'
  return { kind, at, subject: { type: 'server', id: peer }, nodes: [peer], events: [id], describe }
}

function explainFailover({ fact, at, what }: Statement, context: Context) {
  if (what.is !== 'takeover') return undefined

  const removal = context.history.notes('removes').findLast((note) => note.at <= at && getPeer(note) === what.former)
  if (!removal || getChain(at, context).chain[0] === what.former) return undefined

  const cause = describeRemovalCause(removal, context)
  return because(fact, cause && `${cause}, so the master removed ${context.names(what.former)}`)
}

/** A removed head keeps its old configuration, also after a restart, until it receives the new one. */
function explainStepDown({ fact, at, what, nodes }: Statement, { run, names }: Context) {
  if (what.is !== 'stepDown' || what.leader === undefined) return undefined

  const head = run.serversAt(at).find(({ id }) => id === nodes[0])?.context.disk.membership.chain[0]
  return head === what.leader ? because(fact, `it only now learns that ${names(head)} is the head`) : undefined
}

/** Returns the first time from `since` on at which the master has learned that `nodes` have their copies. */
function findEndOfJoining(nodes: readonly NodeId[], since: Micros, context: Context): Micros | undefined {
  const { master } = getChain(since, context)
  const haveJoined = (at: Micros) => nodes.every((id) => getChain(at, context).upToDate.includes(id))
  if (!haveJoined(context.run.to)) return undefined

  const beats = getArrivals(master, { since, until: context.run.to }, context)
  return [since, ...beats.map(({ at }) => at)].find(haveJoined)
}

/** A repair is complete when the removed servers are back in the chain, and no longer joining. */
function reviewRejoin(finding: Finding, context: Context): Revision | undefined {
  const { run, names } = context
  const staysIn = (note: Note) =>
    !run.notes('removes').some((later) => later.at > note.at && getPeer(later) === getPeer(note))
  const unstable = getPeers(run.notes('admits').filter((note) => !staysIn(note)))
  const admissions = run.notes('admits').filter((note) => !unstable.includes(getPeer(note)))
  const admittedAt = Math.max(finding.at, ...admissions.map((note) => note.at))
  const { chain } = getChain(admittedAt, context)
  const nodes = chain.filter((id) => getPeers(admissions).includes(id))
  const hasCopy = ({ id, context: { disk } }: NodeState<State>) => !nodes.includes(id) || disk.isCurrent
  if (nodes.length === 0 || !run.serversAt(run.to).every(hasCopy)) return undefined

  const at = findEndOfJoining(nodes, admittedAt, context)
  if (at === undefined) return undefined

  const describe = () =>
    `${names(...nodes)} ${plural(nodes.length, 'rejoins', 'rejoin')} at the tail with a copy of all data, which gives the chain ${formatChain(at, context)}`
  return { at, subject: { type: 'chain' }, nodes, events: admissions.map(({ id }) => id), describe }
}

// Failures of safety

const RULES = { 'resend-after-repair': 'unacknowledged updates are not resent to a new successor' }

function explainWipe({ at, check, nodes: [server = '', ...successors] }: Statement, context: Context) {
  const { names } = context
  const isWiped = findWiped([server], { since: at, until: at }, context) !== undefined
  if (check !== 'update-propagation' || !isWiped) return undefined

  return `${names(server)} lost its disk, so it has forgotten updates that it had already passed down the chain to ${names(...successors)}`
}

/** Returns the read that ends at `at`, if a server outside the chain has answered it. */
function findReadOfOldTail(at: Micros, context: Context) {
  const read = findReadAt(at, context)
  const server = read && getRequestReceivers(read, at, context).at(-1)
  const isOldTail = read && server !== undefined && !getChain(at, context).chain.includes(server)
  return isOldTail ? { read, server } : undefined
}

/** Adds the old tail's removal to the events that show a stale read. */
function reviewOldTail({ at, events = [] }: Finding, context: Context): Revision | undefined {
  const server = findReadOfOldTail(at, context)?.server
  const removal = context.history.notes('removes').findLast((note) => note.at <= at && getPeer(note) === server)
  return removal && { events: [removal.id, ...events] }
}

function explainOldTail({ kind, at }: Statement, context: Context) {
  const { names } = context
  const found = kind === 'violation' ? findReadOfOldTail(at, context) : undefined
  if (!found) return undefined

  const { read, server } = found
  return {
    text: `${names(read.client)}’s read is stale, because ${names(server)} still answers as the tail after the master has removed it`,
    remark: FAIL_STOP,
  }
}

// Requests

/** Explains a write that stays on a part of the chain. */
function explainBrokenChain(statement: Statement, context: Context) {
  const { fact, request, at } = statement
  if (!request) return undefined

  const end = getEndOfWait(statement, context)
  const { master, chain } = getChain(end, context)
  const holders = getHolders(request, end, context)
  const gap = chain.findIndex((id) => !holders.includes(id))
  const node = chain[gap - 1]
  const successor = chain[gap]
  if (node === undefined || successor === undefined) return undefined

  const needs = ({ message }: UndeliveredMessage) => message.type === 'append'
  const wait = { node, peers: [successor], since: request.calledAt, until: at, needs }
  const cause = describeObstacle(wait, context)
  if (!cause) return undefined

  const stopped = describeStopped([master], at, context)
  return {
    text: because(fact, `a write must pass through the whole chain, and ${cause}`),
    remark: stopped && `Only the master can repair the chain, and ${stopped}`,
    labels: [{ nodes: [node], text: `waits for ${context.names(successor)}`, until: end }],
    missing: findMissing(wait, context),
  }
}

/** Explains a request that has reached the tail, which has no lease to answer it. */
function explainMissingLease(statement: Statement, context: Context) {
  const { fact, request, at } = statement
  const end = getEndOfWait(statement, context)
  const refusal = getNotesOfRequest(statement, context, 'leaseOver').findLast(
    ({ values }) => values['client'] === request?.client,
  )
  const holdsBackOk = ({ id, context: { disk } }: NodeState<State>) =>
    disk.membership.chain.at(-1) === id &&
    disk.hist.some((update) => update.id === request?.op.id && update.index > disk.ackedIndex)
  const tail = getRunningServers(end, context)
    .filter(isMember)
    .find((server) => server.id === refusal?.node || holdsBackOk(server))
  if (!request || !tail) return undefined

  const { master } = getChain(end, context)
  const needs = ({ message }: UndeliveredMessage) => message.type === 'beat' || message.type === 'lineup'
  const wait = { node: tail.id, peers: [master], since: request.calledAt, until: at, needs }
  const cause = describeObstacle(wait, context)
  return {
    text: because(
      fact,
      `the tail, ${context.names(tail.id)}, responds only with a lease${cause ? `, and ${cause}` : ''}`,
    ),
    remark: NO_LEASE,
    labels: [{ nodes: [tail.id], text: 'needs a lease', until: end }],
    missing: findMissing(wait, context),
  }
}

/** Explains a write that does not reach the head, or a read that does not reach the tail. */
function explainUnreachedEnd(statement: Statement, context: Context) {
  const { fact, request, undelivered } = statement
  const end = getEndOfWait(statement, context)
  const isWrite = request?.op.op === 'write'
  const server = getChain(end, context).chain.at(isWrite ? 0 : -1)
  const lost = undelivered.findLast(({ from, to }) => from === request?.client && to === server)
  if (!request || !lost || getRequestReceivers(request, end, context).includes(lost.to)) return undefined

  const need = isWrite ? 'a write must enter at the head' : 'only the tail serves reads'
  return because(fact, `${need}, and ${describeLossCause(lost, context)}`)
}

function explainStall(statement: Statement, context: Context) {
  const { fact, request, undelivered, at } = statement
  const { names } = context

  const isAwaited = (id: NodeId) => undelivered.some(({ to }) => to === id)
  const removed = getPeers(getNotesOfRequest(statement, context, 'removes')).filter(isAwaited)
  if (removed.length > 0) return because(fact, `the chain stalls until the master removes ${names(...removed)}`)

  const lost = undelivered.find(({ message, why }) => message.type === 'append' && why !== 'waiting')
  const resend = lost && findNextArrival(lost, context)
  if (resend && resend.at <= at) {
    return {
      text: because(fact, `${names(lost.from)} had to resend the update to ${names(lost.to)}`),
      remark: 'The paper assumes reliable links, so it resends only after a change of the chain',
    }
  }

  const refusals = getNotesOfRequest(statement, context, 'leaseOver', 'joinsStill')
  const refusal = refusals.findLast(({ values }) => values['client'] === request?.client)
  if (!refusal) return undefined

  const wait = because(fact, `the tail, ${names(refusal.node)}, serves no reads until it has`)
  return refusal.note === 'leaseOver'
    ? { text: `${wait} a valid lease`, remark: NO_LEASE }
    : { text: `${wait} caught up`, remark: 'In the paper, the old tail keeps serving reads during the state transfer' }
}

function getMessageReasons(context: Context): MessageReasons<NoteName> {
  const keepsChain = context.run.notes('removes').length === 0
  return {
    lost: {
      beat: keepsChain ? ifResent('the next heartbeat arrives before the master removes the server') : undefined,
      lineup: ifResent('the master sends it again in response to the next heartbeat'),
      stored: () => 'the tail replies to the client directly, before the acks travel up the chain',
    },
    duplicated: ({ message }) =>
      message.type === 'append' ? 'updates have sequence numbers, so the copy adds nothing' : undefined,
  }
}

function explainServed({ fact, request, at, what }: Statement, context: Context) {
  const { names, delayed } = context
  const { chain } = getChain(at, context)
  if (!request || what.is !== 'success' || delayed) return undefined

  if (request.op.op === 'read') {
    const tail = getRequestReceivers(request, at, context).at(-1)
    return tail && tail === chain.at(-1) ? because(fact, `a read needs only the tail, ${names(tail)}`) : undefined
  }

  const holders = getHolders(request, at, context)
  if (chain.some((id) => !holders.includes(id))) return undefined
  if (chain.length === 1) return because(fact, `it needs only ${names(...chain)}, which is both head and tail`)
  return because(fact, `it has passed through the whole chain ${formatChain(at, context)}`)
}
