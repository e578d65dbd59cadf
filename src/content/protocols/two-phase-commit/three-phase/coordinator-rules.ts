import type { EngineEffect, NodeId } from '../../../../core/engine/protocol.ts'
import { createDeadlineTimerStarter } from '../../../../core/protocol-kit/deadline-timer.ts'
import { majorityOf } from '../../../../core/protocol-kit/quorum.ts'
import { twoPhaseCommitSpec } from '../definitions.ts'
import type {
  TwoPhaseCommitServer,
  TwoPhaseEventOf as EventOf,
  TwoPhaseHandlerResult as Result,
  TwoPhaseInputEvent,
} from '../definitions.ts'
import { abortAsCoordinator, commitAsCoordinator, createCommitResendEffects, isTxnCoordinator } from '../rules.ts'

/** The coordinator of three-phase commit, from the last yes vote on. Voting is as in two-phase commit. */

const { note, send, startTimer, stopTimer } = twoPhaseCommitSpec
const startDeadline = createDeadlineTimerStarter(twoPhaseCommitSpec)

export const usesThreePhaseCommit = (_server: TwoPhaseCommitServer, { config }: TwoPhaseInputEvent): boolean =>
  config.algorithm === 'three-phase'

export const isThreePhaseCoordinator = (server: TwoPhaseCommitServer, event: TwoPhaseInputEvent): boolean =>
  usesThreePhaseCommit(server, event) && isTxnCoordinator(server)

const getBanks = ({ voting }: TwoPhaseCommitServer): readonly NodeId[] => voting?.legs.map(({ bank }) => bank) ?? []

const getSilentBanks = (server: TwoPhaseCommitServer): readonly NodeId[] =>
  getBanks(server).filter((bank) => !server.responders?.includes(bank))

function countAcks(server: TwoPhaseCommitServer) {
  const size = getBanks(server).length
  return { txn: server.voting?.txn ?? 0, acks: size - getSilentBanks(server).length, size }
}

// Phase 2: pre-commit

/** Logs that PRE-COMMIT is sent. From here on, the coordinator must not presume an abort. */
export function sendPreCommits(server: TwoPhaseCommitServer, { message: { txn }, config }: EventOf<'vote'>): Result {
  const banks = getBanks(server)
  return {
    patch: { disk: { ...server.disk, preCommitted: server.voting }, responders: [] },
    effects: [
      note('preCommits', { txn, votes: banks.length }),
      ...banks.map((bank) => send(bank, { type: 'preCommit', txn })),
      startDeadline('votes', config.voteTimeoutMs),
    ],
  }
}

export const isForUndecidedTxn = (
  { voting }: TwoPhaseCommitServer,
  { message }: EventOf<'ack' | 'verdict' | 'inquiry'>,
): boolean => voting?.txn === message.txn

export const recordRespondingParticipant = (
  { responders = [] }: TwoPhaseCommitServer,
  { from }: EventOf<'ack' | 'inquiry'>,
): Result => (responders.includes(from) ? {} : { patch: { responders: [...responders, from] } })

export const haveAllParticipantsResponded = (server: TwoPhaseCommitServer): boolean =>
  getSilentBanks(server).length === 0

// Phase 3: commit

const withoutPreCommitRecord = (server: TwoPhaseCommitServer): TwoPhaseCommitServer => ({
  ...server,
  disk: { ...server.disk, preCommitted: null },
})

const commit = (server: TwoPhaseCommitServer, { config }: TwoPhaseInputEvent, reason: EngineEffect) =>
  commitAsCoordinator(withoutPreCommitRecord(server), config, reason)

export const hasEnoughPreCommitAcks = (server: TwoPhaseCommitServer, { config }: TwoPhaseInputEvent): boolean =>
  haveAllParticipantsResponded(server) || !config.rules['wait-for-acks']

export const commitAfterPreCommitAcks = (server: TwoPhaseCommitServer, event: TwoPhaseInputEvent): Result =>
  commit(
    server,
    event,
    note(haveAllParticipantsResponded(server) ? 'commitsAcked' : 'commitsEarly', { txn: server.voting?.txn ?? 0 }),
  )

/** Returns true if a majority has acknowledged, or if the system is synchronous, where a timeout proves a crash. */
export function canCommitOnTimeout(server: TwoPhaseCommitServer, { config }: TwoPhaseInputEvent): boolean {
  const { acks, size } = countAcks(server)
  return !config.requireMajority || acks >= majorityOf(size)
}

export function commitOnAckTimeout(server: TwoPhaseCommitServer, event: TwoPhaseInputEvent): Result {
  const counts = countAcks(server)
  const reason = event.config.requireMajority
    ? note('commitsOnMajority', counts)
    : note('commitsUnacked', { txn: counts.txn, banks: getSilentBanks(server).join(' and ') })
  return commit(server, event, reason)
}

// Learning the participants' decision

export const noteTooFewPreCommitAcks = (server: TwoPhaseCommitServer): Result => ({
  patch: { responders: [] },
  effects: [note('asksAfterAcks', countAcks(server))],
})

export const hasPreCommitRecord = ({ voting }: TwoPhaseCommitServer): boolean => voting !== null

export const recoverPreCommitCoordinator = (
  { voting, disk }: TwoPhaseCommitServer,
  { config }: EventOf<'start'>,
): Result => ({
  effects: [note('asksAfterRestart', { txn: voting?.txn ?? 0 }), ...createCommitResendEffects(disk, config)],
})

export const askParticipantsForDecision = (server: TwoPhaseCommitServer, { config }: TwoPhaseInputEvent): Result => ({
  effects: [
    ...getBanks(server).map((bank) => send(bank, { type: 'inquiry', txn: server.voting?.txn ?? 0 })),
    startTimer('doubt', config.inDoubtMs),
  ],
})

export const stopDecisionInquiryTimer = (): Result => ({ effects: [stopTimer('doubt')] })

export function adoptParticipantDecision(server: TwoPhaseCommitServer, event: EventOf<'verdict'>): Result {
  const { from, message } = event
  const reason = note('learnsDecision', { from, txn: message.txn, outcome: message.commit ? 'committed' : 'aborted' })
  if (message.commit) return commit(server, event, reason)
  const { patch, effects = [] } = abortAsCoordinator(server, reason)
  return { patch: { ...patch, disk: withoutPreCommitRecord(server).disk }, effects }
}

/** Commits once all participants have asked for the decision. Only restarted ones ask, so none of them has decided. */
export const commitAfterTotalFailure = (server: TwoPhaseCommitServer, event: TwoPhaseInputEvent): Result =>
  commit(server, event, note('commitsAfterTotalFailure', { txn: server.voting?.txn ?? 0 }))
