import { microsToMs } from '../../../core/engine/protocol.ts'
import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import type { TwoPhaseCommitServer, TwoPhaseConfig, TwoPhaseEventOf, TwoPhaseInputEvent } from './definitions.ts'
import { canVoteYes } from './rules.ts'
import {
  getThreePhaseSystemModel,
  threePhaseCommitPseudocode,
  threePhasePseudocodeEvaluators,
  threePhaseRecoveryPseudocode,
} from './three-phase/pseudocode-parts.ts'
import { formatBalanceChange } from './view.ts'
import { findTxnRecord } from './txn-records.ts'

/** Follows Bernstein, Hadzilacos and Goodman, §7.4, with presumed abort. */
const text = `
# Phase 1: voting
coordinator, on the next transfer                 @ do:startCommitVoting eval:transfer
  send Prepare to each participant
participant, on Prepare                           @ on:prepare set:disk
  if the account is unlocked and has the funds        @ eval:canVoteYes
    lock the account
    write the yes vote to disk                    @ rule:vote-is-durable only:algorithm=two-phase
    vote yes: it is now in doubt                  @ only:algorithm=two-phase
    log and send yes: it is now uncertain         @ only:algorithm=three-phase
  otherwise abort and vote no                     @ do:voteNo

# Phase 2: decision, with presumed abort
coordinator, on a vote                            @ do:recordYesVote | do:decideCommit | do:abortOnNoVote only:algorithm=two-phase
  if all participants have voted yes              @ eval:allVotedYes
    write a commit record to disk                 @ rule:verdict-is-durable
    send Commit to all, OK to the client
  if the vote is no, send Abort to all            @ do:abortOnNoVote
coordinator, on vote timeout                      @ do:abortOnVoteTimeout eval:missingVotes only:algorithm=two-phase
  send Abort to all
participant in doubt, on the decision             @ do:applyGlobalDecision only:algorithm=two-phase
  on Commit, apply the change, send Ack           @ note:obeysCommit eval:applied
  on Abort, discard the change                    @ note:obeysAbort
  write the outcome to disk, unlock the account, serve waiting reads

${threePhaseCommitPseudocode}

# Missing decision
participant in doubt, on timeout                  @ on:doubtTimeout in:bank.inDoubt eval:waited only:algorithm=two-phase
  block: keep the lock and do not decide          @ eval:blocked rule:yes-is-binding
  ask the coordinator for the decision            @ only:yes-is-binding
  ask the other participants too                  @ only:yes-is-binding only:askOthers
  abort and unlock the account                    @ only:!yes-is-binding
coordinator, on a decision request                @ do:answerOutcomeInquiry only:algorithm=two-phase
  if votes are missing, do not reply yet          @ !send:verdict eval:missingVotes
  if it has a commit record, reply Commit         @ send:verdict eval:hasCommitRecord
  otherwise reply Abort (presumed abort)          @ note:presumesAbort
participant, on a decision request                @ do:answerPeerOutcomeInquiry only:askOthers only:algorithm=two-phase
  if also in doubt, do not reply                  @ !send:verdict
  if it has not voted, abort                      @ set:disk
  reply with its outcome                          @ send:verdict eval:ownOutcome

## Recovery and retries
coordinator, on restart, read the commit records  @ note:comesBack eval:commitRecords
coordinator, resend each Commit that lacks an Ack @ do:resendUnackedCommits send:verdict | do:recoverCoordinator send:verdict | do:recoverPreCommitCoordinator send:verdict
coordinator, on Ack, stop resending to its sender @ do:recordCommitAck routine
participant, on restart with a yes vote on disk, keep the lock and ask for the decision   @ do:recoverInDoubtParticipant only:algorithm=two-phase
participant, on Prepare after it has voted or aborted, vote accordingly   @ do:voteNo send:vote !set:disk
participant, on Commit for a transaction that is not prepared      @ do:handleLateTxnDecision send:done
  send Ack, apply nothing                         @ eval:lateCommit
${threePhaseRecoveryPseudocode}

## Client requests
coordinator, queue a transfer while it is busy    @ do:handleBankTransferRequest set:queue !do:startCommitVoting
coordinator, respond at once to an invalid or already committed transfer   @ do:handleBankTransferRequest send:response !do:startCommitVoting
participant, on a read                            @ do:serveBalanceRead !send:redirect | do:blockReadUntilDecision set:blockedReaders
  if the account is locked, wait                  @ set:blockedReaders eval:lockHolder
  otherwise respond with the balance              @ send:response
redirect a request that is for another server     @ send:redirect
`

type Step<Type extends TwoPhaseInputEvent['type'] = TwoPhaseInputEvent['type']> = PseudocodeHandledEvent<
  TwoPhaseCommitServer,
  TwoPhaseEventOf<Type>
>

const coordinatorEvaluators = {
  transfer: ({ after: { voting } }: Step) =>
    voting !== null &&
    `T${voting.txn}: ${voting.legs.map(({ bank, change }) => `${bank} ${formatBalanceChange(change)}`).join(', ')}`,
  allVotedYes({ before: { voting }, event: { from, message }, has }: Step<'vote'>): PseudocodeLineEvaluation {
    const getVote = (bank: string) =>
      bank === from ? (message.yes ? 'yes' : 'no') : voting?.yesVoters.includes(bank) ? 'yes' : 'no vote yet'
    return [
      has('do:decideCommit') || has('do:sendPreCommits'),
      voting?.legs.map(({ bank }) => `${bank}: ${getVote(bank)}`).join(', ') ?? '',
    ]
  },
  missingVotes({ before: { voting } }: Step) {
    const missing = voting?.legs.flatMap(({ bank }) => (voting.yesVoters.includes(bank) ? [] : bank)) ?? []
    return `no vote on T${voting?.txn} from ${missing.join(' or ')}`
  },
  hasCommitRecord({ before, event: { message } }: Step<'inquiry'>): PseudocodeLineEvaluation {
    const isCommitted = findTxnRecord(before.disk.commits, message.txn) !== undefined
    return [isCommitted, `T${message.txn} has ${isCommitted ? 'a' : 'no'} commit record`]
  },
  commitRecords: ({ after }: Step) => `commit records: ${after.disk.commits.length}`,
}

const participantEvaluators = {
  canVoteYes({ before, event }: Step<'prepare'>): PseudocodeLineEvaluation {
    const { prepared, balance } = before.disk
    const funds = `the balance is ${balance}, the change is ${formatBalanceChange(event.message.change)}`
    return [canVoteYes(before, event), prepared ? `locked by T${prepared.txn}` : `not locked; ${funds}`]
  },
  applied: ({ before, after }: Step) => `the balance goes from ${before.disk.balance} to ${after.disk.balance}`,
  waited({ before: { disk }, event: { mono } }: Step) {
    const waitedMs = Math.round(microsToMs(mono - (disk.prepared?.since ?? mono)))
    return `voted yes on T${disk.prepared?.txn} ${waitedMs} ms ago; no decision has arrived`
  },
  blocked: ({ node, before: { disk } }: Step) =>
    `${disk.prepared?.others.join(', ')} may have committed or aborted, and ${node} cannot tell which`,
  ownOutcome: ({ after, event: { message } }: Step<'inquiry'>) =>
    `T${message.txn}: ${findTxnRecord(after.disk.outcomes, message.txn)?.committed ? 'Commit' : 'Abort'}`,
  lateCommit({ before, event: { message } }: Step<'verdict'>) {
    const outcome = findTxnRecord(before.disk.outcomes, message.txn)
    if (!outcome) return `it has no record of T${message.txn}`
    return `it has already ${outcome.committed ? 'committed' : 'aborted'} T${message.txn}`
  },
  lockHolder: ({ before }: Step) => `locked by T${before.disk.prepared?.txn}, whose outcome decides the balance`,
}

export const pseudocode: Pseudocode = {
  model: (config: TwoPhaseConfig) =>
    config.algorithm === 'three-phase'
      ? getThreePhaseSystemModel(config)
      : {
          timing: 'asynchronous; a timeout can abort a transaction but never commit it',
          links: 'may lose, duplicate and reorder messages',
          failures: 'crash-recovery; a coordinator crash can block the participants',
        },
  text,
  evaluators: { ...coordinatorEvaluators, ...participantEvaluators, ...threePhasePseudocodeEvaluators },
}
