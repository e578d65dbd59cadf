import type { EngineEffect, NodeId, Value } from '../../../core/engine/protocol.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { findHighestReportedProposal, getFirstProposalNumber, paxosSpec } from './definitions.ts'
import type {
  PaxosWaitingClient,
  PaxosConfig,
  PaxosHandlerResult as Result,
  PaxosInputEvent,
  PaxosEventOf as EventOf,
  PaxosProposal,
  PaxosServer,
} from './definitions.ts'

const { note, send, sendToOthers, startTimer, stopTimer } = paxosSpec

// Client requests

const toWaitingClient = ({ from: client, message: { id } }: EventOf<'request'>): PaxosWaitingClient => ({
  client,
  id,
})

export const handleProposeRequest = (_server: PaxosServer, event: EventOf<'request'>): Result => ({
  patch: { waitingClients: [toWaitingClient(event)], preferredValue: event.message.value ?? event.message.key ?? null },
})

/** Adds a client to the proposal in progress. All waiting clients get the same chosen value. */
export const addClientToProposal = ({ waitingClients }: PaxosServer, event: EventOf<'request'>): Result => ({
  patch: { waitingClients: [...waitingClients.filter(({ id }) => id !== event.message.id), toWaitingClient(event)] },
})

const respond = ({ client, id }: PaxosWaitingClient, value: Value): EngineEffect =>
  send(client, { type: 'response', id, outcome: 'ok', value })

export const respondWithChosenValue = ({ chosen }: PaxosServer, event: EventOf<'request'>): Result =>
  chosen ? { effects: [respond(toWaitingClient(event), chosen.value)] } : {}

// Phase 1 (§2.2)

/**
 * Returns this server's next number above `highestSeen`. Server i of N uses i, i + N, i + 2N, …, so that "different
 * proposers choose their numbers from disjoint sets of numbers" (§2.5).
 */
function nextProposalNumber(server: PaxosServer): number {
  const { members, highestSeen } = server
  const first = getFirstProposalNumber(server)
  const steps = Math.floor((highestSeen - first) / members.length) + 1
  const n = first + members.length * Math.max(0, steps)
  // With a first number such as 3.1, rounding can make `steps` too small.
  return n > highestSeen ? n : first + members.length * (steps + 1)
}

/**
 * Phase 1a: "A proposer selects a proposal number n and sends a prepare request with number n to a majority of
 * acceptors." Sends it to all of them, since some may be down. The proposer also makes the promise itself.
 */
export function sendPaxosPrepare(server: PaxosServer, event: PaxosInputEvent): Result {
  const { self, disk, preferredValue } = server
  const [min, max] = event.config.retryMs
  const n = nextProposalNumber(server)
  return {
    patch: {
      highestSeen: n,
      proposal: { n, value: preferredValue },
      promises: [{ from: self, accepted: disk.accepted }],
      acceptedBy: [],
      disk: { ...disk, promised: n },
    },
    effects: [
      startTimer('retry', min, max),
      ...sendToOthers(server, { type: 'prepare', n }),
      event.type === 'retryTimeout' ? note('triesAgain', { n }) : note('prepares', { wish: String(preferredValue), n }),
    ],
  }
}

/**
 * Phase 1b: "If an acceptor receives a prepare request with number n greater than that of any prepare request to which
 * it has already responded, then it responds to the request with a promise not to accept any more proposals numbered
 * less than n and with the highest-numbered proposal (if any) that it has accepted."
 */
export function handlePrepare(server: PaxosServer, { from, message: { n }, config }: EventOf<'prepare'>): Result {
  const { disk, highestSeen } = server
  const { promised, accepted } = disk
  if (n < promised && config.rules['keep-promises']) return sendNack(from, n, promised)
  const promiseNote = accepted
    ? note('promisesAndTells', { from, n, value: String(accepted.value) })
    : note('promises', { from, n })
  return {
    patch: { highestSeen: Math.max(highestSeen, n), disk: { ...disk, promised: Math.max(promised, n) } },
    effects: [send(from, { type: 'promise', n, accepted }), promiseNote],
  }
}

/** Rejects a proposal: an acceptor "should probably inform the proposer, who should then abandon its proposal" (§2.4). */
const sendNack = (from: NodeId, n: number, promised: number): Result => ({
  effects: [send(from, { type: 'refuse', n, promised }), note('refuses', { from, n, promised })],
})

const isForCurrentProposal = (
  { proposal }: PaxosServer,
  { message }: EventOf<'promise' | 'accepted' | 'refuse'>,
): boolean => proposal?.n === message.n

export function handlePromise(server: PaxosServer, event: EventOf<'promise'>): Result {
  const { from, message } = event
  if (!isForCurrentProposal(server, event) || server.promises.some((response) => response.from === from)) return {}
  return { patch: { promises: [...server.promises, { from, accepted: message.accepted }] } }
}

const quorumSize = ({ members }: PaxosServer, { rules }: PaxosConfig): number =>
  rules['ask-a-majority'] ? majorityOf(members.length) : 1

export const hasPromiseQuorum = (server: PaxosServer, { config }: PaxosInputEvent): boolean =>
  server.promises.length >= quorumSize(server, config)

// Phase 2 (§2.2)

/**
 * Phase 2a: the proposer "sends an accept request to each of those acceptors for a proposal numbered n with a value v,
 * where v is the value of the highest-numbered proposal among the responses, or is any value if the responses reported
 * no proposals."
 */
export function sendAccept(server: PaxosServer, { config }: PaxosInputEvent): Result {
  const { proposal, preferredValue, disk, self } = server
  if (!proposal) return {}
  const { n } = proposal
  const accepted = findHighestReportedProposal(server)
  const usesOwnValue = accepted === undefined || !config.rules['adopt-accepted']
  const own: PaxosProposal = { n, value: usesOwnValue ? preferredValue : accepted.value }
  // This server's own acceptor may have promised a higher number to another proposer in the meantime.
  const acceptsLocally = disk.promised <= n || !config.rules['keep-promises']
  return {
    patch: {
      proposal: own,
      acceptedBy: acceptsLocally ? [self] : [],
      ...(acceptsLocally && { disk: { ...disk, accepted: own } }),
    },
    effects: [
      ...sendToOthers(server, { type: 'accept', proposal: own }),
      noteProposedValue(own, accepted, preferredValue, usesOwnValue),
    ],
  }
}

function noteProposedValue(
  own: PaxosProposal,
  accepted: PaxosProposal | undefined,
  preferredValue: Value,
  usesOwnValue: boolean,
): EngineEffect {
  const [value, n] = [String(own.value), own.n]
  if (!accepted) return note('proposes', { value, n })
  if (!usesOwnValue) return note('adopts', { value, n, wish: String(preferredValue) })
  return note('ignoresAccepted', { value: String(accepted.value), wish: String(preferredValue) }, 'surprising')
}

/**
 * Phase 2b: "If an acceptor receives an accept request for a proposal numbered n, it accepts the proposal unless it has
 * already responded to a prepare request having a number greater than n."
 */
export function handleAcceptRequest(
  server: PaxosServer,
  { from, message: { proposal }, config }: EventOf<'accept'>,
): Result {
  const { disk, highestSeen } = server
  const { n, value } = proposal
  const { promised } = disk
  const isBelow = n < promised
  if (isBelow && config.rules['keep-promises']) return sendNack(from, n, promised)
  return {
    patch: {
      highestSeen: Math.max(highestSeen, n),
      disk: { ...disk, promised: Math.max(promised, n), accepted: proposal },
    },
    effects: [
      send(from, { type: 'accepted', n }),
      isBelow
        ? note('breaksPromise', { promised, value: String(value), n }, 'surprising')
        : note('accepts', { from, value: String(value), n }),
    ],
  }
}

export function recordAcceptedReply(server: PaxosServer, event: EventOf<'accepted'>): Result {
  const { from } = event
  if (!isForCurrentProposal(server, event) || server.acceptedBy.includes(from)) return {}
  return { patch: { acceptedBy: [...server.acceptedBy, from] } }
}

export const hasAcceptQuorum = (server: PaxosServer, { config }: PaxosInputEvent): boolean =>
  server.acceptedBy.length >= quorumSize(server, config)

/** Records the acceptor's promised number, so that the next proposal exceeds it. */
export const handleProposalNack = ({ highestSeen }: PaxosServer, { message }: EventOf<'refuse'>): Result => ({
  patch: { highestSeen: Math.max(highestSeen, message.promised) },
})

// Learning a chosen value (§2.3)

export function announceChosenValue(server: PaxosServer): Result {
  const { proposal, acceptedBy, members } = server
  if (!proposal) return {}
  const { n, value } = proposal
  const values = { count: acceptedBy.length, members: members.length, n, value: String(value) }
  const { patch, effects } = learnValue(server, value)
  return { patch, effects: [...effects, ...sendToOthers(server, { type: 'chosen', value }), note('chosen', values)] }
}

export function learnChosenValue(server: PaxosServer, { from, message: { value } }: EventOf<'chosen'>): Result {
  if (server.chosen) return {}
  const { patch, effects } = learnValue(server, value)
  return { patch, effects: [...effects, note('learns', { from, value: String(value) }, 'routine')] }
}

const learnValue = ({ waitingClients }: PaxosServer, value: Value): Required<Result> => ({
  patch: { chosen: { value }, waitingClients: [], proposal: null },
  effects: [stopTimer('retry'), ...waitingClients.map((client) => respond(client, value))],
})
