import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, NodeId, Value } from '../../../../core/engine/protocol.ts'
import { pickRandom, sampleUniform } from '../../../../core/engine/random.ts'
import { isDownstreamCallUnsent, serviceCallsSpec } from '../definitions.ts'
import type {
  ServiceCallsProtocolConfig,
  ServiceHandlerResult,
  ServiceInputEvent,
  ServiceEventOf,
  RequestAwaitingDownstream,
  ServiceNodeConfig,
  DownstreamCall,
  ServiceRequest,
  ServiceNodeState,
} from '../definitions.ts'
import { cacheServerAddress } from './address-cache.ts'
import { rejectServiceRequest, dropRequestUnanswered, respondOkToServiceCall } from './respond-reject-or-drop.ts'

const { note, send, startTimerUntil, stopTimer } = serviceCallsSpec

/** Creates a call to each dependency. A single call reuses the request's id, so that the callee can detect retries. */
export const createDownstreamCalls = (
  { disk }: ServiceNodeState,
  { id, size }: ServiceRequest,
  asks: ServiceNodeConfig['asks'],
  round: number,
): readonly DownstreamCall[] =>
  asks.map((candidates, index) => {
    const isOnly = asks.length === 1 && disk.spec.rounds === 1
    const name = `${round * asks.length + index}`
    return {
      id: isOnly ? id : `${id}/${name}`,
      candidates,
      size: isOnly ? size : sampleUniform(size, name),
      callee: null,
      deadline: 0,
      timedOut: [],
      rejectedBy: [],
    }
  })

/** Sends every unsent call that has an available server, and sets the timer to the earliest deadline. */
export function dispatchDownstreamCalls(
  before: ServiceNodeState,
  patch: Partial<ServiceNodeState> & Pick<ServiceNodeState, 'open'>,
  event: ServiceInputEvent,
  notes: readonly EngineEffect[] = [],
): Required<ServiceHandlerResult> {
  const { open } = patch
  const { mono, config } = event
  if (!open.some(({ calls }) => calls.some(isDownstreamCallUnsent))) {
    return { patch, effects: [...notes, resetCallTimer(open, mono)] }
  }
  const server = { ...before, ...patch }
  const deadline = mono + msToMicros(config.callTimeoutMs)
  const busy = getInFlightCallTargets(open)
  const sends: EngineEffect[] = []
  const getCallCount = () => server.callCount + sends.length
  const nextOpen = open.map((entry): RequestAwaitingDownstream => {
    if (!entry.calls.some(isDownstreamCallUnsent)) return entry
    const { op, key, value } = entry.request
    const updated = entry.calls.map((call) => {
      if (!isDownstreamCallUnsent(call)) return call
      const to = pickServer({ ...server, callCount: getCallCount() }, call, key, busy, config)
      if (to === undefined) return call
      busy.push(to)
      const { id, size } = call
      sends.push(send(to, { type: 'call', id, op, key, value, size }))
      return { ...call, callee: to, deadline }
    })
    return { ...entry, calls: updated }
  })
  return {
    patch: { ...patch, open: nextOpen, callCount: getCallCount() },
    effects: [...sends, ...notes, resetCallTimer(nextOpen, mono)],
  }
}

/** Returns the id of the called server for each call in flight. Uses plain loops because it is a hot path. */
export function getInFlightCallTargets(open: readonly RequestAwaitingDownstream[]): NodeId[] {
  const busy: NodeId[] = []
  for (const { calls } of open) for (const { callee } of calls) if (callee !== null) busy.push(callee)
  return busy
}

export const countInFlightCallsTo = (busy: readonly NodeId[], id: NodeId): number =>
  busy.filter((server) => server === id).length

/** Returns a call's servers, without those that are suspected or have failed this call, unless no others remain. */
export function getServersEligibleForCall(
  { candidates, timedOut, rejectedBy }: DownstreamCall,
  suspected: readonly NodeId[],
): readonly NodeId[] {
  const untried = candidates.filter((id) => !timedOut.includes(id) && !rejectedBy.includes(id))
  const trusted = untried.filter((id) => !suspected.includes(id))
  return [trusted, untried, candidates].find(({ length }) => length > 0) ?? []
}

export const sampleServersForCall = (
  call: DownstreamCall,
  servers: readonly NodeId[],
  count: number,
): readonly NodeId[] =>
  Array.from({ length: count }, (_, i) => pickRandom(call.size, `choice ${countFailures(call)}/${i}`, servers))

/**
 * Picks a server for a call by the load balancing policy. Returns `undefined` if the call must queue at the caller.
 * `busy` holds one server id per call in flight.
 */
function pickServer(
  { customers, suspected, callCount }: ServiceNodeState,
  call: DownstreamCall,
  customer: string,
  busy: readonly NodeId[],
  { balance, choices, queue }: ServiceCallsProtocolConfig,
): NodeId | undefined {
  const { candidates } = call
  const eligible = getServersEligibleForCall(call, suspected)
  const free = queue === 'caller' ? eligible.filter((id) => !busy.includes(id)) : eligible
  switch (balance) {
    case 'first':
      return free[0]
    case 'turns':
      return free[callCount % free.length]
    case 'sticky': {
      const assigned = candidates[customers.indexOf(customer) % candidates.length]
      return assigned !== undefined && eligible.includes(assigned) ? free.find((id) => id === assigned) : free[0]
    }
    case 'least': {
      const least = Math.min(...free.map((id) => countInFlightCallsTo(busy, id)))
      const leastBusy = free.filter((id) => countInFlightCallsTo(busy, id) === least)
      return leastBusy[callCount % leastBusy.length]
    }
    // Mitzenmacher 2001, "The Power of Two Choices in Randomized Load Balancing". Samples with replacement.
    case 'random': {
      if (free.length === 0) return undefined
      const drawn = sampleServersForCall(call, free, choices)
      const counts = drawn.map((id) => countInFlightCallsTo(busy, id))
      return drawn[counts.indexOf(Math.min(...counts))]
    }
  }
}

function resetCallTimer(open: readonly RequestAwaitingDownstream[], mono: Micros): EngineEffect {
  let due = Infinity
  for (const { calls } of open) {
    for (const { callee, deadline } of calls) if (callee !== null) due = Math.min(due, deadline)
  }
  return due === Infinity ? stopTimer('answer') : startTimerUntil('answer', due, mono)
}

interface FoundCall {
  readonly open: RequestAwaitingDownstream
  readonly call: DownstreamCall
}

function findCall({ open: requests }: ServiceNodeState, id: string): FoundCall | undefined {
  for (const open of requests) {
    const call = open.calls.find((other) => other.id === id && other.response === undefined)
    if (call) return { open, call }
  }
  return undefined
}

type OpenRequests = ServiceNodeState['open']

const removeRequest = (open: OpenRequests, request: RequestAwaitingDownstream): OpenRequests =>
  open.filter((entry) => entry !== request)

const replaceCall = (open: OpenRequests, old: DownstreamCall, next: DownstreamCall): OpenRequests =>
  open.map((entry) =>
    entry.calls.includes(old) ? { ...entry, calls: entry.calls.map((call) => (call === old ? next : call)) } : entry,
  )

/** Handles the response to a call to another service, even if that call has already timed out. */
export function handleDownstreamResponse(
  server: ServiceNodeState,
  event: ServiceEventOf<'answer'>,
): ServiceHandlerResult {
  const { id, value } = event.message
  const found = findCall(server, id)
  const suspected = server.suspected.filter((peer) => peer !== event.from)
  if (!found) return { patch: { suspected } }
  const { mono: at, config } = event
  const cached =
    config.answersForMs === 0 ? {} : { responseCache: { ...server.responseCache, [getCacheKey(found)]: { value, at } } }
  const addressUpdate = cacheServerAddress(server, found.open, value, event)
  const { patch, effects } = resolveCall(server, { ...cached, ...addressUpdate.patch, suspected }, found, value, event)
  return { patch, effects: [...effects, ...addressUpdate.effects] }
}

const getCacheKey = ({ open, call }: FoundCall): string => `${call.candidates.join()} ${open.request.key}`

/** Records a dependency's response. Once all have responded, makes the next calls or completes the request. */
function resolveCall(
  server: ServiceNodeState,
  changes: Partial<ServiceNodeState>,
  { call }: FoundCall,
  value: Value,
  event: ServiceInputEvent,
): Required<ServiceHandlerResult> {
  const open = replaceCall(server.open, call, { ...call, callee: null, response: value })
  const complete = open.find(({ calls }) => calls.every(({ response }) => response !== undefined))
  if (!complete) return dispatchDownstreamCalls(server, { ...changes, open }, event)
  const { request, calls } = complete
  const { asks: dependencies, rounds, directory } = server.disk.spec
  const asks = directory === null ? dependencies : [[String(calls[0]?.response)]]
  const round = complete.round + 1
  if (round < rounds) {
    const next = { request, round, calls: createDownstreamCalls(server, request, asks, round) }
    return dispatchDownstreamCalls(server, { ...changes, open: [...removeRequest(open, complete), next] }, event)
  }
  const { patch, effects } = respondOkToServiceCall(request, calls[0]?.response ?? null, event)
  return dispatchDownstreamCalls(server, { ...changes, ...patch, open: removeRequest(open, complete) }, event, effects)
}

/** Falls back to the dependency's last response, if it is at most `answersForMs` old. */
function fallBackToCache(
  server: ServiceNodeState,
  call: DownstreamCall,
  event: ServiceInputEvent,
): Required<ServiceHandlerResult> | undefined {
  const found = findCall(server, call.id)
  const cached = found && server.responseCache[getCacheKey(found)]
  const age = event.mono - (cached?.at ?? -Infinity)
  if (!cached || age > msToMicros(event.config.answersForMs)) return undefined
  const { patch, effects } = resolveCall(server, {}, found, cached.value, event)
  const staleNote = note('recalls', { peer: call.callee ?? '', agoMs: Math.round(microsToMs(age)) })
  return { patch, effects: [...effects, staleNote] }
}

const countFailures = ({ timedOut, rejectedBy }: DownstreamCall): number => timedOut.length + rejectedBy.length

/**
 * Retries a rejected call, or rejects the request once the retries are used up. A payment is dropped instead of
 * rejected, because a server that timed out earlier may still apply it.
 */
export function handleDownstreamRejection(
  server: ServiceNodeState,
  event: ServiceEventOf<'refuse'>,
): ServiceHandlerResult {
  const { from: peer, message } = event
  const found = findCall(server, message.id)
  if (found?.call.callee !== peer) return {}
  const { call, open } = found
  const next = { ...call, callee: null, rejectedBy: [...call.rejectedBy, peer] }
  if (countFailures(call) < event.config.callRetries) {
    const retry = dispatchDownstreamCalls(server, { open: replaceCall(server.open, call, next) }, event)
    return { ...retry, effects: [...retry.effects, note('passedOver', { peer, next: describeCallee(retry, next) })] }
  }
  const fail = open.request.op === 'pay' ? dropRequestUnanswered : rejectServiceRequest
  const { patch, effects } = fail(open.request, event, note('refusedToo', { peer }))
  return dispatchDownstreamCalls(server, { ...patch, open: removeRequest(server.open, open) }, event, effects)
}

const describeCallee = ({ patch }: ServiceHandlerResult, { id }: DownstreamCall): string =>
  patch?.open?.flatMap(({ calls }) => calls).find((call) => call.id === id)?.callee ?? 'the next free server'

/** Handles timed-out calls: retries them, falls back to a cached response, or drops their requests. */
export function handleDownstreamTimeout(
  server: ServiceNodeState,
  event: ServiceEventOf<'answerTimeout'>,
): ServiceHandlerResult {
  const { mono, config } = event
  const { callTimeoutMs: waitedMs, callRetries } = config
  const inFlight = server.open.flatMap(({ calls }) => calls.filter((call) => call.callee !== null))
  // If the timer fired early, time out the calls with the earliest deadline.
  const due = Math.max(mono, Math.min(...inFlight.map(({ deadline }) => deadline)))
  const late = inFlight.filter(({ deadline }) => deadline <= due)
  const exhausted = late.filter((call) => countFailures(call) >= callRetries)
  for (const call of exhausted) {
    const fallback = fallBackToCache(server, call, event)
    if (!fallback) continue
    const updated = { ...server, ...fallback.patch }
    const others = exhausted.length > 1 ? handleDownstreamTimeout(updated, event) : {}
    return { patch: { ...fallback.patch, ...others.patch }, effects: [...fallback.effects, ...(others.effects ?? [])] }
  }
  const hasFailed = ({ calls }: RequestAwaitingDownstream) => calls.some((call) => exhausted.includes(call))
  const dropped = server.open.filter(hasFailed).map(({ request, calls }) => {
    const peer = calls.find((call) => exhausted.includes(call))?.callee ?? ''
    return dropRequestUnanswered(request, event, note('givenUp', { peer, waitedMs }))
  })
  const results = dropped.flatMap(({ patch }) => patch.results ?? [])
  let open: OpenRequests = server.open.filter((entry) => !hasFailed(entry))
  for (const call of late) {
    open = replaceCall(open, call, { ...call, callee: null, timedOut: [...call.timedOut, call.callee ?? ''] })
  }
  const suspected = [...new Set([...server.suspected, ...late.flatMap(({ callee: id }) => id ?? [])])]
  const next = dispatchDownstreamCalls(server, { open, suspected, ...(results.length > 0 && { results }) }, event)
  const retried = late.filter((call) => open.some(({ calls }) => calls.some(({ id }) => id === call.id)))
  return {
    ...next,
    effects: [
      ...next.effects,
      ...dropped.flatMap(({ effects }) => effects),
      ...retried.map((call) => note('silent', { peer: call.callee ?? '', waitedMs, next: describeCallee(next, call) })),
    ],
  }
}
