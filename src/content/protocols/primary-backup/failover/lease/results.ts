import {
  areConnected,
  describeObstacle,
  describeStopped,
  describeUnreachable,
  describeWipe,
  explainCutOffClient,
  explainDelay,
  explainIdle,
  explainLostRequest,
  explainOtherValue,
  explainToleratedMessage,
  formatSlowLink,
  getDriftPpm,
  getNewNotes,
  getNotesUntil,
  getReachableServers,
  getRunningServers,
  getTarget,
  isClockFault,
  msToMicros,
  type ComparedResult,
  type Micros,
  type NodeId,
  type NodeState,
  type Result,
  type ResultRules,
  type TraceEventOf,
} from '#kit'
import { hasLog, type State } from '../../server.ts'
import type { Config } from '../../spec.ts'
import { getPrimaries, hasWrite, type Context } from '../observed-servers.ts'
import { isStore } from './store.ts'

type Note = TraceEventOf<'note'>

const DEMOTIONS = ['leaseNotRenewed', 'failsafeFails', 'leaseLost']

export const results: ResultRules<unknown, Config> = {
  clocks: () => 'each node times the lease on its own monotonic clock, and the primary keeps its role in this run',

  find: (context) => [findOutage(context) ?? findInterruption(context) ?? []].flat(),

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
        return explainCutOffClient(result, context) ?? explainUnavailable(result, context)
      case 'different-result':
        return explainOtherValue(result, context)
      case 'delayed':
        return explainDelay(result, context)
      case 'tolerated':
        return explainTolerated(result, context)
      case 'recovered':
        return explainRecovered(result, context)
      case 'unchanged':
        return explainIdle(result, MESSAGE_REASONS, 'a primary needs only its lease, and no backup', context)
      default:
        return undefined
    }
  },
}

// Reading the run

const getStore = ({ run, from }: Context): NodeId => run.serversAt(from).find(isStore)?.id ?? ''

const getRunningMembers = (at: Micros, context: Context) => getRunningServers(at, context).filter(hasLog)

/** Returns the fault that kept `holder` from renewing its lease in time. */
function describeRenewalFault(holder: NodeId, at: Micros, context: Context): string | undefined {
  const { run, names } = context
  const store = getStore(context)
  const ends = [holder, store]

  const stopped = describeWipe(ends, context) ?? describeStopped([holder], at, context)
  const obstacle = stopped ?? describeObstacle(holder, [store], at, context)
  if (obstacle) return obstacle

  const slowLink = run
    .worldAt(at)
    .links.find(({ from, to, slowUs }) => slowUs > 0 && ends.includes(from) && ends.includes(to))
  if (slowLink) return formatSlowLink(slowLink, context)

  const holderDriftPpm = getDriftPpm(holder, at, context)
  if (holderDriftPpm !== 0) return `${names(holder)}’s clock runs ${holderDriftPpm > 0 ? 'fast' : 'slow'}`
  return getDriftPpm(store, at, context) > 0 ? `${names(store)}’s clock runs fast` : undefined
}

const because = (cause: string | undefined): string => (cause === undefined ? '' : `, because ${cause}`)

function describeDemotion({ node, note, at }: Note, context: Context): string {
  const name = context.names(node)
  if (note === 'leaseLost') return `${name} lost its lease and demoted itself`
  if (note === 'failsafeFails')
    return `${name} demoted itself, because it could not renew its lease, and failsafe mode needs a response from every backup`
  return `${name} could not renew its lease and demoted itself${because(describeRenewalFault(node, at, context))}`
}

/** Returns why none of the running servers can get the lease. */
function describeStalledRace(at: Micros, context: Context): string | undefined {
  const { run, names } = context
  const store = getStore(context)
  const world = run.worldAt(at)
  const members = getRunningMembers(at, context)
  if (members.length === 0) return 'no data server is running'

  const stopped = describeStopped([store], at, context)
  if (stopped) return `a backup needs the lease to take over, but ${stopped}`

  const racers = members.filter(({ id }) => areConnected(world, id, store))
  if (racers.length === 0) return `a backup needs the lease to take over, but no running backup reaches ${names(store)}`

  const withData = racers.filter(({ context: { disk } }) => disk.epoch > 0)
  if (withData.length === 0) return 'a server that has lost its disk does not request the lease'

  const seesLongerLog = ({ id, context: { disk } }: NodeState<State>) =>
    members.some((other) => other.context.disk.log.length > disk.log.length && areConnected(world, id, other.id))
  return withData.every(seesLongerLog)
    ? `the backups leave the lease to a server with a longer log, which cannot reach ${names(store)}`
    : undefined
}

// Time without a primary. A request right after the fault misses it, because the lease is still valid then.

/** Finds a time without a primary that lasts until the end of the observed run. */
function findOutage(context: Context): Result | undefined {
  const { run, baseline, from, config } = context
  const endsWithPrimary = (observed: typeof run) => getPrimaries(observed.to, { ...context, run: observed }).length > 0
  if (endsWithPrimary(run) || !endsWithPrimary(baseline)) return undefined

  const demotion = run.notes(...DEMOTIONS).at(-1)
  const at = demotion?.at ?? from
  const hasLaterPrimary =
    getPrimaries(at, context).length > 0 || run.notes('leaseAcquired').some((note) => note.at > at)
  if (hasLaterPrimary) return undefined

  const reason = describeStalledRace(run.to, context)
  const mayStillFailOver = reason === undefined && run.to - at < msToMicros(2 * config.leaseTtlMs)
  if (mayStillFailOver) return undefined

  const detail = reason ?? 'no backup succeeds in getting the lease'
  const nodes = [getStore(context)]
  if (!demotion) return { kind: 'blocked', at, nodes, text: `no server accepts writes, because ${detail}` }
  return {
    kind: 'blocked',
    at,
    nodes,
    text: `${describeDemotion(demotion, context)}. No server accepts writes`,
    detail,
  }
}

/** Finds a demotion after which the same server becomes primary again. */
function findInterruption(context: Context): Result | undefined {
  const [demotion, next] = context.run.notes(...DEMOTIONS, 'leaseAcquired')
  if (context.isRepair || next?.note !== 'leaseAcquired' || demotion?.node !== next.node) return undefined
  if (!getNewNotes(context, ...DEMOTIONS).some(({ id }) => id === demotion.id)) return undefined

  const duration = context.formatDuration(next.at - demotion.at)
  return {
    kind: 'delayed',
    at: next.at,
    nodes: [next.node],
    text: `${describeDemotion(demotion, context)}. It became primary again after ${duration}`,
  }
}

// Reasons for the results of the general comparison

function explainUnavailable(result: ComparedResult, context: Context) {
  const { fact, request, at } = result
  const { run, names } = context
  const outage = findOutage(context)
  if (outage && outage.at <= (request?.returnedAt ?? at)) return null

  const [primary] = getPrimaries(at, context)
  if (!primary) return `${fact}, because no primary was running, and a backup must first get the lease`

  const isLasting = getPrimaries(run.to, context)[0]?.id === primary.id
  if (!request || !isLasting || getReachableServers(request.client, at, context).includes(primary.id))
    return explainLostRequest(result, (id) => (id === primary.id ? 'the primary' : undefined), context)
  return `${fact}, because only the primary, ${names(primary.id)}, accepts requests, and ${names(request.client)} is cut off from it`
}

function explainFailover({ fact, at, nodes }: ComparedResult, context: Context): string | null {
  const { names, isRepair } = context
  // A replaced primary that resumes after a pause has not taken over.
  if (!getNotesUntil(at, context, 'leaseAcquired').some(({ node }) => nodes.includes(node))) return null

  const expiry = getNotesUntil(at, context, 'leaseExpired').at(-1)
  const demotion = getNotesUntil(at, context, ...DEMOTIONS).findLast(({ node }) => !nodes.includes(node))
  if (demotion?.note === 'failsafeFails') return `${fact}. ${describeDemotion(demotion, context)}`
  if (!expiry || isRepair) return `${fact}, because it got the lease from ${names(getStore(context))}`

  const holder = String(expiry.values['holder'])
  const cause = because(describeRenewalFault(holder, expiry.at, context))
  const hasDemoted = demotion?.node === holder
  return `${fact}. ${names(holder)}’s lease expired${cause}${hasDemoted ? `. ${names(holder)} had already demoted itself` : ''}`
}

function explainSplitBrain({ fact, at, nodes }: ComparedResult, context: Context): string | undefined {
  const { config, names } = context
  const [newer, older] = getPrimaries(at, context)
  if (!newer || !older) {
    const demotion = getNotesUntil(at, context, ...DEMOTIONS).findLast(({ node }) => nodes.includes(node))
    return demotion && `${fact}, until ${names(demotion.node)} failed to renew its lease and demoted itself`
  }

  const delay = config.rules['demote-without-lease']
    ? 'has not yet noticed that its own lease has ended'
    : 'demotes itself only if the store denies a renewal'
  return `${fact}. ${names(newer.id)} acquired the lease, but ${names(older.id)} ${delay}`
}

function explainLostWrite({ fact, request, at }: ComparedResult, context: Context): string | undefined {
  const { names } = context
  if (request?.returnedAt === undefined) return undefined

  const writer = getPrimaries(request.returnedAt, context).findLast((server) => hasWrite(server, request.op.id))
  const [primary] = getPrimaries(at, context)
  if (!writer || !primary || writer.id === primary.id || hasWrite(primary, request.op.id)) return undefined

  return `${fact}. ${names(writer.id)} replied without waiting for a backup, and ${names(primary.id)} got the lease without that part of the log`
}

const RENEWS_AGAIN = 'a server resends its request before its retry timeout ends'
const READS_AGAIN = 'each backup reads the lease periodically'

const MESSAGE_REASONS = {
  lost: {
    ship: 'the next heartbeat shows the primary which entries the backup lacks, and it resends them',
    shipAck: 'the primary does not wait for any backup',
    heartbeat: 'the lease decides on a failover, and heartbeats do not',
    leaseRenew: RENEWS_AGAIN,
    leaseReply: RENEWS_AGAIN,
    leaseRead: READS_AGAIN,
    leaseStatus: READS_AGAIN,
  },
  duplicated: 'a copy adds no log entry, and cannot take the lease from its holder',
}

function explainTolerated(result: ComparedResult, context: Context) {
  const { fact, at } = result
  const { run, names } = context
  const [primary] = getPrimaries(at, context)
  if (!primary) return undefined

  const name = names(primary.id)
  const [withdrawal] = run.notes('leaseLeftToPrimary')
  if (withdrawal) {
    const text = `the lease became free, but ${names(withdrawal.node)} did not request it, because ${name} reported that it is still primary`
    return { text, detail: fact, at: Math.max(at, withdrawal.at) }
  }
  if (isClockFault(context)) return undefined

  const aboutMessage = explainToleratedMessage(result, context, MESSAGE_REASONS)
  if (aboutMessage) return aboutMessage

  const failsafe = run.notes('failsafeHolds').find(({ node }) => node === primary.id)
  if (failsafe) {
    const text = `${name} could not renew its lease, but failsafe mode keeps it primary while every backup responds`
    return { text, detail: fact, at: Math.max(at, failsafe.at) }
  }

  const store = getStore(context)
  if (describeUnreachable(primary.id, [store], run.to, context))
    return `${fact}, because ${name} has not demoted itself, although it cannot renew its lease`
  if (getTarget(context) === store) return `${fact}, because requests do not pass through ${names(store)}`
  return `${fact}, because the primary, ${name}, needs only its lease, and does not wait for any backup`
}

function explainRecovered({ fact, at }: ComparedResult, context: Context) {
  const { names } = context
  const [primary] = getPrimaries(at, context)
  if (!primary) return undefined

  const name = names(primary.id)
  const isPromoted = getNotesUntil(at, context, 'leaseAcquired').some(({ node }) => node === primary.id)
  return isPromoted ? `${fact}. ${name} got the lease and became primary` : `${fact}. ${name} is still the primary`
}
