import type { EngineEffect, NodeId, Value } from '../../../core/engine/protocol.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { othersOf, paxos } from './definitions.ts'
import type { Asker, Config, Decision, Event, On, PaxosMessage, Proposal, Server } from './definitions.ts'

const { note, send, startTimer, stopTimer } = paxos

const tell = (server: Server, message: PaxosMessage): readonly EngineEffect[] =>
  othersOf(server).map((id) => send(id, message))

const textOf = (value: Value): string => String(value)

// ---------------------------------------------------------------- somebody wants a value

const askerOf = ({ from: client, message: { id } }: On<'request'>): Asker => ({ client, id })

export const wish = (_server: Server, event: On<'request'>): Decision => ({
  patch: { askers: [askerOf(event)], wish: event.message.value ?? event.message.key ?? null },
})

/** One value is enough for all who ask meanwhile. */
export const waitToo = ({ askers }: Server, event: On<'request'>): Decision => ({
  patch: { askers: [...askers.filter(({ id }) => id !== event.message.id), askerOf(event)] },
})

const answer = ({ client, id }: Asker, value: Value): EngineEffect =>
  send(client, { type: 'response', id, outcome: 'ok', value })

export const tellChosen = ({ chosen }: Server, event: On<'request'>): Decision =>
  chosen ? { effects: [answer(askerOf(event), chosen.value)] } : {}

// ---------------------------------------------------------------- Phase 1 (§2.2)

/** "Different proposers choose their numbers from disjoint sets of numbers" (§2.5): here each counts in steps of so many as there are. */
function nextNumber({ self, members, highest }: Server): number {
  const first = members.indexOf(self) + 1
  const steps = Math.floor((highest - first) / members.length) + 1
  return first + members.length * Math.max(0, steps)
}

/**
 * (a) "A proposer selects a proposal number n and sends a prepare request with number n to a majority of acceptors": to all, since some
 * may be down. It is an acceptor itself, and heeds its own number.
 */
export function prepare(server: Server, event: Event): Decision {
  const { self, disk, wish: wanted } = server
  const [min, max] = event.config.retryMs
  const n = nextNumber(server)
  return {
    patch: {
      highest: n,
      proposal: { n, value: wanted },
      promises: [{ from: self, accepted: disk.accepted }],
      acceptedBy: [],
      disk: { ...disk, promised: n },
    },
    effects: [
      startTimer('retry', min, max),
      ...tell(server, { type: 'prepare', n }),
      event.type === 'retryTimeout' ? note('triesAgain', { n }) : note('prepares', { wish: textOf(wanted), n }),
    ],
  }
}

/**
 * (b) "If an acceptor receives a prepare request with number n greater than that of any prepare request to which it has already
 * responded, then it responds to the request with a promise not to accept any more proposals numbered less than n and with the
 * highest-numbered proposal (if any) that it has accepted."
 */
export function promise(server: Server, { from, message: { n }, config }: On<'prepare'>): Decision {
  const { disk, highest } = server
  const { promised, accepted } = disk
  if (n < promised && config.rules['keep-promises']) return refuse(from, n, promised)
  const told = accepted
    ? note('promisesAndTells', { from, n, value: textOf(accepted.value) })
    : note('promises', { from, n })
  return {
    patch: { highest: Math.max(highest, n), disk: { ...disk, promised: Math.max(promised, n) } },
    effects: [send(from, { type: 'promise', n, accepted }), told],
  }
}

/** "It should probably inform the proposer, who should then abandon its proposal" (§2.4). */
const refuse = (from: NodeId, n: number, promised: number): Decision => ({
  effects: [send(from, { type: 'refuse', n, promised }), note('refuses', { from, n, promised })],
})

const isPresent = ({ proposal }: Server, { message }: On<'promise' | 'accepted' | 'refuse'>): boolean =>
  proposal?.n === message.n

export function countPromise(server: Server, event: On<'promise'>): Decision {
  const { from, message } = event
  if (!isPresent(server, event) || server.promises.some((each) => each.from === from)) return {}
  return { patch: { promises: [...server.promises, { from, accepted: message.accepted }] } }
}

const needed = ({ members }: Server, { rules }: Config): number =>
  rules['ask-a-majority'] ? majorityOf(members.length) : 1

export const isHeeded = (server: Server, { config }: Event): boolean => server.promises.length >= needed(server, config)

// ---------------------------------------------------------------- Phase 2 (§2.2)

/**
 * (a) "…then it sends an accept request to each of those acceptors for a proposal numbered n with a value v, where v is the value of the
 * highest-numbered proposal among the responses, or is any value if the responses reported no proposals."
 */
export function propose(server: Server, { config }: Event): Decision {
  const { proposal, promises, wish: wanted, disk, self } = server
  if (!proposal) return {}
  const { n } = proposal
  const accepted = highestOf(promises.flatMap((each) => each.accepted ?? []))
  const isFree = accepted === undefined || !config.rules['adopt-accepted']
  const own: Proposal = { n, value: isFree ? wanted : accepted.value }
  // Another proposer may have had its promise meanwhile.
  const isOwnToo = disk.promised <= n || !config.rules['keep-promises']
  return {
    patch: {
      proposal: own,
      acceptedBy: isOwnToo ? [self] : [],
      ...(isOwnToo && { disk: { ...disk, accepted: own } }),
    },
    effects: [...tell(server, { type: 'accept', proposal: own }), tellWhy(own, accepted, wanted, isFree)],
  }
}

const highestOf = (proposals: readonly Proposal[]): Proposal | undefined => proposals.toSorted((a, b) => b.n - a.n)[0]

function tellWhy(own: Proposal, accepted: Proposal | undefined, wanted: Value, isFree: boolean): EngineEffect {
  const [value, n] = [textOf(own.value), own.n]
  if (!accepted) return note('proposes', { value, n })
  if (!isFree) return note('adopts', { value, n, wish: textOf(wanted) })
  return note('ignoresAccepted', { value: textOf(accepted.value), wish: textOf(wanted) }, 'surprising')
}

/**
 * (b) "If an acceptor receives an accept request for a proposal numbered n, it accepts the proposal unless it has already responded to a
 * prepare request having a number greater than n."
 */
export function accept(server: Server, { from, message: { proposal }, config }: On<'accept'>): Decision {
  const { disk, highest } = server
  const { n, value } = proposal
  const { promised } = disk
  const isBelow = n < promised
  if (isBelow && config.rules['keep-promises']) return refuse(from, n, promised)
  return {
    patch: {
      highest: Math.max(highest, n),
      disk: { promised: Math.max(promised, n), accepted: proposal },
    },
    effects: [
      send(from, { type: 'accepted', n }),
      isBelow
        ? note('breaksPromise', { promised, value: textOf(value), n }, 'surprising')
        : note('accepts', { from, value: textOf(value), n }),
    ],
  }
}

export function countAccepted(server: Server, event: On<'accepted'>): Decision {
  const { from } = event
  if (!isPresent(server, event) || server.acceptedBy.includes(from)) return {}
  return { patch: { acceptedBy: [...server.acceptedBy, from] } }
}

export const isAccepted = (server: Server, { config }: Event): boolean =>
  server.acceptedBy.length >= needed(server, config)

/** Its next number must be higher than the one that was promised to somebody else. */
export const heedRefusal = ({ highest }: Server, { message }: On<'refuse'>): Decision => ({
  patch: { highest: Math.max(highest, message.promised) },
})

// ---------------------------------------------------------------- learning a chosen value (§2.3)

export function choose(server: Server): Decision {
  const { proposal, acceptedBy, members } = server
  if (!proposal) return {}
  const { n, value } = proposal
  const values = { count: acceptedBy.length, members: members.length, n, value: textOf(value) }
  const { patch, effects } = know(server, value)
  return {
    patch,
    effects: [...effects, ...tell(server, { type: 'chosen', value }), note('chosen', values)],
  }
}

export function learn(server: Server, { from, message: { value } }: On<'chosen'>): Decision {
  if (server.chosen) return {}
  const { patch, effects } = know(server, value)
  return { patch, effects: [...effects, note('learns', { from, value: textOf(value) }, 'routine')] }
}

const know = ({ askers }: Server, value: Value): Required<Decision> => ({
  patch: { chosen: { value }, askers: [], proposal: null },
  effects: [stopTimer('retry'), ...askers.map((asker) => answer(asker, value))],
})
