import {
  msToMicros,
  plural,
  type Micros,
  type NodeId,
  type NodeState,
  type NoteEvent,
  type OperationRecord,
} from '#kit'
import {
  because,
  describeObstacle,
  describeStopped,
  describeTimeoutCause,
  explainLostRequest,
  explainOtherValue,
  explainToleratedMessage,
  findMissing,
  getArrivals,
  getEndOfWait,
  getField,
  getNewNotes,
  getNextActionTime,
  getNotesOfRequest,
  getNotesUntil,
  getRunningServers,
  ifResent,
  type Finding,
  type MessageReasons,
  type OwnFinding,
  type ResultRules,
  type Revision,
  type Statement,
  type UndeliveredMessage,
} from '#result-kit'
import { getMinIsr } from '../../ack/in-sync.ts'
import type { Config, NoteName } from '../../spec.ts'
import {
  explainUnreachedPrimary,
  findResponder,
  findWriteIndex,
  getPastNotes,
  getPrimaries,
  hasWrite,
  isOldRole,
  isReinstated,
  type Context,
} from '../observed-servers.ts'
import type { BrokerState } from './broker.ts'
import { hasMetadata, isBroker } from './failover.ts'

type Note = NoteEvent<NoteName>

type Broker = NodeState<BrokerState>

export const results: ResultRules<unknown, Config, NoteName> = {
  clocks(context) {
    if (getNewNotes(context, 'brokerFenced', 'isrLagging').length > 0) return undefined
    return 'the primary orders writes by their position in its log, and this clock makes no session expire'
  },

  find: (context) => [findOffline(context), findUnderMinimum(context), findDeclaredDead(context)],

  review(finding, context) {
    if (isOldRole(finding, 'brokerLeads', context)) return 'dismiss'
    if (isReinstated(finding, context)) return { kind: 'recovered' }
    return finding.kind === 'rejected' ? reviewEarlyRequest(finding, context) : undefined
  },

  explain(statement, context) {
    switch (statement.kind) {
      case 'lost-write':
        return explainLostWrite(statement, context)
      case 'split-brain':
        return explainSplitBrain(statement, context)
      case 'failover':
        return explainFailover(statement, context)
      case 'blocked':
      case 'outcome-unknown':
      case 'rejected':
        return (
          explainRejection(statement, context) ??
          explainUncommitted(statement, context) ??
          explainNoPrimary(statement, context) ??
          explainUnreachedPrimary(statement, context)
        )
      case 'different-result':
        return explainOtherValue(statement, context)
      case 'delayed':
        return explainShrink(statement, context)
      case 'tolerated':
        return (
          explainToleratedMessage(statement, context, getMessageReasons(context)) ??
          explainShrink(statement, context) ??
          explainAcknowledged(statement, context)
        )
      case 'recovered':
        return explainRecovered(statement, context)
      default:
        return undefined
    }
  },
}

// The state of the run

const getBrokersAt = (at: Micros, { run }: Context) => run.serversAt(at).filter(isBroker)
const getMetadataAt = (at: Micros, { run }: Context) => run.serversAt(at).find(hasMetadata)?.context.disk

const getPrimaryBrokers = (at: Micros, context: Context) => getPrimaries(at, context).filter(isBroker)

/** Returns the latest election of a broker. */
const findElection = ({ id }: Broker, at: Micros, context: Context) =>
  getPastNotes(at, context, 'isrElected', 'isrBypassed').findLast(({ values }) => values['primary'] === id)

const isReplication = ({ message }: UndeliveredMessage) => ['ship', 'heartbeat', 'shipAck'].includes(message.type)

/** Returns why a broker gets no help from the controller after `at`. */
function describeMissingController({ id, context: { controller } }: Broker, at: Micros, context: Context) {
  const stopped = describeStopped([controller], at, context)
  if (stopped) return stopped
  if (!getMetadataAt(at, context)) return `${context.names(controller)} has lost its metadata`

  const wait = { node: id, peers: [controller], since: at, until: getNextActionTime(at, context) - 1 }
  return describeObstacle({ ...wait, needs: ({ why }) => why === 'blocked' }, context)
}

function describeExpiryCause(expiry: Note, context: Context): string | undefined {
  const peer = String(expiry.values['broker'])
  const broker = getBrokersAt(expiry.at, context).find(({ id, up }) => id === peer && up === 'up')
  const registered = getMetadataAt(expiry.at, context)?.incarnations[peer]
  if (broker && broker.context.incarnation !== registered) return `${context.names(peer)}’s earlier process crashed`

  return describeTimeoutCause({ note: expiry, peer, types: ['brokerHeartbeat'] }, context)
}

// The controller's decisions

/** Finds a cluster that stays without a primary. */
function findOffline(context: Context): OwnFinding | undefined {
  const { run, from, config, names } = context
  const note = run.notes('isrOffline').at(-1)
  const at = note?.at ?? from
  const isOffline = (time: Micros) =>
    getRunningServers(time, context).find(hasMetadata)?.context.disk.primary === null &&
    getPrimaryBrokers(time, context).length === 0
  if (!isOffline(at) || !isOffline(run.to) || !config.rules['no-unclean-election']) return undefined

  const nodes = getMetadataAt(at, context)?.isr ?? []
  const describe = () =>
    `there is no primary, because ${names(...nodes)} was the last in-sync replica, and without unclean election no other server can take over`
  const others = getRunningServers(at, context)
    .filter(isBroker)
    .flatMap(({ id }) => (nodes.includes(id) ? [] : id))
  const labels = [
    { text: 'last in-sync replica', detail: 'no primary without it', isNotice: true },
    { nodes: others, text: 'cannot take over' },
  ]
  return { kind: 'blocked', at, subject: { type: 'leader' }, nodes, events: note && [note.id], describe, labels }
}

const isUnderMinimum = ({ context: { metadata, members } }: Broker, { config }: Context) =>
  metadata.isr.length < getMinIsr(config, members)

/** Finds an ISR that falls below its minimum and stays there. */
function findUnderMinimum(context: Context): OwnFinding | undefined {
  const { run, config, names } = context
  const [primary] = getPrimaryBrokers(run.to, context)
  const change = run.notes('isrChanged').at(-1)
  if (!primary || !change || !isUnderMinimum(primary, context)) return undefined

  const { metadata, members } = primary.context
  if (getMetadataAt(run.to, context)?.version !== metadata.version) return undefined

  const describe = () => ({
    text: `no new write can be committed, because the ISR has only ${names(...metadata.isr)}, and the minimum is ${getMinIsr(config, members)}`,
    remark: config.acks === '1' ? 'With acks=1, writes still get an OK, but no client can read them' : undefined,
  })
  const labels = [
    { text: 'cannot commit', detail: `ISR of ${metadata.isr.length}, needs ${getMinIsr(config, members)}` },
  ]
  return {
    kind: 'blocked',
    at: change.at,
    subject: { type: 'ISR' },
    nodes: [primary.id],
    events: [change.id],
    describe,
    labels,
  }
}

/** Returns true if the broker of an expired session is running, and is the primary or still replicates from it. */
function isFalseExpiry({ at, values }: Note, context: Context): boolean {
  const peers = [String(values['broker'])]
  const [primary] = getPrimaryBrokers(at, context)
  if (!primary || !getRunningServers(at, context).some(({ id }) => peers.includes(id))) return false

  const since = at - msToMicros(context.config.brokerSessionMs)
  return findMissing({ node: primary.id, peers, since, until: at, needs: isReplication }, context).length === 0
}

function findDeclaredDead(context: Context): OwnFinding | undefined {
  const { run, baseline, actionIsRepair, second, names } = context
  const isUsual = ({ at, values }: Note) =>
    baseline
      .notes('brokerFenced')
      .some((usual) => usual.values['broker'] === values['broker'] && usual.at <= at + second)
  const expiry = run
    .notes('brokerFenced')
    .find((note) => !actionIsRepair && !isUsual(note) && isFalseExpiry(note, context))
  if (!expiry) return undefined

  const { id, node, at, values } = expiry
  const peer = String(values['broker'])
  const describe = () => ({
    text: because(
      `${names(node)} ended the session of ${names(peer)}, which is running`,
      describeExpiryCause(expiry, context),
    ),
    remark: describeExpiryEffect(at, context),
  })
  return { kind: 'declared-dead', at, subject: { type: 'session', id: peer }, nodes: [peer], events: [id], describe }
}

function describeExpiryEffect(at: Micros, context: Context): string {
  const [primary] = getPrimaryBrokers(at, context)
  const [last] = getPrimaryBrokers(context.run.to, context)
  if (primary && last?.id === primary.id && last.context.metadata.version === primary.context.metadata.version)
    return `${context.names(primary.id)} has not learned of that, and still acts as the primary`

  return 'A server whose session expires leaves the ISR, unless it is the last member'
}

function explainFailover({ fact, at, nodes, what }: Statement, context: Context) {
  const primary = getPrimaryBrokers(at, context).find(({ id }) => nodes.includes(id))
  const election = primary && findElection(primary, at, context)
  if (!election) return undefined
  if (what.is === 'takeover' && election.note === 'isrBypassed')
    return `${fact}, in an unclean election: it was not in the ISR`

  const expiries = getPastNotes(election.at, context, 'brokerFenced')
  const expiry = expiries.findLast(({ values }) => what.is !== 'takeover' || values['broker'] === what.former)
  const cause = expiry && describeExpiryCause(expiry, context)
  if (what.is !== 'takeover') return because(fact, cause && `${cause}, so sessions keep expiring`)
  if (what.former === primary.id)
    return because(fact, cause && `${cause}, so ${context.names(primary.id)}’s session expired`)

  const choice = `the controller elected ${context.names(primary.id)} from the ISR`
  return because(fact, cause ? `${cause}, and ${choice}` : choice)
}

function explainSplitBrain({ fact, at, duration }: Statement, context: Context) {
  const { config, names } = context
  const [newer, older] = getPrimaryBrokers(at, context)
  const election = newer && findElection(newer, at, context)
  if (!election || !older || duration !== undefined) return undefined

  const old = names(older.id)
  if (config.acks === 'all' && older.context.metadata.isr.includes(newer.id)) {
    return {
      text: `${fact}, but ${old} cannot commit a new write without ${names(newer.id)}, which is in its ISR`,
      remark: 'Only the controller can shrink the ISR',
    }
  }

  const manner = election.note === 'isrBypassed' ? 'in an unclean election' : 'from the ISR'
  return because(fact, `${old} has not learned that the controller chose ${names(newer.id)} ${manner}`)
}

function explainLostWrite({ fact, request, at }: Statement, context: Context) {
  const { run, names } = context
  const rollback = run.notes('rolledBack').find((note) => note.at === at)
  const primary = getBrokersAt(at, context).find(({ id }) => id === rollback?.values['leader'])
  const election = primary && findElection(primary, at, context)
  if (!election || request?.returnedAt === undefined) return undefined

  const name = names(primary.id)
  if (election.note === 'isrBypassed')
    return because(fact, `${name} became primary in an unclean election without that part of the log`)
  if (getPastNotes(at, context, 'isrBypassed').some((note) => note.at >= request.calledAt)) return undefined

  const hadWrite = (time: Micros) =>
    getBrokersAt(time, context).some((broker) => broker.id === primary.id && hasWrite(broker, request.op.id))
  const restartedAt = primary.context.incarnation
  if (restartedAt > request.returnedAt && hadWrite(request.returnedAt) && !hadWrite(restartedAt))
    return because(fact, `${name} restarted without that part of its log, but was elected from the ISR`)

  if (hadWrite(request.returnedAt) || run.worldAt(request.calledAt).config['acks'] !== '1') return undefined
  return because(fact, `with acks=1 the primary did not wait for ${name}, which took over`)
}

// Requests

const findRejection = (finding: Finding, context: Context) =>
  getNotesOfRequest(finding, context, 'isrTooSmall', 'watermarkBehind').findLast(
    ({ at, values }) => at <= finding.at && values['client'] === finding.request?.client,
  )

/** Reports a recovery if a request after a repair was rejected only because the ISR had not grown yet. */
function reviewEarlyRequest(finding: Finding, context: Context): Revision | undefined {
  const { run, actionIsRepair, names, formatRequest } = context
  const { request, at } = finding
  const [primary] = getPrimaryBrokers(run.to, context)
  const change = run.notes('isrChanged').at(-1)
  if (!actionIsRepair || !request || !primary || !change || isUnderMinimum(primary, context)) return undefined
  if (findRejection(finding, context)?.note !== 'isrTooSmall') return undefined

  const describe = () => ({
    text: `the ISR has grown to ${names(...primary.context.metadata.isr)}, which is enough for writes`,
    remark: `${names(request.client)}’s ${formatRequest(request)} came too early and was rejected`,
  })
  return { kind: 'recovered', at: Math.max(at, change.at), subject: { type: 'ISR' }, events: [change.id], describe }
}

function explainRejection(statement: Statement, context: Context) {
  const rejection = findRejection(statement, context)
  if (!rejection) return undefined

  const name = context.names(rejection.node)
  return rejection.note === 'isrTooSmall'
    ? because(statement.fact, `${name}’s ISR was smaller than the minimum of ${rejection.values['min']}`)
    : because(statement.fact, `the new primary, ${name}, did not know which entries are committed`)
}

/** Returns the other members of `isr` that have not acknowledged a write to the primary. */
function getAwaited(isr: readonly NodeId[], primary: Broker, { op }: OperationRecord): readonly NodeId[] {
  const index = findWriteIndex(primary, op.id)
  return isr.filter((id) => (primary.context.backups[id]?.ackedLength ?? index) < index)
}

/** Explains a write that a primary has stored, and does not commit while its client waits. */
function explainUncommitted(statement: Statement, context: Context) {
  const { fact, request, at } = statement
  const { config, names } = context
  const isWaiting = ({ context: { unacked } }: Broker) => unacked.some(({ id }) => id === request?.op.id)
  const primary = getPrimaryBrokers(getEndOfWait(statement, context), context).find(isWaiting)
  if (!request || !primary) return undefined

  const { metadata, members } = primary.context
  const isTooSmall = isUnderMinimum(primary, context)
  const peers = getAwaited(isTooSmall ? members : metadata.isr, primary, request)
  const wait = { node: primary.id, peers, since: request.calledAt, until: at, needs: isReplication }
  const cause = describeObstacle(wait, context)
  if (!cause) return undefined

  const name = names(primary.id)
  const labels = [
    {
      nodes: [primary.id],
      text: 'cannot commit',
      detail: `lacks ${names(...peers)}`,
      until: getEndOfWait(statement, context),
    },
  ]
  const missing = findMissing(wait, context)
  if (isTooSmall)
    return {
      text: because(fact, `${name} needs at least ${getMinIsr(config, members)} in-sync replicas, and ${cause}`),
      labels,
      missing,
    }

  const obstacle = describeMissingController(primary, at, context)
  return {
    text: because(fact, `${name} must wait for its whole ISR, and ${cause}`),
    remark: obstacle && `Only the controller can shrink the ISR, and ${obstacle}`,
    labels,
    missing,
  }
}

function explainNoPrimary(statement: Statement, context: Context) {
  const { fact, at } = statement
  const hasPrimary = [at, context.run.to].some((time) => getPrimaryBrokers(time, context).length > 0)
  const hasTakeover = context.run.notes('brokerLeads').some((note) => note.at > at)
  if (hasPrimary || hasTakeover || statement.kind === 'outcome-unknown') return undefined

  const isr = getMetadataAt(at, context)?.isr ?? []
  const stopped = isr.length === 1 && context.config.rules['no-unclean-election'] && describeStopped(isr, at, context)
  if (stopped) return because(fact, `${stopped}, and ${context.names(...isr)} was the last in-sync replica`)

  const running = getRunningServers(at, context).filter(isBroker)
  const obstacles = running.map((broker) => describeMissingController(broker, at, context))
  if (obstacles.length === 0 || obstacles.includes(undefined)) return because(fact, 'no primary is running')

  const reason = `only the controller can elect a new primary, and ${obstacles[0]}`
  // A server that gets the request rejects it, so silence has another cause.
  const lost = statement.kind === 'blocked' && explainLostRequest(statement, context)
  return lost ? { ...lost, remark: reason } : because(fact, reason)
}

/** Returns the primary that has acknowledged a write, as it was when it sent the OK. */
function findAcknowledger({ request }: Statement, context: Context): Broker | undefined {
  const primary = request?.op.op === 'write' ? findResponder(request, context) : undefined
  return primary && isBroker(primary) ? primary : undefined
}

/** Explains a write that waited until a backup had left the ISR. */
function explainShrink(statement: Statement, context: Context) {
  const { fact, request } = statement
  const { config, names } = context
  const primary = findAcknowledger(statement, context)
  if (!request || !primary || config.acks !== 'all') return undefined

  const arrival = getArrivals(primary.id, { since: request.calledAt, until: statement.at }, context).find(
    ({ message }) => getField(message, 'id') === request.op.id,
  )
  const earlier = arrival && getPrimaryBrokers(arrival.at, context).find(({ id }) => id === primary.id)
  const removed = getAwaited(earlier?.context.metadata.isr ?? [], primary, request)
  if (removed.length === 0) return undefined

  return {
    text: because(fact, `${names(primary.id)} waited until ${names(...removed)} had left the ISR`),
    remark: `With acks=all, the write then needed only ${names(...primary.context.metadata.isr)}`,
  }
}

function getMessageReasons(context: Context): MessageReasons<NoteName> {
  const keepsSessions = getNewNotes(context, 'brokerFenced').length === 0
  return {
    lost: {
      ship: ifResent('the primary resends the entries that a backup lacks'),
      shipAck: ifResent('the backup acknowledges its whole log again in its next reply'),
      heartbeat: () => 'a backup never starts an election: only the controller replaces a primary',
      brokerHeartbeat: keepsSessions ? ifResent('the next one arrives before the session expires') : undefined,
      alterIsr: ifResent('the primary repeats its request until it gets new metadata'),
      isrUpdate: ifResent('the controller sends its latest metadata again'),
    },
    duplicated: ({ message }) => DUPLICATES[message.type],
  }
}

const DUPLICATES: Readonly<Record<string, string>> = {
  ship: 'log entries have fixed positions, so the copy adds nothing',
  shipAck: 'an ack names a position in the log, so the copy adds nothing',
  isrUpdate: 'metadata has a version, so the copy is ignored',
}

function explainAcknowledged(statement: Statement, context: Context) {
  const { config, names } = context
  const primary = findAcknowledger(statement, context)
  if (!primary || statement.what.is !== 'success' || context.delayed) return undefined

  const name = names(primary.id)
  const obstacle = describeMissingController(primary, statement.at, context)
  const awaited =
    config.acks === '1' ? 'no backup with acks=1' : `only its ISR of ${names(...primary.context.metadata.isr)}`
  return {
    text: because(statement.fact, `the primary, ${name}, needed ${awaited}`),
    remark: obstacle && `${name} cannot change the ISR, because ${obstacle}`,
  }
}

function explainRecovered({ fact, at, what, nodes }: Statement, context: Context) {
  const { from, names } = context
  if (what.is === 'stepDown') return undefined
  if (what.is === 'takeover')
    return `${names(...nodes)} has a new session, and the controller elects it as primary again`

  const election = getNotesUntil(at, context, 'isrElected').at(-1)
  if (election)
    return `${fact}, now that the controller has elected ${names(String(election.values['primary']))} from the ISR`

  const before = getMetadataAt(from - 1, context)?.isr
  const added = getMetadataAt(at, context)?.isr.filter((id) => before?.includes(id) === false) ?? []
  if (added.length === 0) return undefined
  return `${fact}, and ${names(...added)} ${plural(added.length, 'has', 'have')} rejoined the ISR`
}
