import type { EngineEffect, Value } from '../../../../core/engine/protocol.ts'
import { MISSING_KEY_VALUE, serviceCallsSpec } from '../definitions.ts'
import type {
  Decision,
  ServiceRequestResult,
  Event,
  On,
  IncomingServiceRequest,
  ServiceNodeState,
} from '../definitions.ts'

const { send } = serviceCallsSpec

export type ServiceRequestEvent = On<'request' | 'call' | 'op'>

export function toServiceRequest({ self }: ServiceNodeState, event: ServiceRequestEvent): IncomingServiceRequest {
  const { mono: receivedAt, random } = event
  switch (event.type) {
    case 'request': {
      const { id, op, key = '', value = null } = event.message
      return { id, from: event.from, origin: 'client', op, key, value, size: random(), receivedAt }
    }
    case 'call': {
      const { id, op, key, value, size } = event.message
      return { id, from: event.from, origin: 'service', op, key, value, size, receivedAt }
    }
    case 'op': {
      const { id, op, key = '', value = null } = event.op
      return { id, from: self, origin: 'crowd', op, key, value, size: random(), receivedAt }
    }
  }
}

export const respondOk = (request: IncomingServiceRequest, value: Value, event: Event): Required<Decision> => ({
  patch: recordResult(request, 'answered', event, request.op === 'look' && value === MISSING_KEY_VALUE),
  effects: sendResponse(request, value),
})

function sendResponse({ id, from, origin }: IncomingServiceRequest, value: Value): readonly EngineEffect[] {
  if (origin === 'client')
    return [send(from, { type: 'response', id, outcome: 'ok', ...(value !== null && { value }) })]
  return origin === 'service' ? [send(from, { type: 'answer', id, value })] : []
}

/** Rejects a request, which tells the caller that nothing was done. */
export const rejectServiceRequest = (
  request: IncomingServiceRequest,
  event: Event,
  reason: EngineEffect,
): Required<Decision> => ({
  patch: recordResult(request, 'refused', event),
  effects: [...sendRejection(request), reason],
})

function sendRejection({ id, from, origin }: IncomingServiceRequest): readonly EngineEffect[] {
  if (origin === 'client') return [send(from, { type: 'redirect', id })]
  return origin === 'service' ? [send(from, { type: 'refuse', id })] : []
}

/** Ends a request without a response, because its outcome is unknown. */
export const dropRequestUnanswered = (
  request: IncomingServiceRequest,
  event: Event,
  reason: EngineEffect,
): Required<Decision> => ({
  patch: recordResult(request, 'given up', event),
  effects: [reason],
})

const recordResult = (
  { origin, receivedAt }: IncomingServiceRequest,
  outcome: ServiceRequestResult['outcome'],
  { mono }: Event,
  isEmpty = false,
): Pick<ServiceNodeState, 'results'> | object =>
  origin === 'service' ? {} : { results: [{ latency: mono - receivedAt, outcome, ...(isEmpty && { isEmpty }) }] }
