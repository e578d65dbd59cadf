import type { Micros, NodeId } from '#kit'
import {
  because,
  definePremises,
  describeLossCause,
  describeNoteTiming,
  explainToleratedMessage,
  explainWithLeader,
  findResponse,
  getDropped,
  getField,
  getNextActionTime,
  getNotesUntil,
  getRepliers,
  getRunningLeaders,
  getRunningServers,
  getServerIds,
  ifDecided,
  ifResent,
  isRepeated,
  reviewWithLeader,
  withGuarantee,
  type Finding,
  type LeaderAlgorithm,
  type OwnFinding,
  type Quorum,
  type ResultContext,
  type ResultRules,
  type Revision,
  type Statement,
  type UndeliveredMessage,
  type Wording,
} from '#result-kit'
import { isChangingView, type State } from '../replica.ts'
import { getPrimary, getQuorumSize, type Config, type NoteName, type Request } from '../spec.ts'

type Context = ResultContext<State, Config, NoteName>

export const results: ResultRules<State, Config, NoteName> = {
  premises: definePremises({
    startsView: { 'suspects|abandonsViewChange': ['view'] },
    suspects: { 'relays|assigns|acceptsPrePrepare': ['node', 'request'] },
  }),
  question: () => 'Can a quorum of replicas agree on the order of requests?',

  clocks: ({ config }) =>
    withGuarantee(
      'PBFT uses clocks only for timeouts, so a wrong clock speed can make a replica suspect the primary',
      'but cannot reorder requests',
      config.rules,
    ),

  find: (context) => [findStuckViewChange(context)],

  review: (finding, context) =>
    reviewFutileViewChange(finding, context) ?? reviewWithLeader(finding, context, describePbft(context)),

  explain(statement, context) {
    const wording =
      explainTraitors(statement, context) ??
      explainLoneSuspicion(statement, context) ??
      explainSuccess(statement, context) ??
      explainWithLeader(statement, context, describePbft(context))

    const sentence = typeof wording === 'string' ? { text: wording } : wording
    return sentence && isAboutStatus(statement, context) ? { ...sentence, remark: STATUS_REMARK } : sentence
  },
}

const ATTEMPT_NOTES: readonly NoteName[] = ['suspects', 'abandonsViewChange']

const STATUS_REMARK = 'STATUS is not in the 1999 paper, which leaves retransmission out'

const isAboutStatus = ({ kind }: Statement, context: Context): boolean =>
  kind === 'tolerated' && (context.delayed ?? getDropped(context))?.message.type === 'status'

const SMALL_QUORUMS = 'quorums are so small that two of them need not share a correct replica'

function getQuorum(node: NodeId, reply: string, context: Context): Quorum {
  const voters = getServerIds(context.from, context)
  const need = getQuorumSize({ members: voters }, context.config)
  return { node, voters, need, noun: 'replicas', isReply: ({ message }) => message.type === reply }
}

/** A new primary is no recovery if a request that is waiting for it times out in several views. */
function reviewFutileViewChange({ kind, at }: Finding, context: Context): Revision | undefined {
  const { run, names, formatRequest } = context
  if (kind !== 'failover') return undefined

  const until = getNextActionTime(at, context)
  const request = run.worldAt(run.to).operations.find(({ op, calledAt, returnedAt = run.to }) => {
    if (calledAt > at || returnedAt <= at) return false

    const getNotes = (name: NoteName) => getNotesUntil(Math.min(until, returnedAt), context, name)
    const suspicions = getNotes('suspects').filter(({ values }) => values['request'] === String(op.value))
    const suspectedViews = new Set(suspicions.map(({ values }) => values['view']))
    const newViews = getNotes('startsView').filter((start) => start.at >= calledAt)
    return suspectedViews.size > 1 && newViews.length > 1
  })
  if (!request) return undefined

  const describe = () =>
    `replicas time out before they execute ${names(request.client)}’s ${formatRequest(request)}, and one view change is not enough`
  const labels = [
    { nodes: [request.client], text: 'request waits', detail: 'the view keeps changing', until: request.returnedAt },
  ]
  return {
    kind: request.outcome === 'ok' ? 'delayed' : 'blocked',
    subject: { type: 'request', id: request.op.id },
    describe,
    labels,
  }
}

/** Finds a view change that too few replicas join, while no correct primary is running. */
function findStuckViewChange(context: Context): OwnFinding | undefined {
  const { run, history, from, names } = context
  const primaries = getRunningLeaders(run.to, context, describePbft(context))
  const replica = getRunningServers(run.to, context).find(
    (server) => !server.byzantine && isChangingView(server.context),
  )
  const attempt = history.notes(...ATTEMPT_NOTES, 'joins').findLast(({ node }) => node === replica?.id)
  if (!replica || !attempt || primaries.some(({ byzantine }) => !byzantine)) return undefined
  if (run.notes('startsView', 'acceptsResult').some(({ at }) => at >= attempt.at)) return undefined

  const { view } = replica.context
  const quorum = getQuorum(replica.id, 'viewChange', context)
  const isReply: Quorum['isReply'] = (arrival) => quorum.isReply(arrival) && getField(arrival.message, 'view') === view
  const count = getRepliers({ ...quorum, isReply }, { since: 0, until: run.to }, context).length + 1
  const hasWaited =
    run.notes('asksForMissing').filter(({ node, at }) => node === replica.id && at > attempt.at).length > 1
  if (count >= quorum.need || !hasWaited) return undefined

  const describe = () =>
    `starting view ${view} needs VIEW-CHANGE from ${quorum.need} of ${quorum.voters.length} replicas, but ${names(replica.id)} collects only ${count}`
  const labels = [
    { text: 'waits for VIEW-CHANGE', detail: `only ${count} of ${quorum.voters.length}, needs ${quorum.need}` },
  ]
  return {
    kind: 'blocked',
    at: Math.max(from, attempt.at),
    subject: { type: 'view', id: String(view) },
    nodes: [replica.id],
    events: [attempt.id],
    describe,
    labels,
  }
}

/** Explains a primary that leaves its view on its own timeout, while no other replica does. */
function explainLoneSuspicion({ what, at, nodes }: Statement, context: Context): Wording | undefined {
  const suspicions = getNotesUntil(getNextActionTime(at, context), context, 'suspects', 'joins')
  const [own] = suspicions
  if (what.is !== 'stepDown' || own?.note !== 'suspects' || own.at !== at) return undefined
  if (suspicions.some(({ node }) => !nodes.includes(node))) return undefined

  const fact = `the primary, ${context.names(own.node)}, times out and asks for a view change`
  return {
    text: `${because(fact, describeNoteTiming(own, [], context))}, but no replica follows it`,
    remark: 'In the paper, only the backups run this timer',
  }
}

/** Explains a disagreement by Byzantine replicas that are enough to fill the overlap of two quorums. */
function explainTraitors({ check, fact, at }: Statement, { run, config, names }: Context): Wording | undefined {
  if (check !== 'agreement' || !Object.values(config.rules).every(Boolean)) return undefined

  const replicas = run.serversAt(at)
  const traitors = replicas.flatMap(({ id, byzantine }) => (byzantine ? id : []))
  const need = getQuorumSize({ members: replicas.map(({ id }) => id) }, config)
  if (traitors.length < 2 * need - replicas.length) return undefined
  return {
    text: `correct replicas disagree, because with ${names(...traitors)} Byzantine, two quorums need not share a correct replica`,
    remark: fact,
  }
}

/** Explains a result by the replies that the client has needed, or by the quorum of the last replica that has replied. */
function explainSuccess(statement: Statement, context: Context): Wording | undefined {
  const { kind, fact, at, request, undelivered } = statement
  const { names } = context
  const response = findResponse(request, context)
  if (!request || !response) return undefined

  // After a restart, it is more instructive how the replica catches up.
  const isHarmless =
    kind === 'tolerated' || (kind === 'recovered' && context.run.notes('asksAfterRestart').length === 0)
  if (!isHarmless) return undefined

  const aboutMessage = explainToleratedMessage(statement, context, describePbft(context))
  if (aboutMessage) return aboutMessage

  const losesOnlyReplies = undelivered.length > 0 && undelivered.every(({ to }) => to === request.client)
  const replies = losesOnlyReplies && describeEnoughReplies(request.client, at, context)
  if (replies) return because(fact, replies)

  const quorum = getQuorum(response.from, 'commit', context)
  const isReply: Quorum['isReply'] = (arrival) => quorum.isReply(arrival) && carries(arrival.message, request)
  const period = { since: request.calledAt, until: response.sentAt }
  const senders = [response.from, ...getRepliers({ ...quorum, isReply }, period, context)]
  if (senders.length < quorum.need) return undefined
  return because(
    fact,
    `${names(...senders)} sent COMMIT, and ${senders.length} of ${quorum.voters.length} replicas are a quorum`,
  )
}

const carries: NonNullable<LeaderAlgorithm<State, NoteName>['carries']> = (message, { client, op }) => {
  const request = getField(message, 'request') as Request | undefined
  return request?.client === client && (op.value === undefined || request.operation === String(op.value))
}

function describeEnoughReplies(client: NodeId, at: Micros, context: Context): string | undefined {
  const result = getNotesUntil(at, context, 'acceptsResult').find(({ node }) => node === client)
  return result && `the client needs only f + 1 = ${result.values['needed']} matching replies`
}

function describePbft(context: Context): LeaderAlgorithm<State, NoteName> {
  const { config, from, names } = context
  const members = getServerIds(from, context)
  const quorum = `a quorum of ${getQuorumSize({ members }, config)} of ${members.length} replicas`
  const ifCommitted = ifDecided('committed', 'seq', `${quorum} commits the request without it`)
  const findNote = (nodes: readonly NodeId[], at: Micros, note: NoteName) =>
    getNotesUntil(at, context, note).findLast(({ node }) => nodes.includes(node))

  return {
    words: {
      leader: 'primary',
      quorum: 'a quorum',
      election: 'a view change',
      goal: 'for a view change',
    },
    signals: ['prePrepare', 'newView', 'commit'],
    lacksHeartbeats: true,
    attemptNotes: ATTEMPT_NOTES,
    epochKey: 'view',
    unsafeSteps: {
      preparedOnly: 'skipped the commit phase',
      acceptsFirstResult: 'accepted the first reply instead of f + 1 matching ones',
    },
    unsafeRules: { 'large-quorums': SMALL_QUORUMS, 'quorums-grow-with-n': SMALL_QUORUMS },
    lost: {
      prePrepare: ifCommitted,
      prepare: ifCommitted,
      commit: ifCommitted,
      checkpoint: ifDecided('stabilizes', 'seq', `${quorum} makes the checkpoint stable without it`),
      viewChange: ifDecided('entersView', 'view', `${quorum} changes the view without it`),
      reply: (lost, at) =>
        isRepeated(lost, 'timestamp', at, context) ? undefined : describeEnoughReplies(lost.to, at, context),
      status: ifResent('the replica sends STATUS again'),
    },
    duplicated: ({ message }) =>
      config.rules['count-votes-once'] && 'replica' in message ? 'each signed message counts only once' : undefined,

    isLeader: ({ id, context: replica }) => !isChangingView(replica) && getPrimary(replica, replica.view) === id,
    getEpoch: ({ context: { view } }) => view,
    getElectionQuorum: ({ id }) => getQuorum(id, 'viewChange', context),
    getCommitQuorum: ({ id }) => getQuorum(id, 'prepare', context),
    carries,

    describeElection(id, at) {
      const start = findNote([id], at, 'startsView')
      return start && `A quorum sent VIEW-CHANGE for view ${start.values['view']}, whose primary is ${names(id)}`
    },

    // A backup's timer waits for a request, and not for heartbeats.
    describeSuspicion({ at, values }, primary) {
      const isOfRequest = ({ message }: UndeliveredMessage) =>
        (getField(message, 'request') as Request | undefined)?.operation === values['request']
      const lost = context.history.undelivered.filter(
        (loss) => loss.at <= at && loss.message.type === 'request' && isOfRequest(loss),
      )
      const stopped = lost.findLast(
        (loss) => loss.to === primary && (loss.why === 'refused' || members.includes(loss.from)),
      )
      return stopped && describeLossCause(stopped, context)
    },

    catchUpRemark: STATUS_REMARK,
    describeCatchUp(nodes, at) {
      const restart = findNote(nodes, at, 'asksAfterRestart')
      return (
        restart &&
        `${names(restart.node)} restarted with an empty log and sent STATUS to get the messages that it lacks`
      )
    },
  }
}
