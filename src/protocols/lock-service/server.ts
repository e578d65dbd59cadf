import * as v from 'valibot'
import { microsToMs, msToMicros, setup, type Micros, type NodeId, type NodeKind, type StateOf } from '#kit'
import { getLockServerId, Sender, spec, type FileEntry, type On } from './spec.ts'

export interface Lock {
  readonly holder: Holder | null
  readonly waiters: readonly Waiter[]
  /** The time until which a free lock is reserved for the first waiter. */
  readonly reservedUntil: Micros | null
}

interface Waiter {
  readonly client: NodeId
  readonly id: string
}

interface Holder extends Waiter {
  readonly token: number
  /** The time at which the holder requested the lock, on its own clock. */
  readonly askedAt: Micros
  /** When the server frees the lock, on its own clock: the end of the lease plus a safety delay (`lockDelayMs`). */
  readonly expiresAt: Micros
  /** Set if `expiresAt` is on the wall clock: the same deadline on the monotonic clock. It only explains a jump. */
  readonly monotonicExpiresAt?: Micros
}

export type Locks = Readonly<Record<string, Lock>>

export interface FencedFile {
  readonly entries: readonly FileEntry[]
  /** The highest fencing token in any request for this file. Requests with a lower token are rejected. */
  readonly maxToken: number
  readonly lastWriteToken: number
}

/** A server's durable state. The first server stores the locks, and the others store the files. */
interface Disk {
  /** The last fencing token that the lock server issued. */
  readonly token: number
  readonly locks: Locks
  readonly files: Readonly<Record<string, FencedFile>>
}

/** Validates the initial disk that a scenario gives to a server. Only the lock server may have one. */
export const diskSchema: NodeKind['disk'] = (_serverId, { self, members }) =>
  self === getLockServerId(members)
    ? v.strictObject({ token: v.pipe(v.number(), v.safeInteger(), v.minValue(0)) })
    : v.never(`no disk: only the first server, ${getLockServerId(members)}, stores the last token`)

const EMPTY_DISK: Disk = { token: 0, locks: {}, files: {} }

export type ServerState = StateOf<LockServer> | StateOf<Storage>

class Server extends Sender {
  disk: Disk = { ...EMPTY_DISK, ...(this.boot.disk as Partial<Disk> | undefined) }
}

// The lock server, which grants each lock to at most one holder at a time (Burrows 2006)

const FREE_LOCK: Lock = { holder: null, waiters: [], reservedUntil: null }

export const getDeadline = ({ holder, reservedUntil }: Lock): Micros | null => holder?.expiresAt ?? reservedUntil

/** Returns how far the wall clock has jumped forward since a grant, or 0 if the lease does not depend on that clock. */
export const getJumpSinceGrant = (
  { expiresAt, monotonicExpiresAt }: Holder,
  clock: { wall: Micros; mono: Micros },
): Micros => (monotonicExpiresAt === undefined ? 0 : clock.wall - clock.mono - (expiresAt - monotonicExpiresAt))

function describeLock(key: string, { holder, waiters: [first] }: Lock, isFree: boolean): string {
  if (isFree) return `the lock on ${key} is free`
  return holder ? `${holder.client} holds it with token ${holder.token}` : `${first?.client} is ahead`
}

class LockServer extends Server {
  readonly kind = 'lockServer'
  readonly members = this.boot.members

  protected override durableState() {
    return this.rule('grants-on-disk') ? this.disk : undefined
  }

  private get usesWallClock() {
    return this.config.leaseClock === 'wall'
  }

  /** The time on the clock that measures leases and reservations. */
  private get leaseTime() {
    return this.usesWallClock ? this.wallTime : this.now
  }

  isRepeatedRequest({ from, message: { id, key } }: On<'acquire'>) {
    const { holder } = this.getLock(key)
    return holder?.client === from && holder.id === id
  }

  /** Responds to a retry or duplicate without extending the lease. */
  repeatGrant({ message: { key } }: On<'acquire'>) {
    const { holder } = this.getLock(key)
    if (holder) this.sendGrant(key, holder)
  }

  onAcquire({ from: client, message: { id, key, askedAt } }: On<'acquire'>) {
    const { holder } = this.getLock(key)
    // A request for a new operation implicitly releases the client's old lock.
    if (holder?.client === client) {
      this.line('replacesGrant', () => `${client} had token ${holder.token}`)
      this.free(key)
    }
    const lock = this.getLock(key)
    const isFree = lock.holder === null && (lock.waiters.length === 0 || lock.waiters[0]?.client === client)
    if (this.check('isFree', isFree, () => describeLock(key, lock, isFree))) this.grant(key, { client, id }, askedAt)
    else this.enqueue(key, { client, id })
    this.setLeaseTimer()
  }

  private grant(key: string, { client, id }: Waiter, askedAt: Micros) {
    const { leaseMs, lockDelayMs } = this.config
    const token = this.disk.token + 1
    const duration = msToMicros(leaseMs + lockDelayMs)
    const holder = {
      client,
      id,
      token,
      askedAt,
      expiresAt: this.leaseTime + duration,
      ...(this.usesWallClock && { monotonicExpiresAt: this.now + duration }),
    }

    const waiters = this.getLock(key).waiters.filter((waiter) => waiter.client !== client)
    this.disk = { ...this.disk, token }
    this.setLock(key, { holder, waiters, reservedUntil: null })
    this.sendGrant(key, holder)
    this.note('granted', { client, key, token, leaseMs })
  }

  private sendGrant(key: string, { client, id, token, askedAt }: Holder) {
    this.send(client, { type: 'granted', id, key, token, askedAt })
  }

  /** Appends a waiter to the queue. A client that is already waiting keeps its position. */
  private enqueue(key: string, waiter: Waiter) {
    const lock = this.getLock(key)
    const found = lock.waiters.findIndex(({ client }) => client === waiter.client)
    const index = found < 0 ? lock.waiters.length : found
    this.setLock(key, { ...lock, waiters: lock.waiters.toSpliced(index, 1, waiter) })
    this.send(waiter.client, { type: 'wait', id: waiter.id, key, place: index + 1 })
  }

  isCurrentToken({ message: { key, token } }: On<'release'>) {
    return this.getLock(key).holder?.token === token
  }

  onRelease({ from: client, message: { key, token } }: On<'release'>) {
    this.free(key)
    this.note('released', { client, key, token })
    this.setLeaseTimer()
  }

  expireLocks() {
    const { locks } = this.disk
    // The server writes its locks even if the timer fired early and none has expired.
    this.disk = { ...this.disk }
    for (const [key, lock] of Object.entries(locks)) {
      if ((getDeadline(lock) ?? Infinity) > this.leaseTime) continue
      const { holder, waiters } = lock
      const [missed, ...others] = waiters
      this.free(key, holder ? waiters : others)
      if (holder) this.noteExpiry(key, holder)
      else if (missed) this.note('missedTurn', { client: missed.client, key })
    }
    this.setLeaseTimer()
  }

  private noteExpiry(key: string, holder: Holder) {
    const { client, token, monotonicExpiresAt = this.now } = holder
    const earlyMs = Math.ceil(microsToMs(monotonicExpiresAt - this.now))
    const hasJumpedBack = getJumpSinceGrant(holder, { wall: this.wallTime, mono: this.now }) < 0

    if (earlyMs > 0) this.note('ranOutEarly', { client, key, token, earlyMs }, 'surprising')
    else this.note(hasJumpedBack ? 'ranOutLate' : 'ranOut', { client, key, token })
  }

  /** Frees a lock and notifies the waiters. With `wake: 'next'`, reserves it for the first waiter for `askAgainMs`. */
  private free(key: string, waiters = this.getLock(key).waiters) {
    const { wake, askAgainMs } = this.config
    const [next] = waiters
    if (wake === 'next' && next) {
      this.setLock(key, { holder: null, waiters, reservedUntil: this.leaseTime + msToMicros(askAgainMs) })
      this.send(next.client, { type: 'free', id: next.id, key })
    } else {
      this.setLock(key, FREE_LOCK)
      for (const { client, id } of waiters) this.send(client, { type: 'free', id, key })
    }
  }

  /** Sets the timer for the next lease or reservation that will expire. */
  setLeaseTimer() {
    const deadlines = Object.values(this.disk.locks).flatMap((lock) => getDeadline(lock) ?? [])
    if (deadlines.length === 0) this.stopTimer('lease')
    else if (this.usesWallClock) this.startWallClockTimer('lease', Math.min(...deadlines))
    else this.startTimerUntil('lease', Math.min(...deadlines))
  }

  private getLock(key: string) {
    return this.disk.locks[key] ?? FREE_LOCK
  }

  private setLock(key: string, lock: Lock) {
    this.disk = { ...this.disk, locks: { ...this.disk.locks, [key]: lock } }
  }
}

export const lockServer = setup(spec, LockServer).createMachine({
  id: 'lockService',
  initial: 'running',
  states: {
    running: {
      on: {
        start: { actions: 'setLeaseTimer' },
        acquire: [{ guard: 'isRepeatedRequest', actions: 'repeatGrant' }, { actions: 'onAcquire' }],
        release: { guard: 'isCurrentToken', actions: 'onRelease' },
        leaseTimeout: { actions: 'expireLocks' },
      },
    },
  },
})

// The storage server, which compares fencing tokens and knows nothing about leases (Kleppmann 2016)

const EMPTY_FILE: FencedFile = { entries: [], maxToken: 0, lastWriteToken: 0 }

class Storage extends Server {
  readonly kind = 'storage'

  hasToken({ message: { shown } }: On<'fetch'>) {
    return shown
  }

  private isCurrentToken({ message: { key, token } }: On<'fetch' | 'store'>) {
    const { maxToken } = this.getFile(key)
    return this.check('fencing', token >= maxToken, () => `token is ${token}, maxToken is ${maxToken}`)
  }

  private raiseMaxToken({ message: { key, token } }: On<'fetch' | 'store'>) {
    const file = this.getFile(key)
    if (token <= file.maxToken) return
    this.line('raised', () => `maxToken goes from ${file.maxToken} to ${token}`)
    this.setFile(key, { ...file, maxToken: token })
  }

  read({ from, message: { id, key, token } }: On<'fetch'>) {
    this.send(from, { type: 'contents', id, key, token, entries: this.getFile(key).entries })
  }

  readWithToken(event: On<'fetch'>) {
    if (!this.isCurrentToken(event)) return this.reject(event)
    this.raiseMaxToken(event)
    this.read(event)
  }

  /** A duplicate of a write that was already applied succeeds, even if its token is stale by now. */
  isRepeatedWrite({ message: { id, key } }: On<'store'>) {
    return this.getFile(key).entries.some(({ op }) => op === id)
  }

  acknowledge({ from, message: { id, key, token } }: On<'store'>) {
    this.send(from, { type: 'stored', id, key, token })
  }

  write(event: On<'store'>) {
    const { key, token, entries } = event.message
    const previous = this.getFile(key)
    if (!this.isCurrentToken(event)) return this.reject(event)
    this.raiseMaxToken(event)
    this.setFile(key, { ...this.getFile(key), entries, lastWriteToken: token })
    this.acknowledge(event)
    this.noteWrite(event, previous)
  }

  private reject({ from, message: { type: request, id, key, token } }: On<'fetch' | 'store'>) {
    const seen = this.getFile(key).maxToken
    this.send(from, { type: 'refused', request, id, key, token, seen })
    this.note('refused', { client: from, key, token, seen })
  }

  private noteWrite({ from: client, message: { key, token, entries } }: On<'store'>, previous: FencedFile) {
    const seen = previous.maxToken
    const isStale = token < seen
    const remaining = new Set(entries.map(({ op }) => op))
    const lost = previous.entries.filter(({ op }) => !remaining.has(op)).map(({ op }) => op.split('@')[0] ?? op)
    if (lost.length === 0) {
      if (isStale) return this.note('wroteLate', { client, key, token, seen })
      return this.note(this.rule('fencing') ? 'wrote' : 'wroteUnchecked', { client, key, token })
    }
    const forgotten = [...new Set(lost)].join(', ')
    if (isStale) this.note('wroteStale', { client, key, token, seen, forgotten }, 'surprising')
    else this.note('wroteOver', { client, key, forgotten }, 'surprising')
  }

  private getFile(key: string) {
    return this.disk.files[key] ?? EMPTY_FILE
  }

  private setFile(key: string, file: FencedFile) {
    this.disk = { ...this.disk, files: { ...this.disk.files, [key]: file } }
  }
}

export const storage = setup(spec, Storage).createMachine({
  id: 'storage',
  initial: 'running',
  states: {
    running: {
      on: {
        fetch: [{ guard: 'hasToken', actions: 'readWithToken' }, { actions: 'read' }],
        store: [{ guard: 'isRepeatedWrite', actions: 'acknowledge' }, { actions: 'write' }],
      },
    },
  },
})
