import { PBFT_NULL_REQUEST } from './messages.ts'
import type { PbftProposal, PbftViewChangeMessage, StableCheckpointProof } from './messages.ts'
import { INITIAL_STABLE_CHECKPOINT } from './replicated-state-machine.ts'

/** Returns the latest stable checkpoint in V. The paper calls its sequence number min-s. */
export const getNewViewCheckpoint = (viewChanges: readonly PbftViewChangeMessage[]): StableCheckpointProof =>
  viewChanges.reduce(
    (latest, { checkpoint }) => (checkpoint.seq > latest.seq ? checkpoint : latest),
    INITIAL_STABLE_CHECKPOINT,
  )

/** §4.4: computes O from V. Each number gets the request that prepared in the highest view, or else the null request. */
export function computeNewViewPrePrepares(
  view: number,
  viewChanges: readonly PbftViewChangeMessage[],
): readonly PbftProposal[] {
  const minSeq = getNewViewCheckpoint(viewChanges).seq
  const certificates = viewChanges.flatMap(({ prepared }) => prepared).toSorted((a, b) => b.view - a.view)
  const maxSeq = certificates.reduce((max, { seq }) => Math.max(max, seq), minSeq)
  return Array.from({ length: maxSeq - minSeq }, (_, i) => {
    const seq = minSeq + i + 1
    return { view, seq, request: certificates.find((other) => other.seq === seq)?.request ?? PBFT_NULL_REQUEST }
  })
}
