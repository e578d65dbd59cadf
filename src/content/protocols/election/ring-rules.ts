import type { NodeId } from '../../../core/engine/protocol.ts'
import { createDeadlineTimerStarter } from '../../../core/protocol-kit/deadline-timer.ts'
import { electionSpec } from './definitions.ts'
import type {
  ElectionConfig,
  ElectionEvent,
  ElectionEventOf as EventOf,
  ElectionHandlerResult as Result,
  ElectionNodeState as State,
  ElectionRingMessage,
} from './definitions.ts'
import { getElectionIdInUse } from './assign-node-ids.ts'

/** Chang–Roberts with a participant flag and an announcement round, as in Coulouris et al., §15.3. */

const { note, send, stopTimer } = electionSpec
const startDeadline = createDeadlineTimerStarter(electionSpec)

type Effects = NonNullable<Result['effects']>
type OnElection = EventOf<'election'>

/** Returns the next node on the ring that is not suspected, or undefined if there is none. */
export function findRingSuccessor({ self, members, suspects }: State): NodeId | undefined {
  const index = members.findIndex(({ node }) => node === self)
  return [...members.slice(index + 1), ...members.slice(0, index)].find(({ node }) => !suspects.includes(node))?.node
}

/** Sends messages to the successor after the `earlier` effects, and waits for their ACKs if nodes may be skipped. */
function sendToSuccessor(
  node: State,
  messages: readonly ElectionRingMessage[],
  config: ElectionConfig,
  ...earlier: Effects
): Result {
  const to = findRingSuccessor(node)
  if (to === undefined) return { effects: earlier }
  const effects = [...earlier, ...messages.map((message) => send(to, message))]
  if (!config.skipCrashed) return { effects }
  return {
    patch: { unacknowledged: [...node.unacknowledged, ...messages.map((message) => ({ to, message }))] },
    effects: node.unacknowledged.length > 0 ? effects : [...effects, startDeadline('ack', config.ackTimeoutMs)],
  }
}

const withPatch = (patch: Partial<State>, result: Result): Result => ({
  ...result,
  patch: { ...patch, ...result.patch },
})

// Election

export const isChangRoberts = ({ algorithm }: State): boolean => algorithm === 'chang-roberts'

export const isElectCommand = (_node: State, { op }: EventOf<'op'>): boolean => op.op === 'elect'

export const isLargerCandidateId = (node: State, { message, config }: OnElection): boolean =>
  message.id > getElectionIdInUse(node, config)

export const isOwnCandidateId = (node: State, { message, config }: EventOf<'election' | 'elected'>): boolean =>
  message.id === getElectionIdInUse(node, config)

export const isAloneOnRing = (node: State): boolean => findRingSuccessor(node) === undefined

export const joinRingElection = (node: State, { config }: ElectionEvent): Result => ({
  patch: { id: getElectionIdInUse(node, config), elected: null },
})

export const startRingElection = (node: State, { config }: EventOf<'op'>): Result =>
  sendToSuccessor(node, [{ type: 'election', id: node.id }], config, note('startsRing', { id: node.id }))

export const rejectRingElectionCommand = (node: State, event: EventOf<'op'>): Result => ({
  effects: [note(isElectCommand(node, event) ? 'alreadyElecting' : 'ringHasNoDetector')],
})

export const forwardLargerCandidateId = (node: State, { message, config }: OnElection): Result =>
  sendToSuccessor(node, [message], config, note('forwardsLarger', { id: message.id, own: node.id }))

export function replaceSmallerCandidateId(node: State, { message, config }: OnElection): Result {
  const why = note(message.isRestart ? 'replacesInRestart' : 'replacesSmaller', { id: message.id, own: node.id })
  return sendToSuccessor(node, [{ ...message, id: node.id }], config, why)
}

export function discardSmallerCandidateId(node: State, { message, config }: OnElection): Result {
  const values = { id: message.id, own: node.id }
  if (config.rules['discard-smaller-ids']) return { effects: [note('discardsSmaller', values)] }
  return sendToSuccessor(node, [message], config, note('forwardsSmaller', values, 'surprising'))
}

export const announceRingLeader = (node: State, { message: { id }, config }: OnElection): Result =>
  withPatch({ id, elected: id }, sendToSuccessor(node, [{ type: 'elected', id }], config, note('winsRing', { id })))

export const electSelfOnEmptyRing = ({ id }: State): Result => ({
  patch: { elected: id },
  effects: [note('leadsAlone')],
})

// Announcement

export const recordRingLeader = (node: State, { message, config }: EventOf<'elected'>): Result =>
  withPatch({ elected: message.id }, sendToSuccessor(node, [message], config, note('learnsLeader', { id: message.id })))

export const endLeaderAnnouncement = (_node: State, { message: { id } }: EventOf<'elected'>): Result => ({
  effects: [note('announcementReturns', { id })],
})

// Crashed successors. The paper assumes that no node crashes.

export const ackRingMessage = (_node: State, { from, config }: EventOf<'election' | 'elected'>): Result =>
  config.skipCrashed ? { effects: [send(from, { type: 'ack' })] } : {}

/** Records an ACK. A late one does not end a suspicion, or a slow link would duplicate a message in every round. */
export function recordRingAck({ unacknowledged }: State, { from, config }: EventOf<'ack'>): Result {
  const index = unacknowledged.findIndex(({ to }) => to === from)
  if (index < 0) return {}
  return {
    patch: { unacknowledged: unacknowledged.toSpliced(index, 1) },
    effects: [unacknowledged.length > 1 ? startDeadline('ack', config.ackTimeoutMs) : stopTimer('ack')],
  }
}

/** Returns the id in these messages that belongs to one of `suspects`. */
const findSuspectedId = ({ members }: State, suspects: readonly NodeId[], messages: readonly ElectionRingMessage[]) =>
  members.find(({ node, id }) => suspects.includes(node) && messages.some((message) => message.id === id))?.id

const getUnacknowledged = ({ unacknowledged }: State) => unacknowledged.map(({ message }) => message)

const findOverdueId = (node: State): number | undefined =>
  findSuspectedId(node, [node.unacknowledged[0]?.to ?? ''], getUnacknowledged(node))

export const carriesSuspectedId = (node: State, { message, config }: EventOf<'election' | 'elected'>): boolean =>
  config.discardSuspected && findSuspectedId(node, node.suspects, [message]) !== undefined

export const isCandidateUnresponsive = (node: State, { config }: EventOf<'ackTimeout'>): boolean =>
  config.discardSuspected && findOverdueId(node) !== undefined

export const isRestartedElection = (_node: State, { message }: OnElection): boolean => message.isRestart === true

/** Suspects the node whose ACK is overdue, and then continues with `next`. */
function skip(node: State, { ackTimeoutMs }: ElectionConfig, next: (node: State) => Result): Result {
  const suspect = node.unacknowledged[0]?.to
  if (suspect === undefined) return {}
  const patch = { suspects: [...node.suspects, suspect], unacknowledged: [] }
  const { effects = [], ...result } = withPatch(patch, next({ ...node, ...patch }))
  return { ...result, effects: [note('skips', { suspect, timeoutMs: ackTimeoutMs }), ...effects] }
}

function restart(node: State, discardedId: number, config: ElectionConfig): Result {
  const why = note('restartsRing', { id: discardedId, own: node.id })
  return withPatch(
    { elected: null },
    sendToSuccessor(node, [{ type: 'election', id: node.id, isRestart: true }], config, why),
  )
}

export const skipCrashedSuccessor = (node: State, { config }: EventOf<'ackTimeout'>): Result =>
  skip(node, config, (skipping) => sendToSuccessor(skipping, getUnacknowledged(node), config))

export const skipSuccessorAndRestartElection = (node: State, { config }: EventOf<'ackTimeout'>): Result =>
  skip(node, config, (skipping) => restart(skipping, findOverdueId(node) ?? 0, config))

export const discardAndRestartElection = (node: State, { message, config }: EventOf<'election' | 'elected'>): Result =>
  restart(node, message.id, config)

export const rejoinRing = ({ self, members, hasCrashed }: State, { config }: EventOf<'start'>): Result =>
  hasCrashed && config.skipCrashed
    ? { effects: members.flatMap(({ node }) => (node === self ? [] : send(node, { type: 'rejoin' }))) }
    : {}

export const readmitNodeToRing = ({ suspects }: State, { from }: EventOf<'rejoin'>): Result =>
  suspects.includes(from)
    ? {
        patch: { suspects: suspects.filter((suspect) => suspect !== from) },
        effects: [note('stopsSkipping', { from })],
      }
    : {}
