import { setup } from '#kit'
import { spec } from '../../spec.ts'
import { ElectingServer } from './server.ts'

/** The transitions of a backup or candidate that has heard from no primary for too long. */
const onDetectTimeout = [
  { guard: 'isNeverPromoted', target: '#backup', actions: 'stayBackup' },
  { guard: 'canSelfPromote', target: '#primary', actions: 'selfPromote' },
  { guard: 'isAutomaticFailover', target: '#dryRun', actions: 'startPreVote' },
  { target: '#backup', actions: 'waitForOperator' },
] as const

const onOperator = [
  { guard: 'isReconfigureCommand', actions: 'setSyncStandbys' },
  { guard: 'isNonVoting', actions: 'rejectPromotion' },
  { guard: 'isForcedPromotion', target: '#primary', actions: 'promoteByOperator' },
  { guard: 'isPromoteCommand', target: '#election', actions: 'forceElection' },
] as const

const rejectStale = { guard: 'hasStaleEpoch', actions: 'rejectStalePrimary' } as const
const grantPreVote = { guard: 'canGrantPreVote', actions: 'grantPreVote' } as const
const otherVoteRequests = [{ guard: 'isPreVote', actions: 'rejectPreVote' }, { actions: 'onVoteRequest' }] as const

/** A primary's transitions on a message from another primary. */
const onRivalPrimary = [
  { guard: 'hasHigherEpoch', target: 'backup', actions: ['yieldToHigherEpoch', 'appendEntries'] },
  rejectStale,
] as const

const yieldToResponse = {
  guard: 'hasHigherEpoch',
  target: 'backup',
  actions: ['yieldToHigherEpoch', 'adoptEpoch'],
} as const

export const machine = setup(spec, ElectingServer).createMachine({
  id: 'primary-backup',
  initial: 'booting',
  on: { snapshotTimeout: { actions: 'takeSnapshot' } },
  states: {
    booting: {
      exit: 'scheduleSnapshot',
      on: {
        start: [
          { guard: 'isInitialPrimary', target: 'primary', actions: 'startAsInitialPrimary' },
          { guard: 'shouldResumePrimary', target: 'primary', actions: 'resumeAsPrimary' },
          { target: 'backup', actions: 'startAsBackup' },
        ],
      },
    },
    backup: {
      id: 'backup',
      entry: 'becomeBackup',
      on: {
        ship: [rejectStale, { actions: 'appendEntries' }],
        heartbeat: [rejectStale, { actions: 'appendEntries' }],
        requestVote: [grantPreVote, ...otherVoteRequests],
        detectTimeout: onDetectTimeout,
        request: { actions: 'redirectToPrimary' },
        op: onOperator,
      },
    },
    candidate: {
      initial: 'dryRun',
      on: {
        ship: [rejectStale, { target: 'backup', actions: 'appendEntries' }],
        heartbeat: [rejectStale, { target: 'backup', actions: 'appendEntries' }],
        requestVote: [
          { guard: 'hasHigherEpoch', target: 'backup', actions: 'onVoteRequest' },
          grantPreVote,
          ...otherVoteRequests,
        ],
        vote: { guard: 'hasHigherEpoch', target: 'backup', actions: 'adoptEpoch' },
        detectTimeout: onDetectTimeout,
        request: { actions: 'redirectToPrimary' },
        op: onOperator,
      },
      states: {
        dryRun: {
          id: 'dryRun',
          on: {
            vote: { guard: 'isPreVoteGranted', actions: 'recordVote' },
            requestVote: {
              guard: 'canGrantPreVote',
              target: '#backup',
              actions: ['grantPreVote', 'withdrawCandidacy'],
            },
          },
          always: { guard: 'hasPreVoteMajority', target: 'election', actions: 'startElection' },
        },
        election: {
          id: 'election',
          on: { vote: { guard: 'isVoteGranted', actions: 'recordVote' } },
          always: { guard: 'hasVoteMajority', target: '#primary', actions: 'winElection' },
        },
      },
    },
    primary: {
      id: 'primary',
      exit: 'stopPrimaryTimers',
      on: {
        ship: onRivalPrimary,
        heartbeat: onRivalPrimary,
        shipAck: [yieldToResponse, { actions: 'onAck' }],
        arbiterAck: [yieldToResponse, { actions: 'onArbiterAck' }],
        requestVote: [
          { guard: 'hasHigherEpoch', target: 'backup', actions: ['yieldToHigherEpoch', 'onVoteRequest'] },
          ...otherVoteRequests,
        ],
        heartbeatTimeout: { actions: 'sendHeartbeats' },
        shipTimeout: { actions: 'shipBatch' },
        stepDownTimeout: { guard: 'isAutomaticFailover', target: 'backup', actions: 'stepDown' },
        semiSyncTimeout: { actions: 'fallBackToAsync' },
        unpackTimeout: { actions: 'finishRestore' },
        request: [
          { guard: 'isRestoringSnapshot', actions: 'rejectWhileRestoring' },
          { guard: 'isRestoreRequest', actions: 'startRestore' },
          { guard: 'isWrite', actions: 'onWrite' },
          { guard: 'isRead', actions: 'onRead' },
          { actions: 'rejectRequest' },
        ],
        op: { guard: 'isReconfigureCommand', actions: 'setSyncStandbys' },
      },
    },
  },
})
