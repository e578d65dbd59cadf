import {
  describeMissingQuorum,
  describeStopped,
  describeUnreachable,
  explainWithLeader,
  getNotesUntil,
  getReachableServers,
  getRunningServers,
  getServerIds,
  withGuarantee,
  type ComparedResult,
  type LeaderAlgorithm,
  type Micros,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import { isChangingView, type State } from './replica.ts'
import { getFaultBound, getPrimary, getQuorumSize, type Config } from './spec.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  question: () => 'Can a quorum of replicas agree on the order of requests?',

  clocks: ({ config }) =>
    withGuarantee(
      'PBFT uses clocks only for timeouts, so a wrong clock can make a replica suspect the primary',
      'but cannot reorder requests',
      config.rules,
    ),

  explain: (result, context) =>
    explainFutileViewChange(result, context) ??
    explainByzantinePrimary(result, context) ??
    explainLostReply(result, context) ??
    explainWipe(result, context) ??
    explainTraitors(result, context) ??
    explainWithLeader(result, context, describePbft(context)),
}

/** A new primary is no recovery if a request that is waiting for it gets no result in its view either. */
function explainFutileViewChange({ kind, at }: ComparedResult, context: Context): Partial<Result> | undefined {
  const { run, config, names, formatRequest } = context
  if (kind !== 'failover') return undefined

  const getView = (time: Micros) =>
    Math.max(
      ...getRunningServers(time, context).map(({ context: replica }) => (isChangingView(replica) ? 0 : replica.view)),
    )
  const request = run
    .worldAt(run.to)
    .operations.find(({ calledAt, returnedAt = run.to }) => calledAt <= at && getView(returnedAt) > getView(at))
  if (!request) return undefined

  const subject = `${names(request.client)}’s ${formatRequest(request)}`
  const need = getQuorumSize({ members: getServerIds(at, context) }, config)
  const text = `too few replicas collected a quorum of ${need} for ${subject} in time, so the view changes without a result`
  return { kind: request.outcome === 'ok' ? 'delayed' : 'blocked', text, detail: describeObstacles(at, context) }
}

/** Explains a request that waits for a view change away from a Byzantine primary, for which no quorum is connected. */
function explainByzantinePrimary({ kind, fact, at }: ComparedResult, context: Context): Partial<Result> | undefined {
  const { run, config, names } = context
  if (kind !== 'blocked') return undefined

  const voters = getServerIds(at, context)
  const need = getQuorumSize({ members: voters }, config)
  const correct = getRunningServers(at, context).filter(({ byzantine }) => !byzantine)
  const lacksQuorum = correct.every(({ id }) =>
    describeMissingQuorum({ node: id, voters, need }, '', run.worldAt(at), context),
  )
  const suspects = correct.flatMap(({ context: replica }) =>
    isChangingView(replica) ? getPrimary(replica, replica.view - 1) : [],
  )
  const primary = run.serversAt(at).find(({ id, byzantine }) => byzantine && suspects.includes(id))
  if (!primary || !lacksQuorum) return undefined

  const text = `replacing the Byzantine primary, ${names(primary.id)}, needs VIEW-CHANGE from ${need} of ${voters.length} replicas, but ${describeObstacles(at, context)}`
  return { text, detail: fact }
}

/** Returns the replicas that have stopped, and a pair of running replicas that cannot communicate. */
function describeObstacles(at: Micros, context: Context): string {
  const servers = getRunningServers(at, context)
  const running = servers.map(({ id }) => id)
  const correct = servers.filter(({ byzantine }) => !byzantine)
  const separation = correct.map(({ id }) => describeUnreachable(id, running, at, context)).find(Boolean)
  return [describeStopped(getServerIds(at, context), at, context), separation].filter(Boolean).join(', and ')
}

/** Explains a disagreement by Byzantine replicas that are enough to fill the overlap of two quorums. */
function explainTraitors({ check, fact, at }: ComparedResult, { run, config, names }: Context): string | undefined {
  if (check !== 'agreement' || !Object.values(config.rules).every(Boolean)) return undefined

  const replicas = run.serversAt(at)
  const traitors = replicas.flatMap(({ id, byzantine }) => (byzantine ? id : []))
  const need = getQuorumSize({ members: replicas.map(({ id }) => id) }, config)
  if (traitors.length < 2 * need - replicas.length) return undefined
  return `${fact}: with ${names(...traitors)} Byzantine, two quorums need not share a correct replica`
}

/** Explains a tolerated cut between a replica and a client. */
function explainLostReply({ kind, fact, at, request }: ComparedResult, context: Context): string | undefined {
  const { action } = context
  if (kind !== 'tolerated' || action.do !== 'cut') return undefined

  const servers = getServerIds(at, context)
  const replies = `matching replies from only f + 1 = ${getFaultBound(servers.length) + 1} of ${servers.length} replicas`
  if (action.from === request?.client || action.to === request?.client)
    return `${fact}, because a client needs ${replies}`
  if (!request || servers.includes(action.to)) return undefined
  return `${fact}, because the cut stops only replies to ${context.names(action.to)}, who would need ${replies}`
}

/** Explains a request that succeeds with the votes of a replica that has lost its disk. */
function explainWipe({ kind, fact, at, request }: ComparedResult, context: Context): string | undefined {
  const { action, from, config, names } = context
  if (kind !== 'tolerated' || action.do !== 'wipe' || !request || request.calledAt < from) return undefined

  const need = getQuorumSize({ members: getServerIds(at, context) }, config)
  const reached = getReachableServers(action.node, at, context)
  if (reached.length !== need) return undefined
  return `${fact}, because ${names(action.node)}, which the quorum of ${need} needs, asks for its lost log with STATUS and votes again`
}

function describePbft(context: Context): LeaderAlgorithm<State> {
  const { config, run, from, names } = context
  const members = run.serversAt(from).map(({ id }) => id)
  const need = getQuorumSize({ members }, config)
  const quorum = `each phase needs a quorum of only ${need} of ${members.length} replicas`
  const matchingReplies = getFaultBound(members.length) + 1

  return {
    words: {
      leader: 'primary',
      epoch: 'view number',
      quorum: 'a quorum',
      signal: 'messages',
      election: 'for a view change',
    },
    timeoutNotes: ['suspects'],
    timeoutsNeeded: matchingReplies,
    unsafeSteps: {
      preparedOnly: 'skipped the commit phase, so a view change can drop a request that a replica has executed',
      usesSmallQuorum: 'used a quorum that need not share a correct replica with another one',
      acceptsFirstResult: 'accepted the first reply instead of f + 1 matching ones',
    },
    lost: {
      prePrepare: quorum,
      prepare: quorum,
      commit: quorum,
      checkpoint: quorum,
      viewChange: quorum,
      reply: `the client needs only f + 1 = ${matchingReplies} matching replies`,
      status: 'a replica sends STATUS again while it lacks messages',
    },
    duplicated: config.rules['count-votes-once'] ? 'each signed message counts only once' : undefined,

    isLeader: ({ id, context: replica }) => !isChangingView(replica) && getPrimary(replica, replica.view) === id,
    getEpoch: ({ context: { view } }) => view,
    getQuorum: ({ id }) => ({ node: id, voters: members, need, noun: 'replicas' }),

    describeElection: ({ id, context: { view } }) =>
      view === 0 ? undefined : `a quorum sent VIEW-CHANGE for view ${view}, whose primary is ${names(id)}`,

    describeCatchUp(_, at) {
      const [restart] = getNotesUntil(at, context, 'asksAfterRestart')
      return restart
        ? `${names(restart.node)} restarted with an empty log, and sent STATUS to get the messages that it lacks`
        : 'a replica that has missed messages asks the others for them with STATUS'
    },
  }
}
