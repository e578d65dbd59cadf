import { chunkedListLast, chunkedListPush, chunkedListSlice } from '../../../core/engine/chunked-list.ts'
import { getOtherMembers, highestReachedByMajority } from '../../../core/protocol-kit/quorum.ts'
import { getPrimaryOfVrView, vrSpec } from './definitions.ts'
import type { VrEvent, VrEventOf, VrHandlerResult, VrReplicaState, VrViewMessageEvent } from './definitions.ts'
import { formatVrLogEntry, type VrLogEntry } from './log.ts'
import { executeCommittedOperations, waitForVrPrimary } from './shared-replica-helpers.ts'

/** Normal operation (§4.1). */

const { note, send, sendToOthers, startTimer, stopTimer } = vrSpec

export const isPrimaryOfOwnView = (state: VrReplicaState): boolean =>
  getPrimaryOfVrView(state, state.viewNumber) === state.self

export const isFromCurrentVrView = ({ viewNumber }: VrReplicaState, { message }: VrViewMessageEvent): boolean =>
  message.view === viewNumber

export const isFromLaterVrView = ({ viewNumber }: VrReplicaState, { message }: VrViewMessageEvent): boolean =>
  message.view > viewNumber

export const isFromEarlierVrView = ({ viewNumber }: VrReplicaState, { message }: VrViewMessageEvent): boolean =>
  message.view < viewNumber

export const ignoreEarlierVrView = (state: VrReplicaState, { from, message }: VrViewMessageEvent): VrHandlerResult => ({
  effects: [note('ignoresOldView', { view: state.viewNumber, from, old: message.view }, 'routine')],
})

export const startAsVrBackup = (_state: VrReplicaState, { config }: VrEvent): VrHandlerResult => ({
  effects: waitForVrPrimary(config),
})

export function startAsVrPrimary({ log, commitNumber, members }: VrReplicaState, { config }: VrEvent): VrHandlerResult {
  const uncommitted = chunkedListSlice(log, commitNumber)
  return {
    patch: {
      acknowledged: members.map(() => 0),
      preparedRequests: Object.fromEntries(uncommitted.map(({ session, serial }) => [session, serial])),
    },
    effects: [stopTimer('viewChange'), startTimer('commit', config.commitIntervalMs)],
  }
}

/** Redirects the client. In the paper, a backup ignores the request, and the client then sends it to all replicas. */
export function redirectToVrPrimary(state: VrReplicaState, { from, message }: VrEventOf<'request'>): VrHandlerResult {
  const primary = getPrimaryOfVrView(state, state.viewNumber)
  return {
    effects: [
      note('redirects', { client: from, primary, view: state.viewNumber }, 'routine'),
      send(from, { type: 'redirect', id: message.id, leader: primary }),
    ],
  }
}

export const dropRequestWhileUnavailable = (
  _state: VrReplicaState,
  { from }: VrEventOf<'request'>,
): VrHandlerResult => ({
  effects: [note('dropsRequest', { client: from })],
})

export const isNewClientRequest = (state: VrReplicaState, { message }: VrEventOf<'request'>): boolean =>
  message.serial > (state.clientTable[message.session]?.serial ?? 0) &&
  message.serial > (state.preparedRequests[message.session] ?? 0)

export function answerRepeatedRequest(state: VrReplicaState, { from, message }: VrEventOf<'request'>): VrHandlerResult {
  const { serial, ...result } = state.clientTable[message.session] ?? { serial: 0 }
  if (serial !== message.serial) return { effects: [note('dropsDuplicate', { client: from })] }
  return {
    effects: [
      note('repeatsReply', { client: from }),
      send(from, { type: 'response', id: message.id, outcome: 'ok', ...result }),
    ],
  }
}

export function sendVrPrepare(state: VrReplicaState, event: VrEventOf<'request'>): VrHandlerResult {
  const { id, session, serial, op, key = 'x', value = null } = event.message
  const entry: VrLogEntry = { id, client: event.from, session, serial, op, key, value }
  const log = chunkedListPush(state.log, entry)
  const { viewNumber: view, commitNumber } = state
  return {
    patch: { log, preparedRequests: { ...state.preparedRequests, [session]: serial } },
    effects: [
      note('prepares', { request: formatVrLogEntry(entry), opNumber: log.length }),
      ...sendToOthers(state, { type: 'prepare', view, entry, opNumber: log.length, commitNumber }),
      startTimer('commit', event.config.commitIntervalMs),
    ],
  }
}

/** Appends the next operation and acknowledges the log. A repeated PREPARE is only acknowledged. */
export function sendPrepareOk(state: VrReplicaState, { from, message }: VrEventOf<'prepare'>): VrHandlerResult {
  const { view, entry, opNumber } = message
  if (opNumber <= state.log.length) {
    return { effects: [send(from, { type: 'prepareOk', view, opNumber: state.log.length })] }
  }
  return {
    patch: { log: chunkedListPush(state.log, entry) },
    effects: [
      note('appends', { request: formatVrLogEntry(entry), opNumber }, 'routine'),
      send(from, { type: 'prepareOk', view, opNumber }),
    ],
  }
}

/** Backups append in order, so a PREPARE-OK also covers all earlier operations. */
export function recordPrepareOk(state: VrReplicaState, { from, message }: VrEventOf<'prepareOk'>): VrHandlerResult {
  const { members, self, log } = state
  const acknowledged = members.map((member, i) =>
    member === self ? log.length : Math.max(state.acknowledged[i] ?? 0, member === from ? message.opNumber : 0),
  )
  const { patch, effects } = executeCommittedOperations(state, highestReachedByMajority(acknowledged))
  const { commitNumber: opNumber } = patch
  if (opNumber === undefined) return { patch: { acknowledged } }
  const count = acknowledged.filter((reached) => reached >= opNumber).length
  return {
    patch: { ...patch, acknowledged },
    effects: [note('commits', { count, total: members.length, opNumber }), ...effects],
  }
}

/** Sends COMMIT, or the last PREPARE to a backup whose PREPARE-OK the primary is still waiting for. */
export function sendCommitWhenIdle(state: VrReplicaState, { config }: VrEvent): VrHandlerResult {
  const { viewNumber: view, commitNumber, log, members, acknowledged } = state
  const opNumber = log.length
  const entry = commitNumber < opNumber ? chunkedListLast(log) : undefined
  const backups = getOtherMembers(state)
  const late = entry ? backups.filter((backup) => (acknowledged[members.indexOf(backup)] ?? 0) < opNumber) : []
  return {
    effects: [
      ...(late.length > 0 ? [note('resendsPrepare', { opNumber, backups: late.join(', ') }, 'routine')] : []),
      ...backups.map((to) =>
        entry && late.includes(to)
          ? send(to, { type: 'prepare', view, entry, opNumber, commitNumber })
          : send(to, { type: 'commit', view, commitNumber }),
      ),
      startTimer('commit', config.commitIntervalMs),
    ],
  }
}

export function learnCommitNumber(state: VrReplicaState, event: VrEventOf<'prepare' | 'commit'>): VrHandlerResult {
  const timer = startTimer('viewChange', event.config.viewChangeTimeoutMs)
  const { patch } = executeCommittedOperations(state, event.message.commitNumber)
  if (patch.commitNumber === undefined) return { effects: [timer] }
  return { patch, effects: [note('learnsCommit', { opNumber: patch.commitNumber }, 'routine'), timer] }
}
