import { microsToMs, type EngineEffect, type Micros, type NodeId, type Value } from '../../../core/engine/protocol.ts'
import type { ClientResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { getTxnCoordinator, nextTxnIdBlockStart, twoPhaseCommitSpec } from './definitions.ts'
import type { BlockedBalanceRead, UnackedCommit, CommitVotingRound } from './definitions.ts'
import type { TwoPhaseCommitDisk, TwoPhaseCommitServer, TwoPhaseConfig } from './definitions.ts'
import type { TwoPhaseInputEvent, TwoPhaseEventOf as EventOf, TwoPhaseHandlerResult as Result } from './definitions.ts'
import { findTxnRecord, withTxnRecord } from './txn-records.ts'

const { note, send, startTimer, stopTimer } = twoPhaseCommitSpec

export const respondToBankClient = (
  { client, id }: BlockedBalanceRead,
  outcome: ClientResponseMessage['outcome'],
  value?: Value,
): EngineEffect => send(client, { type: 'response', id, outcome, ...(value !== undefined && { value }) })

export const isTxnCoordinator = (server: TwoPhaseCommitServer): boolean => getTxnCoordinator(server) === server.self

// Phase 1: voting

export function startCommitVoting(
  { disk, queue: [next, ...queue] }: TwoPhaseCommitServer,
  { config }: TwoPhaseInputEvent,
): Result {
  if (!next) return {}
  const txn = disk.lastTxn + 1
  const [payer] = next.legs
  const banks = next.legs.map(({ bank }) => bank)
  return {
    patch: { disk: { ...disk, lastTxn: txn }, queue, voting: { ...next, txn, yesVoters: [] } },
    effects: [
      ...next.legs.map(({ bank, change }) => send(bank, { type: 'prepare', txn, change, banks })),
      startTimer('votes', config.voteTimeoutMs),
      note('asks', {
        txn,
        amount: -(payer?.change ?? 0),
        payer: banks.slice(0, -1).join(', '),
        payee: banks.at(-1) ?? '',
      }),
    ],
  }
}

/** Returns true if the account is unlocked and has enough funds, and the transaction has not already ended. */
export const canVoteYes = ({ disk }: TwoPhaseCommitServer, { message }: EventOf<'prepare'>): boolean =>
  disk.prepared === null && !findTxnRecord(disk.outcomes, message.txn) && disk.balance + message.change >= 0

/** Prepares and votes yes. The participant can no longer abort, and its account stays locked until the decision. */
export function voteYes(
  { self, disk }: TwoPhaseCommitServer,
  { from, message, mono, config }: EventOf<'prepare'>,
): Result {
  const { txn, change, banks } = message
  const others = banks.filter((bank) => bank !== self)
  return {
    patch: { disk: { ...disk, prepared: { txn, change, others, since: mono } } },
    effects: [
      send(from, { type: 'vote', txn, yes: true }),
      startTimer('doubt', config.inDoubtMs),
      note(config.algorithm === 'two-phase' && config.rules['yes-is-binding'] ? 'promises' : 'promisesLightly', {
        txn,
        coordinator: from,
      }),
    ],
  }
}

/** Votes no, which aborts the transaction unilaterally. Never contradicts an earlier vote. */
export function voteNo({ disk }: TwoPhaseCommitServer, { from, message }: EventOf<'prepare'>): Result {
  const { txn, change } = message
  // The prepare request may be a duplicate for a committed or already prepared transaction.
  const outcome = findTxnRecord(disk.outcomes, txn)
  if (outcome?.committed) return {}
  if (disk.prepared?.txn === txn) return { effects: [send(from, { type: 'vote', txn, yes: true })] }
  const no = send(from, { type: 'vote', txn, yes: false })
  if (outcome) return { effects: [no] }
  return { patch: { disk: withTxnOutcome(disk, txn, change, false) }, effects: [no, noteNoVote(disk, txn)] }
}

const noteNoVote = ({ prepared, balance }: TwoPhaseCommitDisk, txn: number): EngineEffect =>
  prepared ? note('refusesLocked', { txn, promised: prepared.txn }) : note('refusesUncovered', { txn, balance })

export function withTxnOutcome(
  disk: TwoPhaseCommitDisk,
  txn: number,
  change: number,
  committed: boolean,
): TwoPhaseCommitDisk {
  return { ...disk, outcomes: withTxnRecord(disk.outcomes, { txn, change, committed }) }
}

// Phase 2: decision

export const isVoteForCurrentTxn = ({ voting }: TwoPhaseCommitServer, { message }: EventOf<'vote'>): boolean =>
  voting?.txn === message.txn

export const isNoVote = (server: TwoPhaseCommitServer, event: EventOf<'vote'>): boolean =>
  isVoteForCurrentTxn(server, event) && !event.message.yes

export const isLastYesVote = (server: TwoPhaseCommitServer, event: EventOf<'vote'>): boolean =>
  server.voting !== null &&
  isVoteForCurrentTxn(server, event) &&
  event.message.yes &&
  addYesVote(server.voting, event.from).length === server.voting.legs.length

const addYesVote = ({ yesVoters }: CommitVotingRound, bank: NodeId): readonly NodeId[] =>
  yesVoters.includes(bank) ? yesVoters : [...yesVoters, bank]

export function recordYesVote({ voting }: TwoPhaseCommitServer, { from }: EventOf<'vote'>): Result {
  return { patch: { voting: voting && { ...voting, yesVoters: addYesVote(voting, from) } } }
}

export const decideCommit = (server: TwoPhaseCommitServer, { config, message }: EventOf<'vote'>): Result =>
  commitAsCoordinator(server, config, note('commits', { txn: message.txn, votes: server.voting?.legs.length ?? 0 }))

/** Commits the transaction. The commit point is the write of the commit record to disk. */
export function commitAsCoordinator(
  { voting, disk }: TwoPhaseCommitServer,
  config: TwoPhaseConfig,
  reason: EngineEffect,
): Result {
  if (!voting) return {}
  const { txn, id, session, serial, legs } = voting
  const unacked = { txn, banks: legs.map(({ bank }) => bank) }
  const logged = {
    commits: withTxnRecord(disk.commits, { txn, id }),
    unackedCommits: [...disk.unackedCommits, unacked],
    committedSerials: { ...disk.committedSerials, [session]: Math.max(serial, disk.committedSerials[session] ?? 0) },
  }
  return {
    patch: { disk: { ...disk, ...logged }, voting: null },
    effects: [
      stopTimer('votes'),
      reason,
      ...sendCommit(unacked),
      startTimer('resend', config.resendMs),
      respondToBankClient(voting, 'ok'),
    ],
  }
}

const sendCommit = ({ txn, banks }: UnackedCommit): readonly EngineEffect[] =>
  banks.map((bank) => send(bank, { type: 'verdict', txn, commit: true }))

/** Aborts without a log record: under presumed abort, a missing record means aborted. */
export function abortAsCoordinator({ voting }: TwoPhaseCommitServer, reason: EngineEffect): Result {
  if (!voting) return {}
  const { txn, legs } = voting
  return {
    patch: { voting: null },
    effects: [
      stopTimer('votes'),
      reason,
      ...legs.map(({ bank }) => send(bank, { type: 'verdict', txn, commit: false })),
      respondToBankClient(voting, 'failed'),
    ],
  }
}

export const abortOnNoVote = (server: TwoPhaseCommitServer, { from, message }: EventOf<'vote'>): Result =>
  abortAsCoordinator(server, note('abortsRefused', { txn: message.txn, bank: from }))

export function abortOnVoteTimeout(server: TwoPhaseCommitServer): Result {
  const { voting } = server
  const missing = voting?.legs.filter(({ bank }) => !voting.yesVoters.includes(bank)).map(({ bank }) => bank) ?? []
  return abortAsCoordinator(server, note('abortsUnanswered', { txn: voting?.txn ?? 0, banks: missing.join(' and ') }))
}

export const isForPreparedTxn = (
  { disk }: TwoPhaseCommitServer,
  { message }: EventOf<'verdict' | 'stateRequest'>,
): boolean => disk.prepared?.txn === message.txn

export function applyGlobalDecision(server: TwoPhaseCommitServer, { from, message, mono }: EventOf<'verdict'>): Result {
  const { txn, commit: isCommit } = message
  const { patch, effects } = finishPreparedTxn(server, isCommit)
  return {
    patch,
    effects: [
      ...effects,
      ...(isCommit ? [send(getTxnCoordinator(server), { type: 'done', txn })] : []),
      note(isCommit ? 'obeysCommit' : 'obeysAbort', { txn, from, waitedMs: waitedMs(server, mono) }),
    ],
  }
}

/** Commits or aborts the prepared transaction, releases the lock, and responds to blocked reads. */
export function finishPreparedTxn({ disk, blockedReaders }: TwoPhaseCommitServer, isCommit: boolean): Required<Result> {
  if (!disk.prepared) return { patch: {}, effects: [] }
  const { txn, change } = disk.prepared
  const balance = isCommit ? disk.balance + change : disk.balance
  return {
    patch: { disk: { ...withTxnOutcome(disk, txn, change, isCommit), balance, prepared: null }, blockedReaders: [] },
    effects: [stopTimer('doubt'), ...blockedReaders.map((reader) => respondToBankClient(reader, 'ok', balance))],
  }
}

/** Handles a decision for a transaction that is not, or is no longer, prepared here. */
export function handleLateTxnDecision(server: TwoPhaseCommitServer, { from, message }: EventOf<'verdict'>): Result {
  const { txn, commit: isCommit } = message
  if (!isCommit) return {}
  const { disk } = server
  const outcome = findTxnRecord(disk.outcomes, txn)
  const done = send(getTxnCoordinator(server), { type: 'done', txn })
  if (outcome?.committed) return { effects: [done] }
  if (outcome) return { effects: [done, note('tooLate', { txn, from }, 'surprising')] }
  return {
    patch: { disk: withTxnOutcome(disk, txn, 0, false) },
    effects: [done, note('forgotten', { txn, from }, 'surprising')],
  }
}

/** Records that a bank acknowledged a commit. Not forced to disk: losing it only causes a resend. */
export function recordCommitAck({ disk }: TwoPhaseCommitServer, { from, message }: EventOf<'done'>): Result {
  const acked = disk.unackedCommits.find(({ txn, banks }) => txn === message.txn && banks.includes(from))
  if (!acked) return {}
  const unackedCommits = disk.unackedCommits
    .map((commit) => (commit === acked ? { ...commit, banks: commit.banks.filter((bank) => bank !== from) } : commit))
    .filter(({ banks }) => banks.length > 0)
  return { patch: { disk: { ...disk, unackedCommits } } }
}

export const resendUnackedCommits = ({ disk }: TwoPhaseCommitServer, { config }: EventOf<'resendTimeout'>): Result => ({
  effects: createCommitResendEffects(disk, config),
})

export function createCommitResendEffects(
  { unackedCommits }: TwoPhaseCommitDisk,
  { resendMs }: TwoPhaseConfig,
): readonly EngineEffect[] {
  const effects = unackedCommits.flatMap(sendCommit)
  return effects.length === 0 ? [] : [...effects, startTimer('resend', resendMs)]
}

// Termination protocol

const waitedMs = ({ disk }: TwoPhaseCommitServer, mono: Micros): number =>
  Math.round(microsToMs(mono - (disk.prepared?.since ?? mono)))

/** Returns which transaction an in-doubt bank is waiting on, for how long and for which coordinator. */
function describeWait(server: TwoPhaseCommitServer, mono: Micros) {
  return {
    txn: server.disk.prepared?.txn ?? 0,
    waitedMs: waitedMs(server, mono),
    coordinator: getTxnCoordinator(server),
  }
}

export function handleInDoubtTimeout(server: TwoPhaseCommitServer, { mono, config }: EventOf<'doubtTimeout'>): Result {
  return { effects: [...sendInquiries(server, config), note('wonders', describeWait(server, mono))] }
}

function sendInquiries(server: TwoPhaseCommitServer, config: TwoPhaseConfig): readonly EngineEffect[] {
  const { prepared } = server.disk
  if (!prepared) return []
  const { txn, others } = prepared
  const recipients = [
    getTxnCoordinator(server),
    ...(config.askOthers || config.algorithm === 'three-phase' ? others : []),
  ]
  return [...recipients.map((to) => send(to, { type: 'inquiry', txn })), startTimer('doubt', config.inDoubtMs)]
}

export const canAbortUnilaterally = (_server: TwoPhaseCommitServer, { config }: TwoPhaseInputEvent): boolean =>
  !config.rules['yes-is-binding']

/** Aborts a prepared transaction without the coordinator. Possible only with `yes-is-binding` off. */
export function abortUnilaterally(server: TwoPhaseCommitServer, { mono }: EventOf<'doubtTimeout'>): Result {
  const { patch, effects } = finishPreparedTxn(server, false)
  return { patch, effects: [...effects, note('givesUp', describeWait(server, mono), 'surprising')] }
}

/** Tells an in-doubt bank the outcome: commit if that is on record, else abort. Silent during the vote. */
export function answerOutcomeInquiry(
  { voting, disk }: TwoPhaseCommitServer,
  { from, message }: EventOf<'inquiry'>,
): Result {
  const { txn } = message
  if (voting?.txn === txn) return {}
  const commit = findTxnRecord(disk.commits, txn) !== undefined
  const decision = send(from, { type: 'verdict', txn, commit })
  return { effects: commit ? [decision] : [decision, note('presumesAbort', { txn, bank: from })] }
}

/** Responds to a participant's inquiry, and aborts if this bank has not voted yet (Bernstein et al. 1987, §7.4). */
export function answerPeerOutcomeInquiry(
  { disk }: TwoPhaseCommitServer,
  { from, message }: EventOf<'inquiry'>,
): Result {
  const { txn } = message
  if (disk.prepared?.txn === txn) return {}
  const outcome = findTxnRecord(disk.outcomes, txn)
  const verdict = send(from, { type: 'verdict', txn, commit: outcome?.committed ?? false })
  return outcome ? { effects: [verdict] } : { patch: { disk: withTxnOutcome(disk, txn, 0, false) }, effects: [verdict] }
}

// Crash recovery

/** Restarts the coordinator: skips transaction numbers that it may have used, and resends pending commits. */
export function recoverCoordinator({ disk }: TwoPhaseCommitServer, { mono, config }: EventOf<'start'>): Result {
  if (mono === 0) return {}
  return {
    patch: { disk: { ...disk, lastTxn: nextTxnIdBlockStart(disk.lastTxn) } },
    effects: [note('comesBack', { commits: disk.commits.length }), ...createCommitResendEffects(disk, config)],
  }
}

/** Returns true if the participant has a prepared transaction whose outcome it does not know. */
export const isInDoubt = ({ disk }: TwoPhaseCommitServer): boolean => disk.prepared !== null

export function recoverInDoubtParticipant(server: TwoPhaseCommitServer, { config }: EventOf<'start'>): Result {
  const txn = server.disk.prepared?.txn ?? 0
  return { effects: [note('stillOwes', { txn }), ...sendInquiries(server, config)] }
}
