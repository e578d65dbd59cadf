import {
  countWithNoun,
  describeMissingQuorum,
  describeTimeoutCause,
  describeUnreachable,
  explainCutOffClient,
  explainDelay,
  explainIdle,
  explainLostRequest,
  explainOtherValue,
  explainToleratedMessage,
  findNoteBeforeResult,
  getNotesUntil,
  getReachableServers,
  getRunningServers,
  isClockFault,
  msToMicros,
  type ComparedResult,
  type Micros,
  type NodeId,
  type Result,
  type ResultRules,
} from '#kit'
import type { Config } from '../../spec.ts'
import { getPrimaries, hasWrite, type Context } from '../observed-servers.ts'
import { getVotesNeeded } from './cluster.ts'
import { isDataServer, isMonitor } from './failover.ts'
import { PERIODS } from './monitor.ts'

export const results: ResultRules<unknown, Config> = {
  clocks: () =>
    'the primary orders writes by their offset. In this model, clocks only measure periods, timeouts and lag',

  find: findSplitBrainAfterHeal,

  explain(result, context) {
    switch (result.kind) {
      case 'lost-write':
        return explainLostWrite(result, context)
      case 'split-brain':
        return explainSplitBrain(result, context)
      case 'failover':
        return explainFailover(result, context)
      case 'blocked':
      case 'rejected':
      case 'outcome-unknown':
        return (
          explainCutOffClient(result, context) ??
          explainMinReplicas(result, context) ??
          explainNoPrimary(result, context) ??
          explainLostRequest(result, () => undefined, context)
        )
      case 'different-result':
        return explainOtherValue(result, context)
      case 'delayed':
        return explainDelay(result, context)
      case 'tolerated':
        return isClockFault(context) ? undefined : explainTolerated(result, context)
      case 'recovered':
        return explainRecovered(result, context)
      case 'unchanged':
        return explainIdle(
          result,
          MESSAGE_REASONS,
          describeMissingVotes(result.at, context) ?? 'enough monitors can still communicate for a failover',
          context,
        )
      default:
        return undefined
    }
  },
}

/** Returns the notes from the user's first fault up to `at`. */
const getPastNotes = (at: Micros, { history }: Context, name: string) =>
  history.notes(name).filter((note) => note.at <= at)

function explainLostWrite({ fact, request, at }: ComparedResult, context: Context): string | undefined {
  const { history, names } = context
  if (!request) return undefined

  const getHolders = (time: Micros) =>
    history
      .serversAt(time)
      .filter(isDataServer)
      .filter((server) => hasWrite(server, request.op.id))
  const resync = getPastNotes(at, context, 'resyncDiscarded').findLast(
    (note) => getHolders(note.at).length === 0 && getHolders(note.at - 1).some(({ id }) => id === note.node),
  )
  const isLostInResync = getPastNotes(at, context, 'resyncDiscarded').some((note) => note.at === at)
  if (!resync && !isLostInResync) return undefined
  // The writes were lost at different times, so they may have different causes.
  if (resync?.at !== at) return fact

  const source = String(resync.values['primary'])
  const happened = (name: string, node: NodeId) =>
    getPastNotes(resync.at, context, name).some((note) => note.node === node && note.at >= request.calledAt)
  const copy = `${names(resync.node)} replaced its data with a full copy from ${names(source)}`

  if (happened('monitorDemoted', resync.node)) return `${fact}. After a monitor demoted it, ${copy}`
  if (happened('restartedEmpty', source)) return `${fact}. ${names(source)} restarted as an empty primary, and ${copy}`
  return `${fact}. ${copy}`
}

function describeDemotionDelay(server: NodeId, { config, names, formatDuration }: Context): string {
  const delay = formatDuration(msToMicros(PERIODS.demotion * config.monitorPeriodMs))
  return `A monitor demotes ${names(server)} only after it has seen ${names(server)} in the wrong role for more than ${delay}`
}

/** Reports a split brain that outlasts its partition. The general comparison omits one that a repair eventually ends. */
function findSplitBrainAfterHeal(context: Context): readonly Result[] {
  const { action, from, run, names, formatDuration } = context
  const [newer, older, third] = getPrimaries(from, context)
  const [demotion] = run.notes('monitorDemoted')
  if (action.do !== 'heal' || !newer || !older || third || demotion?.node !== older.id) return []

  const rivals = names(older.id, newer.id)
  const monitor = names(String(demotion.values['monitor']))
  const during = `${rivals} are still both primary, because healing the network demotes no server`
  const after = `${rivals} were both primary for another ${formatDuration(demotion.at - from)}, until ${monitor} demoted ${names(older.id)}`
  const nodes = [older.id, newer.id]
  return [
    { kind: 'split-brain', at: from, nodes, text: during, detail: describeDemotionDelay(older.id, context) },
    { kind: 'split-brain', at: demotion.at, nodes, text: after },
  ]
}

function explainSplitBrain({ fact, at, nodes }: ComparedResult, context: Context): string | Partial<Result> {
  const { config, names } = context
  const [newer, older] = getPrimaries(at, context).filter(({ id }) => nodes.includes(id))
  if (!newer || !older) {
    const demotion = getNotesUntil(at, context, 'monitorDemoted').find((note) => note.at === at)
    if (!demotion) return fact
    return `${fact}, until ${names(String(demotion.values['monitor']))} demoted ${names(demotion.node)}`
  }

  const need = countWithNoun(config.minReplicasToWrite, 'replica')
  const behavior =
    config.minReplicasToWrite === 0
      ? `but ${names(older.id)} still accepts writes`
      : `and ${names(older.id)} accepts writes only while it has ${need} within the maximum lag`
  return {
    text: `${fact}. The monitors promoted ${names(newer.id)}, ${behavior}`,
    detail: describeDemotionDelay(older.id, context),
  }
}

function explainFailover({ fact, at, nodes }: ComparedResult, context: Context): Partial<Result> | null {
  const { names } = context
  const promotion = getNotesUntil(at, context, 'monitorPromoted').findLast(({ node }) => nodes.includes(node))
  // A server that restarts in its old role has not taken over.
  if (!promotion) return null

  const watcher = String(promotion.values['monitor'])
  const findLatest = (name: string) => getPastNotes(at, context, name).findLast(({ node }) => node === watcher)
  const suspicion = findLatest('monitorSuspects')
  const selection = findLatest('monitorSelects')
  if (!suspicion || !selection) return { text: fact }

  const peer = String(suspicion.values['primary'])
  const cause =
    suspicion.at >= context.from && describeTimeoutCause({ watcher, peer, signal: 'responses' }, suspicion.at, context)
  const { votes, monitors } = selection.values
  const election = `${names(watcher)} promoted it with ${votes} of ${monitors} monitors’ votes`
  const hasRival = getPrimaries(at, context).some(({ id }) => id === peer)

  return {
    text: cause ? `${fact}, because ${cause}. ${election}` : `${fact}, because ${election}`,
    ...(hasRival && { detail: `${names(peer)} also remains a primary until a monitor demotes it` }),
  }
}

function explainMinReplicas(result: ComparedResult, context: Context): string | undefined {
  const rejection = findNoteBeforeResult(result, context, 'tooFewGoodReplicas')
  if (!rejection || result.kind !== 'rejected' || rejection.values['client'] !== result.request?.client)
    return undefined

  const { need, good } = rejection.values
  return `${result.fact}, because ${context.names(rejection.node)} needs ${countWithNoun(Number(need), 'replica')} within the maximum lag, and had ${good || 'none'}`
}

/** Returns why no monitor can be elected to lead a failover, or `undefined` if one can. */
function describeMissingVotes(at: Micros, context: Context): string | undefined {
  const running = getRunningServers(at, context).filter(isMonitor)
  if (running.length === 0) return 'no monitor is running to lead a failover'

  const reasons = running.map(({ id, context: { members } }) => {
    const need = getVotesNeeded(context.config, members.length)
    if (need > members.length) return `the quorum of ${need} exceeds the number of monitors`

    const quorum = { node: id, voters: members, need, noun: 'monitors' }
    return describeMissingQuorum(quorum, 'for a failover', context.run.worldAt(at), context)
  })
  return reasons.every(Boolean) ? reasons[0] : undefined
}

function explainNoPrimary({ fact, at, request }: ComparedResult, context: Context): string | undefined {
  const { run, names } = context
  const primaries = getPrimaries(at, context).map(({ id }) => id)

  if (primaries.length === 0) {
    const obstacle = describeMissingVotes(at, context)
    if (obstacle) return `${fact}, because no primary is running, and ${obstacle}`

    const lacksReplica =
      getPrimaries(run.to, context).length === 0 && getNotesUntil(at, context, 'monitorFindsNoReplica').length > 0
    return `${fact}, because no primary was running${lacksReplica ? ', and the monitors found no replica to promote' : ''}`
  }

  if (!request || getReachableServers(request.client, at, context).some((id) => primaries.includes(id)))
    return undefined
  const reason = describeUnreachable(request.client, primaries, at, context)
  return reason && `${fact}, because ${names(request.client)} needs a primary, and ${reason}`
}

const MESSAGE_REASONS = {
  lost: {
    monitorPing: 'a monitor repeats a PING that gets no response',
    monitorInfo: 'a monitor repeats a PING that gets no response',
    monitorHello: 'a monitor repeats its hello periodically',
    replicaOffset: 'a replica reports its offset again in the next period',
    replicaStream: 'the replica’s next offset report shows the primary whether it lacks a write',
  },
  duplicated: undefined,
}

/** Returns why a faulty link between two monitors starts no failover. */
function describeMonitorLink(at: Micros, context: Context): string | undefined {
  const { action, run, names } = context
  const [primary] = getPrimaries(at, context)
  if (!primary || (action.do !== 'cut' && action.do !== 'slowLink')) return undefined

  const ends = getRunningServers(at, context)
    .filter(isMonitor)
    .filter(
      ({ id }) => (id === action.from || id === action.to) && getReachableServers(id, at, context).includes(primary.id),
    )
  if (ends.length < 2 || run.notes('monitorSuspects', 'monitorPromoted').length > 0) return undefined
  return `${names(action.from, action.to)} each still reach the primary, ${names(primary.id)}, so no failover starts`
}

function explainTolerated(result: ComparedResult, context: Context): Partial<Result> | undefined {
  const { fact, at, request } = result
  const aboutMessage = explainToleratedMessage(result, context, MESSAGE_REASONS)
  if (aboutMessage || !request) return aboutMessage

  const obstacle = describeMissingVotes(at, context)
  const reason = describeMonitorLink(at, context) ?? 'a primary replies without waiting for a replica or a monitor'
  return {
    text: `${fact}, because ${reason}`,
    ...(obstacle && { detail: `But ${obstacle}` }),
  }
}

function explainRecovered({ fact, at }: ComparedResult, context: Context): string {
  const { names } = context
  const resync = getNotesUntil(at, context, 'resynced', 'resyncDiscarded').at(-1)
  if (resync) return `${fact}. ${names(resync.node)} loaded a full copy from ${names(String(resync.values['primary']))}`

  const [primary, rival] = getPrimaries(at, context)
  if (!primary || rival) return fact

  const hasFailedOver = getPastNotes(at, context, 'monitorPromoted').length > 0
  return hasFailedOver
    ? `${fact}. After the failover, ${names(primary.id)} is the only primary`
    : `${fact}. The monitors have promoted no replica, so ${names(primary.id)} is still the primary`
}
