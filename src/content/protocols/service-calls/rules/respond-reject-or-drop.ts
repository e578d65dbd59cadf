import type { EngineEffect, Value } from '../../../../core/engine/protocol.ts'
import { KEY_NOT_FOUND_VALUE, serviceCallsSpec } from '../definitions.ts'
import type {
  ServiceHandlerResult,
  ServiceRequestResult,
  ServiceInputEvent,
  ServiceEventOf,
  ServiceRequest,
  ServiceNodeState,
} from '../definitions.ts'

const { send } = serviceCallsSpec

export type ServiceRequestEvent = ServiceEventOf<'request' | 'call' | 'op'>

const ORIGINS = { request: 'client', call: 'service', op: 'crowd' } as const

export function toServiceRequest({ self }: ServiceNodeState, event: ServiceRequestEvent): ServiceRequest {
  const { id, op, key = '', value = null } = event.type === 'op' ? event.op : event.message
  const from = event.type === 'op' ? self : event.from
  const size = event.type === 'call' ? event.message.size : event.random()
  return { id, from, origin: ORIGINS[event.type], op, key, value, size, receivedAt: event.mono }
}

export const respondOkToServiceCall = (
  request: ServiceRequest,
  value: Value,
  event: ServiceInputEvent,
): Required<ServiceHandlerResult> => ({
  patch: recordResult(request, 'answered', event, request.op === 'look' && value === KEY_NOT_FOUND_VALUE),
  effects: sendResponse(request, value),
})

function sendResponse({ id, from, origin }: ServiceRequest, value: Value): readonly EngineEffect[] {
  if (origin === 'client')
    return [send(from, { type: 'response', id, outcome: 'ok', ...(value !== null && { value }) })]
  return origin === 'service' ? [send(from, { type: 'answer', id, value })] : []
}

/** Rejects a request, which tells the caller that nothing was done. */
export const rejectServiceRequest = (
  request: ServiceRequest,
  event: ServiceInputEvent,
  reason: EngineEffect,
): Required<ServiceHandlerResult> => ({
  patch: recordResult(request, 'refused', event),
  effects: [...sendRejection(request), reason],
})

function sendRejection({ id, from, origin }: ServiceRequest): readonly EngineEffect[] {
  if (origin === 'client') return [send(from, { type: 'redirect', id })]
  return origin === 'service' ? [send(from, { type: 'refuse', id })] : []
}

/** Ends a request without a response, because its outcome is unknown. */
export const dropRequestUnanswered = (
  request: ServiceRequest,
  event: ServiceInputEvent,
  reason: EngineEffect,
): Required<ServiceHandlerResult> => ({
  patch: recordResult(request, 'given up', event),
  effects: [reason],
})

const recordResult = (
  { origin, receivedAt }: ServiceRequest,
  outcome: ServiceRequestResult['outcome'],
  { mono }: ServiceInputEvent,
  isEmpty = false,
): Pick<ServiceNodeState, 'results'> | object =>
  origin === 'service' ? {} : { results: [{ latency: mono - receivedAt, outcome, ...(isEmpty && { isEmpty }) }] }
