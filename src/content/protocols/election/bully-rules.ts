import { msToMicros, type NodeId } from '../../../core/engine/protocol.ts'
import { createDeadlineTimerStarter } from '../../../core/protocol-kit/deadline-timer.ts'
import { electionSpec } from './definitions.ts'
import type {
  ElectionEvent,
  ElectionEventOf,
  ElectionHandlerResult as Result,
  ElectionNodeState as State,
} from './definitions.ts'

/** The bully algorithm (Garcia-Molina 1982), in the form of Coulouris et al., §15.3. */

const { note, send, startTimer, stopTimer } = electionSpec
const startDeadline = createDeadlineTimerStarter(electionSpec)

/** Returns the nodes that receive this node's ELECTION: those with a higher id, except for a suspected coordinator. */
const getBullyHigherNodes = ({ id: own, members, suspects }: State): readonly NodeId[] =>
  members.flatMap(({ node, id }) => (id > own && !suspects.includes(node) ? node : []))

const sendToLower = ({ id, members, announcement }: State, type: 'coordinator' | 'heartbeat') =>
  members.flatMap((member) => (member.id < id ? send(member.node, { type, id, announcement }) : []))

// Reasons to start an election

export const hasBullyNodeRestarted = ({ hasCrashed }: State): boolean => hasCrashed

export const isInitialBullyCoordinator = ({ id, elected }: State): boolean => id === elected

export const noteManualElection = (): Result => ({ effects: [note('startsBully')] })

export const noteElectionAfterRestart = (): Result => ({ effects: [note('recovers')] })

export function suspectBullyCoordinator({ members, elected }: State): Result {
  const suspects = members.flatMap(({ node, id }) => (id === elected ? node : []))
  return { patch: { suspects }, effects: suspects.map((coordinator) => note('suspects', { coordinator })) }
}

export const rejectBullyCommand = ({ elected }: State): Result => ({
  effects: [note(elected === null ? 'alreadyElecting' : 'isCoordinator')],
})

export const noteBullyCoordinatorTimeout = (
  _node: State,
  { config }: ElectionEventOf<'coordinatorTimeout'>,
): Result => ({
  effects: [note('getsNoCoordinator', { timeoutMs: config.coordinatorTimeoutMs })],
})

// Election

export const hasNoHigherIdNode = (node: State): boolean => getBullyHigherNodes(node).length === 0

export function sendElectionToHigherIds(node: State, { config }: ElectionEvent): Result {
  const higher = getBullyHigherNodes(node)
  if (higher.length === 0) return { patch: { elected: null } }
  const { id, announcement } = node
  const names = higher.length > 6 ? `${higher.length} nodes` : higher.join(', ')
  return {
    patch: { elected: null },
    effects: [
      note('callsHigher', { higher: names }),
      ...higher.map((to) => send(to, { type: 'election', id, announcement })),
      startDeadline('answer', config.answerTimeoutMs),
    ],
  }
}

/**
 * Returns true if an ELECTION belongs to the election that has just ended: the COORDINATOR for its sender was still in
 * flight. Starting another election for each such message would multiply the messages. After a round trip, the sender
 * must have missed that COORDINATOR, so it needs a new election.
 */
export const isFromEndedElection = (
  { decidedAt, announcement }: State,
  { message, mono, config }: ElectionEventOf<'election'>,
): boolean =>
  message.announcement !== null &&
  message.announcement !== announcement &&
  decidedAt !== null &&
  mono - decidedAt <= msToMicros(config.answerTimeoutMs)

export const takeOverBullyElection = (_node: State, { from }: ElectionEventOf<'election'>): Result => ({
  effects: [note('takesOver', { from }), send(from, { type: 'answer' })],
})

export const answerBullyElection = ({ elected }: State, { from }: ElectionEventOf<'election'>): Result => ({
  effects: [note(elected === null ? 'onlyAnswers' : 'answersAfterDeciding', { from }), send(from, { type: 'answer' })],
})

export const awaitBullyCoordinator = (_node: State, { from, config }: ElectionEventOf<'answer'>): Result => ({
  effects: [
    note('standsDown', { from }),
    ...(config.rules['coordinator-timeout'] ? [startDeadline('coordinator', config.coordinatorTimeoutMs)] : []),
  ],
})

export const ignoreBullyAnswer = (_node: State, { from }: ElectionEventOf<'answer'>): Result => ({
  effects: [note('extraAnswer', { from }, 'routine')],
})

export const stopBullyAnswerTimer = (): Result => ({ effects: [stopTimer('answer')] })

export const stopBullyCoordinatorTimer = (): Result => ({ effects: [stopTimer('coordinator')] })

// Announcement

export const announceBullyCoordinator = (node: State, { mono, config }: ElectionEvent): Result => ({
  patch: { elected: node.id, suspects: [], decidedAt: mono, announcement: mono },
  effects: [
    hasNoHigherIdNode(node) ? note('isHighest') : note('getsNoAnswer', { timeoutMs: config.answerTimeoutMs }),
    ...sendToLower({ ...node, announcement: mono }, 'coordinator'),
  ],
})

export const acceptBullyCoordinator = (
  _node: State,
  { type, from, message, mono }: ElectionEventOf<'coordinator' | 'heartbeat'>,
): Result => ({
  patch: { elected: message.id, suspects: [], decidedAt: mono, announcement: message.announcement },
  effects: [note(type === 'coordinator' ? 'accepts' : 'acceptsHeartbeat', { from })],
})

// Failure detection by heartbeats

export const startBullyHeartbeats = (_node: State, { config }: ElectionEvent): Result =>
  config.detection === 'heartbeat' ? { effects: [startTimer('heartbeat', config.heartbeatMs)] } : {}

export const sendBullyHeartbeats = (node: State): Result => ({ effects: sendToLower(node, 'heartbeat') })

export const stopBullyHeartbeats = (): Result => ({ effects: [stopTimer('heartbeat')] })

/** Starts the failure detector. Its timeout allows for a slow heartbeat, and for the pause during an election. */
export const startBullyFailureDetector = (_node: State, { config }: ElectionEvent): Result =>
  config.detection === 'heartbeat'
    ? { effects: [startDeadline('detector', config.heartbeatMs + 2 * config.answerTimeoutMs)] }
    : {}

export const stopBullyFailureDetector = (): Result => ({ effects: [stopTimer('detector')] })

export const isFromCoordinator = ({ elected }: State, { message }: ElectionEventOf<'heartbeat'>): boolean =>
  message.id === elected

export const isFromHigherCoordinator = ({ elected }: State, { message }: ElectionEventOf<'heartbeat'>): boolean =>
  elected !== null && message.id > elected
