import type { SystemAssumptions } from '../../../core/engine/system-model.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { DEFAULT_TOLERATED_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { twoPhaseInvariants, twoPhaseMetrics } from './invariants.ts'
import * as reads from './balance-reads.ts'
import * as twoPhase from './rules.ts'
import { threePhaseCoordinatorChart, threePhaseParticipantChart } from './three-phase/chart.ts'
import * as coordinator from './three-phase/coordinator-rules.ts'
import { threePhaseInvariants, threePhaseMetrics } from './three-phase/invariants.ts'
import * as participant from './three-phase/participant-rules.ts'
import * as transferRequests from './transfer-requests.ts'
import {
  initTwoPhaseCommitServer,
  getTwoPhaseStateToPersist,
  twoPhaseCommitSpec,
  type TwoPhaseConfig,
} from './definitions.ts'
import { labelTwoPhaseMessage, getTwoPhaseVisuals, viewTwoPhaseNode } from './view.ts'

const rules = { ...twoPhase, ...transferRequests, ...reads, ...coordinator, ...participant }

/**
 * Without majority termination, three-phase commit needs a synchronous system. A round trip must fit in the vote
 * timeout. The in-doubt timeout must also cover how far the participants' timers can be apart.
 */
function getAssumptions(config: TwoPhaseConfig, servers: number): SystemAssumptions | undefined {
  const { algorithm, requireMajority, voteTimeoutMs, inDoubtMs } = config
  if (algorithm === 'two-phase') return undefined
  if (requireMajority) return { tolerates: DEFAULT_TOLERATED_FAULTS }
  const maxDelayMs = Math.min(voteTimeoutMs / 2, Math.max(0, Math.floor((inDoubtMs - voteTimeoutMs) / servers)))
  return { tolerates: ['crash', 'restart'], maxDelayMs }
}

/**
 * Two-phase commit with presumed abort (Gray, "Notes on Data Base Operating Systems", 1978; Mohan, Lindsay & Obermarck,
 * "Transaction Management in the R* Distributed Database Management System", 1986). The first server is the
 * coordinator, and the others are banks. The setting `algorithm` selects three-phase commit instead (Skeen 1981).
 */
export const protocol = defineProtocol(twoPhaseCommitSpec, rules, {
  id: 'two-phase-commit',
  version: 3,
  title: 'Two-phase commit',
  idLabels: {
    messages: {
      prepare: 'Prepare',
      vote: 'Vote',
      verdict: 'Decision',
      done: 'Ack',
      inquiry: 'Decision request',
      preCommit: 'PRE-COMMIT',
      preAbort: 'PRE-ABORT',
      ack: 'ACK (phase 2)',
      stateRequest: 'State request',
      stateReport: 'State',
    },
    timers: { votes: 'vote', doubt: 'in-doubt' },
    states: {
      bank: 'participant',
      threePhaseCoordinator: 'coordinator',
      threePhaseBank: 'participant',
      preCommitted: 'pre-committed',
      preAborted: 'pre-aborted',
      awaitingAcks: 'awaiting ACKs',
    },
  },
  leaderTitle: null,
  operations: [
    {
      op: 'transfer',
      label: 'Transfer',
      by: 'client',
      takes: ['key', 'value'],
      template: 'transfer {value}',
      serverArgument: { in: 'pair', label: 'From → to', except: 'first' },
    },
    {
      op: 'read',
      label: 'Read the balance at',
      by: 'client',
      takes: ['key'],
      changes: false,
      template: 'read the balance at {key}',
      serverArgument: { in: 'key', label: 'Bank', except: 'first' },
    },
  ],
  assumes: getAssumptions,
  invariants: [...twoPhaseInvariants, ...threePhaseInvariants],
  metrics: [...twoPhaseMetrics, ...threePhaseMetrics],
  optionalChecks: [{ check: 'falls-silent' }],
  view: viewTwoPhaseNode,
  label: labelTwoPhaseMessage,
  visuals: getTwoPhaseVisuals,
  // Each account exists at exactly one bank.
  replicates: false,
  start: initTwoPhaseCommitServer,
  persistent: getTwoPhaseStateToPersist,
  chart: {
    initial: 'booting',
    states: {
      booting: {
        on: {
          start: [
            {
              guard: 'hasPreCommitRecord',
              target: 'threePhaseCoordinator.asking',
              actions: 'recoverPreCommitCoordinator',
            },
            { guard: 'isThreePhaseCoordinator', target: 'threePhaseCoordinator', actions: 'recoverCoordinator' },
            { guard: 'canRejoinUndecidedTxn', target: 'threePhaseBank.undecided', actions: 'rejoinUndecidedTxn' },
            { guard: 'mustAskForDecision', target: 'threePhaseBank.recovering', actions: 'recoverInDoubtParticipant' },
            { guard: 'usesThreePhaseCommit', target: 'threePhaseBank' },
            { guard: 'isTxnCoordinator', target: 'coordinator', actions: 'recoverCoordinator' },
            { guard: 'isInDoubt', target: 'bank.inDoubt', actions: 'recoverInDoubtParticipant' },
            { target: 'bank' },
          ],
        },
      },
      coordinator: {
        initial: 'idle',
        on: {
          request: { actions: 'handleBankTransferRequest' },
          done: { actions: 'recordCommitAck' },
          inquiry: { actions: 'answerOutcomeInquiry' },
          resendTimeout: { actions: 'resendUnackedCommits' },
        },
        states: {
          idle: { always: { guard: 'hasQueuedBankTransfer', target: 'voting', actions: 'startCommitVoting' } },
          voting: {
            on: {
              vote: [
                { guard: 'isNoVote', target: 'idle', actions: 'abortOnNoVote' },
                { guard: 'isLastYesVote', target: 'idle', actions: 'decideCommit' },
                { guard: 'isVoteForCurrentTxn', actions: 'recordYesVote' },
              ],
              votesTimeout: { target: 'idle', actions: 'abortOnVoteTimeout' },
            },
          },
        },
      },
      threePhaseCoordinator: threePhaseCoordinatorChart,
      threePhaseBank: threePhaseParticipantChart,
      bank: {
        initial: 'free',
        on: { inquiry: { actions: 'answerPeerOutcomeInquiry' } },
        states: {
          free: {
            on: {
              prepare: [{ guard: 'canVoteYes', target: 'inDoubt', actions: 'voteYes' }, { actions: 'voteNo' }],
              verdict: { actions: 'handleLateTxnDecision' },
              request: { actions: 'serveBalanceRead' },
            },
          },
          inDoubt: {
            on: {
              prepare: { actions: 'voteNo' },
              verdict: [
                { guard: 'isForPreparedTxn', target: 'free', actions: 'applyGlobalDecision' },
                { actions: 'handleLateTxnDecision' },
              ],
              doubtTimeout: [
                { guard: 'canAbortUnilaterally', target: 'free', actions: 'abortUnilaterally' },
                { actions: 'handleInDoubtTimeout' },
              ],
              request: { actions: 'blockReadUntilDecision' },
            },
          },
        },
      },
    },
  },
})
