import {
  chunkedListAt,
  chunkedListPush,
  chunkedListReplace,
  chunkedListSlice,
  counterMetric,
  emptyChunkedList,
  getMessagesSentInStep,
  microsToMs,
  omit,
  sum,
  type ChunkedList,
  type EngineEffect,
  type Invariant,
  type Metric,
  type Micros,
  type NodeId,
  type ViolationHalf,
} from '#kit'
import { findAddedRecords, findRecord, withRecord, type VotingRound } from './disk.ts'
import { onlyThreePhase, type On } from './spec.ts'
import { getVoting, type State } from './two-phase.ts'

/** A global view of one transfer, including outcomes that the servers have since lost. */
export interface TransferState {
  readonly txn: number
  readonly banks: readonly NodeId[]
  /** The coordinator's id, set once it has committed the transfer and acknowledged it to the client. */
  readonly ackedBy?: NodeId
  /** The id of the request that it acknowledged. */
  readonly request?: string
  readonly committed: readonly NodeId[]
  readonly aborted: readonly NodeId[]
  /** Banks that committed their part and then lost it with their disk. */
  readonly lost: readonly NodeId[]
}

/** All transfers in start order. A coordinator that lost its disk can reuse a transaction number. */
export type Transfers = ChunkedList<TransferState>

/** Updates the transfers after a server's step. Also returns those that changed. A Byzantine server only starts transfers. */
export function trackTransfers(state: Transfers, before: State, after: State, isByzantine: boolean) {
  const { disk: oldDisk } = before
  const { self, disk } = after
  let transfers = state
  const changed: TransferState[] = []
  /** Updates the latest transfer numbered `txn`. If `bankIn` is given, that field must include this server. */
  const update = (txn: number, patch: (t: TransferState) => Partial<TransferState>, bankIn?: 'banks' | 'committed') => {
    if (isByzantine) return
    for (let index = transfers.length - 1; index >= 0; index--) {
      const transfer = chunkedListAt(transfers, index)
      if (transfer?.txn !== txn || (bankIn && !transfer[bankIn].includes(self))) continue
      const updated = { ...transfer, ...patch(transfer) }
      changed.push(updated)
      transfers = chunkedListReplace(transfers, index, updated)
      return
    }
  }
  for (const { txn, id } of findAddedRecords(oldDisk.commits, disk.commits))
    update(txn, () => ({ ackedBy: self, request: id }))
  for (const { txn, committed } of findAddedRecords(oldDisk.outcomes, disk.outcomes)) {
    const outcome = committed ? 'committed' : 'aborted'
    update(txn, (transfer) => ({ [outcome]: [...transfer[outcome], self] }), 'banks')
  }
  for (const { txn } of findAddedRecords(disk.outcomes, oldDisk.outcomes)) {
    // A bank that still has its vote on disk will commit its part again.
    const isPrepared = disk.prepared?.txn === txn
    const forget = ({ committed, lost }: TransferState) => ({
      committed: committed.filter((bank) => bank !== self),
      lost: isPrepared ? lost : [...lost, self],
    })
    update(txn, forget, 'committed')
  }
  const voting = getVoting(after)
  if (voting && voting.txn !== getVoting(before)?.txn) {
    const banks = voting.legs.map(({ bank }) => bank)
    transfers = chunkedListPush(transfers, { txn: voting.txn, banks, committed: [], aborted: [], lost: [] })
  }
  return { transfers, changed }
}

export const toTxnHalf = (node: NodeId, verb: string, txn: number): ViolationHalf => ({
  node,
  text: `${verb} T${txn}`,
  noteValues: { txn },
})

/** Describes a bank that has aborted a committed transfer, or has lost its part of it. */
export function toDissentHalf(bank: NodeId, { txn, lost }: TransferState, ackedRequest?: string): ViolationHalf {
  const half = lost.includes(bank) ? { node: bank, text: `lost T${txn}` } : toTxnHalf(bank, 'aborted', txn)
  return ackedRequest === undefined ? half : { ...half, lostRequests: [ackedRequest] }
}

/**
 * Creates the invariant that no bank aborts or loses a committed transfer. `getCommitter` returns the server that
 * committed it, if any. The invariant is undecided while some bank has yet to apply a commit.
 */
const atomicityInvariant = (
  id: string,
  title: string,
  getCommitter: (transfer: TransferState) => NodeId | undefined,
  verb: string,
): Invariant<{ readonly transfers: Transfers; readonly byzantine: readonly NodeId[] }, State> => ({
  id,
  title,
  start: () => ({ transfers: emptyChunkedList(), byzantine: [] }),
  step(previous, { type }, before, after) {
    if (type === 'byzantine') return { state: { ...previous, byzantine: [...previous.byzantine, after.id] } }
    const { transfers, changed } = trackTransfers(previous.transfers, before.context, after.context, !!after.byzantine)
    const state = transfers === previous.transfers ? previous : { ...previous, transfers }
    for (const transfer of changed) {
      const { txn, lost, aborted } = transfer
      const committer = getCommitter(transfer)
      const dissenter = lost[0] ?? aborted[0]
      if (committer === undefined || dissenter === undefined) continue
      const why = `${committer} ${verb} T${txn}, but ${dissenter} ${lost.length > 0 ? 'lost its part of the transfer' : 'aborted it'}.`
      const ackedRequest = committer === transfer.ackedBy ? transfer.request : undefined
      const halves = [toTxnHalf(committer, verb, txn), toDissentHalf(dissenter, transfer, ackedRequest)]
      return { state, violation: { why, nodes: [committer, dissenter], entries: [`T${txn}`], halves } }
    }
    return { state }
  },
  whyUndecided({ transfers, byzantine }) {
    for (const { txn, ackedBy, banks, committed, aborted, lost } of chunkedListSlice(transfers)) {
      const pending = banks.find((bank) => ![...committed, ...aborted, ...lost, ...byzantine].includes(bank))
      if (ackedBy !== undefined && pending !== undefined)
        return `${ackedBy} has committed T${txn}, but ${pending} has not applied it yet.`
    }
    return undefined
  },
})

/** The votes on one transaction number. `banks` is missing if a bank has voted on a forged request. */
interface Poll {
  readonly txn: number
  readonly banks?: readonly NodeId[]
  readonly yesVoters: readonly NodeId[]
}

type Polls = ChunkedList<Poll>

const getPoll = (polls: Polls, txn: number): Poll => findRecord(polls, txn) ?? { txn, yesVoters: [] }

/** A coordinator that lost its disk can reuse a number. A commit then needs only the banks that both transfers have. */
function openPoll(polls: Polls, { txn, legs }: VotingRound): Polls {
  const poll = getPoll(polls, txn)
  const banks = legs.map(({ bank }) => bank).filter((bank) => poll.banks?.includes(bank) ?? true)
  return withRecord(polls, { ...poll, banks })
}

function addYesVote(polls: Polls, txn: number, bank: NodeId): Polls {
  const poll = getPoll(polls, txn)
  return withRecord(polls, { ...poll, yesVoters: [...new Set([...poll.yesVoters, bank])].toSorted() })
}

function trackPolls(previous: Polls, before: State, after: State, effects: readonly EngineEffect[]): Polls {
  const voting = getVoting(after)
  const opened = voting && voting.txn !== getVoting(before)?.txn ? openPoll(previous, voting) : previous

  return getMessagesSentInStep<On<'vote'>['message']>({ effects }, 'vote')
    .filter(({ message }) => message.yes)
    .reduce((polls, { message }) => addYesVote(polls, message.txn, after.self), opened)
}

const listNewCommits = ({ disk: before }: State, { disk: after }: State) => [
  ...findAddedRecords(before.commits, after.commits),
  ...findAddedRecords(before.outcomes, after.outcomes).filter(({ committed }) => committed),
]

/** A Byzantine bank may have sent any vote, so it counts as having voted yes. */
const validity: Invariant<{ readonly polls: Polls; readonly byzantine: readonly NodeId[] }, State> = {
  id: 'validity',
  title: 'Validity: a transfer commits only if all of its banks voted yes',
  start: () => ({ polls: emptyChunkedList(), byzantine: [] }),
  step(previous, { type }, before, { id, context }, _config, effects = []) {
    const { byzantine } = previous
    if (type === 'byzantine') return { state: { ...previous, byzantine: [...byzantine, id] } }

    const polls = trackPolls(previous.polls, before.context, context, effects)
    const state = polls === previous.polls ? previous : { polls, byzantine }

    for (const { txn } of listNewCommits(before.context, context)) {
      const { banks = [], yesVoters } = getPoll(polls, txn)
      const bank = banks.find((other) => !yesVoters.includes(other) && !byzantine.includes(other))
      if (bank === undefined) continue

      const why = `${id} committed T${txn}, but ${bank} had not voted yes.`
      const halves = [toTxnHalf(id, 'committed', txn), { node: bank, text: 'had not voted yes' }]
      return { state, violation: { why, nodes: [id, bank], entries: [`T${txn}`], halves } }
    }
    return { state }
  },
}

type TxnByBank = Readonly<Record<NodeId, number>>

function withTxn(state: TxnByBank, bank: NodeId, txn: number | undefined): TxnByBank {
  if (state[bank] === txn) return state
  return txn === undefined ? omit(state, bank) : { ...state, [bank]: txn }
}

/** Its state is the uncertain banks. A bank that has crashed since its vote takes no part in the decision. */
const noCommitWhileUncertain: Invariant<TxnByBank, State> = {
  id: 'no-commit-while-uncertain',
  title: 'Non-blocking rule: no node commits while a participant that has not crashed is uncertain',
  only: onlyThreePhase,
  whyNotGuaranteed: ({ requireMajority }) => requireMajority === true && 'if a decision requires a majority',
  start: () => ({}),
  step(uncertain, _event, before, { id, up, context, byzantine }, _config, effects = []) {
    const { prepared } = context.disk
    const hasJustVoted = prepared?.txn !== before.context.disk.prepared?.txn
    const isUncertain =
      up !== 'down' && !byzantine && !prepared?.state && (id in uncertain || (hasJustVoted && before.up !== 'down'))
    const state = withTxn(uncertain, id, isUncertain ? prepared?.txn : undefined)
    // A node that decides sends its decision in the same step.
    for (const { message } of getMessagesSentInStep<On<'verdict'>['message']>({ effects }, 'verdict')) {
      const bank = message.commit && Object.keys(state).find((other) => state[other] === message.txn)
      if (!bank) continue
      const why = `${id} committed T${message.txn} while ${bank} was uncertain.`
      const halves = [toTxnHalf(id, 'committed', message.txn), toTxnHalf(bank, 'was uncertain of', message.txn)]
      return { state, violation: { why, nodes: [id, bank], entries: [`T${message.txn}`], halves } }
    }
    return { state }
  },
}

/** Its state is the running banks that have voted yes and not decided. */
const participantsDecide: Invariant<TxnByBank, State> = {
  id: 'participants-decide',
  title: 'Termination: every running participant decides',
  whyNotGuaranteed: ({ algorithm }) => algorithm === 'two-phase' && 'with two phases',
  start: () => ({}),
  step: (state, _event, _before, { id, up, context, byzantine }) => ({
    state: withTxn(state, id, up === 'down' || byzantine ? undefined : context.disk.prepared?.txn),
  }),
  findWaiting(state) {
    const [bank] = Object.keys(state)
    if (bank === undefined) return undefined

    const halves = Object.entries(state).map(([node, txn]) => ({
      node,
      text: `cannot decide T${txn}`,
      isWaiting: true,
    }))
    return { why: `${bank} has not decided T${state[bank]}.`, nodes: [bank], halves }
  },
}

/** Atomic commitment: no two banks end a transaction differently. */
export const allOrNothing = atomicityInvariant(
  'all-or-nothing',
  'Atomicity: a transfer commits at all of its banks or at none',
  ({ committed }) => committed[0],
  'committed',
)

export const invariants = [
  allOrNothing,
  // Durability: the client gets an OK as soon as the coordinator commits, and may rely on it.
  atomicityInvariant(
    'acked-transfers-survive',
    'Durability: acknowledged transfers are never lost',
    ({ ackedBy }) => ackedBy,
    'acknowledged',
  ),
  validity,
  noCommitWhileUncertain,
  participantsDecide,
]

/** The sum of all balances. It deviates temporarily while only one bank has applied a transfer. */
const totalMoney: Metric<Readonly<Record<NodeId, number>>, State> = {
  id: 'total',
  title: 'Total balance of all banks',
  unit: 'money',
  start: (nodes) => Object.fromEntries(nodes.map(({ id, context }) => [id, context.disk.balance])),
  step(state, _event, _before, after) {
    const { balance } = after.context.disk
    return state[after.id] === balance ? state : { ...state, [after.id]: balance }
  },
  value: (state) => sum(Object.values(state)),
}

interface LockTimes {
  readonly since: Readonly<Record<NodeId, Micros>>
  readonly longest: Micros
}

/** The longest time that an account was locked: from a yes vote until the decision arrived, or until now. */
const longestBlockedMs: Metric<LockTimes, State> = {
  id: 'blockedMs',
  title: 'Blocking time (longest account lock)',
  unit: 'ms',
  start: () => ({ since: {}, longest: 0 }),
  step(state, { at }, _before, after) {
    const since = state.since[after.id]
    const isLocked = after.context.disk.prepared !== null
    if (isLocked === (since !== undefined)) return state
    if (isLocked) return { ...state, since: { ...state.since, [after.id]: at } }
    const { [after.id]: _, ...others } = state.since
    return { since: others, longest: Math.max(state.longest, at - (since ?? at)) }
  },
  value: ({ since, longest }, at) =>
    microsToMs(Object.values(since).reduce((max, from) => Math.max(max, at - from), longest)),
}

const outcomeMetric = (id: 'committed' | 'aborted', title: string): Metric<number, State> =>
  counterMetric({
    id,
    title,
    unit: 'transactions',
    only: { algorithm: ['two-phase'] },
    step(count, _event, before, after) {
      const txn = getVoting(before.context)?.txn
      if (txn === undefined || txn === getVoting(after.context)?.txn) return count
      return (findRecord(after.context.disk.commits, txn) ? 'committed' : 'aborted') === id ? count + 1 : count
    },
  })

/** Counts decisions at the banks, because the coordinator may never learn them. */
const countDecisions = (id: string, title: string, isCommit: boolean): Metric<number, State> =>
  counterMetric({
    id,
    title,
    unit: 'decisions',
    only: onlyThreePhase,
    step(count, _event, before, after) {
      const txn = before.context.disk.prepared?.txn
      return txn !== undefined && findRecord(after.context.disk.outcomes, txn)?.committed === isCommit
        ? count + 1
        : count
    },
  })

const banksPreCommitted: Metric<number, State> = counterMetric({
  id: 'banksPreCommitted',
  title: 'Pre-commits at banks',
  unit: 'pre-commits',
  only: onlyThreePhase,
  step(count, _event, before, after) {
    const isPreCommitted = ({ context }: typeof after) => context.disk.prepared?.state === 'pre-committed'
    return isPreCommitted(after) && !isPreCommitted(before) ? count + 1 : count
  },
})

export const metrics = [
  totalMoney,
  longestBlockedMs,
  outcomeMetric('committed', 'Transfers committed'),
  outcomeMetric('aborted', 'Transfers aborted'),
  countDecisions('banksCommitted', 'Commits at banks', true),
  countDecisions('banksAborted', 'Aborts at banks that voted yes', false),
  banksPreCommitted,
]
