import type { EngineEffect, NodeId } from '../../../core/engine/protocol.ts'
import { money } from './definitions.ts'
import type { Bank, Books, Decision, Early, On, Part, Posted } from './definitions.ts'

const { note, send } = money

type Config = On<'start'>['config']

/** What a bank has come to in the course of one event, and what it does. */
interface Turn {
  readonly bank: Bank
  readonly effects: readonly EngineEffect[]
}

const begun = (bank: Bank): Turn => ({ bank, effects: [] })
const decided = ({ bank: { disk }, effects }: Turn): Decision => ({ patch: { disk }, effects })

const does = ({ bank, effects }: Turn, change: Partial<Books>, ...more: readonly EngineEffect[]): Turn => ({
  bank: { ...bank, disk: { ...bank.disk, ...change } },
  effects: [...effects, ...more],
})

// ---------------------------------------------------------------- §2 links keep order

function post(turn: Turn, to: NodeId, message: Posted): Turn {
  const { sent } = turn.bank.disk
  const before = sent[to] ?? []
  const nth = before.length
  return does(turn, { sent: { ...sent, [to]: [...before, message] } }, send(to, { ...message, nth }))
}

/** The network may change the order of messages, double them and lose them. */
export function receive(bank: Bank, { from, message, config }: On<'payment' | 'marker'>): Decision {
  const early: Early = { from, nth: message.nth, message }
  if (!config.rules['in-order']) return decided(take(begun(bank), early, config))
  const next = bank.disk.taken[from] ?? 0
  if (early.nth < next || bank.disk.early.some((each) => isSame(each, early))) return {}
  if (early.nth > next) {
    const asks = send(from, { type: 'missing', nth: next, until: early.nth })
    return decided(does(begun(bank), { early: [...bank.disk.early, early] }, note('waits', { from }), asks))
  }
  return decided(takeInOrder(begun(bank), early, config))
}

export const sendAgain = (bank: Bank, { from, message: { nth, until } }: On<'missing'>): Decision => ({
  effects: (bank.disk.sent[from] ?? []).slice(nth, until).map((message, i) => send(from, { ...message, nth: nth + i })),
})

const isSame = (a: Early, b: Early): boolean => a.from === b.from && a.nth === b.nth

/** And then what has waited for it. */
function takeInOrder(turn: Turn, next: Early, config: Config): Turn {
  const { from, nth } = next
  const { taken, early } = turn.bank.disk
  const after = take(does(turn, { taken: { ...taken, [from]: nth + 1 } }), next, config)
  const waiting = early.find((each) => isSame(each, { ...next, nth: nth + 1 }))
  if (!waiting) return after
  return takeInOrder(does(after, { early: early.filter((each) => each !== waiting) }), waiting, config)
}

function take(turn: Turn, { from, message }: Early, config: Config): Turn {
  return message.type === 'payment'
    ? getPaid(turn, from, message.amount, config)
    : hearMarker(turn, from, message, config)
}

// ---------------------------------------------------------------- payments

/** Who names no other bank means the next one, and who names no sum 1. */
export function pay(bank: Bank, { from, message: { id, key, value } }: On<'request'>): Decision {
  const { others, disk } = bank
  const to = others.find((other) => other === key) ?? others.find((other) => other > bank.self) ?? others[0]
  const amount = typeof value === 'number' && value > 0 ? value : 1
  const refusal = send(from, { type: 'response', id, outcome: 'failed' })
  if (to === undefined) return { effects: [refusal] }
  if (amount > disk.balance) {
    return { effects: [note('refuses', { balance: disk.balance, amount }), refusal] }
  }
  const paid = does(begun(bank), { balance: disk.balance - amount }, note('pays', { to, amount }))
  const posted = post(paid, to, { type: 'payment', amount })
  return decided(does(posted, {}, send(from, { type: 'response', id, outcome: 'ok' })))
}

function getPaid(turn: Turn, from: NodeId, amount: number, { rules }: Config): Turn {
  const { parts, balance: before } = turn.bank.disk
  const balance = before + amount
  const paid = does(turn, { balance }, note('getsPaid', { from, amount, balance }))
  const isOnItsWay = ({ open }: Part): boolean => open.includes(from)
  if (!rules['count-what-arrives'] || !parts.some(isOnItsWay)) return paid
  const counted = parts.map((part) => (isOnItsWay(part) ? { ...part, arrived: part.arrived + amount } : part))
  return does(paid, { parts: counted }, note('countsArrival', { from, amount }))
}

// ---------------------------------------------------------------- §3.2 counting

export const isCount = (_bank: Bank, { message }: On<'request'>): boolean => message.op === 'count'

export function beginCount(bank: Bank, { from, message, config }: On<'request'>): Decision {
  const { self, others, disk } = bank
  const id = `${self}/${disk.tallies.length + 1}`
  const tally = { id, client: from, request: message.id, missing: [self, ...others], sum: 0 }
  const open = config.rules.markers ? others : []
  const turn = does(begun(bank), { tallies: [...disk.tallies, tally] }, note('begins', { balance: disk.balance }))
  return decided(writeDown(turn, { id, starter: self, open }, others))
}

/** The marker-receiving rule. */
function hearMarker(
  turn: Turn,
  from: NodeId,
  { count: id, starter }: Extract<Posted, { type: 'marker' }>,
  { rules }: Config,
): Turn {
  const { others, disk } = turn.bank
  const part = disk.parts.find((each) => each.id === id)
  if (part) {
    if (!part.open.includes(from)) return turn
    return keep(turn, { ...part, open: part.open.filter((other) => other !== from) })
  }
  const told = does(turn, {}, note('isCounted', { from, balance: disk.balance }))
  const open = rules.markers ? others.filter((other) => other !== from) : []
  return writeDown(told, { id, starter, open }, rules.markers ? others : [])
}

/** It is counted as it is now, and says so before it sends anything else. */
function writeDown(turn: Turn, part: Pick<Part, 'id' | 'starter' | 'open'>, tells: readonly NodeId[]): Turn {
  const marker = { type: 'marker', count: part.id, starter: part.starter } as const
  const told = tells.reduce((now, other) => post(now, other, marker), turn)
  return keep(told, { ...part, had: turn.bank.disk.balance, arrived: 0 })
}

/** Once all markers have come, nothing more can belong to the count. */
function keep(turn: Turn, part: Part): Turn {
  const { self, disk } = turn.bank
  const kept = does(turn, { parts: [...disk.parts.filter(({ id }) => id !== part.id), part] })
  if (part.open.length > 0) return kept
  const sum = part.had + part.arrived
  if (part.starter === self) return add(kept, self, part.id, sum)
  return does(kept, {}, send(part.starter, { type: 'report', count: part.id, sum }))
}

export const hearReport = (bank: Bank, { from, message: { count, sum } }: On<'report'>): Decision =>
  decided(add(begun(bank), from, count, sum))

function add(turn: Turn, from: NodeId, id: string, found: number): Turn {
  const { tallies } = turn.bank.disk
  const tally = tallies.find((each) => each.id === id)
  if (!tally?.missing.includes(from)) return turn
  const missing = tally.missing.filter((other) => other !== from)
  const sum = tally.sum + found
  const added = does(turn, {
    tallies: tallies.map((each) => (each === tally ? { ...tally, missing, sum } : each)),
  })
  if (missing.length > 0) return added
  const { client, request } = tally
  const response = { type: 'response', id: request, outcome: 'ok', value: sum } as const
  return does(added, {}, note('finds', { sum }), send(client, response))
}
