import type { EngineEffect, Micros, NodeId, Value } from '../../../../core/engine/protocol.ts'
import type { ClientRequestMessage } from '../../../../core/protocol-kit/client-messages.ts'
import { cacheSpec } from '../definitions.ts'
import type { CacheEventOf, CacheNodeState, PendingCacheRequest, CacheWrite } from '../definitions.ts'

/** Helpers for the handlers of all roles. */

const { send, startTimerUntil, stopTimer } = cacheSpec

export const getCacheRequestKey = ({ key = 'x' }: ClientRequestMessage): string => key

export function toCacheWrite(request: ClientRequestMessage): CacheWrite {
  const { id, session, serial, value = null } = request
  return { id, session, serial, key: getCacheRequestKey(request), value }
}

export const createPendingCacheRequest = (
  { counter }: CacheNodeState,
  { from, message, mono }: CacheEventOf<'request'>,
  phase: PendingCacheRequest['phase'],
): PendingCacheRequest => ({
  client: from,
  id: message.id,
  key: getCacheRequestKey(message),
  seq: counter + 1,
  write: phase === 'write' ? toCacheWrite(message) : null,
  phase,
  sentAt: mono,
  isCacheable: true,
  token: null,
})

/** Adds a request and forgets the same client's other ones, because a client has only one request open. */
export const addPendingCacheRequest = ({ requests }: CacheNodeState, request: PendingCacheRequest) => ({
  counter: request.seq,
  requests: [...requests.filter(({ client, id }) => client !== request.client || id === request.id), request],
})

export const respondOkToCacheClient = (client: NodeId, id: string, value?: Value): EngineEffect =>
  send(client, { type: 'response', id, outcome: 'ok', ...(value !== undefined && { value }) })

/** Returns the server or database that stores the data. */
export const getOriginServerId = ({ members, self }: CacheNodeState): NodeId => members[0] ?? self

export const withoutItemsForKey = <Item extends { readonly key: string }>(
  items: readonly Item[],
  key: string,
): Item[] => items.filter((item) => item.key !== key)

/** Sets a timer to the earliest deadline, or stops it if there is none. */
export function setTimerToEarliest(
  timer: Parameters<typeof stopTimer>[0],
  deadlines: readonly (Micros | null)[],
  mono: Micros,
): EngineEffect {
  const earliest = Math.min(...deadlines.map((deadline) => deadline ?? Infinity))
  return earliest === Infinity ? stopTimer(timer) : startTimerUntil(timer, earliest, mono)
}
