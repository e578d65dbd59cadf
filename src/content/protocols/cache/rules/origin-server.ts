import { msToMicros, type EngineEffect, type Micros } from '../../../../core/engine/protocol.ts'
import { cacheSpec, formatCacheValue, getOriginServerValue } from '../definitions.ts'
import type {
  CacheEvent,
  CacheEventOf as EventOf,
  CacheLeaseHolder,
  CacheNodeState as State,
  CacheHandlerResult as Result,
  CacheLeaseDurationMs,
  CacheWrite,
  WaitingCacheWrite,
} from '../definitions.ts'
import {
  getCacheRequestKey,
  respondOkToCacheClient,
  setTimerToEarliest,
  toCacheWrite,
  withoutItemsForKey,
} from './request-helpers.ts'

/** The server that stores the data. With a TTL, and as the database of a look-aside cache, it has no holders. */

const { note, send, startTimerUntil } = cacheSpec

/** Returns a patch with these holders. Callbacks never expire, so they must survive a crash. */
const setHolders = ({ mode, disk }: State, holders: readonly CacheLeaseHolder[]) => ({
  holders,
  disk: mode === 'callbacks' ? { ...disk, callbacks: holders } : disk,
})

const hasExpired = ({ expiresAt }: CacheLeaseHolder, mono: Micros): boolean => expiresAt !== null && expiresAt <= mono

type Request = Pick<CacheLeaseHolder, 'cache' | 'key' | 'seq'>

interface Grant {
  readonly patch: Partial<State>
  readonly termMs: CacheLeaseDurationMs
  readonly notes: readonly EngineEffect[]
}

/** Decides for how long a cache may keep the value that it is about to receive, and records the holder. */
function grant(state: State, { cache, key, seq }: Request, { config, mono }: CacheEvent): Grant {
  const { mode, termMs, marginMs } = config
  if (mode === 'ttl' || mode === 'look-aside') return { patch: {}, termMs: mode === 'ttl' ? termMs : 0, notes: [] }
  // New holders could delay a waiting write forever.
  if (state.waiting.some((write) => write.key === key))
    return { patch: {}, termMs: 0, notes: [note('refusesToGrant', { cache, key })] }
  const previous = state.holders.find((holder) => holder.cache === cache && holder.key === key)
  const expiresAt = mode === 'leases' ? Math.max(previous?.expiresAt ?? 0, mono + msToMicros(termMs + marginMs)) : null
  const holder = { cache, key, seq: Math.max(seq, previous?.seq ?? 0), expiresAt, invalidatedAt: null }
  const patch = setHolders(state, [...state.holders.filter((other) => other !== previous), holder])
  if (mode === 'callbacks') return { patch, termMs: null, notes: [note('recordsCallback', { cache, key })] }
  const disk = termMs > state.disk.maxTermMs ? { ...state.disk, maxTermMs: termMs } : state.disk
  return { patch: { ...patch, disk }, termMs, notes: [note('grantsLease', { cache, key, termMs })] }
}

export function answerCacheMiss(state: State, event: EventOf<'read'>): Result {
  const { key, seq } = event.message
  const { patch, termMs, notes } = grant(state, { cache: event.from, key, seq }, event)
  const value = getOriginServerValue(state, key)
  return { patch, effects: [...notes, send(event.from, { type: 'value', key, seq, value, termMs })] }
}

export const answerUncachedRead = (state: State, { from, message }: EventOf<'request'>): Result => ({
  effects: [respondOkToCacheClient(from, message.id, getOriginServerValue(state, getCacheRequestKey(message)))],
})

/** Removes a holder, unless it got its lease or callback for a later request than `seq`. */
function release(state: State, { cache, key, seq }: Request): Required<Result> {
  const holder = state.holders.find((other) => other.cache === cache && other.key === key && other.seq <= seq)
  if (!holder) return { patch: {}, effects: [] }
  const others = state.holders.filter((other) => other !== holder)
  return { patch: setHolders(state, others), effects: [note('released', { cache, key }, 'routine')] }
}

export const handleInvalidationAck = (state: State, { from, message }: EventOf<'ack'>): Result =>
  release(state, { cache: from, ...message })

type WriteEvent = EventOf<'write' | 'request'>

function toWaitingWrite(event: WriteEvent): WaitingCacheWrite {
  if (event.type === 'request') return { ...toCacheWrite(event.message), from: event.from, seq: null }
  const { type: _, ...write } = event.message
  return { ...write, from: event.from }
}

const getLastSerial = ({ disk }: State, { session }: CacheWrite): number => disk.lastSerials[session] ?? 0

const acknowledge = ({ from, id, key, seq }: WaitingCacheWrite, termMs: CacheLeaseDurationMs, isObsolete: boolean) =>
  seq !== null
    ? [send(from, { type: 'written', key, seq, termMs, isObsolete })]
    : isObsolete
      ? []
      : [respondOkToCacheClient(from, id)]

const describeWrite = ({ key, value }: CacheWrite) => ({ key, value: formatCacheValue(value) })

const skipDuplicate = (state: State, write: WaitingCacheWrite): EngineEffect[] => [
  note('duplicateWrite', describeWrite(write), 'routine'),
  ...acknowledge(write, 0, write.serial < getLastSerial(state, write)),
]

const sendInvalidate = ({ cache, key, seq }: CacheLeaseHolder) => send(cache, { type: 'invalidate', key, seq })

const listCaches = (holders: readonly CacheLeaseHolder[]): string => holders.map(({ cache }) => cache).join(', ')

/** Queues a write and invalidates the other copies. The writer's cache discarded its own copy when it sent the write. */
export function queueWriteAndInvalidate(before: State, event: WriteEvent): Result {
  const write = toWaitingWrite(event)
  if (write.serial <= getLastSerial(before, write)) return { effects: skipDuplicate(before, write) }
  const released = release(before, { cache: write.from, key: write.key, seq: write.seq ?? 0 })
  const state = { ...before, ...released.patch }
  const targets = state.holders.filter(
    (holder) => holder.key === write.key && holder.invalidatedAt === null && !hasExpired(holder, event.mono),
  )
  const holders = state.holders.map((holder) =>
    targets.includes(holder) ? { ...holder, invalidatedAt: event.mono } : holder,
  )
  const notes =
    targets.length > 0 ? [note('invalidates', { ...describeWrite(write), caches: listCaches(targets) })] : []
  return {
    patch: { ...released.patch, holders, waiting: [...state.waiting, write] },
    effects: [...released.effects, ...notes, ...targets.map(sendInvalidate)],
  }
}

function store(before: State, write: WaitingCacheWrite, event: CacheEvent): Required<Result> {
  const waiting = before.waiting.filter((other) => other !== write)
  if (write.serial <= getLastSerial(before, write)) return { patch: { waiting }, effects: skipDuplicate(before, write) }
  const { id, key, value, session, serial, from, seq } = write
  const ignored = before.holders.filter((holder) => holder.key === key)
  const { holders, disk } = setHolders(before, withoutItemsForKey(before.holders, key))
  const data = [...withoutItemsForKey(disk.data, key), { id, key, value }]
  const stored = { waiting, holders, disk: { ...disk, data, lastSerials: { ...disk.lastSerials, [session]: serial } } }
  const granted = seq === null ? undefined : grant({ ...before, ...stored }, { cache: from, key, seq }, event)
  return {
    patch: { ...stored, ...granted?.patch },
    effects: [
      ...(ignored.length > 0 ? [note('storesEarly', { caches: listCaches(ignored) }, 'surprising')] : []),
      note('stores', describeWrite(write)),
      ...(granted?.notes ?? []),
      ...acknowledge(write, granted ? granted.termMs : 0, false),
    ],
  }
}

/** Forgets expired leases, and stores each waiting write whose key has no holders left. */
export function completeUnblockedCacheWrites(before: State, event: CacheEvent): Result {
  const { mono, config } = event
  const expired = before.holders.filter((holder) => hasExpired(holder, mono))
  const effects = expired.map(({ cache, key }) =>
    note('leaseExpired', { cache, key }, before.waiting.some((write) => write.key === key) ? 'significant' : 'routine'),
  )
  let state = before
  if (expired.length > 0) state = { ...state, holders: state.holders.filter((holder) => !expired.includes(holder)) }
  for (const write of before.waiting) {
    if (config.rules['wait-for-holders'] && state.holders.some(({ key }) => key === write.key)) continue
    const result = store(state, write, event)
    state = { ...state, ...result.patch }
    effects.push(...result.effects)
  }
  const { holders, waiting, disk } = state
  const timer =
    config.mode === 'callbacks'
      ? setTimerToEarliest(
          'retry',
          holders.map((holder) => getResendTime(holder, event)),
          mono,
        )
      : setTimerToEarliest(
          'expiry',
          holders.map(({ expiresAt }) => expiresAt),
          mono,
        )
  return { patch: { holders, waiting, disk }, effects: [...effects, timer] }
}

const getResendTime = ({ invalidatedAt }: CacheLeaseHolder, { config }: CacheEvent): Micros | null =>
  invalidatedAt === null ? null : invalidatedAt + msToMicros(config.resendMs)

export function resendInvalidations({ holders }: State, event: EventOf<'retryTimeout'>): Result {
  const due = holders.filter((holder) => (getResendTime(holder, event) ?? Infinity) <= event.mono)
  if (due.length === 0) return {}
  return {
    patch: {
      holders: holders.map((holder) => (due.includes(holder) ? { ...holder, invalidatedAt: event.mono } : holder)),
    },
    effects: due.flatMap((holder) => [
      note('invalidatesAgain', { cache: holder.cache, key: holder.key }),
      sendInvalidate(holder),
    ]),
  }
}

export const mayHaveForgottenLeases = ({ disk }: State, { config }: CacheEvent): boolean =>
  disk.maxTermMs > 0 && config.rules['wait-after-restart']

export function startLeaseRecovery({ disk }: State, { config, mono }: CacheEvent): Result {
  const waitMs = disk.maxTermMs + config.marginMs
  const recoversAt = mono + msToMicros(waitMs)
  return {
    patch: { recoversAt },
    effects: [note('recovers', { waitMs }), startTimerUntil('recovery', recoversAt, mono)],
  }
}

export function noteWriteDelayedByRecovery({ waiting }: State, event: WriteEvent): Result {
  const write = waiting.find(({ id }) => id === event.message.id)
  return { effects: write ? [note('delaysWrite', describeWrite(write))] : [] }
}

export const isLeaseRecoveryOver = ({ recoversAt }: State, { mono }: CacheEvent): boolean => mono >= recoversAt

/** Restarts the recovery timer if it fired early. */
export const continueLeaseRecovery = ({ recoversAt }: State, { mono }: CacheEvent): Result => ({
  effects: mono < recoversAt ? [startTimerUntil('recovery', recoversAt, mono)] : [],
})

export const finishLeaseRecovery = (): Result => ({ effects: [note('recovered')] })

export const hasWaitingWrite = ({ waiting }: State): boolean => waiting.length > 0

export const hasNoWaitingWrite = (state: State): boolean => !hasWaitingWrite(state)
