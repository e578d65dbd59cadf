import { setup } from '#kit'
import { spec } from '../../spec.ts'
import { LeaseServer } from './server.ts'

const onEntries = [{ guard: 'hasStaleEpoch', actions: 'rejectStalePrimary' }, { actions: 'appendEntries' }] as const
const asReplica = { ship: onEntries, heartbeat: onEntries, request: { actions: 'redirectToPrimary' } } as const
const onFailsafeCheck = { guard: 'isFromCurrentTerm', actions: 'acknowledgeFailsafeCheck' } as const
const onResponse = { guard: 'isAwaited', actions: 'recordResponse' } as const

export const machine = setup(spec, LeaseServer).createMachine({
  id: 'leaseServer',
  initial: 'booting',
  on: { raceQuery: { actions: 'reportStatus' }, leaseRetryTimeout: { actions: 'sendOpenRequest' } },
  states: {
    booting: {
      on: {
        start: [
          { guard: 'isInitialPrimary', target: 'primary', actions: ['startAsInitialPrimary', 'renewLease'] },
          { target: 'backup', actions: 'startAsBackup' },
        ],
      },
    },
    backup: {
      id: 'backup',
      entry: 'becomeBackup',
      on: {
        ...asReplica,
        failsafeCheck: onFailsafeCheck,
        leaseLoopTimeout: { actions: 'readLease' },
        leaseStatus: [
          { guard: 'canJoinRace', target: 'candidate', actions: 'joinRace' },
          { guard: 'canResumeLease', target: '#acquiring' },
        ],
      },
    },
    candidate: {
      initial: 'comparing',
      on: { ...asReplica, failsafeCheck: { ...onFailsafeCheck, target: 'backup' } },
      states: {
        comparing: {
          on: {
            raceStatus: [{ guard: 'isPrimaryOrAhead', target: '#backup', actions: 'leaveRace' }, onResponse],
            leaseResponseTimeout: { target: 'acquiring' },
          },
          always: { guard: 'hasAllResponses', target: 'acquiring' },
        },
        acquiring: {
          id: 'acquiring',
          entry: 'acquireLease',
          on: {
            leaseReply: [
              { guard: 'isGranted', target: '#primary', actions: 'promoteWithLease' },
              { guard: 'isAwaited', target: '#backup', actions: 'loseRace' },
            ],
            leaseResponseTimeout: { target: '#backup' },
          },
        },
      },
    },
    primary: {
      id: 'primary',
      initial: 'renewing',
      exit: 'leavePrimaryRole',
      on: {
        shipAck: { actions: 'onAck' },
        heartbeatTimeout: { actions: 'sendHeartbeats' },
        shipTimeout: { actions: 'shipBatch' },
        request: [
          { guard: 'isWrite', actions: 'onWrite' },
          { guard: 'isRead', actions: 'onRead' },
          { actions: 'rejectRequest' },
        ],
      },
      states: {
        renewing: {
          on: {
            leaseLoopTimeout: { actions: 'renewLease' },
            leaseReply: [
              { guard: 'isGranted', actions: 'confirmRenewal' },
              { guard: 'isAwaited', target: '#backup', actions: 'demoteAfterDenial' },
            ],
            leaseResponseTimeout: [
              { guard: 'isFailsafeMode', target: 'failsafeCheck', actions: 'startFailsafeCheck' },
              { guard: 'mustDemote', target: '#backup', actions: 'demoteAfterTimeout' },
              { actions: 'scheduleRenewal' },
            ],
          },
        },
        failsafeCheck: {
          on: {
            failsafeAck: onResponse,
            leaseResponseTimeout: [
              { guard: 'mustDemote', target: '#backup', actions: 'demoteAfterFailsafeCheck' },
              { target: 'renewing', actions: 'scheduleRenewal' },
            ],
          },
          always: { guard: 'hasAllResponses', target: 'renewing', actions: 'passFailsafeCheck' },
        },
      },
    },
  },
})
