import { chunkedPush, chunkedSlice } from '../../../../core/engine/chunked-list.ts'
import { drawExponential } from '../../../../core/engine/random.ts'
import { inLine, NOTHING, services } from '../definitions.ts'
import type { Config, Decision, Event, On, Part, Request, Service } from '../definitions.ts'
import { askOthers, questionsOf } from './asking.ts'
import { welcome } from './moving.ts'
import { requestOf, sayNo, sayYes } from './requests.ts'
import type { Coming } from './requests.ts'

const { note, startTimer } = services

// ---------------------------------------------------------------- the line

/** A service does its own work on one request after the other. While it waits for others it takes the next one. */

const isOf = (event: Coming) => {
  const id = event.type === 'op' ? event.op.id : event.message.id
  const from = event.type === 'op' ? null : event.from
  return (request: Request | null): boolean => request?.id === id && (from === null || request.from === from)
}

/** Whoever repeats a request that is in hand gets the answer to it. */
export function isInHand({ atWork, line, open }: Service, event: Coming): boolean {
  const isIt = isOf(event)
  return (
    event.config.rules['know-repeats'] && (isIt(atWork) || line.some(isIt) || open.some(({ request }) => isIt(request)))
  )
}

export const isFull = (server: Service, { config }: Event): boolean => inLine(server).length >= config.queueMax

export function refuse(server: Service, event: Coming): Decision {
  const request = requestOf(server, event)
  return sayNo(request, event, note('lineFull', { count: inLine(server).length }))
}

export function lineUp(server: Service, event: Coming): Decision {
  const request = requestOf(server, event)
  const { patch, effects } = welcome(server, request, event.config)
  return { patch: { ...patch, line: [...server.line, request] }, effects }
}

export function take(server: Service, event: Coming): Decision {
  const request = requestOf(server, event)
  const { patch, effects } = welcome(server, request, event.config)
  const begun = begin({ ...server, ...patch }, request)
  return { patch: { ...patch, ...begun.patch }, effects: [...effects, ...begun.effects] }
}

const begin = (server: Service, request: Request): Required<Decision> => ({
  patch: { atWork: request },
  effects: [startTimer('work', workMs(server, request.size))],
})

/** Of its time that is left while somebody moves out. */
const SHARE_WHILE_MOVING = 0.8

function workMs({ disk, moving }: Service, size: number): number {
  const { workMs: mean, varies } = disk.part
  const own = varies ? mean * drawExponential(size, 'work') : mean
  return moving === null ? own : own / SHARE_WHILE_MOVING
}

export const isSomebodyInLine = ({ line }: Service): boolean => line.length > 0

export function takeNext(server: Service): Decision {
  const [next, ...line] = server.line
  if (!next) return {}
  const { patch, effects } = begin(server, next)
  return { patch: { ...patch, line }, effects }
}

/** Its own work is done: it asks whom it needs, or answers. */
export function finishWork(server: Service, event: On<'workTimeout'>): Decision {
  const { atWork: request, customers } = server
  if (!request) return {}
  const asks = asksFor(server, request, event.config)
  if (asks.length === 0) {
    const { patch, effects } = doIt(server, request, event)
    return { patch: { ...patch, atWork: null }, effects }
  }
  const isNew = event.config.balance === 'sticky' && !customers.includes(request.key)
  const known = isNew ? [...customers, request.key] : customers
  const address = server.addresses.find(({ key }) => key === request.key)
  const [round, whom] = address ? [1, [[address.node]]] : [0, asks]
  const open = [...server.open, { request, round, questions: questionsOf(server, request, whom, round) }]
  return askOthers(server, { open, atWork: null, customers: known }, event)
}

// ---------------------------------------------------------------- what is kept

/** Who takes a payment and has a ledger to ask does no more than that. */
function asksFor({ disk }: Service, { op }: Request, { rules }: Config): Part['asks'] {
  const { asks, ledger } = disk.part
  if (asks.length > 0) return asks
  return op === 'pay' && ledger !== null && rules['one-ledger'] ? [[ledger]] : []
}

const DEFAULT_AMOUNT = 10

/** It asks nobody: it is the one who knows. */
function doIt({ disk }: Service, request: Request, event: Event): Required<Decision> {
  const { id, op, key: account, value } = request
  if (op === 'put') {
    const { patch, effects } = sayYes(request, null, event)
    return { patch: { ...patch, disk: { ...disk, kept: { ...disk.kept, [account]: value } } }, effects }
  }
  if (op !== 'pay') return sayYes(request, disk.kept[account] ?? (op === 'look' ? NOTHING : null), event)
  const amount = typeof value === 'number' ? value : DEFAULT_AMOUNT
  const { patch, effects } = sayYes(request, amount, event)
  if (event.config.rules['know-repeats'] && chunkedSlice(disk.payments).some((each) => each.id === id)) {
    return { patch, effects: [...effects, note('paidBefore', {})] }
  }
  return {
    patch: { ...patch, disk: { ...disk, payments: chunkedPush(disk.payments, { id, account, amount }) } },
    effects: [...effects, note('paid', { amount, account })],
  }
}
