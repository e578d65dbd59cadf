import { pbftSpec } from './definitions.ts'
import type { PbftEvent, PbftEventOf, PbftHandlerResult, PbftReplicaState } from './definitions.ts'
import { isPbftNullRequest, isSamePbftProposal, isSamePbftRequest, PBFT_MESSAGE_NAMES } from './messages.ts'
import type { PbftProposal, PbftRequest, PbftVote } from './messages.ts'
import {
  setPbftServiceState,
  mergePbftHandlerResults,
  getHighWaterMark,
  getMatchingPbftVoters,
  getPbftLogSlot,
  getPbftQuorumSize,
  getPrimaryOfPbftView,
  isBetweenWaterMarks,
  updatePbftLogSlot,
} from './replica-state-helpers.ts'
import { applyPbftRequest, isUnexecutedPbftRequest } from './replicated-state-machine.ts'

/** §4.1 and §4.2: requests, the three phases, and execution. */

const { note, send, sendToOthers } = pbftSpec

type Replica = PbftReplicaState
type PhaseEvent = PbftEventOf<'prePrepare' | 'prepare' | 'commit'>

export const isPbftPrimary = (replica: Replica): boolean => getPrimaryOfPbftView(replica, replica.view) === replica.self

export const isRequestAlreadyExecuted = ({ service }: Replica, { message }: PbftEventOf<'request'>): boolean =>
  !isUnexecutedPbftRequest(service, message.request)

export function resendCachedReply({ self, view, service }: Replica, event: PbftEventOf<'request'>): PbftHandlerResult {
  const { client, timestamp, operation } = event.message.request
  const last = service.lastReplies[client]
  if (event.from !== client || last?.timestamp !== timestamp) return {}
  return {
    effects: [
      note('repliesAgain', { request: operation }, 'routine'),
      send(client, { type: 'reply', view, ...last, replica: self, isResent: true }),
    ],
  }
}

function addWaitingRequest({ waiting, service }: Replica, request: PbftRequest): readonly PbftRequest[] {
  const earlier = waiting.find(({ client }) => client === request.client)
  if (!isUnexecutedPbftRequest(service, request) || request.timestamp <= (earlier?.timestamp ?? 0)) return waiting
  return [...waiting.filter((other) => other !== earlier), request]
}

export const trackPendingPbftRequest = (replica: Replica, { message }: PbftEventOf<'request'>): PbftHandlerResult => ({
  patch: { waiting: addWaitingRequest(replica, message.request) },
})

export function relayRequestToPbftPrimary(
  replica: Replica,
  { from, message }: PbftEventOf<'request'>,
): PbftHandlerResult {
  if (from !== message.request.client) return {}
  const primary = getPrimaryOfPbftView(replica, replica.view)
  const { request } = message
  return {
    effects: [
      note('relays', { request: request.operation, primary }, 'routine'),
      send(primary, { type: 'request', request, isResent: true }),
    ],
  }
}

function findNextProposal({ waiting, log, view, stable }: Replica, { config }: PbftEvent): PbftProposal | undefined {
  const request = waiting.find((candidate) =>
    log.every(({ accepted }) => accepted?.view !== view || !isSamePbftRequest(accepted.request, candidate)),
  )
  if (!request) return undefined
  const seq = (log.findLast(({ accepted }) => accepted?.view === view) ?? stable).seq + 1
  return isBetweenWaterMarks(seq, stable, config) ? { view, seq, request } : undefined
}

export const canAssignSequenceNumber = (replica: Replica, event: PbftEvent): boolean =>
  findNextProposal(replica, event) !== undefined

export function sendPrePrepare(replica: Replica, event: PbftEvent): PbftHandlerResult {
  const accepted = findNextProposal(replica, event)
  if (!accepted) return {}
  const { view, seq, request } = accepted
  return {
    patch: { log: updatePbftLogSlot(replica.log, seq, { accepted }) },
    effects: [
      note('assigns', { view, seq, request: request.operation }),
      ...sendToOthers(replica, { type: 'prePrepare', ...accepted }),
    ],
  }
}

export const isForStalePbftView = ({ view }: Replica, { message }: PhaseEvent): boolean => message.view < view

export const ignoreStalePbftView = (_replica: Replica, { message }: PhaseEvent): PbftHandlerResult => ({
  effects: [note('ignoresOldView', { view: message.view, message: PBFT_MESSAGE_NAMES[message.type] }, 'routine')],
})

export const isOutsideWaterMarks = ({ stable }: Replica, { message, config }: PhaseEvent): boolean =>
  !isBetweenWaterMarks(message.seq, stable, config)

export function ignoreOutsideWaterMarks({ stable }: Replica, { message, config }: PhaseEvent): PbftHandlerResult {
  const { seq, type } = message
  const marks = { low: stable.seq + 1, high: getHighWaterMark(stable.seq, config) }
  const tier = type === 'prePrepare' && seq > marks.high ? 'significant' : 'routine'
  return { effects: [note('outsideWaterMarks', { ...marks, seq, message: PBFT_MESSAGE_NAMES[type] }, tier)] }
}

export function recordPrePrepare({ log, newView }: Replica, { message }: PbftEventOf<'prePrepare'>): PbftHandlerResult {
  const { view, seq, request } = message
  const { accepted, offered } = getPbftLogSlot(log, seq)
  const known = [accepted, offered].find((proposal) => proposal?.view === view)
  if (known) {
    if (isSamePbftProposal(known, message)) return {}
    const values = { view, seq, accepted: known.request.operation, request: request.operation }
    return { effects: [note('conflicts', values, 'surprising')] }
  }
  return {
    patch: { log: updatePbftLogSlot(log, seq, { offered: { view, seq, request } }) },
    effects: view > (newView?.view ?? 0) ? [note('keepsEarly', { view, request: request.operation }, 'routine')] : [],
  }
}

/** Adds a vote, unless it is a copy or outdated. It replaces its sender's votes from earlier views. */
function addVote(votes: readonly PbftVote[], vote: PbftVote): readonly PbftVote[] {
  const isKnown = votes.some(
    (other) => other.replica === vote.replica && (other.view > vote.view || isSamePbftProposal(other, vote)),
  )
  return isKnown
    ? votes
    : [...votes.filter(({ replica, view }) => replica !== vote.replica || view === vote.view), vote]
}

const findOfferedProposal = ({ log, view }: Replica) => log.find(({ offered }) => offered?.view === view)?.offered

export const hasNewPrePrepare = (replica: Replica): boolean => findOfferedProposal(replica) !== undefined

export function sendPbftPrepare(replica: Replica): PbftHandlerResult {
  const accepted = findOfferedProposal(replica)
  if (!accepted) return {}
  const { view, seq, request } = accepted
  const vote = { ...accepted, replica: replica.self }
  const prepares = addVote(getPbftLogSlot(replica.log, seq).prepares, vote)
  return {
    patch: {
      log: updatePbftLogSlot(replica.log, seq, { offered: null, accepted, prepares }),
      waiting: addWaitingRequest(replica, request),
    },
    effects: [
      note('acceptsPrePrepare', { view, seq, request: request.operation }),
      ...sendToOthers(replica, { type: 'prepare', ...vote }),
    ],
  }
}

/** Logs a PREPARE or COMMIT. A PREPARE from the primary does not count, because its PRE-PREPARE is its vote. */
export function recordPbftVote(replica: Replica, { message }: PbftEventOf<'prepare' | 'commit'>): PbftHandlerResult {
  const { type, view, seq } = message
  if (type === 'prepare' && message.replica === getPrimaryOfPbftView(replica, view)) return {}
  const slot = getPbftLogSlot(replica.log, seq)
  const patch =
    type === 'prepare' ? { prepares: addVote(slot.prepares, message) } : { commits: addVote(slot.commits, message) }
  return { patch: { log: updatePbftLogSlot(replica.log, seq, patch) } }
}

const countMatching = (count: number, name: string) => `${count} matching ${name}${count === 1 ? '' : 's'}`

const findNewlyPrepared = (replica: Replica, { config }: PbftEvent) =>
  replica.log.find(
    ({ accepted, prepared, prepares }) =>
      accepted?.view === replica.view &&
      prepared?.view !== replica.view &&
      getMatchingPbftVoters(prepares, accepted).length >= getPbftQuorumSize(replica, config) - 1,
  )

export const hasPrepareQuorum = (replica: Replica, event: PbftEvent): boolean =>
  findNewlyPrepared(replica, event) !== undefined

export function sendPbftCommit(replica: Replica, event: PbftEvent): PbftHandlerResult {
  const slot = findNewlyPrepared(replica, event)
  if (!slot?.accepted) return {}
  const { seq, accepted } = slot
  const prepared = { ...accepted, backups: getMatchingPbftVoters(slot.prepares, accepted) }
  const values = {
    seq,
    request: accepted.request.operation,
    prepares: countMatching(prepared.backups.length, 'PREPARE'),
  }
  if (!event.config.rules['commit-phase']) {
    const log = updatePbftLogSlot(replica.log, seq, { prepared, committed: accepted })
    return { patch: { log }, effects: [note('preparedOnly', values)] }
  }
  const vote = { ...accepted, replica: replica.self }
  return {
    patch: { log: updatePbftLogSlot(replica.log, seq, { prepared, commits: addVote(slot.commits, vote) }) },
    effects: [note('prepared', values), ...sendToOthers(replica, { type: 'commit', ...vote })],
  }
}

const findNewlyCommitted = (replica: Replica, { config }: PbftEvent) =>
  replica.log.find(
    ({ prepared, committed, commits }) =>
      prepared?.view === replica.view &&
      committed?.view !== replica.view &&
      getMatchingPbftVoters(commits, prepared).length >= getPbftQuorumSize(replica, config),
  )

export const hasCommitQuorum = (replica: Replica, event: PbftEvent): boolean =>
  findNewlyCommitted(replica, event) !== undefined

export function markPbftRequestCommitted(replica: Replica, event: PbftEvent): PbftHandlerResult {
  const slot = findNewlyCommitted(replica, event)
  if (!slot?.prepared) return {}
  const { seq, prepared } = slot
  const commits = countMatching(getMatchingPbftVoters(slot.commits, prepared).length, 'COMMIT')
  return {
    patch: { log: updatePbftLogSlot(replica.log, seq, { committed: prepared }) },
    effects: [note('committed', { seq, request: prepared.request.operation, commits })],
  }
}

export const isNextRequestCommitted = ({ log, service }: Replica): boolean =>
  log.some(({ seq, committed }) => seq === service.seq + 1 && committed !== null)

export function executeNextPbftRequest(replica: Replica): PbftHandlerResult {
  const { committed, seq } = getPbftLogSlot(replica.log, replica.service.seq + 1)
  if (!committed) return {}
  const { client, timestamp, operation } = committed.request
  const service = applyPbftRequest(replica.service, committed.request)
  const result = service.requestCount
  // The invariants identify the request by all of these values.
  const values = { seq, request: operation, client, timestamp, result }
  const effects = isUnexecutedPbftRequest(replica.service, committed.request)
    ? [
        note('executes', values),
        send(client, { type: 'reply', view: replica.view, timestamp, result, replica: replica.self }),
      ]
    : [note(isPbftNullRequest(committed.request) ? 'executesNull' : 'skipsDuplicate', values)]
  return mergePbftHandlerResults({ effects }, setPbftServiceState(replica, service))
}
