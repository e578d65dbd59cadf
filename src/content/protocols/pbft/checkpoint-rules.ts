import { pbftSpec } from './definitions.ts'
import type { PbftEvent, PbftEventOf, PbftHandlerResult as Result, PbftReplicaState } from './definitions.ts'
import type { PbftCheckpointMessage, StableCheckpointProof } from './messages.ts'
import {
  adoptStableCheckpoint,
  setPbftServiceState,
  mergePbftHandlerResults,
  getPbftQuorumSize,
  restartPbftStatusTimer,
} from './replica-state-helpers.ts'
import { getPbftStateDigest } from './replicated-state-machine.ts'

/** §4.3: checkpoints, garbage collection and state transfer. */

const { note, sendToOthers } = pbftSpec

type Replica = PbftReplicaState

/** Two checkpoints fit between the water marks. One more shows a replica that it has fallen behind. */
const MAX_CHECKPOINTS_PER_SENDER = 3

export const isCheckpointDue = ({ service: { seq }, snapshots, stable }: Replica, { config }: PbftEvent): boolean =>
  seq > stable.seq && seq % config.checkpointInterval === 0 && snapshots.at(-1)?.seq !== seq

export function takePbftCheckpoint(replica: Replica): Result {
  const { self, service, snapshots, checkpoints } = replica
  const message = { type: 'checkpoint', seq: service.seq, digest: getPbftStateDigest(service), replica: self } as const
  return {
    patch: { snapshots: [...snapshots, service], checkpoints: [...checkpoints, message] },
    effects: [note('takesCheckpoint', { seq: service.seq }), ...sendToOthers(replica, message)],
  }
}

const collectProof = (
  checkpoints: readonly PbftCheckpointMessage[],
  { seq, digest }: PbftCheckpointMessage,
): StableCheckpointProof => ({
  seq,
  digest,
  replicas: checkpoints.filter((other) => other.seq === seq && other.digest === digest).map(({ replica }) => replica),
})

/** Logs a CHECKPOINT. A replica that is behind a quorum waits, because the messages it lacks may still be in flight. */
export function recordCheckpointMessage(replica: Replica, { message, config }: PbftEventOf<'checkpoint'>): Result {
  const ofSender = replica.checkpoints.filter((other) => other.replica === message.replica)
  if (message.seq <= replica.stable.seq || ofSender.some(({ seq }) => seq === message.seq)) return {}
  const evicted = ofSender.at(-MAX_CHECKPOINTS_PER_SENDER)
  const checkpoints = [...replica.checkpoints.filter((other) => other !== evicted), message]
  const isBehind =
    message.seq > replica.service.seq &&
    collectProof(checkpoints, message).replicas.length >= getPbftQuorumSize(replica, config)
  const timer = isBehind && !replica.isStatusTimerRunning ? restartPbftStatusTimer(config) : {}
  return mergePbftHandlerResults({ patch: { checkpoints } }, timer)
}

function findNewProof(replica: Replica, { config }: PbftEvent): StableCheckpointProof | undefined {
  for (const checkpoint of replica.checkpoints) {
    const proof = checkpoint.replica === replica.self && collectProof(replica.checkpoints, checkpoint)
    if (proof && proof.replicas.length >= getPbftQuorumSize(replica, config)) return proof
  }
  return undefined
}

export const hasCheckpointQuorum = (replica: Replica, event: PbftEvent): boolean =>
  findNewProof(replica, event) !== undefined

export const garbageCollectPbftLog = (replica: Replica, event: PbftEvent): Result =>
  adoptStableCheckpoint(replica, findNewProof(replica, event) ?? replica.stable, event.config)

export const stateMatchesDigest = (_replica: Replica, { message }: PbftEventOf<'state'>): boolean =>
  getPbftStateDigest(message.state) === message.checkpoint.digest

export const rejectTransferredState = (_replica: Replica, { from, message }: PbftEventOf<'state'>): Result => ({
  effects: [note('rejectsState', { from, seq: message.checkpoint.seq }, 'surprising')],
})

export function installTransferredState(replica: Replica, { from, message, config }: PbftEventOf<'state'>): Result {
  const { checkpoint, state } = message
  const lastExecuted = replica.service.seq
  const adopted = adoptStableCheckpoint(replica, checkpoint, config)
  if (state.seq <= lastExecuted || state.seq < replica.stable.seq) return adopted
  return mergePbftHandlerResults(
    adopted,
    { patch: { snapshots: [state] }, effects: [note('installsState', { from, seq: state.seq, lastExecuted })] },
    setPbftServiceState(replica, state),
    // The replica may have ignored later messages while they were above its high water mark.
    restartPbftStatusTimer(config),
  )
}
