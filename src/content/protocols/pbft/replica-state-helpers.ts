import type { NodeId } from '../../../core/engine/protocol.ts'
import { pbftSpec } from './definitions.ts'
import type { PbftConfig, PbftHandlerResult, PbftLogSlot, PbftReplicaState } from './definitions.ts'
import { isSamePbftProposal } from './messages.ts'
import type { PbftProposal, PbftServiceState, PbftVote, StableCheckpointProof } from './messages.ts'
import { isUnexecutedPbftRequest } from './replicated-state-machine.ts'

/** Queries and updates of a replica's state that several parts of the protocol share. */

const { note, startTimer, stopTimer } = pbftSpec

interface Cluster {
  readonly members: readonly NodeId[]
}

/** Returns f, the largest number with n ≥ 3f + 1. */
export const getPbftFaultBound = (replicaCount: number): number => Math.floor((replicaCount - 1) / 3)

/** Returns the smallest size at which two quorums share a correct replica. If n = 3f + 1, that is 2f + 1. */
export function getPbftQuorumSize({ members: { length } }: Cluster, { rules }: PbftConfig): number {
  const f = getPbftFaultBound(length)
  return rules['large-quorums'] ? Math.ceil((length + f + 1) / 2) : f + 1
}

export const getPrimaryOfPbftView = ({ members }: Cluster, view: number): NodeId => members[view % members.length] ?? ''

export const isPbftReplicaChangingView = ({ view, newView }: PbftReplicaState): boolean => view > (newView?.view ?? 0)

export const getHighWaterMark = (lowWaterMark: number, config: PbftConfig): number =>
  lowWaterMark + 2 * config.checkpointInterval

export const isBetweenWaterMarks = (seq: number, { seq: low }: StableCheckpointProof, config: PbftConfig): boolean =>
  seq > low && seq <= getHighWaterMark(low, config)

export const getPbftLogSlot = (log: readonly PbftLogSlot[], seq: number): PbftLogSlot =>
  log.find((slot) => slot.seq === seq) ?? {
    seq,
    offered: null,
    accepted: null,
    prepares: [],
    commits: [],
    prepared: null,
    committed: null,
  }

export function updatePbftLogSlot(
  log: readonly PbftLogSlot[],
  seq: number,
  patch: Partial<PbftLogSlot>,
): readonly PbftLogSlot[] {
  const slot = { ...getPbftLogSlot(log, seq), ...patch }
  const index = log.findIndex((other) => other.seq >= seq)
  return log.toSpliced(index < 0 ? log.length : index, log[index]?.seq === seq ? 1 : 0, slot)
}

/** Returns the replicas whose votes match the proposal in view, sequence number and digest. */
export const getMatchingPbftVoters = (votes: readonly PbftVote[], proposal: PbftProposal): readonly NodeId[] =>
  votes.filter((vote) => isSamePbftProposal(vote, proposal)).map(({ replica }) => replica)

/** §4.3: moves the water marks to a later stable checkpoint, and discards what it makes obsolete. */
export function adoptStableCheckpoint(
  { stable: current, log, snapshots, checkpoints }: PbftReplicaState,
  stable: StableCheckpointProof,
  config: PbftConfig,
): PbftHandlerResult {
  const { seq } = stable
  if (seq <= current.seq) return {}
  return {
    patch: {
      stable,
      log: log.filter((slot) => slot.seq > seq),
      snapshots: snapshots.filter((snapshot) => snapshot.seq >= seq),
      checkpoints: checkpoints.filter((checkpoint) => checkpoint.seq > seq),
    },
    effects: [note('stabilizes', { seq, high: getHighWaterMark(seq, config) })],
  }
}

export const STOP_PBFT_REPLICA_TIMERS: Required<PbftHandlerResult> = {
  patch: { isViewTimerRunning: false, isStatusTimerRunning: false },
  effects: [stopTimer('view'), stopTimer('status')],
}

/**
 * Replaces the service state. The timers stop only once the oldest waiting request is executed, so that a faulty primary
 * cannot ignore one client while it serves others.
 */
export function setPbftServiceState({ waiting }: PbftReplicaState, service: PbftServiceState): PbftHandlerResult {
  const stillWaiting = waiting.filter((request) => isUnexecutedPbftRequest(service, request))
  if (stillWaiting.length === waiting.length) return { patch: { service } }
  const progress = { patch: { service, waiting: stillWaiting, viewChangesInARow: 0 } }
  return stillWaiting[0] === waiting[0] ? progress : mergePbftHandlerResults(progress, STOP_PBFT_REPLICA_TIMERS)
}

export const restartPbftStatusTimer = (config: PbftConfig): PbftHandlerResult => ({
  patch: { isStatusTimerRunning: true },
  effects: [startTimer('status', config.statusMs)],
})

/** Merges handler results. A later patch wins. */
export const mergePbftHandlerResults = (...results: readonly PbftHandlerResult[]): PbftHandlerResult => ({
  patch: Object.assign({}, ...results.map(({ patch }) => patch)) as Partial<PbftReplicaState>,
  effects: results.flatMap(({ effects = [] }) => effects),
})
