import type { NodeId } from '../../../core/engine/protocol.ts'

/**
 * The messages of PBFT. Signatures need no cryptography: `replica` names the signer, and a Byzantine replica can build
 * only the messages whose signatures it has (see `byzantine-message-forms.ts`).
 */

/** A request that its client has signed. In other messages, the request also stands for its digest. */
export interface PbftRequest {
  readonly client: NodeId
  readonly timestamp: number
  readonly operation: string
}

/** Fills a gap in a new view. Executing it changes nothing. */
export const PBFT_NULL_REQUEST: PbftRequest = { client: '', timestamp: 0, operation: '∅' }

export const isPbftNullRequest = ({ client }: PbftRequest): boolean => client === ''

export const isSamePbftRequest = (a: PbftRequest, b: PbftRequest): boolean =>
  a.timestamp === b.timestamp && a.client === b.client && a.operation === b.operation

/** A request with a sequence number in a view. A PRE-PREPARE is a proposal that the view's primary has signed. */
export interface PbftProposal {
  readonly view: number
  readonly seq: number
  readonly request: PbftRequest
}

export const isSamePbftProposal = (a: PbftProposal, b: PbftProposal): boolean =>
  a.view === b.view && a.seq === b.seq && isSamePbftRequest(a.request, b.request)

export interface PbftVote extends PbftProposal {
  readonly replica: NodeId
}

/** The proof that a proposal was prepared: its PRE-PREPARE, and the matching PREPAREs of `backups`. */
export interface PreparedCertificate extends PbftProposal {
  readonly backups: readonly NodeId[]
}

/** The proof that a checkpoint is stable: the matching CHECKPOINT messages of `replicas`. */
export interface StableCheckpointProof {
  readonly seq: number
  readonly digest: string
  readonly replicas: readonly NodeId[]
}

/** The replicated service numbers the requests that it executes, and returns that number as the result. */
export interface PbftServiceState {
  /** The last sequence number that the state reflects. */
  readonly seq: number
  readonly requestCount: number
  /** A hash of all executed operations, in order. */
  readonly historyHash: number
  readonly lastReplies: Readonly<Record<NodeId, { readonly timestamp: number; readonly result: number }>>
}

export interface PbftCheckpointMessage {
  readonly type: 'checkpoint'
  readonly seq: number
  readonly digest: string
  readonly replica: NodeId
}

export interface PbftViewChangeMessage {
  readonly type: 'viewChange'
  readonly view: number
  readonly checkpoint: StableCheckpointProof
  readonly prepared: readonly PreparedCertificate[]
  readonly replica: NodeId
}

export interface PbftNewViewMessage {
  readonly type: 'newView'
  readonly view: number
  /** The sets V and O of the paper. */
  readonly viewChanges: readonly PbftViewChangeMessage[]
  readonly prePrepares: readonly PbftProposal[]
  readonly replica: NodeId
}

export interface PbftReplyMessage {
  readonly type: 'reply'
  readonly view: number
  readonly timestamp: number
  readonly result: number
  readonly replica: NodeId
}

/** Summarizes what the sender has, so that the other replicas can resend what it lacks. */
export interface PbftStatusMessage {
  readonly type: 'status'
  readonly view: number
  readonly isChangingView: boolean
  readonly checkpoint: StableCheckpointProof
  readonly lastExecuted: number
  /** The sequence numbers that the sender has committed in `view`. */
  readonly committed: readonly number[]
}

export type PbftMessage = { readonly isResent?: true } & (
  | { readonly type: 'request'; readonly request: PbftRequest }
  | ({ readonly type: 'prePrepare' } & PbftProposal)
  | ({ readonly type: 'prepare' } & PbftVote)
  | ({ readonly type: 'commit' } & PbftVote)
  | PbftReplyMessage
  | PbftCheckpointMessage
  | PbftViewChangeMessage
  | PbftNewViewMessage
  | PbftStatusMessage
  | { readonly type: 'state'; readonly checkpoint: StableCheckpointProof; readonly state: PbftServiceState }
)

export const PBFT_MESSAGE_NAMES: Readonly<Record<PbftMessage['type'], string>> = {
  request: 'REQUEST',
  prePrepare: 'PRE-PREPARE',
  prepare: 'PREPARE',
  commit: 'COMMIT',
  reply: 'REPLY',
  checkpoint: 'CHECKPOINT',
  viewChange: 'VIEW-CHANGE',
  newView: 'NEW-VIEW',
  status: 'STATUS',
  state: 'STATE',
}

/** Formats proposals as `#1 A, #2 B`. */
export const formatPbftProposals = (proposals: readonly PbftProposal[]): string =>
  proposals.map(({ seq, request }) => `#${seq} ${request.operation}`).join(', ') || 'none'

/** Formats prepared certificates with their views, as `#1 A v0, #2 B v1`. */
export const formatPreparedCertificates = (certificates: readonly PbftProposal[]): string =>
  certificates.map(({ view, seq, request }) => `#${seq} ${request.operation} v${view}`).join(', ') || 'none'
