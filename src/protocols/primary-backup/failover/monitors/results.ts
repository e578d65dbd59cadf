import { countWithNoun, msToMicros, plural, type Micros, type NodeId, type NoteEvent, type TraceEventOf } from '#kit'
import {
  because,
  describeMissingQuorum,
  describeTimeoutCause,
  explainOtherValue,
  explainToleratedMessage,
  getEndOfWait,
  getNewNotes,
  getNextActionTime,
  getNotesOfRequest,
  getNotesUntil,
  getRunningServers,
  ifResent,
  type MessageReasons,
  type OwnFinding,
  type ResultRules,
  type Statement,
} from '#result-kit'
import type { Config, NoteName } from '../../spec.ts'
import {
  explainUnreachedPrimary,
  getPastNotes,
  getPrimaries,
  hasWrite,
  isOldRole,
  type Context,
} from '../observed-servers.ts'
import { getVotesNeeded } from './cluster.ts'
import { isDataServer, isMonitor } from './failover.ts'
import { PERIODS } from './monitor.ts'

type Note = NoteEvent<NoteName>

export const results: ResultRules<unknown, Config, NoteName> = {
  clocks(context) {
    if (getNewNotes(context, 'monitorSuspects').length > 0) return undefined
    return 'a primary orders writes by their offset, and this clock makes no monitor suspect it'
  },

  find: (context) => [...findSplitBrainAfterHeal(context), findLoneSuspicion(context)],

  review: (finding, context) => (isOldRole(finding, 'monitorPromoted', context) ? 'dismiss' : undefined),

  explain(statement, context) {
    switch (statement.kind) {
      case 'lost-write':
        return explainResync(statement, context) ?? explainLastCopy(statement, context)
      case 'split-brain':
        return explainSplitBrain(statement, context)
      case 'failover':
        return explainFailover(statement, context)
      case 'blocked':
      case 'rejected':
        return (
          explainMinReplicas(statement, context) ??
          explainNoPrimary(statement, context) ??
          explainUnreachedPrimary(statement, context)
        )
      case 'different-result':
        return explainOtherValue(statement, context)
      case 'tolerated':
        return explainToleratedMessage(statement, context, MESSAGE_REASONS) ?? explainServed(statement, context)
      case 'recovered':
        return explainRecovered(statement, context)
      default:
        return undefined
    }
  },
}

// Lost writes

/** Returns the servers that are not down, and have all of the lost writes. */
function getHolders({ what }: Statement, at: Micros, { history }: Context) {
  if (what.is !== 'lostWrites') return []

  const servers = history.serversAt(at).filter(isDataServer)
  return servers.filter((server) => server.up !== 'down' && what.writes.every(({ op }) => hasWrite(server, op.id)))
}

const getNotesSinceWrite = ({ request, at }: Statement, context: Context, ...names: readonly NoteName[]) =>
  getPastNotes(at, context, ...names).filter((note) => note.at >= (request?.calledAt ?? at))

function explainResync(statement: Statement, context: Context) {
  const { fact, at } = statement
  const { run, names } = context
  const holders = getHolders(statement, at - 1, context).map(({ id }) => id)
  const resync = run.notes('resyncDiscarded').findLast((note) => note.at === at && holders.includes(note.node))
  if (!resync) return undefined

  const source = String(resync.values['primary'])
  const name = names(resync.node)
  const hasNote = (id: NodeId, note: NoteName) =>
    getNotesSinceWrite(statement, context, note).some(({ node }) => node === id)

  if (hasNote(source, 'restartedEmpty'))
    return because(fact, `${names(source)} restarted as an empty primary, and ${name} loaded a full copy from it`)
  if (hasNote(resync.node, 'monitorDemoted'))
    return because(fact, `a monitor demoted ${name}, which then loaded a full copy from ${names(source)}`)
  return because(fact, `${name} replaced its data with a full copy from ${names(source)}`)
}

/** Explains writes whose last copy was in the memory of a server that crashed. */
function explainLastCopy(statement: Statement, context: Context) {
  const { run, names } = context
  const crashes = run.actions.filter(({ entry, at }) => at <= statement.at && ['crash', 'restart'].includes(entry.do))
  const crash = crashes.findLast(({ at }) => getHolders(statement, at - 1, context).length > 0)
  if (!crash || getHolders(statement, crash.at, context).length > 0) return undefined

  const holders = getHolders(statement, crash.at - 1, context)
  if (holders.some((holder) => holder.context.isPersistent)) return undefined

  const loss = `${names(...holders.map(({ id }) => id))} crashed with the last ${plural(holders.length, 'copy', 'copies')} in memory`
  const restart = getNotesSinceWrite(statement, context, 'restartedEmpty').at(-1)
  return because(statement.fact, restart ? `${loss}, and ${names(restart.node)} restarted empty` : loss)
}

// Two primaries

function describeDemotionDelay(server: NodeId, { config, names, formatDuration }: Context): string {
  const delay = formatDuration(msToMicros(PERIODS.demotion * config.monitorPeriodMs))
  return `A monitor demotes ${names(server)} only after it has seen ${names(server)} in the wrong role for more than ${delay}`
}

const describeDemotion = ({ node, values }: Note, { names }: Context) =>
  `${names(String(values['monitor']))} demoted ${names(node)}`

/** Reports a split brain that outlasts its partition. The general comparison omits one that a repair eventually ends. */
function findSplitBrainAfterHeal(context: Context): readonly OwnFinding[] {
  const { action, from, run, names, formatDuration } = context
  const [newer, older, third] = getPrimaries(from, context)
  const [demotion] = run.notes('monitorDemoted')
  if (action.do !== 'heal' || !newer || !older || third || demotion?.node !== older.id) return []

  const nodes = [older.id, newer.id]
  const describeRivals = () => ({
    text: `${names(...nodes)} are still both primary, because healing the network demotes no server`,
    remark: describeDemotionDelay(older.id, context),
  })
  const describeEnd = () =>
    `${names(...nodes)} were both primary for another ${formatDuration(demotion.at - from)}, until ${describeDemotion(demotion, context)}`

  const about = { kind: 'split-brain', nodes } as const
  return [
    { ...about, at: from, subject: { type: 'leader' }, describe: describeRivals },
    { ...about, at: demotion.at, subject: { type: 'demotion' }, events: [demotion.id], describe: describeEnd },
  ]
}

function explainSplitBrain({ fact, at, nodes, duration }: Statement, context: Context) {
  const { config, run, names } = context
  if (duration !== undefined) {
    const demotion = run.notes('monitorDemoted').find((note) => note.at === at)
    return demotion && `${fact}, until ${describeDemotion(demotion, context)}`
  }

  const [newer, older] = getPrimaries(at, context).filter(({ id }) => nodes.includes(id))
  const isPromoted = getPastNotes(at, context, 'monitorPromoted').some(({ node }) => node === newer?.id)
  if (!newer || !older || !isPromoted) return undefined

  const old = names(older.id)
  const text = because(fact, `the monitors promoted ${names(newer.id)}, but ${old} still acts as a primary`)
  if (config.minReplicasToWrite === 0) return { text, remark: describeDemotionDelay(older.id, context) }

  const need = countWithNoun(config.minReplicasToWrite, 'replica')
  return { text, remark: `${old} accepts writes only while it has ${need} within the maximum lag` }
}

// Failovers

const describeSuspicionCause = (note: Note, context: Context) =>
  describeTimeoutCause({ note, peer: String(note.values['primary']), types: ['monitorPing', 'monitorInfo'] }, context)

/** Finds a monitor that suspects a running primary, without the quorum for a failover. */
function findLoneSuspicion(context: Context): OwnFinding | undefined {
  const { run, previous, names } = context
  const usual = previous.notes('monitorSuspects').map(({ node }) => node)
  const suspicion = run.notes('monitorSuspects').find(({ node }) => !usual.includes(node))
  if (!suspicion || run.notes('monitorsAgree', 'monitorStands', 'monitorPromoted').length > 0) return undefined

  const { id, node, at, values } = suspicion
  const primary = String(values['primary'])
  if (!getPrimaries(at, context).some((server) => server.id === primary)) return undefined

  const describe = () =>
    `${because(`${names(node)} suspects ${names(primary)}`, describeSuspicionCause(suspicion, context))}, but without a quorum of monitors it starts no failover`
  return { kind: 'side-effect', at, subject: { type: 'leader', id: primary }, nodes: [node], events: [id], describe }
}

function explainFailover({ fact, at, nodes, what }: Statement, context: Context) {
  const { names } = context
  const promotion = getNotesUntil(at, context, 'monitorPromoted').findLast(({ node }) => nodes.includes(node))
  const findLatest = (name: NoteName) =>
    getPastNotes(at, context, name).findLast(({ node }) => node === promotion?.values['monitor'])
  const suspicion = findLatest('monitorSuspects')
  const selection = findLatest('monitorSelects')
  if (!suspicion || !selection) return undefined

  const cause = describeSuspicionCause(suspicion, context)
  if (what.is !== 'takeover') return because(fact, cause)

  const { votes, monitors } = selection.values
  const election = `${names(selection.node)} received ${votes} of ${monitors} votes for the failover`
  return because(fact, cause ? `${cause}, and ${election}` : election)
}

function describeTooFewMonitors(at: Micros, context: Context): string | undefined {
  const monitors = context.run.serversAt(at).filter(isMonitor)
  const running = monitors.flatMap(({ id, up }) => (up === 'up' ? id : []))
  const need = getVotesNeeded(context.config, monitors.length)

  if (running.length >= need) return undefined
  if (running.length === 0) return 'no monitor is running to lead a failover'
  if (need > monitors.length) return `the quorum of ${need} exceeds the number of monitors`
  return `a failover needs ${need} of ${monitors.length} monitors, but only ${context.names(...running)} ${plural(running.length, 'is', 'are')} running`
}

/** Returns a reason if every running monitor suspects the primary, and gets too few replies. */
function describeMissingVotes(at: Micros, context: Context): string | undefined {
  const period = { since: at, until: getNextActionTime(at, context) - 1 }
  const isReply = ({ message }: TraceEventOf<'deliver'>) => message.type === 'monitorReply'
  const monitors = getRunningServers(period.until, context).filter(isMonitor)
  if (monitors.some((monitor) => monitor.context.suspectedAt === null)) return undefined

  const reasons = monitors.map(({ id: node, context: { members: voters } }) => {
    const quorum = { node, voters, need: getVotesNeeded(context.config, voters.length), noun: 'monitors', isReply }
    return describeMissingQuorum(quorum, 'for a failover', period, context)
  })
  return reasons.every(Boolean) ? reasons[0] : undefined
}

// Requests

function explainMinReplicas(statement: Statement, context: Context) {
  const { kind, fact, request } = statement
  const rejections = getNotesOfRequest(statement, context, 'tooFewGoodReplicas')
  const rejection = rejections.findLast(({ values }) => values['client'] === request?.client)
  if (!rejection || kind !== 'rejected') return undefined

  const { need, good } = rejection.values
  return `${fact}, because ${context.names(rejection.node)} needs ${countWithNoun(Number(need), 'replica')} within the maximum lag, and had ${good || 'none'}`
}

function explainNoPrimary(statement: Statement, context: Context) {
  const { fact, at, undelivered } = statement
  const hasPrimary = (time: Micros) => getPrimaries(time, context).length > 0
  if (undelivered.some((lost) => lost.why === 'blocked' && hasPrimary(lost.at))) return undefined
  if ([at, getEndOfWait(statement, context), getNextActionTime(at, context) - 1].some(hasPrimary)) return undefined
  if (!getRunningServers(at, context).some(isDataServer)) return because(fact, 'no data server is running')

  const obstacle = describeTooFewMonitors(at, context) ?? describeMissingVotes(at, context)
  if (obstacle) return { text: because(fact, obstacle), remark: 'No primary is running' }

  const lacksReplica = getNotesUntil(at, context, 'monitorFindsNoReplica').length > 0
  return because(fact, `no primary is running${lacksReplica ? ', and the monitors found no replica to promote' : ''}`)
}

const MESSAGE_REASONS: MessageReasons<NoteName> = {
  lost: {
    monitorPing: ifResent('a monitor repeats a PING that gets no response'),
    monitorInfo: ifResent('a monitor repeats a PING that gets no response'),
    replicaOffset: ifResent('a replica reports its offset again in the next period'),
    replicaStream: ifResent('the replica’s next offset report shows the primary whether it lacks a write'),
  },
}

function explainServed({ fact, at, what }: Statement, context: Context) {
  if (what.is !== 'success' || context.delayed) return undefined

  return {
    text: because(fact, 'a primary replies without waiting for a replica or a monitor'),
    remark: describeTooFewMonitors(at, context),
  }
}

function explainRecovered({ fact, at, what }: Statement, context: Context) {
  const { run, names } = context
  if (what.is === 'stepDown') return undefined

  const resync = getNotesUntil(at, context, 'resynced', 'resyncDiscarded').at(-1)
  if (resync)
    return `${fact}, after ${names(resync.node)} loaded a full copy from ${names(String(resync.values['primary']))}`

  const [primary, rival] = getPrimaries(at, context)
  const promotion = getPastNotes(run.to, context, 'monitorPromoted').at(-1)
  if (!primary || rival) return undefined
  if (!promotion)
    return `${fact}, and ${names(primary.id)} is still the primary, because the monitors have promoted no replica`

  const isSettled = promotion.at <= at && promotion.node === primary.id
  return isSettled ? `${fact}, and ${names(primary.id)} is the only running primary after the failover` : undefined
}
