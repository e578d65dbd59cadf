import type { ByzantineStrategy } from '../../../core/engine/byzantine-types.ts'
import type { SendMessageParams } from '../../../core/engine/protocol.ts'
import type { PbftByzantineMemory, PbftByzantineStep } from './byzantine-memory.ts'
import type { PbftConfig, PbftReplicaState } from './definitions.ts'
import { isSamePbftRequest, PBFT_NULL_REQUEST, type PbftMessage, type PbftProposal } from './messages.ts'
import { getPrimaryOfPbftView } from './replica-state-helpers.ts'

type Send = SendMessageParams & { readonly message: PbftMessage }

const getIntended = ({ intended }: PbftByzantineStep) => intended as readonly Send[]

const withOtherRequest = ({ memory }: PbftByzantineStep, { view, seq, request }: PbftProposal): PbftProposal => ({
  view,
  seq,
  request: memory.requests.findLast((other) => !isSamePbftRequest(other, request)) ?? PBFT_NULL_REQUEST,
})

function voteFor({ node }: PbftByzantineStep, proposal: PbftProposal, to: string): readonly Send[] {
  const isPrimary = getPrimaryOfPbftView(node.context, proposal.view) === node.id
  const vote = { ...proposal, replica: node.id }
  return [
    { to, message: isPrimary ? { type: 'prePrepare', ...proposal } : { type: 'prepare', ...vote } },
    { to, message: { type: 'commit', ...vote } },
  ]
}

function equivocate(step: PbftByzantineStep): readonly Send[] {
  const { node, memory, peers } = step
  const sends = getIntended(step).flatMap((send): readonly Send[] => {
    const { to, message } = send
    if (message.type !== 'prePrepare') return message.type === 'prepare' || message.type === 'commit' ? [] : [send]
    const { view, seq, request } = message
    const isDeceived = peers.indexOf(to) >= peers.length / 2
    return voteFor(step, isDeceived ? withOtherRequest(step, message) : { view, seq, request }, to)
  })
  const votes = memory.newProposals
    .filter(({ view }) => getPrimaryOfPbftView(node.context, view) !== node.id)
    .flatMap((proposal) => peers.flatMap((to) => voteFor(step, proposal, to)))
  return [...sends, ...votes]
}

const lieInViewChange = (step: PbftByzantineStep): readonly Send[] =>
  getIntended(step).map((send) => {
    const { to, message } = send
    if (message.type === 'viewChange' && message.prepared.length > 0)
      return { to, message: { ...message, prepared: [] } }
    if (message.type !== 'newView' || message.replica !== step.node.id || message.prePrepares.length === 0) return send
    const prePrepares = message.prePrepares.map((proposal) => withOtherRequest(step, proposal))
    return { to, message: { ...message, prePrepares } }
  })

function replyFalsely(step: PbftByzantineStep): readonly Send[] {
  const { id, context } = step.node
  const received = step.received?.message as PbftMessage | undefined
  const sends = getIntended(step).filter(({ message }) => message.type !== 'reply')
  if (received?.type !== 'request' && received?.type !== 'prePrepare') return sends
  const { client, timestamp } = received.request
  const message = { type: 'reply', view: context.view, timestamp, result: 0, replica: id } as const
  return step.clients.includes(client) ? [...sends, { to: client, message }] : sends
}

export const pbftByzantineStrategies: Readonly<
  Record<string, ByzantineStrategy<PbftReplicaState, PbftByzantineMemory, PbftConfig>>
> = {
  equivocate: {
    label: 'Equivocate',
    help: 'As the primary, gives one sequence number to two requests, one for each half of the backups. As a backup, votes for every request that it sees.',
    getSends: equivocate,
  },
  lieInViewChange: {
    label: 'Lie in view changes',
    help: 'Hides its prepared certificates. As the new primary, replaces the requests that it must carry over.',
    getSends: lieInViewChange,
  },
  replyFalsely: {
    label: 'Send false replies',
    help: 'Replies to each request at once with the result 0, which is never correct.',
    getSends: replyFalsely,
  },
}
