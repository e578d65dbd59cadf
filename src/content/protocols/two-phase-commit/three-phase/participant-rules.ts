import type { EngineEffect, NodeId } from '../../../../core/engine/protocol.ts'
import { createDeadlineTimerStarter } from '../../../../core/protocol-kit/deadline-timer.ts'
import { majorityOf } from '../../../../core/protocol-kit/quorum.ts'
import { getTxnCoordinator, twoPhaseCommitSpec } from '../definitions.ts'
import type { TwoPhaseCommitDisk, TwoPhaseCommitServer, TwoPhaseEventOf } from '../definitions.ts'
import type { TwoPhaseHandlerResult, TwoPhaseInputEvent } from '../definitions.ts'
import { finishPreparedTxn, isInDoubt, withTxnOutcome } from '../rules.ts'
import type { PreCommitOrAbortState, TerminationProtocolState, ThreePhaseParticipantState } from './definitions.ts'
import { findTxnRecord } from '../txn-records.ts'

/**
 * A participant of three-phase commit after its yes vote, and the termination protocol (Skeen, "Nonblocking Commit
 * Protocols", 1981). Majority termination follows Skeen, "A Quorum-Based Commit Protocol", 1982.
 */

const { note, send, startTimer, stopTimer } = twoPhaseCommitSpec
const startDeadline = createDeadlineTimerStarter(twoPhaseCommitSpec)

type Server = TwoPhaseCommitServer
type Event = TwoPhaseInputEvent
type Result = TwoPhaseHandlerResult

const getTxn = ({ disk }: Server): number => disk.prepared?.txn ?? 0
const getOthers = ({ disk }: Server): readonly NodeId[] => disk.prepared?.others ?? []
const getSize = (server: Server): number => getOthers(server).length + 1
const waitForCoordinator = ({ config }: Event): EngineEffect => startTimer('doubt', config.inDoubtMs)

export const getUndecidedParticipantState = ({ disk }: Server): 'uncertain' | PreCommitOrAbortState =>
  disk.prepared?.state ?? 'uncertain'

const getRound = (server: Server): TerminationProtocolState =>
  server.termination ?? { coordinator: getTxnCoordinator(server), states: {} }

export const followOriginalCoordinator = (server: Server): Result => ({
  patch: { termination: { coordinator: getTxnCoordinator(server), states: {} } },
})

// Phase 2: pre-commit

export const isPreCommitted = (server: Server): boolean => getUndecidedParticipantState(server) === 'pre-committed'
export const isPreAborted = (server: Server): boolean => getUndecidedParticipantState(server) === 'pre-aborted'

type PreDecisionEvent = TwoPhaseEventOf<'preCommit' | 'preAbort'>
const getRequestedState = ({ type }: PreDecisionEvent): PreCommitOrAbortState =>
  type === 'preCommit' ? 'pre-committed' : 'pre-aborted'

/** A participant never moves between pre-committed and pre-aborted, so at most one of the two can reach its quorum. */
export const canAcceptPreDecision = (server: Server, event: PreDecisionEvent): boolean =>
  getTxn(server) === event.message.txn &&
  ['uncertain', getRequestedState(event)].includes(getUndecidedParticipantState(server))

const withState = (disk: TwoPhaseCommitDisk, state: PreCommitOrAbortState): TwoPhaseCommitDisk =>
  disk.prepared && !disk.prepared.state ? { ...disk, prepared: { ...disk.prepared, state } } : disk

export function acceptPreCommitOrPreAbort({ disk }: Server, event: PreDecisionEvent): Result {
  const {
    from,
    message: { txn },
  } = event
  const state = getRequestedState(event)
  return {
    patch: { disk: withState(disk, state) },
    effects: [
      send(from, { type: 'ack', txn, state }),
      waitForCoordinator(event),
      note('entersPreDecision', { state, txn, from }),
    ],
  }
}

// Choosing a new coordinator

/** Returns the participant after the current coordinator, in the order of the servers. The first follows the last. */
export function getNextTxnCoordinator(server: Server): NodeId {
  const order = server.members.filter((id) => id === server.self || getOthers(server).includes(id))
  return order[(order.indexOf(getRound(server).coordinator) + 1) % order.length] ?? server.self
}

/** Returns true if this participant is next in line, or is already the coordinator and retries after being blocked. */
export const isNextCoordinator = (server: Server): boolean =>
  [getNextTxnCoordinator(server), getRound(server).coordinator].includes(server.self)

export function waitForNextTxnCoordinator(server: Server, event: Event): Result {
  const { coordinator } = getRound(server)
  const next = getNextTxnCoordinator(server)
  return {
    patch: { termination: { coordinator: next, states: {} } },
    effects: [waitForCoordinator(event), note('expectsTakeover', { coordinator, next, txn: getTxn(server) })],
  }
}

export function replyWithUndecidedTxnState(server: Server, event: TwoPhaseEventOf<'stateRequest'>): Result {
  const {
    from,
    message: { txn },
  } = event
  return {
    patch: { termination: { ...getRound(server), coordinator: from } },
    effects: [
      send(from, { type: 'stateReport', txn, state: getUndecidedParticipantState(server) }),
      waitForCoordinator(event),
    ],
  }
}

/** Reports a decision. A participant that has not voted aborts, and a recovering one does not reply. */
export function replyWithTxnDecision(
  { disk }: Server,
  { from, message: { txn } }: TwoPhaseEventOf<'stateRequest'>,
): Result {
  if (disk.prepared?.txn === txn) return {}
  const outcome = findTxnRecord(disk.outcomes, txn)
  const report = send(from, { type: 'stateReport', txn, state: outcome?.committed ? 'committed' : 'aborted' })
  if (outcome) return { effects: [report] }
  return { patch: { disk: withTxnOutcome(disk, txn, 0, false) }, effects: [report, note('abortsUnprepared', { txn })] }
}

// The new coordinator

export function requestParticipantStates(server: Server, { config }: Event): Result {
  const txn = getTxn(server)
  return {
    patch: { termination: { coordinator: server.self, states: {} } },
    effects: [
      note('takesOver', { txn }),
      ...getOthers(server).map((bank) => send(bank, { type: 'stateRequest', txn })),
      startDeadline('votes', config.voteTimeoutMs),
    ],
  }
}

export const stopParticipantReplyTimer = (): Result => ({ effects: [stopTimer('votes')] })

export function recordParticipantState(
  server: Server,
  { from, message }: TwoPhaseEventOf<'stateReport' | 'ack'>,
): Result {
  const round = getRound(server)
  if (message.txn !== getTxn(server)) return {}
  return { patch: { termination: { ...round, states: { ...round.states, [from]: message.state } } } }
}

const getStates = (server: Server): TerminationProtocolState['states'] => ({
  [server.self]: getUndecidedParticipantState(server),
  ...getRound(server).states,
})

const countStates = (server: Server, ...wanted: readonly (ThreePhaseParticipantState | undefined)[]): number =>
  Object.values(getStates(server)).filter((state) => wanted.includes(state)).length

/** Formats the states that a new coordinator knows: `n2 uncertain, n3 pre-committed`. */
export const formatParticipantStates = (server: Server): string =>
  Object.entries(getStates(server))
    .map((entry) => entry.join(' '))
    .join(', ')

const describeStates = (server: Server) => ({ txn: getTxn(server), states: formatParticipantStates(server) })

export const hasAllParticipantStates = (server: Server): boolean =>
  Object.keys(getStates(server)).length >= getSize(server)

/**
 * Returns how many participants must be in `state` before the decision. With majority termination, a commit needs a
 * majority and an abort needs half, so the two exclude each other and a tie cannot block forever.
 */
function getQuorum(server: Server, { config }: Event, state: PreCommitOrAbortState | undefined): number {
  if (!config.requireMajority) return 1
  return state === 'pre-committed' ? majorityOf(getSize(server)) : Math.ceil(getSize(server) / 2)
}

const canReachQuorum = (server: Server, event: Event, state: PreCommitOrAbortState): boolean =>
  countStates(server, 'uncertain', state) >= getQuorum(server, event, state)

export const hasAbortedParticipant = (server: Server): boolean => countStates(server, 'aborted') > 0
export const hasCommittedParticipant = (server: Server): boolean => countStates(server, 'committed') > 0

export const lacksParticipantMajority = (server: Server, { config }: Event): boolean =>
  config.requireMajority && Object.keys(getStates(server)).length < majorityOf(getSize(server))

export const canPreCommit = (server: Server, event: Event): boolean =>
  countStates(server, 'pre-committed') > 0 && canReachQuorum(server, event, 'pre-committed')

export const canAbortWithoutPreAbort = (_server: Server, { config }: Event): boolean => !config.requireMajority

export const canPreAbort = (server: Server, event: Event): boolean => canReachQuorum(server, event, 'pre-aborted')

function announceDecision(server: Server, commit: boolean, reason: EngineEffect): Result {
  const { patch, effects } = finishPreparedTxn(server, commit)
  const decisions = getOthers(server).map((bank) => send(bank, { type: 'verdict', txn: getTxn(server), commit }))
  return { patch, effects: [...effects, reason, ...decisions] }
}

export function adoptReportedDecision(server: Server): Result {
  const outcome = hasAbortedParticipant(server) ? 'aborted' : 'committed'
  return announceDecision(
    server,
    outcome === 'committed',
    note('adoptsDecision', { ...describeStates(server), outcome }),
  )
}

export const abortBecauseAllUncertain = (server: Server): Result =>
  announceDecision(server, false, note('terminatesUncertain', describeStates(server)))

function moveUncertainBanks(server: Server, { config }: Event, target: PreCommitOrAbortState): Result {
  const round = getRound(server)
  const isCommit = target === 'pre-committed'
  const message = { type: isCommit ? 'preCommit' : 'preAbort', txn: getTxn(server) } as const
  return {
    patch: { disk: withState(server.disk, target), termination: { ...round, target } },
    effects: [
      note(isCommit ? 'continuesCommit' : 'continuesAbort', describeStates(server)),
      ...getOthers(server).flatMap((bank) => (round.states[bank] === 'uncertain' ? send(bank, message) : [])),
      startDeadline('votes', config.voteTimeoutMs),
    ],
  }
}

export const preCommitUncertainParticipants = (server: Server, event: Event): Result =>
  moveUncertainBanks(server, event, 'pre-committed')

export const preAbortUncertainParticipants = (server: Server, event: Event): Result =>
  moveUncertainBanks(server, event, 'pre-aborted')

export function hasTerminationAckQuorum(server: Server, event: Event): boolean {
  const { target } = getRound(server)
  return countStates(server, target) >= getQuorum(server, event, target)
}

export const hasAllTerminationAcks = (server: Server, event: Event): boolean =>
  (countStates(server, 'uncertain') === 0 && hasTerminationAckQuorum(server, event)) ||
  (getRound(server).target === 'pre-committed' && !event.config.rules['wait-for-acks'])

export function decideAfterTerminationAcks(server: Server): Result {
  const { target: state = 'pre-aborted' } = getRound(server)
  const outcome = state === 'pre-committed' ? 'committed' : 'aborted'
  const values = { txn: getTxn(server), count: countStates(server, state), size: getSize(server), state, outcome }
  return announceDecision(server, outcome === 'committed', note('terminates', values))
}

export const blockTxnWithoutMajority = (server: Server, event: Event): Result => ({
  effects: [waitForCoordinator(event), note('lacksMajority', { ...describeStates(server), size: getSize(server) })],
})

// Crash recovery

/**
 * Returns true if a restarted participant may only ask for the decision. Without majority termination, the others may
 * have decided against the state on its disk.
 */
export const mustAskForDecision = (server: Server, { config }: Event): boolean =>
  config.algorithm === 'three-phase' && !config.requireMajority && isInDoubt(server)

export const canRejoinUndecidedTxn = (server: Server, { config }: Event): boolean =>
  config.algorithm === 'three-phase' && config.requireMajority && isInDoubt(server)

export const rejoinUndecidedTxn = (server: Server, event: Event): Result => ({
  effects: [
    waitForCoordinator(event),
    note('rejoins', { state: getUndecidedParticipantState(server), txn: getTxn(server) }),
  ],
})
