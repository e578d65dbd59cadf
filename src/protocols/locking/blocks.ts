import { findCycle, type Micros, type NodeId } from '#kit'
import {
  because,
  describeAmnesia,
  describeLossCause,
  describeStopped,
  findMissing,
  getField,
  getNextActionTime,
  getRunningServers,
  type ResultContext,
  type OwnFinding,
  type UndeliveredMessage,
  type Wording,
} from '#result-kit'
import type { State } from './deadlock-handling.ts'
import { formatCycle, getTxnName, getTxnNumber, getWaitForEdges, type AttemptName } from './lock-table.ts'
import { getRequestedKey, isAttemptInProgress } from './site.ts'
import { getHomeSite, getSiteOfKey, type Config, type NoteName } from './spec.ts'

/** Finds what keeps transactions waiting after a fault. */

export type Context = ResultContext<State, Config, NoteName>

export type Block = Pick<OwnFinding, 'subject' | 'nodes' | 'describe' | 'labels'>

export const getBlocks = (at: Micros, context: Context): readonly Block[] => [
  ...getOrphanedLocks(at, context),
  ...getUnansweredRequests(at, context),
  ...getDeadlocks(at, context),
]

/** `site` waits for a message from `peer` about the lock of `txn` on `key`. */
interface LockWait {
  readonly txn: AttemptName
  readonly key: string
  readonly site: NodeId
  readonly peer: NodeId
  readonly at: Micros
}

const getSite = (id: NodeId, at: Micros, { run }: Context) => run.serversAt(at).find((site) => site.id === id)

/** Returns true if a message about the transaction is still moving, or is in the queue of a slow site. */
function hasMessageInFlight({ txn, at }: LockWait, { run }: Context): boolean {
  const { inFlight, nodes } = run.worldAt(at)
  const moving = inFlight.flatMap(({ message, heldAt }) => (heldAt === undefined ? message : []))
  const queued = nodes.flatMap(({ state, inbox }) => (state.up === 'up' ? inbox : []))
  return [...moving, ...queued].some((message) => getField(message, 'txn') === txn)
}

/** Adds the cause to a wait: the message that was stopped, or else what has happened to the peer. */
function withCause(text: string, wait: LockWait, types: readonly string[], context: Context): Wording {
  const { txn, key, site, peer, at } = wait
  const needs = ({ message, sentAt }: UndeliveredMessage) =>
    sentAt <= at &&
    types.includes(message.type) &&
    getField(message, 'txn') === txn &&
    (getField(message, 'key') ?? key) === key
  const [lost] = findMissing(
    { node: site, peers: [peer], since: 0, until: getNextActionTime(at, context), needs },
    context,
  )
  if (lost) {
    const remark = lost.why === 'waiting' ? undefined : `A lost ${context.formatMessage(lost.message)} is not resent`
    return { text: `${text}, but ${describeLossCause(lost, context)}`, remark, missing: [lost] }
  }

  const request = context.history.notes('requests').find(({ values }) => values['txn'] === txn && values['key'] === key)
  const period = { since: request?.at ?? 0, until: at }
  const cause = describeAmnesia([peer], period, context) ?? describeStopped([peer], at, context)
  return cause ? `${text}, but ${cause}` : text
}

// Locks that their transactions will not release

function getOrphanedLocks(at: Micros, context: Context): readonly Block[] {
  const locks = getRunningServers(at, context).flatMap(({ id: site, context: { lockTable, placement } }) =>
    lockTable
      .filter(({ isHeld }) => isHeld)
      .map(({ txn, key }) => ({ txn, key, site, peer: getHomeSite(placement, getTxnNumber(txn)), at })),
  )
  return locks
    .filter((lock) => !isHolderRunning(lock, context) && !hasMessageInFlight(lock, context))
    .map((lock) => ({
      subject: { type: 'lock', id: lock.key },
      nodes: [lock.site],
      labels: [{ text: `${lock.key} stays locked`, detail: 'waits for RELEASE', items: [getTxnName(lock.txn)] }],
      describe: () => describeOrphanedLock(lock, context),
    }))
}

function isHolderRunning({ txn, peer, at }: LockWait, context: Context): boolean {
  const home = getSite(peer, at, context)
  return (
    home?.up === 'up' && home.context.transactions.some((other) => other.name === txn && isAttemptInProgress(other))
  )
}

function describeOrphanedLock(lock: LockWait, context: Context): Wording {
  const { txn, key, site, peer } = lock
  const { names } = context
  const text = `${key} stays locked for ${getTxnName(txn)} on ${names(site)}: only a RELEASE from ${names(peer)} frees it`
  return withCause(text, lock, ['release'], context)
}

// Transactions that wait for a lock manager, and not for another transaction

function getUnansweredRequests(at: Micros, context: Context): readonly Block[] {
  const requests = getRunningServers(at, context).flatMap(({ id: site, context: { transactions, placement } }) =>
    transactions
      .filter(({ status }) => status === 'requesting' || status === 'blocked')
      .map((txn) => {
        const key = getRequestedKey(txn)
        return { txn: txn.name, key, site, peer: getSiteOfKey(placement, key), at }
      }),
  )
  return requests
    .filter((request) => !isQueued(request, context) && !hasMessageInFlight(request, context))
    .map((request) => ({
      subject: { type: 'transaction', id: getTxnName(request.txn) },
      nodes: [request.site],
      labels: [{ text: `${getTxnName(request.txn)} waits for ${request.key}` }],
      describe: () => describeUnansweredRequest(request, context),
    }))
}

function isQueued({ txn, peer, at }: LockWait, context: Context): boolean {
  const manager = getSite(peer, at, context)
  return manager?.up === 'up' && manager.context.lockTable.some((entry) => entry.txn === txn && !entry.isHeld)
}

function describeUnansweredRequest(request: LockWait, context: Context): Wording {
  const { txn, key, peer } = request
  const text = `${getTxnName(txn)} waits for the lock on ${key}, which only ${context.names(peer)} can grant`
  return withCause(text, request, ['lock', 'granted', 'abort'], context)
}

// Deadlocks

/** The messages with which each algorithm resolves a deadlock. */
const RESOLVING_MESSAGES: Readonly<Record<Config['algorithm'], readonly string[]>> = {
  none: [],
  timeout: ['wait'],
  central: ['edges', 'confirm', 'abort'],
  'edge-chasing': ['wait', 'probe', 'abort'],
  'wait-die': [],
  'wound-wait': ['abort'],
}

const NO_PERIODIC_REPORTS = 'In this version a site reports only when its graph changes, and not periodically'

function getDeadlocks(at: Micros, context: Context): readonly Block[] {
  const { run, history, config } = context
  const cycle = findCycle(getRunningServers(at, context).flatMap((site) => getWaitForEdges(site.context.lockTable)))
  if (!cycle) return []

  const isNeeded = ({ message }: UndeliveredMessage) =>
    RESOLVING_MESSAGES[config.algorithm].includes(message.type) &&
    cycle.some((txn) => JSON.stringify(message).includes(`"${txn}"`))
  const needed = history.undelivered.filter(isNeeded)
  const lost = needed.findLast((message) => message.at <= at)

  // A deadlock that is about to be resolved is no result.
  const isFinal = config.algorithm === 'none' || (needed.length === 0 && run.worldAt(run.to).idleSince !== undefined)
  if (!lost && !isFinal) return []

  const describe = () => ({
    text: describeDeadlock(cycle, lost, context),
    remark: lost?.message.type === 'edges' ? NO_PERIODIC_REPORTS : undefined,
    labels: labelDeadlock(cycle, at, context),
    missing: lost && [lost],
  })
  return [{ subject: { type: 'deadlock' }, nodes: [], describe }]
}

/** Labels each wait of the cycle at the site where its transaction is queued. */
function labelDeadlock(cycle: readonly AttemptName[], at: Micros, context: Context) {
  const sites = getRunningServers(at, context)

  return cycle.map((txn, index) => {
    const site = sites.find(({ context: { lockTable } }) => lockTable.some((lock) => lock.txn === txn && !lock.isHeld))
    const text = `${getTxnName(txn)} waits for ${getTxnName(cycle[(index + 1) % cycle.length] ?? txn)}`
    return { nodes: site ? [site.id] : [], text, detail: 'deadlock', items: [getTxnName(txn)] }
  })
}

function describeDeadlock(cycle: readonly AttemptName[], lost: UndeliveredMessage | undefined, context: Context) {
  const { config, formatMessage } = context
  const fact = `the deadlock ${formatCycle(cycle.map(getTxnName))} is not resolved`
  if (lost)
    return `${fact}: that depends on ${formatMessage(lost.message)} messages, but ${describeLossCause(lost, context)}`
  return because(fact, config.algorithm === 'none' && 'plain two-phase locking has no deadlock handling')
}
