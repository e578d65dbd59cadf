import { microsToMs } from '../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, NodeId, Value } from '../../../core/engine/protocol.ts'
import type { RequestMessage, ResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { banksOf, coordinatorOf, nextNumbers, twoPhaseCommit } from './definitions.ts'
import type { Commit, Config, Decision, Disk, Event, On, Part, Reader, Server, Voting } from './definitions.ts'

const { note, send, startTimer, stopTimer } = twoPhaseCommit

const respond = ({ client, id }: Reader, outcome: ResponseMessage['outcome'], value?: Value): EngineEffect =>
  send(client, { type: 'response', id, outcome, ...(value !== undefined && { value }) })

export const isCoordinator = (server: Server): boolean => coordinatorOf(server) === server.self

// ---------------------------------------------------------------- transfers

/** The coordinator takes one after the other. */

const QUEUE_MAX = 64

/** Once each, however often it is asked; what is no transfer fails at once. */
export function take(server: Server, { from, message }: On<'request'>): Decision {
  const { id } = message
  const asker = { id, client: from }
  const { voting, queue, disk } = server
  if (message.op === 'read') return { effects: [sendOn(server, message, from)] }
  if (Object.values(disk.commits).some((known) => known.id === id)) return { effects: [respond(asker, 'ok')] }
  if (voting?.id === id || queue.some((each) => each.id === id)) return {}
  const parts = partsOf(message, banksOf(server))
  if (parts.length === 0 || queue.length >= QUEUE_MAX) return { effects: [respond(asker, 'failed')] }
  return { patch: { queue: [...queue, { ...asker, parts }] } }
}

/** Accounts are read where they are. */
function sendOn(server: Server, { id, key }: RequestMessage, client: NodeId): EngineEffect {
  const banks = banksOf(server)
  const leader = banks.find((bank) => bank === key) ?? banks[0]
  return leader === undefined ? respond({ id, client }, 'failed') : send(client, { type: 'redirect', id, leader })
}

/** `n2>n3` in the key, or the first bank pays the second; 1, if no amount is named. */
function partsOf({ op, key = '', value = 1 }: RequestMessage, banks: readonly NodeId[]): readonly Part[] {
  if (op !== 'transfer' || typeof value !== 'number' || value <= 0) return []
  const named = key.split('>').filter((bank) => banks.includes(bank))
  const [payer, payee] = named.length === 2 ? named : banks
  if (payer === undefined || payee === undefined || payer === payee) return []
  return [
    { bank: payer, change: -value },
    { bank: payee, change: value },
  ]
}

export const hasNext = ({ queue }: Server): boolean => queue.length > 0

// ---------------------------------------------------------------- phase one: the vote

export function begin({ disk, queue: [next, ...queue] }: Server, { config }: Event): Decision {
  if (!next) return {}
  const txn = disk.begun + 1
  const [payer, payee] = next.parts
  const banks = next.parts.map(({ bank }) => bank)
  return {
    patch: { disk: { ...disk, begun: txn }, queue, voting: { ...next, txn, yes: [] } },
    effects: [
      ...next.parts.map(({ bank, change }) => send(bank, { type: 'prepare', txn, change, banks })),
      startTimer('votes', config.voteTimeoutMs),
      note('asks', { txn, amount: payee?.change ?? 0, payer: payer?.bank ?? '', payee: payee?.bank ?? '' }),
    ],
  }
}

/** A bank can do its part if its account is not locked, it is not over already, and covered. */
export const canPromise = ({ disk }: Server, { message }: On<'prepare'>): boolean =>
  disk.promised === null && disk.outcomes[message.txn] === undefined && disk.balance + message.change >= 0

/** From here on it cannot go back: that is what the yes says. Its account is locked until it is told how it ended. */
export function promise({ self, disk }: Server, { from, message, mono, config }: On<'prepare'>): Decision {
  const { txn, change, banks } = message
  const others = banks.filter((bank) => bank !== self)
  return {
    patch: { disk: { ...disk, promised: { txn, change, others, since: mono } } },
    effects: [
      send(from, { type: 'vote', txn, yes: true }),
      startTimer('doubt', config.inDoubtMs),
      note(config.rules['yes-is-binding'] ? 'promises' : 'promisesLightly', { txn, coordinator: from }),
    ],
  }
}

/** A no needs nobody’s leave: the transaction is aborted here, and so everywhere. */
export function refuse({ disk }: Server, { from, message }: On<'prepare'>): Decision {
  const { txn, change } = message
  // Asked again after all is over, or about what it has promised already.
  if (disk.outcomes[txn]?.committed) return {}
  if (disk.promised?.txn === txn) return { effects: [send(from, { type: 'vote', txn, yes: true })] }
  const no = send(from, { type: 'vote', txn, yes: false })
  if (disk.outcomes[txn]) return { effects: [no] }
  return { patch: { disk: over(disk, txn, change, false) }, effects: [no, reasonOf(disk, txn)] }
}

const reasonOf = ({ promised, balance }: Disk, txn: number): EngineEffect =>
  promised ? note('refusesLocked', { txn, promised: promised.txn }) : note('refusesUncovered', { txn, balance })

const over = (disk: Disk, txn: number, change: number, committed: boolean): Disk => ({
  ...disk,
  outcomes: { ...disk.outcomes, [txn]: { change, committed } },
})

// ---------------------------------------------------------------- phase two: the verdict

export const isOfThis = ({ voting }: Server, { message }: On<'vote'>): boolean => voting?.txn === message.txn

export const isRefusal = (server: Server, event: On<'vote'>): boolean => isOfThis(server, event) && !event.message.yes

export const isLastYes = (server: Server, event: On<'vote'>): boolean =>
  server.voting !== null &&
  isOfThis(server, event) &&
  event.message.yes &&
  counted(server.voting, event.from).length === server.voting.parts.length

/** Each bank's vote counts once. */
const counted = ({ yes }: Voting, bank: NodeId): readonly NodeId[] => (yes.includes(bank) ? yes : [...yes, bank])

export function countYes({ voting }: Server, { from }: On<'vote'>): Decision {
  return { patch: { voting: voting && { ...voting, yes: counted(voting, from) } } }
}

/** From the moment when this is on disk it is so, whoever knows of it. */
export function commit({ voting, disk }: Server, { config }: On<'vote'>): Decision {
  if (!voting) return {}
  const { txn, id, client, parts } = voting
  const record: Commit = { id, client, parts, unconfirmed: parts.map(({ bank }) => bank) }
  return {
    patch: { disk: { ...disk, commits: { ...disk.commits, [txn]: record } }, voting: null },
    effects: [
      stopTimer('votes'),
      note('commits', { txn, votes: parts.length }),
      ...tell(record, txn),
      startTimer('resend', config.resendMs),
      respond(voting, 'ok'),
    ],
  }
}

const tell = ({ unconfirmed }: Commit, txn: number): readonly EngineEffect[] =>
  unconfirmed.map((bank) => send(bank, { type: 'verdict', txn, commit: true }))

/** Nothing is written down: whoever asks about a transaction without a record is told that it was aborted. */
function abort({ voting }: Server, reason: EngineEffect): Decision {
  if (!voting) return {}
  const { txn, parts } = voting
  return {
    patch: { voting: null },
    effects: [
      stopTimer('votes'),
      reason,
      ...parts.map(({ bank }) => send(bank, { type: 'verdict', txn, commit: false })),
      respond(voting, 'failed'),
    ],
  }
}

export const abortRefused = (server: Server, { from, message }: On<'vote'>): Decision =>
  abort(server, note('abortsRefused', { txn: message.txn, bank: from }))

export function abortUnanswered(server: Server): Decision {
  const { voting } = server
  const missing = voting?.parts.filter(({ bank }) => !voting.yes.includes(bank)).map(({ bank }) => bank) ?? []
  return abort(server, note('abortsUnanswered', { txn: voting?.txn ?? 0, banks: missing.join(' and ') }))
}

export const isAwaited = ({ disk }: Server, { message }: On<'verdict'>): boolean => disk.promised?.txn === message.txn

export function obey(server: Server, { from, message, mono }: On<'verdict'>): Decision {
  const { txn, commit: isCommit } = message
  const { patch, effects } = settle(server, isCommit)
  return {
    patch,
    effects: [
      ...effects,
      ...(isCommit ? [send(coordinatorOf(server), { type: 'done', txn })] : []),
      note(isCommit ? 'obeysCommit' : 'obeysAbort', { txn, from, waitedMs: waitedMs(server, mono) }),
    ],
  }
}

/** What was promised is done, or is not to be; the lock is gone, and whoever waited to read is answered. */
function settle({ disk, readers }: Server, isCommit: boolean): Required<Decision> {
  if (!disk.promised) return { patch: {}, effects: [] }
  const { txn, change } = disk.promised
  const balance = isCommit ? disk.balance + change : disk.balance
  return {
    patch: { disk: { ...over(disk, txn, change, isCommit), balance, promised: null }, readers: [] },
    effects: [stopTimer('doubt'), ...readers.map((reader) => respond(reader, 'ok', balance))],
  }
}

/** A verdict on what it has not promised, or no more. */
export function hearTooLate(server: Server, { from, message }: On<'verdict'>): Decision {
  const { txn, commit: isCommit } = message
  if (!isCommit) return {}
  const { disk } = server
  const outcome = disk.outcomes[txn]
  const done = send(coordinatorOf(server), { type: 'done', txn })
  if (outcome?.committed) return { effects: [done] }
  if (outcome) return { effects: [done, note('tooLate', { txn, from }, 'surprising')] }
  return {
    patch: { disk: over(disk, txn, 0, false) },
    effects: [done, note('forgotten', { txn, from }, 'surprising')],
  }
}

/** On disk with the next record: a bank that is told once too often confirms once more. */
export function confirm({ disk }: Server, { from, message }: On<'done'>): Decision {
  const known = disk.commits[message.txn]
  if (!known?.unconfirmed.includes(from)) return {}
  const record = { ...known, unconfirmed: known.unconfirmed.filter((bank) => bank !== from) }
  return { patch: { disk: { ...disk, commits: { ...disk.commits, [message.txn]: record } } } }
}

export const tellAgain = ({ disk }: Server, { config }: On<'resendTimeout'>): Decision => ({
  effects: toldAgain(disk, config),
})

function toldAgain({ commits }: Disk, { resendMs }: Config): readonly EngineEffect[] {
  const effects = Object.entries(commits).flatMap(([txn, record]) => tell(record, Number(txn)))
  return effects.length === 0 ? [] : [...effects, startTimer('resend', resendMs)]
}

// ---------------------------------------------------------------- in doubt

/** A bank that has voted yes and hears nothing. */

const waitedMs = ({ disk }: Server, mono: Micros): number =>
  Math.round(microsToMs(mono - (disk.promised?.since ?? mono)))

export function wonder(server: Server, { mono, config }: On<'doubtTimeout'>): Decision {
  const txn = server.disk.promised?.txn ?? 0
  const coordinator = coordinatorOf(server)
  return {
    effects: [...inquire(server, config), note('wonders', { txn, waitedMs: waitedMs(server, mono), coordinator })],
  }
}

function inquire(server: Server, config: Config): readonly EngineEffect[] {
  const { promised } = server.disk
  if (!promised) return []
  const { txn, others } = promised
  const asked = [coordinatorOf(server), ...(config.askOthers ? others : [])]
  return [...asked.map((to) => send(to, { type: 'inquiry', txn })), startTimer('doubt', config.inDoubtMs)]
}

export const mayGiveUp = (_server: Server, { config }: Event): boolean => !config.rules['yes-is-binding']

/** It decides for itself. */
export function giveUp(server: Server, { mono }: On<'doubtTimeout'>): Decision {
  const { patch, effects } = settle(server, false)
  const txn = server.disk.promised?.txn ?? 0
  const coordinator = coordinatorOf(server)
  return {
    patch,
    effects: [...effects, note('givesUp', { txn, waitedMs: waitedMs(server, mono), coordinator }, 'surprising')],
  }
}

/** Presumed abort: what the coordinator has no record of is aborted. Of what is still voted on nothing can be said. */
export function answer({ voting, disk }: Server, { from, message }: On<'inquiry'>): Decision {
  const { txn } = message
  if (voting?.txn === txn) return {}
  const isCommitted = disk.commits[txn] !== undefined
  return {
    effects: [
      send(from, { type: 'verdict', txn, commit: isCommitted }),
      ...(isCommitted ? [] : [note('presumesAbort', { txn, bank: from })]),
    ],
  }
}

/** Another bank asks. One that has not voted yes can still say no for good (Bernstein et al. §7.4, cooperative termination). */
export function help({ disk }: Server, { from, message }: On<'inquiry'>): Decision {
  const { txn } = message
  if (disk.promised?.txn === txn) return {}
  const outcome = disk.outcomes[txn]
  const verdict = send(from, { type: 'verdict', txn, commit: outcome?.committed ?? false })
  return outcome ? { effects: [verdict] } : { patch: { disk: over(disk, txn, 0, false) }, effects: [verdict] }
}

// ---------------------------------------------------------------- back from a crash

/** The coordinator begins, or comes back with what its disk says. */
export function open({ disk }: Server, { mono, config }: On<'start'>): Decision {
  if (mono === 0) return {}
  const commits = Object.keys(disk.commits).length
  return {
    patch: { disk: { ...disk, begun: nextNumbers(disk.begun) } },
    effects: [note('comesBack', { commits }), ...toldAgain(disk, config)],
  }
}

/** A bank that comes back still owes what it has promised. */
export const isInDoubt = ({ disk }: Server): boolean => disk.promised !== null

export function comeBackInDoubt(server: Server, { config }: On<'start'>): Decision {
  const txn = server.disk.promised?.txn ?? 0
  return { effects: [note('stillOwes', { txn }), ...inquire(server, config)] }
}

// ---------------------------------------------------------------- reading an account

const READERS_MAX = 64

export function serve({ self, disk, members }: Server, { from, message }: On<'request'>): Decision {
  const { id, op, key } = message
  const elsewhere = elsewhereFor(op, key, self, members)
  if (elsewhere !== undefined) return { effects: [send(from, { type: 'redirect', id, leader: elsewhere })] }
  return { effects: [respond({ id, client: from }, 'ok', disk.balance)] }
}

/** Nobody can say what a locked account holds. */
export function keepWaiting(server: Server, event: On<'request'>): Decision {
  const { from: client, message } = event
  const { id, op, key } = message
  const { readers, self, members } = server
  if (elsewhereFor(op, key, self, members) !== undefined) return serve(server, event)
  if (readers.some((each) => each.id === id)) return {}
  if (readers.length >= READERS_MAX) return { effects: [respond({ id, client }, 'failed')] }
  return { patch: { readers: [...readers, { id, client }] } }
}

/** Transfers go to the coordinator, and reads to the bank that they name. */
function elsewhereFor(
  op: string,
  key: string | undefined,
  self: NodeId,
  [coordinator, ...banks]: readonly NodeId[],
): NodeId | undefined {
  if (op !== 'read') return coordinator
  return key !== self && key !== undefined && banks.includes(key) ? key : undefined
}
