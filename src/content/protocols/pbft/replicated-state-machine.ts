import { hashId } from '../../../core/engine/random.ts'
import type { PbftRequest, PbftServiceState, StableCheckpointProof } from './messages.ts'

export const INITIAL_PBFT_SERVICE_STATE: PbftServiceState = { seq: 0, requestCount: 0, historyHash: 0, lastReplies: {} }

export const getPbftStateDigest = (state: PbftServiceState): string =>
  (hashId(JSON.stringify(state)) >>> 0).toString(16).padStart(8, '0')

/** All replicas start in the same state, so this checkpoint needs no signatures. */
export const INITIAL_STABLE_CHECKPOINT: StableCheckpointProof = {
  seq: 0,
  digest: getPbftStateDigest(INITIAL_PBFT_SERVICE_STATE),
  replicas: [],
}

/** Returns false for the null request, and for a request that is not newer than its client's last executed one. */
export const isUnexecutedPbftRequest = ({ lastReplies }: PbftServiceState, request: PbftRequest): boolean =>
  request.timestamp > (lastReplies[request.client]?.timestamp ?? 0)

/** Returns the state after the next sequence number, which holds `request`. */
export function applyPbftRequest(state: PbftServiceState, request: PbftRequest): PbftServiceState {
  const seq = state.seq + 1
  if (!isUnexecutedPbftRequest(state, request)) return { ...state, seq }
  const { client, timestamp, operation } = request
  const result = state.requestCount + 1
  return {
    seq,
    requestCount: result,
    historyHash: hashId(`${state.historyHash} ${client} ${operation}`) >>> 0,
    lastReplies: { ...state.lastReplies, [client]: { timestamp, result } },
  }
}
