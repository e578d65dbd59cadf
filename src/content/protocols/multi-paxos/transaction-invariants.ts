import { chunkedListLast } from '../../../core/engine/chunked-list.ts'
import { microsToMs } from '../../../core/engine/protocol.ts'
import type { EngineEffect, Invariant, InvariantViolation } from '../../../core/engine/protocol.ts'
import type { Metric, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { ONLY_REPLICATED_2PC } from './definitions.ts'
import { isMultiPaxosLeader, type MultiPaxosNode, type MultiPaxosServerState } from './server-state.ts'
import { getFromGroupTxnMap, setInGroupTxnMap, sumAccountAmounts } from './bank-transaction-model.ts'
import type { GroupTxnKey, GroupTxnMap } from './bank-transaction-model.ts'

/** The values of a note about a transaction. */
interface TxnNote extends GroupTxnKey {
  readonly note: string
  readonly txn: string
  readonly participants: string
  readonly record: string
  readonly change?: number
}

/** The first outcome that a server of a group applied. */
interface GroupOutcome {
  readonly group: number
  readonly by: NodeId
  readonly record: string
  readonly change: number
}

interface TxnHistory extends GroupTxnKey {
  readonly name: string
  readonly groups: readonly number[]
  readonly announced?: { readonly by: NodeId; readonly record: string }
  readonly outcomes: readonly GroupOutcome[]
}

type TxnCheckId = 'all-or-nothing' | 'decision-never-changes' | 'total-balance'

interface TxnTracker {
  readonly txns: GroupTxnMap<TxnHistory>
  /** The transactions whose commit was announced, but that some group has not applied yet. */
  readonly unfinished: readonly TxnHistory[]
  /** The transactions that a group has prepared without applying an outcome. */
  readonly inDoubt: readonly {
    readonly txn: TxnHistory
    readonly group: number
    readonly by: NodeId
    readonly since: Micros
  }[]
  /** The servers, even crashed ones, with a record that is not known to be chosen. A later leader may adopt it. */
  readonly holders: readonly {
    readonly by: NodeId
    readonly group: number
    readonly slot: number
    readonly txn: GroupTxnKey
  }[]
  /** The highest ballot that has had a leader, by group. */
  readonly ballots: Readonly<Record<number, number>>
  readonly total: number
  readonly longestInDoubt: Micros
  readonly committed: number
  readonly aborted: number
  readonly violations: Partial<Record<TxnCheckId, InvariantViolation>>
}

function startTracker(nodes: readonly MultiPaxosNode[]): TxnTracker {
  const balances = Object.fromEntries(nodes.flatMap(({ context }) => Object.entries(context.shard.balances)))
  const counts = { total: sumAccountAmounts(balances), longestInDoubt: 0, committed: 0, aborted: 0 }
  return { txns: {}, unfinished: [], inDoubt: [], holders: [], ballots: {}, violations: {}, ...counts }
}

const isSameTxn = (a: GroupTxnKey, b: GroupTxnKey): boolean => a.serial === b.serial && a.session === b.session
const hasOutcomeAt = ({ outcomes }: TxnHistory, group: number): boolean => outcomes.some((one) => one.group === group)

const reportViolation = (
  tracker: TxnTracker,
  id: TxnCheckId,
  txn: TxnHistory,
  why: string,
  by: NodeId[],
): TxnTracker => ({
  ...tracker,
  violations: { [id]: { why, nodes: [...new Set(by)], entries: [txn.name] }, ...tracker.violations },
})

function storeTxn(tracker: TxnTracker, txn: TxnHistory): TxnTracker {
  const isUnfinished = txn.announced?.record === 'COMMIT' && txn.outcomes.length < txn.groups.length
  const others = tracker.unfinished.filter((other) => !isSameTxn(other, txn))
  return {
    ...tracker,
    txns: setInGroupTxnMap(tracker.txns, txn, txn),
    unfinished: isUnfinished ? [...others, txn] : others,
  }
}

function addAnnouncement(tracker: TxnTracker, txn: TxnHistory, by: NodeId, record: string): TxnTracker {
  const { announced } = txn
  if (!announced) return storeTxn(tracker, { ...txn, announced: { by, record } })
  if (announced.record === record) return tracker
  const why = `${announced.by} announced ${announced.record} for ${txn.name}, but ${by} later announced ${record}.`
  return reportViolation(tracker, 'decision-never-changes', txn, why, [announced.by, by])
}

/** Reports a commit that did not take place in every group, or that changed the total balance. */
function checkOutcomes(before: TxnTracker, txn: TxnHistory, outcomes: readonly GroupOutcome[]): TxnTracker {
  let tracker = before
  const committer = outcomes.find((one) => one.record === 'COMMIT')
  const dissenter = outcomes.find((one) => one.record !== 'COMMIT')
  if (committer && dissenter) {
    const outcome = dissenter.record === 'ABORT' ? 'aborted it' : 'has no record of it'
    const why = `${committer.by} in G${committer.group} committed ${txn.name}, but ${dissenter.by}, the leader of G${dissenter.group}, ${outcome}.`
    tracker = reportViolation(tracker, 'all-or-nothing', txn, why, [committer.by, dissenter.by])
  }
  const sum = outcomes.reduce((total, one) => total + one.change, 0)
  if (outcomes.length < txn.groups.length || sum === 0) return tracker
  const why = `${txn.name} has ${sum > 0 ? 'raised' : 'lowered'} the total balance by ${Math.abs(sum)}.`
  const nodes = outcomes.map(({ by }) => by)
  return reportViolation(tracker, 'total-balance', txn, why, nodes)
}

function addOutcome(before: TxnTracker, old: TxnHistory, outcome: GroupOutcome, at: Micros): TxnTracker {
  const { group, record, change } = outcome
  const txn = { ...old, outcomes: [...old.outcomes, outcome] }
  const doubt = before.inDoubt.find((one) => one.group === group && isSameTxn(one.txn, txn))
  const isDecision = group === txn.groups[0]
  const tracker: TxnTracker = {
    ...storeTxn(before, txn),
    inDoubt: before.inDoubt.filter((one) => one !== doubt),
    longestInDoubt: Math.max(before.longestInDoubt, at - (doubt?.since ?? at)),
    total: before.total + change,
    committed: before.committed + Number(isDecision && record === 'COMMIT'),
    aborted: before.aborted + Number(isDecision && record === 'ABORT'),
  }
  return checkOutcomes(tracker, txn, txn.outcomes)
}

function addNote(
  tracker: TxnTracker,
  values: TxnNote,
  { self: by, group }: MultiPaxosServerState,
  at: Micros,
): TxnTracker {
  const { note, session, serial, txn: name, participants, record, change = 0 } = values
  const txn = getFromGroupTxnMap(tracker.txns, values) ?? {
    session,
    serial,
    name,
    groups: participants.split(',').map(Number),
    outcomes: [],
  }
  if (!note.startsWith('applies')) return addAnnouncement(tracker, txn, by, record)
  if (hasOutcomeAt(txn, group)) return tracker
  if (note === 'appliesOutcome') return addOutcome(tracker, txn, { group, by, record, change }, at)
  if (tracker.inDoubt.some((one) => one.group === group && isSameTxn(one.txn, txn))) return tracker
  return { ...tracker, inDoubt: [...tracker.inDoubt, { txn, group, by, since: at }] }
}

const knowsTxn = ({ shard, txns }: MultiPaxosServerState, key: GroupTxnKey): boolean =>
  getFromGroupTxnMap(shard.outcomes, key) !== undefined || txns.some(({ txn }) => isSameTxn(txn, key))

/** A group proposes one record at a time, so only the last slot of a log can be open. */
function trackHolders(tracker: TxnTracker, { id: by, context: { log, group } }: MultiPaxosNode): TxnTracker {
  const last = chunkedListLast(log)
  const txn = last?.status === 'accepted' && 'txn' in last.value ? last.value.txn : undefined
  if (txn === tracker.holders.find((holder) => holder.by === by)?.txn) return tracker
  const others = tracker.holders.filter((holder) => holder.by !== by)
  return { ...tracker, holders: txn ? [...others, { by, group, slot: log.length, txn }] : others }
}

const TXN_NOTES = ['appliesPrepare', 'appliesOutcome', 'announces', 'announcesEarly', 'findsDecision']

function trackTxns(before: TxnTracker, at: Micros, node: MultiPaxosNode, effects: readonly EngineEffect[]): TxnTracker {
  const { context } = node
  const { self: by, group, groups, promised } = context
  if (groups.length === 0) return before
  let tracker = before
  for (const effect of effects) {
    if (effect.type !== 'note' || !TXN_NOTES.includes(effect.params.note)) continue
    tracker = addNote(
      tracker,
      getNotesEmittedInStep({ effects: [effect] }, ...TXN_NOTES)[0] as unknown as TxnNote,
      context,
      at,
    )
  }
  const highest = tracker.ballots[group] ?? 0
  if (promised < highest || !isMultiPaxosLeader(node)) return tracker
  if (promised > highest) tracker = { ...tracker, ballots: { ...tracker.ballots, [group]: promised } }
  if (!node.leaf.path.endsWith('serving')) return tracker
  // The latest leader has executed every chosen record, so a transaction that neither it nor a holder knows is lost.
  // The loss is not stored as an outcome, because the client's retry can still commit a transfer that no group applied.
  for (const txn of tracker.unfinished) {
    if (!txn.groups.includes(group) || hasOutcomeAt(txn, group) || knowsTxn(context, txn)) continue
    if (
      !tracker.holders.some(
        (holder) => holder.group === group && holder.slot >= context.firstUnchosen && isSameTxn(holder.txn, txn),
      )
    )
      tracker = checkOutcomes(tracker, txn, [...txn.outcomes, { group, by, record: 'LOST', change: 0 }])
  }
  return tracker
}

function describeUnfinishedCommit({ unfinished: [txn] }: TxnTracker): string | undefined {
  const group = txn?.groups.find((one) => !hasOutcomeAt(txn, one))
  return txn && `The commit of ${txn.name} was announced, but G${group} has not applied it yet.`
}

const txnInvariant = (
  id: TxnCheckId | 'locks-released',
  title: string,
): Invariant<TxnTracker, MultiPaxosServerState> => ({
  ...ONLY_REPLICATED_2PC,
  id,
  title,
  start: startTracker,
  step(tracker, { at }, _before, after, _config, effects = []) {
    const canBeLost = id === 'all-or-nothing' || id === 'total-balance'
    const state = trackTxns(canBeLost ? trackHolders(tracker, after) : tracker, at, after, effects)
    const violation = id === 'locks-released' ? undefined : state.violations[id]
    return violation ? { state, violation } : { state }
  },
})

export const groupTxnInvariants: readonly Invariant<TxnTracker, MultiPaxosServerState>[] = [
  {
    ...txnInvariant('all-or-nothing', 'Atomicity: a transfer commits in all of its groups or in none'),
    whyUndecided: describeUnfinishedCommit,
  },
  txnInvariant('decision-never-changes', 'An announced decision never changes'),
  { ...txnInvariant('total-balance', 'The total balance is constant'), whyUndecided: describeUnfinishedCommit },
  {
    ...txnInvariant('locks-released', 'Liveness: every prepared transaction releases its locks'),
    findWaiting: ({ inDoubt: [doubt] }) =>
      doubt && { why: `${doubt.txn.name} is prepared in G${doubt.group} and has no outcome there.`, nodes: [doubt.by] },
  },
]

const txnMetric = (
  id: string,
  title: string,
  unit: string,
  value: (tracker: TxnTracker, at: Micros) => number,
): Metric<TxnTracker, MultiPaxosServerState> => ({
  ...ONLY_REPLICATED_2PC,
  id,
  title,
  unit,
  start: startTracker,
  step: (tracker, { at }, _before, after, _config, effects = []) => trackTxns(tracker, at, after, effects),
  value,
})

export const groupTxnMetrics = [
  txnMetric('total', 'Total balance of all accounts', 'money', ({ total }) => total),
  txnMetric('blockedMs', 'Blocking time (longest from PREPARE to outcome)', 'ms', ({ inDoubt, longestInDoubt }, at) =>
    microsToMs(Math.max(longestInDoubt, ...inDoubt.map(({ since }) => at - since))),
  ),
  txnMetric('committed', 'Transfers committed', 'transactions', ({ committed }) => committed),
  txnMetric('aborted', 'Transfers aborted', 'transactions', ({ aborted }) => aborted),
]
