import type { ByzantineKnowledge, ByzantineStep } from '../../../core/engine/byzantine-types.ts'
import type { NodeState } from '../../../core/engine/protocol.ts'
import type { PbftConfig, PbftReplicaState } from './definitions.ts'
import { isPbftNullRequest, isSamePbftProposal, isSamePbftRequest } from './messages.ts'
import type { PbftMessage, PbftProposal, PbftRequest, PbftViewChangeMessage, PreparedCertificate } from './messages.ts'

/** The signatures that a Byzantine replica has collected for a proposal. They may not amount to a certificate yet. */
interface SignedProposal extends PreparedCertificate {
  readonly hasPrePrepare: boolean
}

/** The recent signed messages that a Byzantine replica can quote, oldest first. */
export interface PbftByzantineMemory {
  readonly requests: readonly PbftRequest[]
  readonly proposals: readonly SignedProposal[]
  readonly viewChanges: readonly PbftViewChangeMessage[]
  /** The proposals that the replica first saw in its latest step. */
  readonly newProposals: readonly PbftProposal[]
}

export type PbftByzantineKnowledge = ByzantineKnowledge<PbftReplicaState, PbftByzantineMemory, PbftConfig>
export type PbftByzantineStep = ByzantineStep<PbftReplicaState, PbftByzantineMemory, PbftConfig>

const MAX_REQUESTS = 12
/** Enough for all sequence numbers between the water marks in three views. */
const PROPOSALS_PER_CHECKPOINT_INTERVAL = 6

const addRequest = (memory: PbftByzantineMemory, request: PbftRequest): PbftByzantineMemory =>
  isPbftNullRequest(request) || memory.requests.some((known) => isSamePbftRequest(known, request))
    ? memory
    : { ...memory, requests: [...memory.requests, request].slice(-MAX_REQUESTS) }

function addSignatures(
  memory: PbftByzantineMemory,
  { view, seq, request }: PbftProposal,
  backups: readonly string[],
  hasPrePrepare: boolean,
): PbftByzantineMemory {
  const proposal = { view, seq, request }
  const index = memory.proposals.findLastIndex((other) => isSamePbftProposal(other, proposal))
  const known = memory.proposals[index]
  if (!known) {
    const proposals = [...memory.proposals, { ...proposal, backups, hasPrePrepare }]
    return { ...addRequest(memory, request), proposals, newProposals: [...memory.newProposals, proposal] }
  }
  const merged = {
    ...proposal,
    backups: [...new Set([...known.backups, ...backups])],
    hasPrePrepare: hasPrePrepare || known.hasPrePrepare,
  }
  return { ...memory, proposals: memory.proposals.with(index, merged) }
}

const addCertificate = (memory: PbftByzantineMemory, certificate: PreparedCertificate) =>
  addSignatures(memory, certificate, certificate.backups, true)

function addMessage(memory: PbftByzantineMemory, message: PbftMessage): PbftByzantineMemory {
  switch (message.type) {
    case 'request':
      return addRequest(memory, message.request)
    case 'prePrepare':
    case 'commit':
      return addSignatures(memory, message, [], message.type === 'prePrepare')
    case 'prepare':
      return addSignatures(memory, message, [message.replica], false)
    case 'viewChange': {
      const others = memory.viewChanges.filter(
        ({ replica, view }) => replica !== message.replica || Math.abs(view - message.view) === 1,
      )
      return message.prepared.reduce(addCertificate, { ...memory, viewChanges: [...others, message] })
    }
    case 'newView':
      return message.prePrepares.reduce(
        (known, proposal) => addSignatures(known, proposal, [], true),
        message.viewChanges.reduce(addMessage, memory),
      )
    default:
      return memory
  }
}

export function initPbftByzantineMemory({ context }: NodeState<PbftReplicaState>): PbftByzantineMemory {
  const { waiting, viewChanges, log } = context
  const messages = log.flatMap(({ accepted, prepares }): PbftMessage[] => [
    ...(accepted ? [{ type: 'prePrepare', ...accepted } as const] : []),
    ...prepares.map((vote) => ({ ...vote, type: 'prepare' }) as const),
  ])
  const empty: PbftByzantineMemory = { requests: waiting, proposals: [], viewChanges: [], newProposals: [] }
  const certified = log.flatMap(({ prepared }) => prepared ?? []).reduce(addCertificate, empty)
  return [...messages, ...viewChanges].reduce(addMessage, certified)
}

export function updatePbftByzantineMemory({ memory, received, config }: PbftByzantineStep): PbftByzantineMemory {
  const proposals = memory.proposals.slice(-PROPOSALS_PER_CHECKPOINT_INTERVAL * Math.max(4, config.checkpointInterval))
  const recent = { ...memory, proposals, newProposals: [] }
  return received ? addMessage(recent, received.message as PbftMessage) : recent
}
