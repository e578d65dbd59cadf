import type { EngineEffect, NodeId } from '../../../core/engine/protocol.ts'
import { mutexSpec } from './definitions.ts'
import type { MutexConfig, MutexEvent, MutexEventOf, MutexHandlerResult as Result } from './definitions.ts'
import type { MutexMessage, MutexNodeState as State, MutexRequest } from './definitions.ts'
import {
  formatMutexRequest,
  formatNodeList,
  insertRequestByTimestamp,
  isOlderMutexRequest,
} from './request-and-phase-helpers.ts'
import { getMaekawaVotingSet } from './setup.ts'

/**
 * Maekawa, "A √N Algorithm for Mutual Exclusion in Decentralized Systems", 1985, with the correction in Sanders, "The
 * Information Structure of Distributed Mutual Exclusion Algorithms", 1987. Every node is a requester and a voter.
 *
 * Deadlock handling keeps this invariant: a queued request either knows that it has failed at that voter, or it is the
 * oldest request there and the voter has sent INQUIRE. A node that keeps a vote after INQUIRE therefore waits only for
 * younger requests, so there is no cycle.
 */

const { note, send } = mutexSpec

type VotingEvent = MutexEventOf<'request' | 'grant' | 'release' | 'failed' | 'inquire' | 'relinquish'>

export function requestMaekawaVotes(node: State, { config }: MutexEvent): Result {
  const votingSet = getMaekawaVotingSet(node.self, node.members, config)
  const request: MutexMessage = { type: 'request', ...(node.hasClock && { timestamp: node.clock }) }
  return handleOwnMessages(node, config, {
    patch: { votingSet },
    effects: [note('asksVoters', { voters: formatNodeList(votingSet) }), ...votingSet.map((to) => send(to, request))],
  })
}

export const hasAllMaekawaVotes = ({ permissions, votingSet }: State): boolean =>
  permissions.length === votingSet.length

export const releaseMaekawaVotes = (node: State, { config }: MutexEvent): Result =>
  handleOwnMessages(node, config, {
    patch: { inquirers: [] },
    effects: node.votingSet.map((to) => send(to, { type: 'release' })),
  })

export const handleMaekawaMessage = (node: State, { from, message, config }: VotingEvent): Result =>
  handleOwnMessages(node, config, handleMessage(node, from, message, config))

/** Handles the messages that the node addresses to itself in the same step and in order, instead of sending them. */
function handleOwnMessages(node: State, config: MutexConfig, first: Result): Result {
  const patch = { ...first.patch }
  const pending = [...(first.effects ?? [])]
  const effects: EngineEffect[] = []
  for (const effect of pending) {
    if (effect.type === 'send' && effect.params.to === node.self) {
      const result = handleMessage({ ...node, ...patch }, node.self, effect.params.message as MutexMessage, config)
      Object.assign(patch, result.patch)
      pending.push(...(result.effects ?? []))
    } else effects.push(referToItself(effect, node.self))
  }
  return { patch, effects }
}

/** Makes a note read "n1 votes for itself" instead of "n1 votes for n1". */
function referToItself(effect: EngineEffect, self: NodeId): EngineEffect {
  if (effect.type !== 'note') return effect
  const values = Object.entries(effect.params.values ?? {}).map(
    ([name, value]) => [name, value === self ? 'itself' : value] as const,
  )
  return { type: 'note', params: { ...effect.params, values: Object.fromEntries(values) } }
}

function handleMessage(node: State, from: NodeId, message: MutexMessage, config: MutexConfig): Result {
  const { type } = message
  const { votedFor } = node
  const awaitsVote = node.request !== null && node.votingSet.includes(from) && !node.permissions.includes(from)
  if (type === 'request') return onRequest(node, { node: from, timestamp: message.timestamp ?? 0 }, config)
  if (type === 'release' && votedFor?.node === from) return voteForHead(node.queue, note('getsVoteBack', { from }))
  if (type === 'relinquish' && votedFor?.node === from) {
    return voteForHead(insertRequestByTimestamp(node.queue, votedFor), note('requeues', { from }))
  }
  if (type === 'grant' && awaitsVote) return onGrant(node, from)
  if (type === 'failed' && awaitsVote) return onFailed(node, from)
  if (type === 'inquire') return onInquire(node, from)
  return { effects: [note('ignores', { from, type: type.toUpperCase() }, 'surprising')] }
}

// The voter

const voteFor = (request: MutexRequest, ...notes: readonly EngineEffect[]) => ({
  patch: { votedFor: request },
  effects: [...notes, send(request.node, { type: 'grant' })],
})

function voteForHead([head, ...queue]: readonly MutexRequest[], cause: EngineEffect): Result {
  if (!head) return { patch: { votedFor: null }, effects: [cause] }
  const { patch, effects } = voteFor(head, cause, note('votesNext', { candidate: head.node }))
  return { patch: { ...patch, queue }, effects }
}

function onRequest(node: State, request: MutexRequest, config: MutexConfig): Result {
  const { votedFor } = node
  const candidate = request.node
  if (!votedFor) return voteFor(request, note('votes', { candidate }))
  const holder = votedFor.node
  if (!config.rules['one-vote']) return voteFor(request, note('votesAgain', { holder, candidate }, 'surprising'))
  const queue = config.deadlockHandling ? insertRequestByTimestamp(node.queue, request) : [...node.queue, request]
  const queued = note('queuesCandidate', { holder, candidate, position: queue.indexOf(request) + 1 })
  if (!config.deadlockHandling) return { patch: { queue }, effects: [queued] }

  const [head] = node.queue
  const headAwaitsInquiry = head !== undefined && isOlderMutexRequest(head, votedFor)
  const oldest = headAwaitsInquiry ? head : votedFor
  const sendFailed = (reason: 'fails' | 'displaces', loser: MutexRequest, older: MutexRequest) => [
    note(reason, { to: loser.node, request: formatMutexRequest(loser), older: formatMutexRequest(older) }),
    send(loser.node, { type: 'failed' }),
  ]
  if (!isOlderMutexRequest(request, oldest))
    return { patch: { queue }, effects: [queued, ...sendFailed('fails', request, oldest)] }
  // Sanders' correction. The displaced request has not had FAILED yet, so its node would keep its other votes forever.
  if (headAwaitsInquiry) return { patch: { queue }, effects: [queued, ...sendFailed('displaces', head, request)] }
  const values = { to: holder, request: formatMutexRequest(request), current: formatMutexRequest(votedFor) }
  return { patch: { queue }, effects: [queued, note('inquires', values), send(holder, { type: 'inquire' })] }
}

// The requester

const onGrant = ({ permissions, failedAt, votingSet }: State, voter: NodeId): Result => ({
  patch: { permissions: [...permissions, voter], failedAt: failedAt.filter((id) => id !== voter) },
  effects: [note('getsVote', { voter, count: permissions.length + 1, needed: votingSet.length })],
})

function onFailed(node: State, voter: NodeId): Result {
  const { patch, effects } = relinquish({ ...node, failedAt: [...node.failedAt, voter] }, node.inquirers)
  return { patch, effects: [note('getsFailed', { voter }), ...effects] }
}

function onInquire(node: State, voter: NodeId): Result {
  // An INQUIRE can cross the RELEASE. Links are FIFO, so it then arrives before the voter's next GRANT.
  if (!node.permissions.includes(voter) || hasAllMaekawaVotes(node))
    return { effects: [note('answersWithRelease', { voter })] }
  if (node.failedAt.length > 0) return relinquish(node, [voter])
  return { patch: { inquirers: [...node.inquirers, voter] }, effects: [note('keepsVote', { voter })] }
}

const relinquish = ({ permissions, failedAt }: State, voters: readonly NodeId[]) => ({
  patch: {
    permissions: permissions.filter((id) => !voters.includes(id)),
    failedAt: [...failedAt, ...voters],
    inquirers: [],
  },
  effects: voters.flatMap((voter) => [
    note('relinquishes', { voter, failedAt: formatNodeList(failedAt) }),
    send(voter, { type: 'relinquish' }),
  ]),
})
