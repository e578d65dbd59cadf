import { chunkedListPush, chunkedListSlice, chunkedListTruncate } from '../../../core/engine/chunked-list.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { getPrimaryOfVrView, vrSpec } from './definitions.ts'
import type { VrEvent, VrEventOf, VrHandlerResult, VrReplicaState, VrViewMessageEvent } from './definitions.ts'
import { isPrimaryOfOwnView } from './normal-case-rules.ts'
import { installVrLog, moveToVrView, waitForVrPrimary } from './shared-replica-helpers.ts'

const { note, send, sendToOthers, startTimer, stopTimer } = vrSpec

// Recovery (§4.3)

export const mustRunVrRecovery = ({ hasLostState }: VrReplicaState, { config }: VrEvent): boolean =>
  hasLostState && config.rules['recover-first']

export const skipRecoveryIfRestarted = ({ hasLostState, viewNumber: view }: VrReplicaState): VrHandlerResult =>
  hasLostState ? { patch: { hasLostState: false }, effects: [note('skipsRecovery', { view }, 'surprising')] } : {}

export function chooseRecoveryNonce({ disk }: VrReplicaState): VrHandlerResult {
  const nonce = disk.nonce + 1
  return { patch: { disk: { ...disk, nonce } }, effects: [note('startsRecovery', { nonce })] }
}

export const noteRecoveryIncomplete = ({ recoveryResponses, members }: VrReplicaState): VrHandlerResult => ({
  effects: [
    note('repeatsRecovery', { needed: majorityOf(members.length), count: Object.keys(recoveryResponses).length }),
  ],
})

export const sendRecoveryRequest = (state: VrReplicaState, { config }: VrEvent): VrHandlerResult => ({
  effects: [
    ...sendToOthers(state, { type: 'recovery', nonce: state.disk.nonce }),
    startTimer('recovery', config.viewChangeTimeoutMs),
  ],
})

export const ignoreWhileRecovering = (_state: VrReplicaState, { message }: VrViewMessageEvent): VrHandlerResult => ({
  effects: [
    note('ignoresWhileRecovering', { view: message.view }, message.type === 'commit' ? 'routine' : 'significant'),
  ],
})

export function answerRecoveryRequest(replica: VrReplicaState, event: VrEventOf<'recovery'>): VrHandlerResult {
  const { viewNumber: view, log, commitNumber } = replica
  const state = isPrimaryOfOwnView(replica) ? { log, commitNumber } : null
  return { effects: [send(event.from, { type: 'recoveryResponse', view, nonce: event.message.nonce, state })] }
}

export const ignoreRecoveryRequest = (_state: VrReplicaState, { from }: VrEventOf<'recovery'>): VrHandlerResult => ({
  effects: [note('cannotHelpRecovery', { from })],
})

export function recordRecoveryResponse(
  { disk: { nonce }, recoveryResponses }: VrReplicaState,
  { from, message, config }: VrEventOf<'recoveryResponse'>,
): VrHandlerResult {
  const values = { from, old: message.nonce, nonce }
  const isOld = message.nonce !== nonce
  if (isOld && config.rules['check-nonce']) return { effects: [note('rejectsNonce', values)] }
  if (message.view < (recoveryResponses[from]?.view ?? 0)) return {}
  return {
    patch: { recoveryResponses: { ...recoveryResponses, [from]: message } },
    effects: isOld ? [note('acceptsOldNonce', values, 'surprising')] : [],
  }
}

/** Returns the response from the primary of the latest view among the responses, if that primary has responded. */
function findLatestPrimaryResponse({ recoveryResponses }: VrReplicaState) {
  const responses = Object.values(recoveryResponses)
  const latestView = Math.max(...responses.map(({ view }) => view))
  return responses.find(({ view, state }) => view === latestView && state)
}

export const hasEnoughRecoveryResponses = (state: VrReplicaState): boolean =>
  Object.keys(state.recoveryResponses).length >= majorityOf(state.members.length) &&
  findLatestPrimaryResponse(state) !== undefined

export const recoversIntoAbandonedView = (state: VrReplicaState): boolean =>
  hasEnoughRecoveryResponses(state) && (findLatestPrimaryResponse(state)?.view ?? 0) < state.disk.viewNumber

export function installVrRecoveryState(replica: VrReplicaState, { config }: VrEvent): VrHandlerResult {
  const { view = 0, state } = findLatestPrimaryResponse(replica) ?? {}
  if (!state) return {}
  const { patch } = installVrLog(replica, view, state.log, state.commitNumber)
  const count = Object.keys(replica.recoveryResponses).length
  return {
    patch: { ...patch, recoveryResponses: {}, hasLostState: false },
    effects: [
      note('recovers', { count, primary: getPrimaryOfVrView(replica, view), view, opNumber: state.log.length }),
      stopTimer('recovery'),
      ...waitForVrPrimary(config),
    ],
  }
}

export const resumeViewChange = ({ disk: { viewNumber } }: VrReplicaState): VrHandlerResult => ({
  patch: { viewNumber },
  effects: [note('resumesViewChange', { view: viewNumber })],
})

// State transfer (§5.2)

type PrimaryMessageEvent = VrEventOf<'prepare' | 'commit'>

/** Returns the op-number that a backup must have reached to handle the message. */
const getRequiredOpNumber = ({ message }: PrimaryMessageEvent): number =>
  message.type === 'prepare' ? message.opNumber - 1 : message.commitNumber

export const isMissingLogEntries = (state: VrReplicaState, event: PrimaryMessageEvent): boolean =>
  event.message.view === state.viewNumber && getRequiredOpNumber(event) > state.log.length

export function requestMissingEntries({ log }: VrReplicaState, event: PrimaryMessageEvent): VrHandlerResult {
  const { from, message } = event
  const opNumber = message.type === 'prepare' ? message.opNumber : message.commitNumber
  return {
    effects: [
      note('findsGap', { own: log.length, from, opNumber }),
      send(from, { type: 'getState', view: message.view, opNumber: log.length }),
    ],
  }
}

/**
 * The entries after the commit-number may have been replaced in the new view. The paper truncates them now, but a view
 * change could then lose a committed operation (Vanlightly 2022), so they stay until NEW-STATE arrives.
 */
export const requestStateOfNewView = (
  state: VrReplicaState,
  { from, message: { view }, config }: PrimaryMessageEvent,
): VrHandlerResult => ({
  patch: moveToVrView(state, view),
  effects: [
    note('missedViewChange', { view }),
    send(from, { type: 'getState', view, opNumber: state.commitNumber }),
    ...waitForVrPrimary(config),
  ],
})

export function sendVrNewState(state: VrReplicaState, { from, message }: VrEventOf<'getState'>): VrHandlerResult {
  const { viewNumber: view, log, commitNumber } = state
  const entries = chunkedListSlice(log, message.opNumber)
  return { effects: [send(from, { type: 'newState', view, entries, opNumber: log.length, commitNumber })] }
}

/** Returns the length of the part of the log that is known to be valid in the replica's view. */
const getValidLength = ({ lastNormalView, viewNumber, log, commitNumber }: VrReplicaState): number =>
  lastNormalView === viewNumber ? log.length : commitNumber

export function isUsableVrNewState(state: VrReplicaState, { message }: VrEventOf<'newState'>): boolean {
  const { view, entries, opNumber } = message
  const isNewer = state.lastNormalView < view || opNumber > state.log.length
  return view === state.viewNumber && isNewer && opNumber - entries.length <= getValidLength(state)
}

export function installVrNewState(state: VrReplicaState, event: VrEventOf<'newState'>): VrHandlerResult {
  const { view, entries, opNumber, commitNumber } = event.message
  const kept = getValidLength(state)
  const log = entries
    .slice(kept - (opNumber - entries.length))
    .reduce((longer, entry) => chunkedListPush(longer, entry), chunkedListTruncate(state.log, kept))
  const { patch, effects } = installVrLog(state, view, log, commitNumber)
  return {
    patch,
    effects: [
      note('catchesUp', { view, opNumber: log.length }),
      ...effects,
      ...(commitNumber < opNumber ? [send(event.from, { type: 'prepareOk', view, opNumber })] : []),
      ...waitForVrPrimary(event.config),
    ],
  }
}
