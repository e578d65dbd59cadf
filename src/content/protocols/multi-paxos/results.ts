import {
  explainWithLeader,
  getNotesOfRequest,
  getNotesUntil,
  getReachableServers,
  majorityOf,
  withGuarantee,
  type ComparedResult,
  type LeaderAlgorithm,
  type Micros,
  type NodeId,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { State } from './protocol.ts'
import { isLeader } from './server.ts'
import type { Config } from './spec.ts'

type Context = ResultContext<State, Config>

const TIMEOUT_NOTES = ['prepares']

export const results: ResultRules<State, Config> = {
  question: ({ config }) =>
    config.algorithm === 'multi-paxos'
      ? 'Can a leader get a majority to choose a value for each slot?'
      : 'Can each group keep a leader, and agree on commit or abort?',

  clocks({ config, run }) {
    if (config.algorithm !== 'multi-paxos')
      return withGuarantee(
        'the groups use clocks only for timeouts, so a wrong clock can cause an election or an abort',
        'but no partial commit',
        config.rules,
      )

    if (run.notes(...TIMEOUT_NOTES).length === 0)
      return 'Multi-Paxos uses clocks only for timeouts, and the wrong clock starts no new ballot in this run'

    return withGuarantee(
      'Multi-Paxos uses clocks only for timeouts, so a wrong clock can start a new ballot',
      'but cannot change a chosen value',
      config.rules,
    )
  },

  explain(result, context) {
    const aboutTransfer = context.config.algorithm === 'multi-paxos' ? undefined : explainTransfer(result, context)
    const explanation =
      aboutTransfer ?? explainDuel(result, context) ?? explainWithLeader(result, context, describeMultiPaxos(context))
    const locks = explanation && result.kind === 'blocked' && describeHeldLocks(result.at, context)
    if (!locks) return explanation
    return { ...(typeof explanation === 'string' ? { text: explanation } : explanation), detail: locks }
  },
}

/** Explains a takeover across a cut link, after which the old leader takes over again. */
function explainDuel({ kind }: ComparedResult, { action, run, names }: Context): Partial<Result> | undefined {
  if (kind !== 'failover' || action.do !== 'cut') return undefined

  const [first, second] = run.notes('becameLeader')
  const [deposed] = run.notes('stepsDown')
  if (!first || !second || deposed?.node !== second.node) return undefined
  if (![action.from, action.to].every((end) => end === first.node || end === second.node)) return undefined

  const text = `${names(first.node)} took over as leader, and then ${names(second.node)} again: each missed the other’s heartbeats and preempted it with a higher ballot`
  return { text, at: second.at, nodes: [first.node, second.node] }
}

/** Names the leaders that are in doubt at `at`, unless a lock is released. */
function describeHeldLocks(at: Micros, context: Context): string | undefined {
  const { run, names } = context
  if (run.notes('unlocks', 'logsOutcome').length > 0) return undefined

  const later = run.notes('votesYes', 'votesEarly', 'restoresLock').filter((note) => note.at > at)
  const inquiries = run.notes('inquires').filter(({ node }) => later.every((note) => note.node !== node))
  const nodes = [...new Set(inquiries.map(({ node }) => node))].toSorted()
  return nodes.length > 0 ? `${names(...nodes)} cannot release the locks without the coordinator’s decision` : undefined
}

const RESENDS = 'a value needs only a majority of the acceptors, and the leader resends its request if too few respond'
const ASKS_AGAIN = 'a follower asks again if the next heartbeat shows that it lacks a chosen value'
const RETRIES = 'a group’s leader repeats its request until the other group responds'

function describeMultiPaxos(context: Context): LeaderAlgorithm<State> {
  const { names } = context
  return {
    words: {
      leader: context.config.algorithm === 'multi-paxos' ? 'leader' : 'coordinator',
      epoch: 'ballot',
      quorum: 'a majority',
      signal: 'heartbeats',
      election: 'to complete phase 1',
    },
    timeoutNotes: TIMEOUT_NOTES,
    unsafeSteps: {
      ignoresAccepted: 'ignored the accepted values that phase 1 reported',
      executesEarly: 'executed a slot before an earlier one',
      announcesEarly: 'announced the decision before a majority of its group had stored it',
      votesEarly: 'voted yes before a majority of its group had stored the PREPARE record',
      forgetsLock: 'became leader without restoring the lock of a prepared transaction',
    },
    lost: {
      catchUp: ASKS_AGAIN,
      chosen: ASKS_AGAIN,
      heartbeat: 'the next message from the leader arrives before the election timeout',
      prepare: RESENDS,
      promise: RESENDS,
      accept: RESENDS,
      accepted: RESENDS,
      txnPrepare: RETRIES,
      vote: RETRIES,
      decision: RETRIES,
      ack: RETRIES,
      inquiry: RETRIES,
    },
    duplicated: 'the messages are idempotent: a copy has the same ballot and slot, and an acceptor counts only once',

    isLeader,
    getEpoch: ({ context: { promised } }) => promised,
    getQuorum: ({ id, context: { members, groups, group } }) => ({
      node: id,
      voters: members,
      need: majorityOf(members.length),
      noun: groups.length > 1 ? `servers of G${group}` : 'servers',
    }),
    // Each of the sandbox's transfers involves G1, which therefore coordinates it.
    servesClients: ({ context: { group } }) => group === 1,

    describeElection({ id, context: { groups, group } }, at) {
      const { count, members, ballot } = getNotesUntil(at, context, 'becameLeader').at(-1)?.values ?? {}
      if (ballot === undefined) return undefined

      const acceptors = groups.length > 1 ? `acceptors of G${group}` : 'acceptors'
      return `${count} of ${members} ${acceptors} promised ${names(id)}’s ballot ${ballot}`
    },
    describeCatchUp: ({ id }) => `a follower asks its leader, ${names(id)}, for any chosen values that it lacks`,
  }
}

function explainTransfer(result: ComparedResult, context: Context) {
  const { kind, fact, at, request } = result
  const { names } = context

  if (kind === 'rejected') return explainAbort(result, context)
  if (kind === 'recovered') return explainRecoveredTransfer(result, context)

  const isUnanswered = kind === 'blocked' || kind === 'outcome-unknown'
  if (!isUnanswered || !request) return undefined

  const isCutOff = getReachableServers(request.client, at, context).length === 0
  if (isCutOff || reachesFirstGroup(request.client, at, context)) return undefined
  return `${fact}, because G1 coordinates the transaction, and ${names(request.client)} reaches none of its servers`
}

function explainAbort(result: ComparedResult, context: Context): string | undefined {
  const { fact } = result

  const [timeout] = getNotesOfRequest(result, context, 'abortsUnanswered')
  if (timeout) {
    return `${fact}, because a commit needs the vote of every group, and the coordinator timed out waiting for ${timeout.values['groups']}`
  }

  const wasUndecided = getNotesOfRequest(result, context, 'abortsUnknown').length > 0
  if (!wasUndecided) return undefined
  return `${fact}, because the coordinator’s new leader found no decision in its log and aborted the transaction`
}

function reachesFirstGroup(client: NodeId, at: Micros, context: Context): boolean {
  const reached = getReachableServers(client, at, context)
  return context.run.serversAt(at).some(({ id, context: { group } }) => group === 1 && reached.includes(id))
}

function explainRecoveredTransfer(result: ComparedResult, context: Context): string | undefined {
  const { fact, request } = result
  const { from, names } = context
  if (!request) return undefined

  const wasWaiting = request.calledAt < from
  const wasCutOff = wasWaiting && !reachesFirstGroup(request.client, from - 1, context)
  if (wasCutOff) return `${fact}, because ${names(request.client)} reaches the coordinating group, G1, again`

  const wasMissingVote = wasWaiting && getNotesOfRequest(result, context, 'decidesCommit').length > 0
  if (wasMissingVote) return `${fact}, because the coordinator now has the vote of every group`

  return `${fact}, because each group that it involves has a leader that reaches a majority`
}
