import {
  describeStopped,
  describeTimeoutCause,
  describeUnreachable,
  explainCutOffClient,
  explainDelay,
  explainIdle,
  explainOtherValue,
  explainToleratedMessage,
  findNoteBeforeResult,
  getNewNotes,
  getNotesUntil,
  isClockFault,
  plural,
  type ComparedResult,
  type Micros,
  type NodeState,
  type Result,
  type ResultRules,
} from '#kit'
import { getMinIsr } from '../../ack/in-sync.ts'
import type { Config } from '../../spec.ts'
import { findWriteIndex, getPrimaries, hasWrite, type Context } from '../observed-servers.ts'
import type { BrokerState } from './broker.ts'
import { hasMetadata, isBroker } from './failover.ts'

type Broker = NodeState<BrokerState>

export const results: ResultRules<unknown, Config> = {
  clocks: () => 'the primary orders writes by their position in its log. Clocks only time heartbeats, sessions and lag',

  find: (context) => [...findOffline(context), ...findUnderMinimum(context), ...findDeclaredDead(context)],

  explain(result, context) {
    switch (result.kind) {
      case 'lost-write':
        return explainLostWrite(result, context)
      case 'split-brain':
        return explainSplitBrain(result, context)
      case 'failover':
        return explainFailover(result, context)
      case 'blocked':
      case 'outcome-unknown':
        return explainCutOffClient(result, context) ?? explainUnavailable(result, context)
      case 'rejected':
        return explainEarlyRequest(result, context) ?? explainUnavailable(result, context)
      case 'different-result':
        return explainOtherValue(result, context)
      case 'delayed':
        return explainShrink(result, context) ?? explainDelay(result, context)
      case 'tolerated':
        return isClockFault(context) ? undefined : (explainShrink(result, context) ?? explainTolerated(result, context))
      case 'recovered':
        return explainRecovered(result, context)
      case 'unchanged':
        return explainIdle(result, getMessageReasons(context), 'a write needs only the primary and its ISR', context)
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
const findElection = ({ id }: Broker, at: Micros, { history }: Context) =>
  history.notes('isrElected', 'isrBypassed').findLast((note) => note.at <= at && note.values['primary'] === id)

/** Returns why a broker gets no help from the controller. */
function describeMissingController({ id, context: { controller } }: Broker, at: Micros, context: Context) {
  const wipe = getMetadataAt(at, context) ? undefined : `${context.names(controller)} has lost its metadata`
  return describeUnreachable(id, [controller], at, context) ?? wipe
}

// The controller's decisions

/** Finds a cluster that stays without a primary. */
function findOffline(context: Context): readonly Result[] {
  const { run, from, names } = context
  const at = run.notes('isrOffline').at(-1)?.at ?? from
  const isOffline = (time: Micros) =>
    getMetadataAt(time, context)?.primary === null && getPrimaryBrokers(time, context).length === 0
  if (!isOffline(at) || !isOffline(run.to) || !context.config.rules['no-unclean-election']) return []

  const nodes = getMetadataAt(at, context)?.isr ?? []
  const text = `there is no primary. ${names(...nodes)} was the last in-sync replica, and without unclean election no other server can take over`
  return [{ kind: 'blocked', at, text, nodes }]
}

function describeSmallIsr({ context: { metadata, members } }: Broker, { config, names }: Context) {
  const min = getMinIsr(config, members)
  if (metadata.isr.length >= min) return undefined
  return `the ISR has only ${names(...metadata.isr)}, and the minimum is ${min}`
}

/** Finds an ISR that falls below its minimum and stays there. */
function findUnderMinimum(context: Context): readonly Result[] {
  const { run, config } = context
  const [primary] = getPrimaryBrokers(run.to, context)
  const reason = primary && describeSmallIsr(primary, context)
  const change = run.notes('isrChanged').at(-1)
  if (!primary || !reason || !change || getMetadataAt(run.to, context)?.version !== primary.context.metadata.version)
    return []

  const detail =
    config.acks === 'all'
      ? 'New writes are rejected. A write that is stored but not committed gets no OK'
      : 'With acks=1, writes still get an OK, but no client can read them'
  return [
    {
      kind: 'blocked',
      at: change.at,
      text: `no new write can be committed, because ${reason}`,
      detail,
      nodes: [primary.id],
    },
  ]
}

/** Finds a running broker whose session expires, although it is the primary or can still replicate from it. */
function findDeclaredDead(context: Context): readonly Result[] {
  const { run, isRepair, names } = context
  if (isRepair) return []

  for (const { node, at, values } of getNewNotes(context, 'brokerFenced')) {
    const peer = String(values['broker'])
    const [primary] = getPrimaryBrokers(at, context)
    if (!primary || describeUnreachable(primary.id, [peer], at, context)) continue

    // A restart ends only the session of the process before it.
    const session = getMetadataAt(at, context)?.incarnations[peer] ?? 0
    const isNewSession = session >= Math.max(1, context.from)
    const cause = isNewSession
      ? undefined
      : describeTimeoutCause({ watcher: node, peer, signal: 'heartbeats' }, at, context)
    const text = `${names(node)} declared ${names(peer)} dead, because ${cause ?? 'its session expired'}`
    const [last] = getPrimaryBrokers(run.to, context)
    const isUnaware = last?.id === primary.id && last.context.metadata.version === primary.context.metadata.version
    const detail = isUnaware
      ? `${names(primary.id)} has not learned of that, and still acts as the primary`
      : 'A server whose session expires leaves the ISR, unless it is the last member'
    return [{ kind: 'declared-dead', at, text, detail, nodes: [peer] }]
  }
  return []
}

function explainFailover({ fact, at, nodes }: ComparedResult, context: Context): Partial<Result> | null | undefined {
  const { run, names, formatRequest } = context
  const primary = getPrimaryBrokers(at, context).find(({ id }) => nodes.includes(id))
  const election = primary && findElection(primary, at, context)
  // A replaced primary that resumes after a pause has not taken over.
  if (!getNotesUntil(at, context, 'brokerLeads').some(({ node }) => nodes.includes(node))) return null
  if (!election) return undefined

  // If the successor is deposed too, the expiring sessions are the result.
  const isDeposed = run.notes('brokerResigns', 'gaveWay').some((note) => note.node === primary.id && note.at >= at)
  if (isDeposed && findDeclaredDead(context).length > 0) return null

  if (election.note === 'isrBypassed') {
    const missing = run
      .worldAt(at)
      .operations.findLast(({ op, outcome }) => op.op === 'write' && outcome === 'ok' && !hasWrite(primary, op.id))
    const lack = missing ? `, and lacks ${names(missing.client)}’s ${formatRequest(missing)}, which got an OK` : ''
    return {
      text: `${fact}, in an unclean election. It was not in the ISR${lack}`,
      detail: `Every server that follows ${names(primary.id)} discards the writes that ${names(primary.id)} lacks`,
    }
  }

  // After several elections, no single expired session is the cause.
  const isFirst = run.notes('isrElected', 'isrBypassed')[0]?.id === election.id
  const expiry = run
    .notes('brokerFenced')
    .findLast(({ id, at: time }) => isFirst && time === election.at && id < election.id)
  const peer = String(expiry?.values['broker'])
  const cause = expiry && describeTimeoutCause({ watcher: expiry.node, peer, signal: 'heartbeats' }, expiry.at, context)
  return {
    text: `${fact}${cause ? `, because ${cause}` : ''}. The controller elected ${names(primary.id)} from the ISR`,
  }
}

function explainSplitBrain({ fact, at }: ComparedResult, context: Context): string | undefined {
  const { config, names } = context
  const [newer, older] = getPrimaryBrokers(at, context)
  if (!newer || !older) return fact

  const old = names(older.id)
  const { isr } = older.context.metadata
  if (config.acks === 'all' && isr.includes(newer.id)) {
    return `${fact}, but ${old} cannot commit a new write: it must wait for ${names(newer.id)}, and only the controller can shrink the ISR`
  }

  const isUnclean = findElection(newer, at, context)?.note === 'isrBypassed'
  return `${fact}. The controller chose ${names(newer.id)} ${isUnclean ? 'in an unclean election' : 'from the ISR'}, but ${old} has not learned of that`
}

function explainLostWrite({ fact, request, at }: ComparedResult, context: Context): string | undefined {
  const { history, run, names } = context
  const [primary] = getPrimaryBrokers(at, context)
  const election = primary && findElection(primary, at, context)
  const isRolledBack = getNotesUntil(at, context, 'rolledBack').length > 0
  if (!election || request?.returnedAt === undefined || !isRolledBack) return undefined

  const name = names(primary.id)
  const holders = getBrokersAt(request.returnedAt, context).filter((broker) => hasWrite(broker, request.op.id))
  if (holders.some(({ id }) => id === primary.id)) {
    const isClean = election.note === 'isrElected' && history.notes('isrBypassed').length === 0
    const hasRestarted = primary.context.incarnation > request.returnedAt
    if (!isClean || !hasRestarted) return undefined
    return `${fact}. ${name} restarted without that part of its log, but was elected from the ISR, so the backups rolled back`
  }

  if (election.note === 'isrBypassed') {
    return `${fact}. ${name} was not in the ISR, and became primary in an unclean election without that part of the log`
  }
  if (run.worldAt(request.calledAt).config['acks'] !== '1') return undefined
  return `${fact}. With acks=1, the primary did not wait for the ISR, and ${name} took over without that part of the log`
}

// Requests

/** Reports a recovery if a request after a repair was rejected only because the ISR had not grown yet. */
function explainEarlyRequest(result: ComparedResult, context: Context): Partial<Result> | undefined {
  const { run, isRepair, names, formatRequest } = context
  const { request, at } = result
  const [primary] = getPrimaryBrokers(run.to, context)
  const change = run.notes('isrChanged').at(-1)
  if (!isRepair || !request || !primary || !change || describeSmallIsr(primary, context)) return undefined
  if (!findNoteBeforeResult(result, context, 'isrTooSmall')) return undefined

  return {
    kind: 'recovered',
    at: Math.max(at, change.at),
    text: `the ISR has grown to ${names(...primary.context.metadata.isr)}, which is enough for writes`,
    detail: `${names(request.client)}’s ${formatRequest(request)} came too early and was rejected`,
  }
}

function explainUnavailable(result: ComparedResult, context: Context): string | undefined {
  const { fact, request, at } = result
  const { names } = context
  if (!request) return undefined

  const rejection = findNoteBeforeResult(result, context, 'isrTooSmall', 'watermarkBehind')
  if (rejection?.values['client'] === request.client) {
    return rejection.note === 'isrTooSmall'
      ? `${fact}, because ${names(rejection.node)}’s ISR was smaller than the minimum of ${rejection.values['min']}`
      : `${fact}, because the new primary, ${names(rejection.node)}, did not know which entries are committed`
  }

  const primaries = getPrimaryBrokers(at, context)
  const writer = primaries.find(({ context: { unacked } }) => unacked.some(({ id }) => id === request.op.id))
  const [primary] = primaries
  if (writer) return explainUncommitted(result, writer, findWriteIndex(writer, request.op.id), context)
  if (!primary) return explainNoPrimary(result, context)

  const obstacle = describeUnreachable(request.client, [primary.id], at, context)
  return obstacle && `${fact}, because ${names(primary.id)} was the primary, and ${obstacle}`
}

function explainUncommitted({ fact, at }: ComparedResult, primary: Broker, index: number, context: Context) {
  const { run, names } = context
  const { metadata, backups, members } = primary.context
  const min = getMinIsr(context.config, members)
  if (metadata.isr.length < min)
    return `${fact}, because the ISR fell below the minimum of ${min} before the write was committed`

  const awaited = metadata.isr.filter((id) => (backups[id]?.ackedLength ?? index) < index)
  const unreachable = members.filter(
    (id) => id !== primary.id && describeUnreachable(primary.id, [id], run.to, context),
  )
  if (!awaited.some((id) => unreachable.includes(id))) return undefined

  if (members.length - unreachable.length < min) {
    // It can take several kinds of obstacle to leave too few replicas.
    const servers = run.serversAt(run.to).filter(({ id }) => unreachable.includes(id))
    const obstacles = ['down', 'paused', 'up'].flatMap((status) => {
      const ids = servers.flatMap(({ id, up }) => (up === status ? id : []))
      return describeUnreachable(primary.id, ids, run.to, context) ?? []
    })
    return `${fact}, because ${names(primary.id)} needs at least ${min} in-sync replicas, and ${obstacles.join(', and ')}`
  }

  const missing = describeMissingController(primary, at, context)
  const silent = names(...awaited.filter((id) => unreachable.includes(id)))
  return (
    missing &&
    `${fact}, because ${names(primary.id)} must wait for ${silent}. Only the controller can shrink the ISR, and ${missing}`
  )
}

function explainNoPrimary({ fact, at }: ComparedResult, context: Context): string | undefined {
  const { run, names } = context
  if (getPrimaryBrokers(run.to, context).length > 0) return undefined

  const isr = getMetadataAt(at, context)?.isr ?? []
  const stopped = isr.length === 1 && describeStopped(isr, at, context)
  if (stopped) return `${fact}, because ${stopped}, and ${names(...isr)} was the last in-sync replica`

  const running = getBrokersAt(at, context).filter(({ up }) => up === 'up')
  const obstacles = running.map((broker) => describeMissingController(broker, at, context))
  if (obstacles.length === 0 || obstacles.includes(undefined)) return `${fact}, because no primary is running`
  return `${fact}, because no primary is running. Only the controller can elect one, and ${obstacles[0]}`
}

/** Explains a write that waited until a backup had left the ISR. */
function explainShrink({ fact, request, at }: ComparedResult, context: Context): Partial<Result> | undefined {
  const { config, names } = context
  const [primary] = getPrimaryBrokers(at, context)
  const [earlier] = request ? getPrimaryBrokers(request.calledAt, context) : []
  if (!request || !primary || primary.id !== earlier?.id || config.acks !== 'all') return undefined

  const { metadata, backups } = primary.context
  const index = findWriteIndex(primary, request.op.id)
  const removed = earlier.context.metadata.isr.filter(
    (id) => !metadata.isr.includes(id) && (backups[id]?.ackedLength ?? index) < index,
  )
  if (removed.length === 0) return undefined

  return {
    text: `${fact}, because ${names(primary.id)} waited until ${names(...removed)} had left the ISR`,
    detail: `With acks=all, the write then needed only ${names(...metadata.isr)}`,
  }
}

const getMessageReasons = ({ run }: Context) => ({
  lost: {
    ship: 'the next heartbeat shows the primary which entries the backup lacks, and it resends them',
    shipAck: 'the backup acknowledges its whole log again in its next reply',
    heartbeat: 'a backup never starts an election. Only the controller replaces a primary',
    brokerHeartbeat: run.notes('brokerFenced').length === 0 ? 'no session expires because of it' : undefined,
    alterIsr: 'the primary repeats its request until it gets new metadata',
    isrUpdate: 'the controller resends the metadata when a heartbeat shows an old version',
  },
  duplicated: 'log entries have fixed positions and metadata has a version, so a copy changes nothing',
})

function explainTolerated(result: ComparedResult, context: Context) {
  const { fact, request, at } = result
  const { config, names } = context

  const aboutMessage = explainToleratedMessage(result, context, getMessageReasons(context))
  const [primary, rival] = getPrimaryBrokers(at, context)
  if (aboutMessage || !primary || rival || request?.op.op !== 'write') return aboutMessage

  const missing = describeMissingController(primary, at, context)
  const detail = missing ? `${names(primary.id)} cannot change the ISR, because ${missing}` : ''
  const awaited =
    config.acks === '1' ? 'no backup with acks=1' : `only its ISR: ${names(...primary.context.metadata.isr)}`
  return { text: `${fact}, because the primary, ${names(primary.id)}, needed ${awaited}`, detail }
}

function explainRecovered({ fact, at }: ComparedResult, context: Context): string | undefined {
  const { from, names } = context
  const election = getNotesUntil(at, context, 'isrElected').at(-1)
  if (election) return `${fact}. The controller elected ${names(String(election.values['primary']))} from the ISR`

  const before = getMetadataAt(from - 1, context)?.isr
  const added = getMetadataAt(at, context)?.isr.filter((id) => before?.includes(id) === false) ?? []
  if (added.length === 0) return undefined
  return `${fact}. ${names(...added)} ${plural(added.length, 'has', 'have')} caught up and rejoined the ISR`
}
