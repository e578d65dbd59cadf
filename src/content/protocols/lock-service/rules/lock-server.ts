import { msToMicros, type EngineEffect, type Micros, type NodeId } from '../../../../core/engine/protocol.ts'
import { lockServiceSpec, sendLockServiceMessage } from '../definitions.ts'
import type {
  LockServerHandlerResult,
  LockServiceEvent,
  LockHolder,
  LockState,
  LocksByKey,
  LockServiceEventOf,
  LockServerState,
  LockWaiter,
} from '../definitions.ts'

const { note, startTimerUntil, stopTimer } = lockServiceSpec

// The lock server, which grants each lock to at most one holder at a time (Burrows 2006).

export const isLockServer = ({ self, members }: LockServerState): boolean => self === members[0]

export const startLockServer = (
  { disk }: LockServerState,
  { mono }: LockServiceEventOf<'start'>,
): LockServerHandlerResult => ({
  effects: [resetLeaseTimer(disk.locks, mono)],
})

export function handleLockAcquire(
  server: LockServerState,
  event: LockServiceEventOf<'acquire'>,
): LockServerHandlerResult {
  const { from: client, message, mono, config } = event
  const { id, key } = message
  const current = lockOf(server, key)
  const { holder } = current
  // A retry or duplicate: resend the grant without extending the lease.
  if (holder?.client === client && holder.id === id) return { effects: [sendGrant(key, holder)] }
  // A request for a new operation implicitly releases the client's old lock.
  const { lock, effects } =
    holder?.client === client ? freeAndNotify(key, current, event) : { lock: current, effects: [] }
  if (!canAcquire(lock, client)) {
    const queued = enqueue(lock, { client, id })
    const position = queued.waiters.findIndex((waiter) => waiter.client === client) + 1
    const wait = sendLockServiceMessage(client, { type: 'wait', id, key, place: position })
    return saveLocks(server, { ...server.disk.locks, [key]: queued }, [...effects, wait], event)
  }
  const token = server.disk.token + 1
  const expiresAt = mono + msToMicros(config.leaseMs + config.lockDelayMs)
  const next: LockHolder = { client, id, token, askedAt: message.askedAt, expiresAt }
  const waiters = lock.waiters.filter((waiter) => waiter.client !== client)
  const locks = { ...server.disk.locks, [key]: { holder: next, waiters, reservedUntil: null } }
  const granted = note('granted', { client, key, token, leaseMs: config.leaseMs })
  return saveLocks(server, locks, [...effects, sendGrant(key, next), granted], event, token)
}

const sendGrant = (key: string, { client, id, token, askedAt }: LockHolder): EngineEffect =>
  sendLockServiceMessage(client, { type: 'granted', id, key, token, askedAt })

export function handleLockRelease(
  server: LockServerState,
  event: LockServiceEventOf<'release'>,
): LockServerHandlerResult {
  const { from: client, message } = event
  const { key, token } = message
  const lock = lockOf(server, key)
  if (lock.holder?.token !== token) return {}
  const freed = freeAndNotify(key, lock, event)
  const released = note('released', { client, key, token })
  return saveLocks(server, { ...server.disk.locks, [key]: freed.lock }, [...freed.effects, released], event)
}

export function expireLocks(
  server: LockServerState,
  event: LockServiceEventOf<'leaseTimeout'>,
): LockServerHandlerResult {
  const locks: Record<string, LockState> = { ...server.disk.locks }
  const effects: EngineEffect[] = []
  for (const [key, lock] of Object.entries(locks)) {
    if (!isExpired(lock, event.mono)) continue
    const { holder, waiters } = lock
    const [missed, ...others] = waiters
    const remaining = holder ? lock : { ...lock, waiters: others }
    const freed = freeAndNotify(key, remaining, event)
    locks[key] = freed.lock
    effects.push(...freed.effects)
    if (holder) effects.push(note('ranOut', { client: holder.client, key, token: holder.token }))
    else if (missed) effects.push(note('missedTurn', { client: missed.client, key }))
  }
  return saveLocks(server, locks, effects, event)
}

/** Frees a lock and notifies the waiters. With `wake: 'next'`, reserves it for the first waiter for `askAgainMs`. */
function freeAndNotify(key: string, lock: LockState, { mono, config }: LockServiceEvent) {
  const notices = (config.wake === 'all' ? lock.waiters : lock.waiters.slice(0, 1)).map(({ client, id }) =>
    sendLockServiceMessage(client, { type: 'free', id, key }),
  )
  const isReserved = config.wake === 'next' && lock.waiters.length > 0
  const waiters = config.wake === 'all' ? [] : lock.waiters
  const reservedUntil = isReserved ? mono + msToMicros(config.askAgainMs) : null
  return { lock: { holder: null, waiters, reservedUntil }, effects: notices }
}

/** Stores the locks on disk and sets the timer for the next lease or reservation that will expire. */
const saveLocks = (
  { disk }: LockServerState,
  locks: LocksByKey,
  effects: readonly EngineEffect[],
  { mono }: LockServiceEvent,
  token = disk.token,
): LockServerHandlerResult => ({
  patch: { disk: { ...disk, token, locks } },
  effects: [...effects, resetLeaseTimer(locks, mono)],
})

function resetLeaseTimer(locks: LocksByKey, now: Micros): EngineEffect {
  const deadlines = Object.values(locks).flatMap((lock) => getLockDeadline(lock) ?? [])
  return deadlines.length === 0 ? stopTimer('lease') : startTimerUntil('lease', Math.min(...deadlines), now)
}

const FREE_LOCK: LockState = { holder: null, waiters: [], reservedUntil: null }

const lockOf = ({ disk }: LockServerState, key: string): LockState => disk.locks[key] ?? FREE_LOCK

const canAcquire = ({ holder, waiters }: LockState, client: NodeId): boolean =>
  holder === null && (waiters.length === 0 || waiters[0]?.client === client)

/** Appends a waiter to the queue. A client that is already waiting keeps its position. */
const enqueue = (lock: LockState, waiter: LockWaiter): LockState => ({
  ...lock,
  waiters: lock.waiters.some(({ client }) => client === waiter.client)
    ? lock.waiters.map((other) => (other.client === waiter.client ? waiter : other))
    : [...lock.waiters, waiter],
})

export const getLockDeadline = ({ holder, reservedUntil }: LockState): Micros | null =>
  holder?.expiresAt ?? reservedUntil

const isExpired = (lock: LockState, now: Micros): boolean => (getLockDeadline(lock) ?? Infinity) <= now
