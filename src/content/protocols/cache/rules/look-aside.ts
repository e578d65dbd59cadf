import { msToMicros, type EngineEffect, type NodeId } from '../../../../core/engine/protocol.ts'
import { cacheSpec, formatCacheValue, getOriginServerValue } from '../definitions.ts'
import type {
  CacheEvent,
  CacheEventOf as EventOf,
  CacheNodeState as State,
  PendingCacheRequest,
  CacheHandlerResult as Result,
} from '../definitions.ts'
import {
  addPendingCacheRequest,
  createPendingCacheRequest,
  getOriginServerId,
  respondOkToCacheClient,
  setTimerToEarliest,
  withoutItemsForKey,
} from './request-helpers.ts'

/**
 * A look-aside cache, its database and its web servers (Nishtala et al. 2013, §3.2.1). The paper calls a fill token a
 * lease.
 */

const { note, send } = cacheSpec

export const redirectToWebServer = (state: State, { from, message }: EventOf<'request'>): Result => ({
  effects: [send(from, { type: 'redirect', id: message.id, leader: state.members[2] ?? state.self })],
})

// The database. It stores writes with the handlers in `origin-server.ts`.

export function startDatabaseQuery(state: State, { from, message, mono, config }: EventOf<'read'>): Result {
  const { key, seq } = message
  const value = getOriginServerValue(state, key)
  return {
    patch: { queries: [...state.queries, { from, key, seq, value, dueAt: mono + msToMicros(config.fillMs) }] },
    effects: [note('queries', { from, key, value: formatCacheValue(value) })],
  }
}

export function finishDatabaseQueries(state: State, { mono }: CacheEvent): Result {
  const queries = state.queries.filter(({ dueAt }) => dueAt > mono)
  const responses = state.queries.flatMap(({ from, key, seq, value, dueAt }) =>
    dueAt > mono ? [] : [send(from, { type: 'value', key, seq, value, termMs: 0 })],
  )
  const deadlines = queries.map(({ dueAt }) => dueAt)
  const effects = [...responses, setTimerToEarliest('query', deadlines, mono)]
  return responses.length > 0 ? { patch: { queries }, effects } : { effects }
}

// The cache.

export function handleCacheGet(state: State, { from, message, mono, config }: EventOf<'get'>): Result {
  const { key, seq } = message
  const copy = state.copies.find((other) => other.key === key)
  if (copy) {
    const { value } = copy
    return {
      effects: [note('hit', { key, value: formatCacheValue(value) }), send(from, { type: 'hit', key, seq, value })],
    }
  }
  if (!config.rules['fill-tokens'])
    return { effects: [note('plainMiss', { key, from }), send(from, { type: 'miss', key, seq, token: null })] }
  const issued = state.tokens.find((other) => other.key === key && mono < other.issuedAt + msToMicros(config.tokenMs))
  if (issued)
    return { effects: [note('asksToWait', { key, from, token: issued.token }), send(from, { type: 'wait', key, seq })] }
  const token = state.counter + 1
  return {
    patch: { counter: token, tokens: [...withoutItemsForKey(state.tokens, key), { key, token, issuedAt: mono }] },
    effects: [note('issuesToken', { key, from, token }), send(from, { type: 'miss', key, seq, token })],
  }
}

export function handleCacheSet({ copies, tokens }: State, { from, message, config }: EventOf<'set'>): Result {
  const { key, value, token } = message
  const values = { from, key, value: formatCacheValue(value) }
  if (config.rules['fill-tokens'] && !tokens.some((issued) => issued.key === key && issued.token === token))
    return { effects: [note('rejectsSet', values)] }
  return {
    patch: {
      copies: [...withoutItemsForKey(copies, key), { key, value, expiresAt: null }],
      tokens: withoutItemsForKey(tokens, key),
    },
    effects: [note('fills', values)],
  }
}

export function handleCacheDelete({ copies, tokens }: State, { from, message }: EventOf<'delete'>): Result {
  const { key, seq } = message
  const canceled = tokens.flatMap((issued) =>
    issued.key === key ? [note('cancelsToken', { token: issued.token })] : [],
  )
  return {
    patch: { copies: withoutItemsForKey(copies, key), tokens: withoutItemsForKey(tokens, key) },
    effects: [note('deletes', { key }), ...canceled, send(from, { type: 'ack', key, seq })],
  }
}

// A web server. It keeps reads in memory and writes on disk, because a forgotten DELETE would leave a stale value.

type Request = PendingCacheRequest

const getCacheId = ({ members, self }: State): NodeId => members[1] ?? self

/** Returns the message of a request's current phase. */
function sendCurrent(state: State, { phase, key, seq, id, write }: Request): EngineEffect[] {
  if (phase === 'wait') return []
  if (phase === 'get') return [send(getCacheId(state), { type: 'get', key, seq })]
  if (phase === 'delete') return [send(getCacheId(state), { type: 'delete', key, seq, id })]
  return [send(getOriginServerId(state), write ? { type: 'write', ...write, seq } : { type: 'read', key, seq })]
}

export function startLookAsideRead(state: State, event: EventOf<'request'>): Result {
  const request = createPendingCacheRequest(state, event, 'get')
  return { patch: addPendingCacheRequest(state, request), effects: sendCurrent(state, request) }
}

export function startLookAsideWrite(state: State, event: EventOf<'request'>): Result {
  const request = createPendingCacheRequest(state, event, 'write')
  return {
    patch: { counter: request.seq, disk: { ...state.disk, unfinished: [...state.disk.unfinished, request] } },
    effects: sendCurrent(state, request),
  }
}

type ResponseEvent = EventOf<'hit' | 'miss' | 'wait' | 'value' | 'written' | 'ack'>

const AWAITED_IN_PHASE = {
  hit: 'get',
  miss: 'get',
  wait: 'get',
  value: 'read',
  written: 'write',
  ack: 'delete',
} as const

const findRequest = ({ requests, disk }: State, { message }: ResponseEvent): Request | undefined =>
  [...requests, ...disk.unfinished].find(
    ({ seq, phase }) => seq === message.seq && phase === AWAITED_IN_PHASE[message.type],
  )

/** Returns a patch that replaces a request, or removes it if `next` is omitted. */
function replaceRequest({ requests, disk }: State, request: Request, next?: Request): Partial<State> {
  const replace = (list: readonly Request[]) => list.flatMap((other) => (other === request ? (next ?? []) : other))
  return request.write ? { disk: { ...disk, unfinished: replace(disk.unfinished) } } : { requests: replace(requests) }
}

export function advanceLookAsideRequest(state: State, event: ResponseEvent): Result {
  const { message, mono } = event
  const request = findRequest(state, event)
  if (!request) return {}
  const { client, id, key, token } = request
  const advance = (changes: Partial<Request>): Result => {
    const next = { ...request, ...changes, sentAt: mono }
    return { patch: replaceRequest(state, request, next), effects: sendCurrent(state, next) }
  }
  const finish = (...effects: EngineEffect[]): Result => ({
    patch: replaceRequest(state, request),
    effects,
  })
  switch (message.type) {
    case 'hit':
      return finish(respondOkToCacheClient(client, id, message.value))
    case 'miss':
      return advance({ phase: 'read', token: message.token })
    case 'wait':
      return advance({ phase: 'wait' })
    case 'value': {
      const { value } = message
      return finish(
        send(getCacheId(state), { type: 'set', key, value, token }),
        respondOkToCacheClient(client, id, value),
      )
    }
    case 'written':
      return advance({ phase: 'delete', isObsolete: message.isObsolete })
    case 'ack':
      return request.isObsolete ? finish() : finish(respondOkToCacheClient(client, id))
  }
}

const getRetryTime = ({ write, phase, sentAt }: Request, { config }: CacheEvent): number | null =>
  write ? sentAt + msToMicros(config.resendMs) : phase === 'wait' ? sentAt + msToMicros(config.waitMs) : null

/** Repeats the GETs and the unacknowledged messages that are due. After a restart, all are due. */
export function retryLookAsideRequests(before: State, event: CacheEvent): Result {
  const effects: EngineEffect[] = []
  const patch: Partial<State> = {}
  for (const request of [...before.requests, ...before.disk.unfinished]) {
    if (event.type !== 'start' && (getRetryTime(request, event) ?? Infinity) > event.mono) continue
    const { write, phase, key } = request
    const next: Request = { ...request, phase: write ? phase : 'get', sentAt: event.mono }
    Object.assign(patch, replaceRequest({ ...before, ...patch }, request, next))
    if (write) effects.push(note('resends', { message: phase.toUpperCase(), key }))
    effects.push(...sendCurrent(before, next))
  }
  return { patch, effects }
}

export function setLookAsideRetryTimer({ requests, disk }: State, event: CacheEvent): Result {
  const deadlines = [...requests, ...disk.unfinished].map((request) => getRetryTime(request, event))
  return { effects: [setTimerToEarliest('retry', deadlines, event.mono)] }
}
