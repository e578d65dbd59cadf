import type { Micros, NodeBootInfo, NodeId, Value } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolConfigOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

/** A client's write. The server recognizes a retry by `session` and `serial`. */
export interface CacheWrite {
  readonly id: string
  readonly session: string
  readonly serial: number
  readonly key: string
  readonly value: Value
}

/** A key and the number of a request for it. Each cache and web server numbers its requests in ascending order. */
interface Numbered {
  readonly key: string
  readonly seq: number
}

/** How long the receiver may cache a value, in ms. 0 means not at all, and null means until it is invalidated. */
export type CacheLeaseDurationMs = number | null

export type CacheMessage =
  | (Numbered & { readonly type: 'read' })
  | (Numbered & { readonly type: 'invalidate' })
  | (Numbered & { readonly type: 'ack' })
  | (Numbered & { readonly type: 'get' })
  | (Numbered & { readonly type: 'wait' })
  | (Numbered & { readonly type: 'value'; readonly value: Value; readonly termMs: CacheLeaseDurationMs })
  | (Numbered & CacheWrite & { readonly type: 'write' })
  /** `isObsolete` means that the client has written again since, so the server cannot tell the outcome. */
  | (Numbered & { readonly type: 'written'; readonly termMs: CacheLeaseDurationMs; readonly isObsolete: boolean })
  | (Numbered & { readonly type: 'hit'; readonly value: Value })
  | (Numbered & { readonly type: 'miss'; readonly token: number | null })
  | { readonly type: 'set'; readonly key: string; readonly value: Value; readonly token: number | null }
  | (Numbered & { readonly type: 'delete'; readonly id: string })

/** A cache that has a lease or a callback for a key. `seq` is the number of its latest request that got one. */
export interface CacheLeaseHolder extends Numbered {
  readonly cache: NodeId
  /** The end of the lease, including the drift margin. Null for a callback. */
  readonly expiresAt: Micros | null
  readonly invalidatedAt: Micros | null
}

export interface WaitingCacheWrite extends CacheWrite {
  readonly from: NodeId
  /** Null if a client sent the write directly. */
  readonly seq: number | null
}

export interface CachedCopy {
  readonly key: string
  readonly value: Value
  readonly expiresAt: Micros | null
}

/** A client's request that a cache or a web server is working on. */
export interface PendingCacheRequest extends Numbered {
  readonly client: NodeId
  readonly id: string
  readonly write: CacheWrite | null
  /** The type of the last message that was sent for the request, or `wait` between two GETs. */
  readonly phase: 'read' | 'write' | 'get' | 'wait' | 'delete'
  readonly sentAt: Micros
  /** False if the response must not be cached, because the key was invalidated or written in the meantime. */
  readonly isCacheable: boolean
  /** True if the client has written again since this write, and so gets no response to it. */
  readonly isObsolete?: boolean
  readonly token: number | null
}

interface CacheDisk {
  readonly data: readonly Pick<CacheWrite, 'id' | 'key' | 'value'>[]
  /** The serial number of the last stored write of each client session. */
  readonly lastSerials: Readonly<Record<string, number>>
  readonly callbacks: readonly CacheLeaseHolder[]
  /** The longest term of any lease that the server has granted. */
  readonly maxTermMs: number
  /** A web server's writes whose DELETE has not been acknowledged yet. */
  readonly unfinished: readonly PendingCacheRequest[]
}

type CacheRole = 'server' | 'cache' | 'database' | 'lookAsideCache' | 'webServer'

export interface CacheNodeState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly mode: 'ttl' | 'callbacks' | 'leases' | 'look-aside'
  readonly role: CacheRole
  readonly disk: CacheDisk
  readonly holders: readonly CacheLeaseHolder[]
  readonly waiting: readonly WaitingCacheWrite[]
  readonly recoversAt: Micros
  readonly queries: readonly (Numbered & { readonly from: NodeId; readonly value: Value; readonly dueAt: Micros })[]
  readonly copies: readonly CachedCopy[]
  readonly tokens: readonly { readonly key: string; readonly token: number; readonly issuedAt: Micros }[]
  readonly requests: readonly PendingCacheRequest[]
  /** The last request number or fill token. It is never reused, as if it included the time of the last boot. */
  readonly counter: number
}

const getRole = (index: number, mode: CacheNodeState['mode']): CacheRole =>
  mode === 'look-aside'
    ? ((['database', 'lookAsideCache'] as const)[index] ?? 'webServer')
    : index === 0
      ? 'server'
      : 'cache'

export function initCacheNode({ self, members, config, ...boot }: NodeBootInfo<CacheConfig>): CacheNodeState {
  const empty: CacheDisk = { data: [], lastSerials: {}, callbacks: [], maxTermMs: 0, unfinished: [] }
  const disk = (boot.disk as CacheDisk | undefined) ?? empty
  return {
    self,
    members,
    mode: config.mode,
    role: getRole(members.indexOf(self), config.mode),
    disk,
    holders: disk.callbacks.map((holder) => ({ ...holder, invalidatedAt: null })),
    waiting: [],
    recoversAt: 0,
    queries: [],
    copies: [],
    tokens: [],
    requests: [],
    counter: (boot.previousContext as CacheNodeState | undefined)?.counter ?? 0,
  }
}

export const formatCacheValue = (value: Value): string => (Array.isArray(value) ? JSON.stringify(value) : String(value))

export const getOriginServerValue = ({ disk }: CacheNodeState, key: string): Value =>
  disk.data.find((item) => item.key === key)?.value ?? null

const duration = { kind: 'number', max: 3_600_000, unit: 'ms' } as const
const GRAY_AND_CHERITON = 'Gray & Cheriton 1989, Leases'

export const cacheSpec = defineProtocolSpec({
  types: {} as { state: CacheNodeState; messages: CacheMessage },
  timers: ['expiry', 'recovery', 'retry', 'query'],
  settings: {
    mode: {
      kind: 'choice',
      default: 'leases',
      choices: ['ttl', 'callbacks', 'leases', 'look-aside'],
      choiceLabels: { ttl: 'time to live' },
      isFixed: true,
      label: 'Caching protocol',
      help: 'The first server stores the data, and the others are caches. With look-aside, the second server is the only cache, and the others are web servers.',
    },
    termMs: {
      ...duration,
      default: 500,
      min: 1,
      only: { mode: ['ttl', 'leases'] },
      label: 'Term (lease or TTL)',
      help: 'A cache may use a value for this long. With a shorter term, more reads reach the server.',
    },
    marginMs: {
      ...duration,
      default: 50,
      min: 0,
      only: { mode: ['leases'] },
      label: 'Drift margin',
      help: 'The server waits this much longer than the term, in case its clock is fast or the cache’s clock is slow.',
    },
    resendMs: {
      ...duration,
      default: 500,
      min: 1,
      only: { mode: ['callbacks', 'look-aside'] },
      label: 'Resend timeout',
      help: 'An unacknowledged INVALIDATE, or a web server’s WRITE or DELETE, is sent again after this time.',
    },
    fillMs: {
      ...duration,
      default: 50,
      min: 0,
      only: { mode: ['look-aside'] },
      label: 'Fill time',
      help: 'The duration of a database query. The query returns the value that was stored when it began. A fill also takes four message delays.',
    },
    waitMs: {
      ...duration,
      default: 50,
      min: 1,
      only: { mode: ['look-aside'] },
      label: 'Wait before the next GET',
      help: 'A web server waits this long if another request has the fill token.',
    },
    tokenMs: {
      ...duration,
      default: 500,
      min: 1,
      only: { mode: ['look-aside'] },
      label: 'Fill token timeout',
      help: 'If a fill token is still unused after this time, the next miss gets a new one. It must be longer than a fill takes.',
    },
  },
  safety: {
    'wait-for-holders': {
      title: 'A write waits until no other cache may use the old value',
      why: 'A cache that has not received the INVALIDATE returns the old value after the write was acknowledged.',
      source: GRAY_AND_CHERITON,
      only: { mode: ['callbacks', 'leases'] },
    },
    'lease-from-request': {
      title: 'A cache counts its lease from the time when it sent the request',
      why: 'After a slow response, the cache still uses a lease that has expired at the server.',
      source: GRAY_AND_CHERITON,
      only: { mode: ['leases'] },
    },
    'wait-after-restart': {
      title: 'After a restart, the server delays writes for one term',
      why: 'The server has forgotten its leases, so it stores a write while a cache still uses the old value.',
      source: GRAY_AND_CHERITON,
      only: { mode: ['leases'] },
    },
    'fill-tokens': {
      title: 'The cache accepts a SET only with a valid fill token',
      why: 'A slow SET arrives after the DELETE, and the old value stays in the cache.',
      source: 'Nishtala et al. 2013, Scaling Memcache at Facebook, §3.2.1',
      only: { mode: ['look-aside'] },
    },
  },
  sentences: {
    hit: '{node} has {key} = {value} in its cache, so it responds with that value.',
    miss: '{node} has no valid copy of {key}, so it sends a READ to {server}.',
    writesThrough: '{node} sends {client}’s write of {key} = {value} to {server}.',
    cachesFor: '{node} caches {key} = {value}. It may use this copy for another {leftMs} ms.',
    cachesUntilInvalidated: '{node} caches {key} = {value}. It may use this copy until it is invalidated.',
    overtaken: '{key} was invalidated or written while {node}’s request was pending, so {node} does not cache {value}.',
    tooLate: 'The term has ended before the response arrives, so {node} does not cache {key} = {value}.',
    expires: 'The term has ended, so {node} discards its copy of {key}.',
    invalidated: '{node} receives an INVALIDATE, so it discards its copy of {key} and sends an ACK.',
    nothingToInvalidate: '{node} receives an INVALIDATE. It has no copy of {key}, and it sends an ACK.',
    grantsLease: '{node} grants {cache} a lease of {termMs} ms on {key}.',
    recordsCallback: '{node} records a callback: it will notify {cache} before {key} changes.',
    refusesToGrant: 'A write of {key} is waiting, so {node} does not allow {cache} to cache the value.',
    invalidates: '{node} receives a write of {key} = {value}, so it sends an INVALIDATE to {caches}.',
    invalidatesAgain: '{node} has no ACK from {cache}, so it sends the INVALIDATE for {key} again.',
    released: '{cache} has given up its copy of {key}, so {node} removes it from the holders.',
    leaseExpired: '{cache}’s lease on {key} has expired, so {node} removes it from the holders.',
    stores: '{node} stores {key} = {value} and acknowledges the write.',
    storesEarly: '{node} does not wait for an ACK from {caches}.',
    duplicateWrite:
      '{node} has already stored this write of {key} or a later write by the same client, so it skips it.',
    recovers: '{node} has restarted and forgotten its leases, so it delays all writes for {waitMs} ms.',
    delaysWrite: 'A lease from before the restart may still be valid, so {node} delays the write of {key} = {value}.',
    recovered: 'Every lease from before the restart has expired, so {node} accepts writes again.',
    queries: '{node} starts a query for {from} and reads {key} = {value}.',
    issuesToken: '{node} does not have {key}, so it responds to {from} with a miss and fill token {token}.',
    plainMiss: '{node} does not have {key}, so it responds to {from} with a miss.',
    asksToWait: '{node} has already issued fill token {token} for {key}, so it asks {from} to wait and try again.',
    fills: '{node} accepts the SET from {from} and caches {key} = {value}.',
    rejectsSet: 'The SET from {from} has no valid fill token, so {node} does not cache {key} = {value}.',
    deletes: '{node} receives a DELETE, so it discards any cached value of {key}.',
    cancelsToken: 'The DELETE also invalidates fill token {token}.',
    resends: '{node}’s {message} for {key} has not been acknowledged, so {node} sends it again.',
  },
})

export type CacheConfig = ProtocolConfigOf<typeof cacheSpec>
export type CacheEvent = ProtocolEventOf<typeof cacheSpec>
export type CacheEventOf<Type extends CacheEvent['type']> = Extract<CacheEvent, { readonly type: Type }>
export type CacheHandlerResult = HandlerResult<CacheNodeState>
