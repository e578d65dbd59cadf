import { msToMicros } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, NodeId } from '../../../../core/engine/protocol.ts'
import { lockService, send } from '../definitions.ts'
import type { Decision, Event, Holder, Lock, Locks, On, Server, Waiter } from '../definitions.ts'

const { note, startTimerUntil, stopTimer } = lockService

/** The lock service: one holder at a time, as far as it can know (Burrows 2006). */

export const keepsLocks = ({ self, members }: Server): boolean => self === members[0]

/** Comes back with the locks that its disk knows of. */
export const openShop = ({ disk }: Server, { mono }: On<'start'>): Decision => ({
  effects: [watch(disk.locks, mono)],
})

export function acquire(server: Server, event: On<'acquire'>): Decision {
  const { from: client, message, mono, config } = event
  const { id, key } = message
  const found = lockOf(server, key)
  const { holder } = found
  // The grant was lost, or comes twice. The lease is the one that it was.
  if (holder?.client === client && holder.id === id) return { effects: [grant(key, holder)] }
  // Who asks for something new has done with what it had.
  const { lock, effects } = holder?.client === client ? open(key, found, event) : { lock: found, effects: [] }
  if (!isOpenTo(lock, client)) {
    const waiting = lineUp(lock, { client, id })
    const wait = send(client, { type: 'wait', id, key, place: placeOf(waiting, client) })
    return keep(server, { ...server.disk.locks, [key]: waiting }, [...effects, wait], event)
  }
  const token = server.disk.token + 1
  const until = mono + msToMicros(config.leaseMs + config.lockDelayMs)
  const next: Holder = { client, id, token, askedAt: message.askedAt, until }
  return keep(
    server,
    { ...server.disk.locks, [key]: grantTo(lock, next) },
    [...effects, grant(key, next), note('granted', { client, key, token, leaseMs: config.leaseMs })],
    event,
    token,
  )
}

const grant = (key: string, { client, id, token, askedAt }: Holder): EngineEffect =>
  send(client, { type: 'granted', id, key, token, askedAt })

export function release(server: Server, event: On<'release'>): Decision {
  const { from: client, message } = event
  const { key, token } = message
  const lock = lockOf(server, key)
  if (lock.holder?.token !== token) return {}
  const turn = open(key, lock, event)
  const told = note('released', { client, key, token })
  return keep(server, { ...server.disk.locks, [key]: turn.lock }, [...turn.effects, told], event)
}

/** Leases that have run out, and turns that nobody took. */
export function runOut(server: Server, event: On<'leaseTimeout'>): Decision {
  const locks: Record<string, Lock> = { ...server.disk.locks }
  const effects: EngineEffect[] = []
  for (const [key, lock] of Object.entries(locks)) {
    if (!isDue(lock, event.mono)) continue
    const { holder, line } = lock
    const [missed, ...others] = line
    const left = holder ? lock : { ...lock, line: others }
    const turn = open(key, left, event)
    locks[key] = turn.lock
    effects.push(...turn.effects)
    if (holder) effects.push(note('ranOut', { client: holder.client, key, token: holder.token }))
    else if (missed) effects.push(note('missedTurn', { client: missed.client, key }))
  }
  return keep(server, locks, effects, event)
}

/** What becomes of one lock. */
interface Turn {
  readonly lock: Lock
  readonly effects: readonly EngineEffect[]
}

/** Nobody has it any more. Tells who waits; the first in line has a while to come. */
function open(key: string, lock: Lock, { mono, config }: Event): Turn {
  const told = (config.wake === 'all' ? lock.line : lock.line.slice(0, 1)).map(({ client, id }) =>
    send(client, { type: 'free', id, key }),
  )
  const hasTurn = config.wake === 'next' && lock.line.length > 0
  const line = config.wake === 'all' ? [] : lock.line
  const turnUntil = hasTurn ? mono + msToMicros(config.askAgainMs) : null
  return { lock: { holder: null, line, turnUntil }, effects: told }
}

/** Keeps the locks as they are now and watches for the next that runs out. */
const keep = (
  { disk }: Server,
  locks: Locks,
  effects: readonly EngineEffect[],
  { mono }: Event,
  token = disk.token,
): Decision => ({ patch: { disk: { ...disk, token, locks } }, effects: [...effects, watch(locks, mono)] })

function watch(locks: Locks, now: Micros): EngineEffect {
  const deadlines = Object.values(locks).flatMap((lock) => deadlineOf(lock) ?? [])
  return deadlines.length === 0 ? stopTimer('lease') : startTimerUntil('lease', Math.min(...deadlines), now)
}

// ---------------------------------------------------------------- one lock

const freeLock: Lock = { holder: null, line: [], turnUntil: null }

const lockOf = ({ disk }: Server, key: string): Lock => disk.locks[key] ?? freeLock

/** It is free and nobody came earlier. */
const isOpenTo = ({ holder, line }: Lock, client: NodeId): boolean =>
  holder === null && (line.length === 0 || line[0]?.client === client)

/** Takes a place at the end of the line, or keeps the one it has. */
const lineUp = (lock: Lock, waiter: Waiter): Lock => ({
  ...lock,
  line: lock.line.some(({ client }) => client === waiter.client)
    ? lock.line.map((each) => (each.client === waiter.client ? waiter : each))
    : [...lock.line, waiter],
})

const placeOf = ({ line }: Lock, client: NodeId): number => line.findIndex((each) => each.client === client) + 1

const grantTo = (lock: Lock, holder: Holder): Lock => ({
  holder,
  line: lock.line.filter(({ client }) => client !== holder.client),
  turnUntil: null,
})

/** When something has to be done about it, if nobody comes. */
export const deadlineOf = ({ holder, turnUntil }: Lock): Micros | null => holder?.until ?? turnUntil

const isDue = (lock: Lock, now: Micros): boolean => {
  const deadline = deadlineOf(lock)
  return deadline !== null && deadline <= now
}
