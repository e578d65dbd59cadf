import { getUnmigratedCustomers, serviceCallsSpec } from '../definitions.ts'
import type {
  ServiceCallsProtocolConfig,
  ServiceHandlerResult,
  ServiceEventOf,
  ServiceRequest,
  ServiceNodeState,
} from '../definitions.ts'
import { dispatchDownstreamCalls, createDownstreamCalls } from './downstream-calls.ts'
import { toServiceRequest, type ServiceRequestEvent } from './respond-reject-or-drop.ts'

const { note, send, startTimer, stopTimer } = serviceCallsSpec

/** Records a new customer. A server with too many customers starts to migrate half of them to a second one. */
export function addCustomerAndRebalance(
  server: ServiceNodeState,
  { key }: ServiceRequest,
  config: ServiceCallsProtocolConfig,
): Required<ServiceHandlerResult> {
  if (server.disk.spec.splitsTo === null || server.customers.includes(key)) return { patch: {}, effects: [] }
  const customers = [...server.customers, key]
  const { patch, effects } = startNextMigration({ ...server, customers }, config)
  return { patch: { ...patch, customers }, effects }
}

/** Starts to migrate one customer if this server has too many. Repeats until both servers have about half. */
function startNextMigration(
  server: ServiceNodeState,
  { splitAt, moveMs }: ServiceCallsProtocolConfig,
): Required<ServiceHandlerResult> {
  const { moving, disk } = server
  const own = getUnmigratedCustomers(server)
  const isFirst = disk.moved.length === 0
  const isDue = isFirst ? own.length >= splitAt : own.length > disk.moved.length + 1
  const [next] = own
  if (moving !== null || !isDue || next === undefined) return { patch: {}, effects: [] }
  const splitNote = note('splits', { count: own.length, other: disk.spec.splitsTo ?? '' })
  return { patch: { moving: next }, effects: [startTimer('move', moveMs), ...(isFirst ? [splitNote] : [])] }
}

/** Sends the customer's data, and resends it until the other server confirms. */
export function sendMigratingCustomer(
  { moving, disk }: ServiceNodeState,
  { config }: ServiceEventOf<'moveTimeout'>,
): ServiceHandlerResult {
  if (moving === null) return {}
  const moved = send(disk.spec.splitsTo ?? '', { type: 'move', customer: moving })
  return { effects: [moved, startTimer('move', config.moveMs)] }
}

export function receiveMigratingCustomer(
  { customers }: ServiceNodeState,
  { from, message }: ServiceEventOf<'move'>,
): ServiceHandlerResult {
  const { customer } = message
  return {
    ...(!customers.includes(customer) && { patch: { customers: [...customers, customer] } }),
    effects: [send(from, { type: 'movedIn', customer })],
  }
}

export function finishCustomerMigration(
  server: ServiceNodeState,
  { from: other, message, config }: ServiceEventOf<'movedIn'>,
): ServiceHandlerResult {
  const { customer } = message
  if (server.moving !== customer) return {}
  const disk = { ...server.disk, moved: [...server.disk.moved, customer] }
  const { patch, effects } = startNextMigration({ ...server, disk, moving: null }, config)
  return {
    patch: { disk, moving: null, ...patch },
    effects: [
      ...(effects.length > 0 ? effects : [stopTimer('move')]),
      note('hasMoved', { customer, other }, 'routine'),
    ],
  }
}

/** Returns true if a request is for a migrated customer. Payments stay here, where their records are. */
export function isCustomerMigrated(server: ServiceNodeState, event: ServiceRequestEvent): boolean {
  const { op, key } = toServiceRequest(server, event)
  return op !== 'pay' && server.disk.moved.includes(key)
}

export function forwardToCustomersNewServer(
  server: ServiceNodeState,
  event: ServiceRequestEvent,
): ServiceHandlerResult {
  const request = toServiceRequest(server, event)
  const asks = [[server.disk.spec.splitsTo ?? '']]
  const open = [...server.open, { request, round: 0, calls: createDownstreamCalls(server, request, asks, 0) }]
  return dispatchDownstreamCalls(server, { open }, event)
}
