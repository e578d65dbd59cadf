import { microsToMs, msToMicros, type Micros, type Value } from '../../../../core/engine/protocol.ts'
import { cacheSpec, formatCacheValue } from '../definitions.ts'
import type {
  CachedCopy,
  CacheEvent,
  CacheEventOf,
  CacheNodeState,
  PendingCacheRequest,
  CacheHandlerResult,
} from '../definitions.ts'
import {
  addPendingCacheRequest,
  createPendingCacheRequest,
  getOriginServerId,
  getCacheRequestKey,
  respondOkToCacheClient,
  setTimerToEarliest,
  toCacheWrite,
  withoutItemsForKey,
} from './request-helpers.ts'

/** A write-through cache between the clients and the server. */

const { note, send } = cacheSpec

type RequestEvent = CacheEventOf<'request'>

const isValid = ({ expiresAt }: CachedCopy, mono: Micros): boolean => expiresAt === null || mono < expiresAt

const findValidCopy = ({ copies }: CacheNodeState, { message, mono }: RequestEvent): CachedCopy | undefined =>
  copies.find((copy) => copy.key === getCacheRequestKey(message) && isValid(copy, mono))

const setExpiryTimer = (copies: readonly CachedCopy[], mono: Micros) =>
  setTimerToEarliest(
    'expiry',
    copies.map(({ expiresAt }) => expiresAt),
    mono,
  )

export const isCacheWriteRequest = (_: CacheNodeState, { message }: RequestEvent): boolean => message.op === 'write'

export const isCacheHit = (state: CacheNodeState, event: RequestEvent): boolean =>
  !isCacheWriteRequest(state, event) && findValidCopy(state, event) !== undefined

export function answerFromCache(state: CacheNodeState, event: RequestEvent): CacheHandlerResult {
  const { key = '', value = null } = findValidCopy(state, event) ?? {}
  return {
    effects: [
      note('hit', { key, value: formatCacheValue(value) }),
      respondOkToCacheClient(event.from, event.message.id, value),
    ],
  }
}

export function fetchOnCacheMiss(state: CacheNodeState, event: RequestEvent): CacheHandlerResult {
  const request = createPendingCacheRequest(state, event, 'read')
  const { key, seq } = request
  const server = getOriginServerId(state)
  return {
    patch: addPendingCacheRequest(state, request),
    effects: [note('miss', { key, server }), send(server, { type: 'read', key, seq })],
  }
}

/** Discards the copy of a key. A response to a request up to `seq` may still be in flight, and must not be cached. */
const discard = ({ copies, requests }: CacheNodeState, key: string, seq: number) => ({
  copies: withoutItemsForKey(copies, key),
  requests: requests.map((request) =>
    request.key === key && request.seq <= seq ? { ...request, isCacheable: false } : request,
  ),
})

export function writeThrough(state: CacheNodeState, event: RequestEvent): CacheHandlerResult {
  const request = createPendingCacheRequest(state, event, 'write')
  const write = toCacheWrite(event.message)
  const { key, seq, client } = request
  const discarded = discard(state, key, seq)
  const server = getOriginServerId(state)
  return {
    patch: { ...discarded, ...addPendingCacheRequest({ ...state, ...discarded }, request) },
    effects: [
      note('writesThrough', { client, key, value: formatCacheValue(write.value), server }),
      send(server, { type: 'write', ...write, seq }),
      setExpiryTimer(discarded.copies, event.mono),
    ],
  }
}

type ResponseEvent = CacheEventOf<'value' | 'written'>

function cacheValue(
  state: CacheNodeState,
  { key, sentAt, isCacheable }: PendingCacheRequest,
  value: Value,
  { message: { termMs }, mono, config }: ResponseEvent,
): CacheHandlerResult {
  const values = { key, value: formatCacheValue(value) }
  if (termMs === 0) return {}
  if (!isCacheable) return { effects: [note('overtaken', values)] }
  // The server started the term at some unknown time after the request was sent.
  const start = config.mode === 'leases' && !config.rules['lease-from-request'] ? mono : sentAt
  const copy = { key, value, expiresAt: termMs === null ? null : start + msToMicros(termMs) }
  if (!isValid(copy, mono)) return { effects: [note('tooLate', values)] }
  const copies = [...withoutItemsForKey(state.copies, key), copy]
  const cached =
    copy.expiresAt === null
      ? note('cachesUntilInvalidated', values)
      : note('cachesFor', { ...values, leftMs: Math.round(microsToMs(copy.expiresAt - mono)) })
  return { patch: { copies }, effects: [cached, setExpiryTimer(copies, mono)] }
}

export function handleOriginResponse(state: CacheNodeState, event: ResponseEvent): CacheHandlerResult {
  const { message } = event
  const request = state.requests.find(({ seq }) => seq === message.seq)
  if (!request) return {}
  const requests = state.requests.filter((other) => other !== request)
  if (message.type === 'written' && message.isObsolete) return { patch: { requests } }
  const result = message.type === 'value' ? message.value : undefined
  const { patch, effects = [] } = cacheValue(state, request, result ?? request.write?.value ?? null, event)
  return {
    patch: { ...patch, requests },
    effects: [...effects, respondOkToCacheClient(request.client, request.id, result)],
  }
}

export function handleCacheInvalidation(state: CacheNodeState, event: CacheEventOf<'invalidate'>): CacheHandlerResult {
  const { key, seq } = event.message
  const patch = discard(state, key, seq)
  return {
    patch,
    effects: [
      note(patch.copies.length < state.copies.length ? 'invalidated' : 'nothingToInvalidate', { key }),
      send(event.from, { type: 'ack', key, seq }),
      setExpiryTimer(patch.copies, event.mono),
    ],
  }
}

export function discardExpiredCopies(state: CacheNodeState, { mono }: CacheEvent): CacheHandlerResult {
  const copies = state.copies.filter((copy) => isValid(copy, mono))
  const notes = state.copies.flatMap((copy) => (isValid(copy, mono) ? [] : [note('expires', { key: copy.key })]))
  return { patch: notes.length > 0 ? { copies } : {}, effects: [...notes, setExpiryTimer(copies, mono)] }
}

export const hasCachedCopies = ({ copies }: CacheNodeState): boolean => copies.length > 0

export const isCacheEmpty = (state: CacheNodeState): boolean => !hasCachedCopies(state)
