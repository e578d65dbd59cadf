import type { EngineEffect } from '../../../core/engine/protocol.ts'
import { getPrimaryOfVrView, vrSpec } from './definitions.ts'
import type { VrConfig, VrHandlerResult, VrReplicaState } from './definitions.ts'
import { findFirstDifferentOpNumber, formatVrLogEntry, getVrLogEntry, type VrLog } from './log.ts'

/** The updates that normal operation, view changes and recovery share. */

const { note, send, startTimer, stopTimer } = vrSpec

type Update = Required<VrHandlerResult>

/** Makes a replica wait for a primary. It also stops the replica from sending COMMIT, if it was the primary. */
export const waitForVrPrimary = ({ viewChangeTimeoutMs }: VrConfig): readonly EngineEffect[] => [
  stopTimer('commit'),
  startTimer('viewChange', viewChangeTimeoutMs),
]

/**
 * Sets the view-number and writes it to disk. The paper keeps it in memory, but a replica could then send DO-VIEW-CHANGE,
 * crash, and recover into the view that it had left (Michael et al. 2017).
 */
export const moveToVrView = ({ disk }: VrReplicaState, viewNumber: number): Update['patch'] => ({
  viewNumber,
  startViewChangeSenders: [],
  doViewChanges: {},
  ...(viewNumber > disk.viewNumber && { disk: { ...disk, viewNumber } }),
})

/** Executes the log up to op-number `committed`, or to its end. The primary also replies to the clients. */
export function executeCommittedOperations(state: VrReplicaState, committed: number): Update {
  const commitNumber = Math.min(committed, state.log.length)
  if (commitNumber <= state.commitNumber) return { patch: {}, effects: [] }
  const isPrimary = getPrimaryOfVrView(state, state.viewNumber) === state.self
  const [store, clientTable] = [{ ...state.store }, { ...state.clientTable }]
  const effects: EngineEffect[] = []
  for (let opNumber = state.commitNumber + 1; opNumber <= commitNumber; opNumber++) {
    const entry = getVrLogEntry(state.log, opNumber)
    if (!entry) break
    const { id, client, session, serial, op, key, value } = entry
    if (op === 'write') store[key] = value
    const result = op === 'read' && { value: Object.hasOwn(store, key) ? (store[key] ?? null) : null }
    if (client === null) continue
    clientTable[session] = { serial, ...result }
    if (isPrimary) effects.push(send(client, { type: 'response', id, outcome: 'ok', ...result }))
  }
  return { patch: { commitNumber, store, clientTable }, effects }
}

/** Replaces the log with that of `view`, in which the status becomes normal, and executes its committed operations. */
export function installVrLog(state: VrReplicaState, view: number, log: VrLog, committed: number): Update {
  const changed = findFirstDifferentOpNumber(state.log, log, state.log.length)
  const lost = getVrLogEntry(state.log, changed)
  const patch = {
    ...moveToVrView(state, view),
    lastNormalView: view,
    log,
    // An executed operation is lost only if a safety rule is off. The replica then executes the new log from the start.
    ...(changed <= state.commitNumber && { commitNumber: 0, store: {}, clientTable: {} }),
  }
  const executed = executeCommittedOperations({ ...state, ...patch }, committed)
  const notes = lost ? [note('discards', { request: formatVrLogEntry(lost), opNumber: changed })] : []
  return { patch: { ...patch, ...executed.patch }, effects: [...notes, ...executed.effects] }
}
