import { chunkedListPush, chunkedListSlice } from '../../../../core/engine/chunked-list.ts'
import { sampleExponential } from '../../../../core/engine/random.ts'
import { getQueuedServiceRequests, KEY_NOT_FOUND_VALUE, serviceCallsSpec } from '../definitions.ts'
import type {
  ServiceCallsProtocolConfig,
  ServiceHandlerResult,
  ServiceInputEvent,
  ServiceEventOf,
  ServiceNodeConfig,
  ServiceRequest,
  ServiceNodeState,
} from '../definitions.ts'
import { dispatchDownstreamCalls, createDownstreamCalls } from './downstream-calls.ts'
import { addCustomerAndRebalance } from './customer-migration.ts'
import {
  toServiceRequest,
  rejectServiceRequest,
  respondOkToServiceCall,
  type ServiceRequestEvent,
} from './respond-reject-or-drop.ts'

const { note, startTimer } = serviceCallsSpec

/** Returns true if a request is a retry of one in progress, whose response will then serve both. */
export function isRetryOfPendingRequest(
  { current, queue, open }: ServiceNodeState,
  event: ServiceRequestEvent,
): boolean {
  const { id } = event.type === 'op' ? event.op : event.message
  const matches = (request: ServiceRequest | null) =>
    request?.id === id && (event.type === 'op' || request.from === event.from)
  return (
    event.config.rules['know-repeats'] &&
    (matches(current) || queue.some(matches) || open.some(({ request }) => matches(request)))
  )
}

export const isQueueFull = (server: ServiceNodeState, { config }: ServiceInputEvent): boolean =>
  getQueuedServiceRequests(server).length >= config.queueMax

export function rejectQueueFull(server: ServiceNodeState, event: ServiceRequestEvent): ServiceHandlerResult {
  const request = toServiceRequest(server, event)
  return rejectServiceRequest(request, event, note('lineFull', { count: getQueuedServiceRequests(server).length }))
}

export function enqueueServiceRequest(server: ServiceNodeState, event: ServiceRequestEvent): ServiceHandlerResult {
  const request = toServiceRequest(server, event)
  const { patch, effects } = addCustomerAndRebalance(server, request, event.config)
  return { patch: { ...patch, queue: [...server.queue, request] }, effects }
}

export function acceptServiceRequest(server: ServiceNodeState, event: ServiceRequestEvent): ServiceHandlerResult {
  const request = toServiceRequest(server, event)
  const { patch, effects } = addCustomerAndRebalance(server, request, event.config)
  const started = startWork({ ...server, ...patch }, request)
  return { patch: { ...patch, ...started.patch }, effects: [...effects, ...started.effects] }
}

const startWork = (server: ServiceNodeState, request: ServiceRequest): Required<ServiceHandlerResult> => ({
  patch: { current: request },
  effects: [startTimer('work', getWorkMs(server, request.size))],
})

const SPEED_WHILE_MIGRATING = 0.8

function getWorkMs({ disk, moving }: ServiceNodeState, size: number): number {
  const { workMs: mean, varies } = disk.spec
  const baseMs = varies ? mean * sampleExponential(size, 'work') : mean
  return moving === null ? baseMs : baseMs / SPEED_WHILE_MIGRATING
}

export const hasQueuedRequests = ({ queue }: ServiceNodeState): boolean => queue.length > 0

export function startNextServiceRequest(server: ServiceNodeState): ServiceHandlerResult {
  const [next, ...queue] = server.queue
  if (!next) return {}
  const { patch, effects } = startWork(server, next)
  return { patch: { ...patch, queue }, effects }
}

/** Ends the local work on the current request, then calls its dependencies or responds. */
export function finishLocalServiceWork(
  server: ServiceNodeState,
  event: ServiceEventOf<'workTimeout'>,
): ServiceHandlerResult {
  const { current: request, customers } = server
  if (!request) return {}
  const asks = getDependencies(server, request, event.config)
  if (asks.length === 0) {
    const { patch, effects } = executeLocally(server, request, event)
    return { patch: { ...patch, current: null }, effects }
  }
  const isNew = event.config.balance === 'sticky' && !customers.includes(request.key)
  const nextCustomers = isNew ? [...customers, request.key] : customers
  const address = server.addresses.find(({ key }) => key === request.key)
  const [round, targets] = address ? [1, [[address.node]]] : [0, asks]
  const open = [...server.open, { request, round, calls: createDownstreamCalls(server, request, targets, round) }]
  return dispatchDownstreamCalls(server, { open, current: null, customers: nextCustomers }, event)
}

/** Returns the services to call for a request. A payment server calls the shared ledger for payments. */
function getDependencies(
  { disk }: ServiceNodeState,
  { op }: ServiceRequest,
  { rules }: ServiceCallsProtocolConfig,
): ServiceNodeConfig['asks'] {
  const { asks, ledger } = disk.spec
  if (asks.length > 0) return asks
  return op === 'pay' && ledger !== null && rules['one-ledger'] ? [[ledger]] : []
}

const DEFAULT_AMOUNT = 10

function executeLocally(
  { disk }: ServiceNodeState,
  request: ServiceRequest,
  event: ServiceInputEvent,
): Required<ServiceHandlerResult> {
  const { id, op, key, value } = request
  if (op === 'put') {
    const { patch, effects } = respondOkToServiceCall(request, null, event)
    return { patch: { ...patch, disk: { ...disk, store: { ...disk.store, [key]: value } } }, effects }
  }
  if (op !== 'pay')
    return respondOkToServiceCall(request, disk.store[key] ?? (op === 'look' ? KEY_NOT_FOUND_VALUE : null), event)
  const amount = typeof value === 'number' ? value : DEFAULT_AMOUNT
  const { patch, effects } = respondOkToServiceCall(request, amount, event)
  if (event.config.rules['know-repeats'] && chunkedListSlice(disk.payments).some((payment) => payment.id === id)) {
    return { patch, effects: [...effects, note('paidBefore', {})] }
  }
  return {
    patch: { ...patch, disk: { ...disk, payments: chunkedListPush(disk.payments, { id, account: key, amount }) } },
    effects: [...effects, note('paid', { amount, account: key })],
  }
}
