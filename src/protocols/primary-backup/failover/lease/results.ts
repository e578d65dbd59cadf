import { msToMicros, type Micros, type NodeId, type NoteEvent } from '#kit'
import {
  because,
  describeStopped,
  describeTimeoutCause,
  describeTiming,
  explainOtherValue,
  explainToleratedMessage,
  getArrivals,
  getEndOfWait,
  getField,
  getNotesOfRequest,
  getNotesUntil,
  getRunningServers,
  getTarget,
  ifResent,
  type Finding,
  type MessageReasons,
  type ObservedRun,
  type OwnFinding,
  type ResultRules,
  type Statement,
} from '#result-kit'
import { hasLog } from '../../server.ts'
import type { Config, NoteName } from '../../spec.ts'
import {
  explainUnreachedPrimary,
  findResponder,
  getPastNotes,
  getPrimaries,
  hasWrite,
  isOldRole,
  isReinstated,
  type Context,
} from '../observed-servers.ts'
import { getHolder, isStore } from './store.ts'

type Note = NoteEvent<NoteName>

const DEMOTIONS: readonly NoteName[] = ['leaseNotRenewed', 'failsafeFails', 'leaseLost']
const LEASE = { type: 'lease' }

export const results: ResultRules<unknown, Config, NoteName> = {
  clocks(context) {
    if (!keepsLease(context)) return undefined
    return 'each node times the lease on its own monotonic clock, and the primary still renews it in time'
  },

  find: (context) => [findOutage(context) ?? findFailsafe(context) ?? findWithdrawal(context)],

  review(finding, context) {
    if (isOldRole(finding, 'leaseAcquired', context) || isPartOfOutage(finding, context)) return 'dismiss'
    return isReinstated(finding, context) ? { kind: 'recovered' } : undefined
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
      case 'rejected':
        return explainNoPrimary(statement, context) ?? explainUnreachedPrimary(statement, context)
      case 'different-result':
        return explainOtherValue(statement, context)
      case 'tolerated':
        return (
          explainToleratedMessage(statement, context, getMessageReasons(context)) ?? explainServed(statement, context)
        )
      case 'recovered':
        return explainRecovered(statement, context)
      default:
        return undefined
    }
  },
}

// Reading the run

const getStore = ({ run, from }: Context): NodeId => run.serversAt(from).find(isStore)?.id ?? ''

/** Returns true if a primary holds the lease of a running store for the whole observed time. */
function keepsLease(context: Context): boolean {
  const { run } = context
  const store = getRunningServers(run.to, context).find(isStore)
  const isHeld = getPrimaries(run.to, context).some(({ id }) => store && getHolder(store.context) === id)
  return isHeld && run.notes('leaseExpired', 'leaseAcquired', 'failsafeHolds', ...DEMOTIONS).length === 0
}

/** Returns the fault that kept the node of a note from renewing its lease in time. */
const describeRenewalFault = (note: Note, context: Context) =>
  describeTimeoutCause({ note, peer: getStore(context), types: ['leaseRenew', 'leaseReply'] }, context)

function describeDemotionCause(demotion: Note, context: Context): string | undefined {
  if (demotion.note === 'failsafeFails') return 'failsafe mode needs a response from every backup'
  return describeRenewalFault(demotion, context)
}

/** Returns why none of the running servers gets the lease after `at`. */
function describeStalledRace(at: Micros, context: Context): string | undefined {
  const { run, names } = context
  const store = getStore(context)
  const members = getRunningServers(at, context).filter(hasLog)
  if (members.length === 0) return 'no data server is running'

  const stopped = describeStopped([store], at, context)
  if (stopped) return `a backup needs the lease to take over, but ${stopped}`

  // Responses that were in flight at the fault do not count.
  const period = { since: Math.ceil((at + run.to) / 2), until: run.to }
  const racers = members.filter(({ id }) =>
    getArrivals(id, period, context).some(({ messageId }) => messageId.from === store),
  )
  if (racers.length === 0) return `a backup needs the lease to take over, but none gets a response from ${names(store)}`

  const withData = racers.filter(({ context: { disk } }) => disk.epoch > 0)
  if (withData.length === 0) return 'a server that has lost its disk does not request the lease'

  const withdrawals = run.notes('leaseLeftToLongerLog').filter((note) => note.at >= period.since)
  const allWithdraw = withData.every(({ id }) => withdrawals.some(({ node }) => node === id))
  return allWithdraw
    ? `the backups that reach ${names(store)} leave the lease to a server with a longer log`
    : undefined
}

/** Finds a backup that holds the lease in the store, but has given up on its request each time that the grant arrives. */
function findLateGrant(since: Micros, context: Context) {
  const { run } = context
  const store = getRunningServers(run.to, context).find(isStore)
  const holder = store && getHolder(store.context)
  const arrivals = holder ? getArrivals(holder, { since, until: run.to }, context) : []
  const grants = arrivals.filter(({ message }) => getField(message, 'granted') === true)
  return grants.length > 2 ? grants[0] : undefined
}

function describeLateGrants(holder: NodeId, context: Context): string {
  const { run, names } = context
  const occursIn = (other: Context['run']) => getPrimaries(run.to, { ...context, run: other }).length === 0
  const cause = describeTiming({ nodes: [holder, getStore(context)], at: run.to, occursIn }, context)
  const timeouts = `${names(holder)} keeps getting the lease, but times out before each grant arrives`
  return cause ? `${cause}: ${timeouts}` : timeouts
}

// What happens to the lease. A request right after the fault misses it, because the lease is still valid then.

/** Finds a time without a primary that lasts until the end of the observed run. */
function findOutage(context: Context): OwnFinding | undefined {
  const { run, baseline, from, config, names } = context
  const endsWithPrimary = (side: ObservedRun<unknown, NoteName>) =>
    getPrimaries(side.to, { ...context, run: side }).length > 0
  if (endsWithPrimary(run) || !endsWithPrimary(baseline)) return undefined

  const demotion = run.notes(...DEMOTIONS).at(-1)
  const at = demotion?.at ?? from
  const hasLaterPrimary =
    getPrimaries(at, context).length > 0 || run.notes('leaseAcquired').some((note) => note.at > at)
  const isStoreRunning = getRunningServers(run.to, context).some(isStore)
  const mayStillFailOver = isStoreRunning && run.to - at < msToMicros(2 * config.leaseTtlMs)
  if (hasLaterPrimary || mayStillFailOver) return undefined

  const grant = findLateGrant(at, context)
  const describe = () => {
    const start =
      demotion &&
      because(
        `${names(demotion.node)} could not renew its lease and demoted itself`,
        describeDemotionCause(demotion, context),
      )
    const stall = grant ? describeLateGrants(grant.node, context) : describeStalledRace(at, context)

    // A demotion explains the whole outage only if no backup can get the lease either.
    if (start && !isStoreRunning) return { text: `${start}, so no server accepts writes`, remark: stall }
    return { text: because('no server accepts writes', stall), remark: start }
  }
  const backups = getRunningServers(at, context)
    .filter(hasLog)
    .map(({ id }) => id)
  const labels = [
    demotion
      ? { nodes: [demotion.node], text: 'no lease, no primary', detail: 'demoted itself' }
      : { nodes: backups.filter((id) => id !== grant?.node), text: 'has no primary' },
    ...(grant ? [{ nodes: [grant.node], text: 'keeps timing out', detail: 'holds the lease' }] : []),
  ]
  const events = [demotion, grant].flatMap((event) => event?.id ?? [])
  return { kind: 'blocked', at: grant?.at ?? at, subject: LEASE, nodes: [getStore(context)], events, describe, labels }
}

function isPartOfOutage({ kind, request, at }: Finding, context: Context): boolean {
  const outage = kind === 'blocked' || kind === 'rejected' ? findOutage(context) : undefined
  return outage !== undefined && outage.at <= (request?.returnedAt ?? at)
}

/** Finds a primary that stays primary only through failsafe mode. */
function findFailsafe(context: Context): OwnFinding | undefined {
  const { run, previous, names } = context
  const [check] = run.notes('failsafeHolds')
  if (!check || previous.notes('failsafeHolds').length > 0 || run.notes(...DEMOTIONS).length > 0) return undefined

  const { id, node, at } = check
  const describe = () =>
    `${names(node)} could not renew its lease, but failsafe mode keeps it primary while every backup responds`
  return { kind: 'tolerated', at, subject: LEASE, nodes: [node], events: [id], describe }
}

/** Finds a lease that expires without a failover. */
function findWithdrawal({ run, previous, names }: Context): OwnFinding | undefined {
  const [withdrawal] = run.notes('leaseLeftToPrimary')
  const isUsual = previous.notes('leaseLeftToPrimary').length > 0
  if (!withdrawal || isUsual || run.notes('leaseAcquired', ...DEMOTIONS).length > 0) return undefined

  const { id, node, at, values } = withdrawal
  const primary = String(values['member'])
  const describe = () =>
    `the lease became free, but ${names(node)} did not request it, because ${names(primary)} reported that it is still primary`
  return { kind: 'side-effect', at, subject: LEASE, nodes: [node, primary], events: [id], describe }
}

// Reasons for the results of the general comparison

function explainNoPrimary(statement: Statement, context: Context) {
  const times = [statement.at, getEndOfWait(statement, context)]
  const hasPrimary = times.some((time) => getPrimaries(time, context).length > 0)
  if (hasPrimary || getNotesOfRequest(statement, context, 'leaseAcquired').length > 0) return undefined

  return because(statement.fact, 'no primary was running, and a backup must first get the lease')
}

function explainFailover({ fact, at, what }: Statement, context: Context) {
  if (what.is !== 'takeover') return undefined

  const { former } = what
  const name = context.names(former)
  const promotion = getPastNotes(at - 1, context, 'leaseAcquired').findLast(({ node }) => node === former)
  const getNotesOfTerm = (...names: readonly NoteName[]) =>
    getPastNotes(at, context, ...names).filter(({ id }) => !promotion || id > promotion.id)
  const demotion = getNotesOfTerm(...DEMOTIONS).findLast(({ node }) => node === former)
  const expiry = getNotesOfTerm('leaseExpired').findLast(({ values }) => values['holder'] === former)
  const withCause = (cause: string | undefined, effect: string) =>
    because(fact, cause ? `${cause}, so ${effect}` : effect)

  if (demotion) {
    const cause = describeDemotionCause(demotion, context)
    if (!expiry || demotion.note !== 'leaseNotRenewed') return withCause(cause, `${name} had demoted itself`)
    return { text: withCause(cause, `${name}’s lease expired`), remark: `${name} had already demoted itself` }
  }
  if (!expiry) return undefined

  const cause = describeTimeoutCause({ note: expiry, peer: former, types: ['leaseRenew'] }, context)
  return withCause(cause, `${name}’s lease expired`)
}

function explainSplitBrain({ fact, at, nodes, duration }: Statement, context: Context) {
  const { config, run, names } = context
  if (duration !== undefined) {
    const demotion = run.notes(...DEMOTIONS).find((note) => note.at === at && nodes.includes(note.node))
    return demotion && `${fact}, until ${names(demotion.node)} failed to renew its lease and demoted itself`
  }

  const acquisition = getPastNotes(at, context, 'leaseAcquired').at(-1)
  const older = nodes.find((id) => id !== acquisition?.node)
  if (!acquisition || !nodes.includes(acquisition.node) || older === undefined) return undefined

  const delay = config.rules['demote-without-lease']
    ? 'has not yet noticed that its own lease has ended'
    : 'demotes itself only if the store denies a renewal'
  return because(fact, `${names(acquisition.node)} acquired the lease, but ${names(older)} ${delay}`)
}

function explainLostWrite({ fact, request, at }: Statement, context: Context) {
  const { run, names } = context
  const rollback = run.notes('rolledBack').find((note) => note.at === at)
  if (!rollback || request?.returnedAt === undefined) return undefined

  const successor = String(rollback.values['leader'])
  const writer = findResponder(request, context)?.id
  const servers = run.serversAt(request.returnedAt).filter(hasLog)
  const hadWrite = servers.some((server) => server.id === successor && hasWrite(server, request.op.id))
  if (hadWrite || writer === undefined || writer === successor) return undefined

  return because(fact, `${names(writer)} replied without waiting for ${names(successor)}, which got the lease`)
}

function getMessageReasons(context: Context): MessageReasons<NoteName> {
  const renewsAgain = keepsLease(context)
    ? ifResent('the primary resends its request before its retry timeout ends')
    : undefined
  const readsAgain = ifResent('each backup reads the lease periodically')
  return {
    lost: {
      shipAck: () => 'the primary does not wait for any backup',
      heartbeat: () => 'the lease decides on a failover, and heartbeats do not',
      leaseRenew: renewsAgain,
      leaseReply: renewsAgain,
      leaseRead: readsAgain,
      leaseStatus: readsAgain,
    },
    duplicated: () => 'the copy adds no log entry, and does not move the lease',
  }
}

function explainServed(statement: Statement, context: Context) {
  const { fact } = statement
  const { names, delayed } = context
  const primary = statement.what.is === 'success' && findResponder(statement.request, context)
  if (!primary || delayed) return undefined

  const store = getStore(context)
  const name = names(primary.id)
  if (getTarget(context) === store) return because(fact, `${name} serves requests without asking ${names(store)}`)
  if (!keepsLease(context)) return because(fact, `the primary, ${name}, does not wait for any backup`)
  return because(fact, `the primary, ${name}, needs only its lease, and does not wait for any backup`)
}

function explainRecovered({ fact, at, what }: Statement, context: Context) {
  const [primary, rival] = getPrimaries(at, context)
  if (!primary || rival || what.is === 'stepDown') return undefined

  const name = context.names(primary.id)
  if (what.is === 'takeover') return `${name} gets the lease again, so it becomes primary and accepts writes`

  const isPromoted = getNotesUntil(at, context, 'leaseAcquired').some(({ node }) => node === primary.id)
  if (isPromoted) return `${fact}, now that ${name} has acquired the lease and become primary`
  return keepsLease(context) ? `${fact}, and ${name} keeps the lease and stays primary` : undefined
}
