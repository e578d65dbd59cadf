import {
  describeLossCause,
  describeSlowLink,
  describeStopped,
  describeUnreachable,
  explainRuleOff,
  findCycle,
  findLasting,
  getDropped,
  getField,
  getNewNotes,
  getRunningServers,
  getTarget,
  isClockFault,
  type Micros,
  type NodeId,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { State } from './deadlock-handling.ts'
import { getTxnName } from './history.ts'
import { formatCycle, getTxnNumber, getWaitForEdges, type AttemptName } from './lock-table.ts'
import { getRequestedKey, isAttemptInProgress, isUnfinished } from './site.ts'
import { getHomeSite, getSiteOfKey, type Config } from './spec.ts'

type Context = ResultContext<State, Config>

const BY_NUMBER =
  'compares transaction numbers, not clock readings, so a wrong clock only changes when steps and restarts happen'

const CLOCK_USES = {
  none: 'two-phase locking orders transactions by their locks and does not use the clock',
  timeout:
    'clocks only time lock waits and restarts, so a wrong clock can abort a transaction early or late, but cannot break serializability',
  central: 'the detector finds deadlocks in the wait-for graph, not by timeouts, so it does not depend on any clock',
  'edge-chasing':
    'probes find deadlocks by following wait-for edges, not by timeouts, so they do not depend on any clock',
  'wait-die': `wait-die ${BY_NUMBER}`,
  'wound-wait': `wound-wait ${BY_NUMBER}`,
}

export const results: ResultRules<State, Config> = {
  question: () => 'Does every transaction get its locks and end?',

  clocks: ({ config }) => CLOCK_USES[config.algorithm],

  find(context) {
    const result = findBlocked(context) ?? findCommit(context) ?? findStoppedSite(context)
    return result ? [result] : []
  },

  explain({ kind, check, fact, nodes, at }, context) {
    const { run, history, names } = context
    if (kind === 'unchanged') return isClockFault(context) ? undefined : explainUnchanged(context)
    if (check === 'every-transaction-ends')
      return getBlocks(run.to, context).length > 0 ? null : explainLostTransactions(fact, context)
    if (kind !== 'violation') return undefined

    const crash = history.notes('lostState').find((note) => note.at <= at && nodes.includes(note.node))
    const isLockLost = crash && (check === 'no-conflicting-locks' || check === 'no-dirty-reads')
    if (isLockLost) return `${fact}, after ${names(crash.node)} lost its lock table in a crash`
    return explainRuleOff(fact, RULE_REASONS, context)
  },
}

const RULE_REASONS = {
  'two-phase': 'a reader releases its lock early',
  'confirm-cycle': 'the detector combined reports from different times',
  'one-victim': 'every initiator that finds the cycle aborts its own transaction',
}

/** Something that keeps transactions waiting. It keeps its `id` when its reason changes. */
interface Block {
  readonly id: string
  readonly nodes: readonly NodeId[]
  readonly text: string
}

const DEADLOCK_ID = 'deadlock'

function getBlocks(at: Micros, context: Context): readonly Block[] {
  const deadlock = describeDeadlock(at, context)
  const deadlocks = deadlock === undefined ? [] : [{ id: DEADLOCK_ID, nodes: [], text: deadlock }]
  return [...getOrphanedLocks(at, context), ...getUnansweredRequests(at, context), ...deadlocks]
}

/** Finds the first block that the baseline does not have. */
function findBlocked(context: Context): Result | undefined {
  const { run, baseline } = context
  const usual = getBlocks(baseline.to, { ...context, run: baseline }).map(({ id }) => id)
  const block = getBlocks(run.to, context).find(({ id }) => !usual.includes(id))
  if (!block) return undefined

  const lasting = findLasting(context, (at) => getBlocks(at, context).find(({ id }) => id === block.id)?.text)
  return lasting && { kind: 'blocked', ...lasting, nodes: block.nodes }
}

function explainUnchanged(context: Context): string | undefined {
  const { run, from } = context
  const blocks = getBlocks(run.to, context)
  if (blocks.some(({ id }) => id === DEADLOCK_ID))
    return 'the transactions wait for each other’s locks anyway, in a deadlock'
  if (blocks.length > 0) return 'the same locks are stuck anyway, and a site resends no message about them'

  const isWorking = getRunningServers(from, context).some((site) => site.context.transactions.some(isUnfinished))
  return isWorking || run.notes('commits').length > 0
    ? undefined
    : 'no transaction on a running site needs a lock any more'
}

/** If no running site has an unfinished transaction, those that never end were on a site that stopped. */
function explainLostTransactions(fact: string, context: Context): string | undefined {
  const isWorking = getRunningServers(context.run.to, context).some((site) =>
    site.context.transactions.some(isUnfinished),
  )
  return isWorking
    ? undefined
    : `${fact}, because a transaction exists only in the memory of its home site, which was stopped`
}

/** Returns true if a message about the transaction is still moving, so that the transaction may continue. */
const hasMessageInFlight = (txn: AttemptName, at: Micros, { run }: Context): boolean =>
  run.worldAt(at).inFlight.some(({ message, heldAt }) => getField(message, 'txn') === txn && heldAt === undefined)

/** Returns a fault between two sites that keeps the transaction waiting. A cut does so only if it holds a message. */
function describeObstacleTo(txn: AttemptName, site: NodeId, peer: NodeId, at: Micros, context: Context) {
  const isHeld = context.run.worldAt(at).inFlight.some(({ message }) => getField(message, 'txn') === txn)
  return isHeld ? describeUnreachable(site, [peer], at, context) : describeStopped([peer], at, context)
}

function describeLostMessage(txn: AttemptName, types: readonly string[], at: Micros, context: Context) {
  const lost = context.run.undelivered.find(
    ({ message, at: lostAt }) => lostAt <= at && getField(message, 'txn') === txn && types.includes(message.type),
  )
  return lost && describeLossCause(lost, context)
}

/** Returns the locks that their transactions will not release. */
function getOrphanedLocks(at: Micros, context: Context): readonly Block[] {
  const { run, names } = context
  const blocks: Block[] = []
  for (const { id, context: site } of getRunningServers(at, context)) {
    for (const { txn, key, isHeld } of site.lockTable) {
      const home = run.serversAt(at).find((other) => other.id === getHomeSite(site.placement, getTxnNumber(txn)))
      const attempt = home?.context.transactions.find(({ name }) => name === txn)
      const isAlive = home?.up === 'up' && attempt !== undefined && isAttemptInProgress(attempt)
      if (!isHeld || !home || isAlive || hasMessageInFlight(txn, at, context)) continue

      const isForgotten = !home.context.transactions.some(({ number }) => number === getTxnNumber(txn))
      const reason =
        describeObstacleTo(txn, id, home.id, at, context) ??
        describeLostMessage(txn, ['release'], at, context) ??
        (isForgotten
          ? `${names(home.id)} lost the transaction in a crash`
          : 'that attempt has ended, and a lost RELEASE is not resent')
      const text = `${key} stays locked for ${getTxnName(txn)} on ${names(id)}: only a RELEASE from ${names(home.id)} frees it, but ${reason}`
      blocks.push({ id: `${key} ${getTxnName(txn)}`, nodes: [id], text })
    }
  }
  return blocks
}

/** Returns the transactions that wait for a lock manager, and not for another transaction. */
function getUnansweredRequests(at: Micros, context: Context): readonly Block[] {
  const { run, names } = context
  const blocks: Block[] = []
  for (const { id, context: site } of getRunningServers(at, context)) {
    for (const txn of site.transactions) {
      const isWaiting = txn.status === 'requesting' || txn.status === 'blocked'
      if (!isWaiting || hasMessageInFlight(txn.name, at, context)) continue

      const key = getRequestedKey(txn)
      const manager = getSiteOfKey(site.placement, key)
      const obstacle = describeObstacleTo(txn.name, id, manager, at, context)
      const table = run.serversAt(at).find((other) => other.id === manager)?.context.lockTable ?? []
      if (!obstacle && table.some((entry) => entry.txn === txn.name && !entry.isHeld)) continue

      const loss = describeLostMessage(txn.name, ['lock', 'granted', 'abort'], at, context)
      const reason = obstacle ?? `${loss ?? 'its request or the response was lost'}, and nothing is resent`
      const text = `T${txn.number} waits for the lock on ${key}, which only ${names(manager)} can grant, but ${reason}`
      blocks.push({ id: `T${txn.number}`, nodes: [id], text })
    }
  }
  return blocks
}

function describeDeadlock(at: Micros, context: Context): string | undefined {
  const { run, config } = context
  const cycle = findCycle(getRunningServers(at, context).flatMap((site) => getWaitForEdges(site.context.lockTable)))
  if (!cycle) return undefined

  const deadlock = `the deadlock ${formatCycle(cycle.map(getTxnName))} is not resolved`
  if (config.algorithm === 'none') return `${deadlock}, because plain two-phase locking has no deadlock handling`
  const lost = run.undelivered.find(
    ({ message, at: lostAt }) => lostAt <= at && ['edges', 'confirm', 'probe', 'wait', 'abort'].includes(message.type),
  )
  if (lost)
    return `${deadlock}: that needs every ${context.formatMessage(lost.message)} message, but ${describeLossCause(lost, context)}`
  // A deadlock that is about to be resolved is no result.
  const isIdle = run.worldAt(run.to).idleSince !== undefined
  return isIdle ? `${deadlock}, because the sites do not repeat their messages about it` : undefined
}

function findCommit(context: Context): Result | undefined {
  const { run, config, isRepair } = context
  const dropped = getDropped(context)
  const commits = isRepair ? getNewNotes({ ...context, baseline: context.previous }, 'commits') : run.notes('commits')
  const note = commits.find(({ at }) => at >= (dropped?.at ?? 0))
  if (!note) return undefined

  const { at } = note
  const nodes = [note.node]
  const txn = getTxnName(String(note.values['txn']))
  if (isRepair)
    return { kind: 'recovered', at, nodes, text: `${txn} commits, because it reaches the sites that manage its locks` }
  if (isClockFault(context)) return { kind: 'tolerated', at, nodes, text: CLOCK_USES[config.algorithm] }

  const slowLink = describeSlowLink(at, context)
  const expected = context.baseline.notes('commits').find(({ values }) => values['txn'] === txn)
  if (slowLink && expected && expected.at < at)
    return {
      kind: 'delayed',
      at,
      nodes,
      text: `${txn} commits later, because it must wait for each lock, and ${slowLink}`,
    }
  return { kind: 'tolerated', at, nodes, text: describeToleratedCommit(txn, at, context) }
}

function describeToleratedCommit(txn: string, at: Micros, context: Context): string {
  const { run, action, from, names, formatMessage } = context
  const dropped = getDropped(context)
  if (dropped)
    return `${txn} commits although ${describeLossCause(dropped, context)}, because it still gets each of its locks`

  if (action.do === 'wipe') {
    const site = run.serversAt(from - 1).find(({ id }) => id === action.node)
    const loss = `${names(action.node)} lost its lock table`
    return site?.context.lockTable.some(({ isHeld }) => isHeld)
      ? `${loss}, but no conflicting lock has been granted so far, and ${txn} commits`
      : `${loss}, but no transaction held a lock there, and ${txn} commits`
  }

  const copy = run.events.find((event) => event.kind === 'deliver' && event.messageId.copy > 0 && event.at <= at)
  if (action.do === 'duplicate' && copy?.kind === 'deliver')
    return `${txn} commits although ${names(copy.node)} receives ${formatMessage(copy.message)} twice, because the copy only repeats what it already knows`
  return `${txn} commits, because it needs only the sites that manage its own keys, and they grant its locks`
}

function findStoppedSite(context: Context): Result | undefined {
  const { run, from } = context
  const site = run.serversAt(run.to).find(({ id, up }) => up !== 'up' && id === getTarget(context))
  const obstacle = site && describeStopped([site.id], from, context)
  if (!site || !obstacle || isClockFault(context)) return undefined

  const hasWork = (at: Micros) => run.serversAt(at).some((other) => other.context.transactions.some(isUnfinished))
  if (!hasWork(from - 1) && !hasWork(run.to) && context.baseline.notes('commits').length === 0) {
    const detail = `A new transaction that needs a key of ${context.names(site.id)} would block, because no other site can grant that lock.`
    return { kind: 'unchanged', at: from, nodes: [site.id], text: 'no transaction holds or awaits a lock', detail }
  }

  return {
    kind: 'blocked',
    at: from,
    nodes: [site.id],
    text: `${obstacle}, and no other site can grant the locks on its keys`,
  }
}
