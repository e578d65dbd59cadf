import {
  defineSpec,
  message,
  ProtocolNode,
  type ClientRequestMessage,
  type ConfigOf,
  type EventOf,
  type MessageOf,
  type Micros,
  type NodeId,
  type NoteNameOf,
  type Value,
} from '#kit'

/** A client's write. The server recognizes a retry by `session` and `serial`. */
export interface Write {
  readonly id: string
  readonly session: string
  readonly serial: number
  readonly key: string
  readonly value: Value
}

/** A key and the number of a request for it. Each cache and web server numbers its requests in ascending order. */
export interface Numbered {
  readonly key: string
  readonly seq: number
}

/** How long the receiver may cache a value, in ms. 0 means not at all, and null means until it is invalidated. */
export type Term = number | null

export interface Entry {
  readonly key: string
  readonly value: Value
}

/** A cache that has a lease or a callback for a key. `seq` is the number of its latest request that got one. */
export interface Holder extends Numbered {
  readonly cache: NodeId
  /** The end of the lease, including the drift margin. Null for a callback. */
  readonly expiresAt: Micros | null
  readonly invalidatedAt: Micros | null
}

/** A client's request that a cache or a web server is working on. */
export interface PendingRequest extends Numbered {
  readonly client: NodeId
  readonly id: string
  readonly write: Write | null
  /** The type of the last message that was sent for the request, or `wait` between two GETs. */
  readonly phase: 'read' | 'write' | 'get' | 'wait' | 'delete'
  readonly sentAt: Micros
  /** False if the response must not be cached, because the key was invalidated or written in the meantime. */
  readonly isCacheable: boolean
  /** True if the client has written again since this write, and so gets no response to it. */
  readonly isObsolete?: boolean
  readonly token: number | null
}

export interface Disk {
  readonly data: readonly Pick<Write, 'id' | 'key' | 'value'>[]
  /** The serial number of the last stored write of each client session. */
  readonly lastSerials: Readonly<Record<string, number>>
  readonly callbacks: readonly Holder[]
  /** The longest term of any lease that the server has granted. */
  readonly maxTermMs: number
  /** A web server's writes whose DELETE has not been acknowledged yet. */
  readonly unfinished: readonly PendingRequest[]
}

export const EMPTY_DISK: Disk = { data: [], lastSerials: {}, callbacks: [], maxTermMs: 0, unfinished: [] }

export const getStoredValue = ({ data }: Disk, key: string): Value =>
  data.find((item) => item.key === key)?.value ?? null

export const withoutKey = <Item extends { readonly key: string }>(items: readonly Item[], key: string): Item[] =>
  items.filter((item) => item.key !== key)

export const getKey = ({ key = 'x' }: ClientRequestMessage): string => key

export function toWrite(request: ClientRequestMessage): Write {
  const { id, session, serial, value = null } = request
  return { id, session, serial, key: getKey(request), value }
}

export const formatValue = (value: Value): string =>
  Array.isArray(value) ? JSON.stringify(value) : String(value ?? 'nothing')

export const formatEntry = ({ key, value }: Entry): string => `${key} = ${formatValue(value)}`

export const formatDuration = (ms: number): string =>
  ms >= 1000 ? `${Number((ms / 1000).toFixed(2))} s` : `${Math.round(ms)} ms`

const formatToken = (token: number | null): string => (token === null ? '' : `, token ${token}`)

/** Returns the values for a note about an entry. */
export const describeEntry = ({ key, value }: Entry) => ({ key, value: formatValue(value) })

const duration = { kind: 'number', max: 3_600_000, unit: 'ms' } as const
const GRAY_AND_CHERITON = 'Gray & Cheriton 1989, Leases'

export const spec = defineSpec({
  messages: {
    read: message<Numbered>('READ', ({ key }) => `READ ${key}`),
    value: message<Numbered & { value: Value; termMs: Term }>(
      'VALUE',
      ({ termMs, ...entry }) => `VALUE ${formatEntry(entry)}${termMs ? `, ${formatDuration(termMs)}` : ''}`,
    ),
    write: message<Numbered & Write>('WRITE', (write) => ({
      text: `WRITE ${formatEntry(write)}`,
      routine: false,
      carries: [write.id],
    })),
    /** `isObsolete` means that the client has written again since, so the server cannot tell the outcome. */
    written: message<Numbered & { termMs: Term; isObsolete: boolean }>('WRITE-OK', () => 'WRITE-OK'),
    invalidate: message<Numbered>('INVALIDATE', ({ key }) => `INVALIDATE ${key}`),
    ack: message<Numbered>('ACK', () => 'ACK'),
    get: message<Numbered>('GET', ({ key }) => `GET ${key}`),
    hit: message<Numbered & Entry>('HIT', (entry) => `HIT ${formatEntry(entry)}`),
    miss: message<Numbered & { token: number | null }>('MISS', ({ token }) => `MISS${formatToken(token)}`),
    wait: message<Numbered>('WAIT', () => 'WAIT'),
    set: message<Entry & { token: number | null }>('SET', (set) => `SET ${formatEntry(set)}${formatToken(set.token)}`),
    delete: message<Numbered & { id: string }>('DELETE', ({ key }) => `DELETE ${key}`),
  },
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

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type On<Type> = EventOf<typeof spec, Type>

/** The base of the nodes of all roles. */
export class CachingNode extends ProtocolNode<typeof spec> {
  isWrite({ message: { op } }: On<'request'>) {
    return op === 'write'
  }

  protected respond(client: NodeId, id: string, value?: Value) {
    this.send(client, { type: 'response', id, outcome: 'ok', ...(value !== undefined && { value }) })
  }

  /** Sets a timer to the earliest deadline, or stops it if there is none. */
  protected setTimerToEarliest(timer: (typeof spec.timers)[number], deadlines: readonly (Micros | null)[]) {
    const earliest = Math.min(...deadlines.map((deadline) => deadline ?? Infinity))
    if (earliest === Infinity) this.stopTimer(timer)
    else this.startTimerUntil(timer, earliest)
  }
}
