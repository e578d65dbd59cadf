import * as v from 'valibot'
import type { NodeBootInfo, EngineEffect, Micros, NodeId, Op, Value, NodeRole } from '../../../core/engine/protocol.ts'
import { hashId } from '../../../core/engine/random.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { Decision as DecisionOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

/** The fields of every message. `id` identifies the client operation. */
interface BaseMessage {
  readonly id: string
  readonly key: string
}

interface Acquire extends BaseMessage {
  readonly type: 'acquire'
  /** The request time on the client's clock. The grant echoes it, and the client counts its lease from it. */
  readonly askedAt: Micros
}
interface Release extends BaseMessage {
  readonly type: 'release'
  readonly token: number
}
interface Granted extends BaseMessage {
  readonly type: 'granted'
  readonly token: number
  readonly askedAt: Micros
}
/** The response when the lock is taken. `place` is the client's 1-based position in the queue. */
interface Wait extends BaseMessage {
  readonly type: 'wait'
  readonly place: number
}
/** A notification that the lock is free and that the client should request it again. */
interface Free extends BaseMessage {
  readonly type: 'free'
}

/** A file read. `token` is the fencing token, or 0 without a lock. Storage checks it only if `shown` is true. */
interface Fetch extends BaseMessage {
  readonly type: 'fetch'
  readonly token: number
  readonly shown: boolean
}
interface Contents extends BaseMessage {
  readonly type: 'contents'
  readonly token: number
  readonly entries: readonly FileEditEntry[]
}
/** A write that replaces the whole file. */
interface Store extends BaseMessage {
  readonly type: 'store'
  readonly token: number
  readonly entries: readonly FileEditEntry[]
}
interface Stored extends BaseMessage {
  readonly type: 'stored'
  readonly token: number
}
/** The rejection of a stale token. `seen` is the highest token that the storage has seen. */
interface Refused extends BaseMessage {
  readonly type: 'refused'
  readonly request: (Fetch | Store)['type']
  readonly token: number
  readonly seen: number
}

type LockRequest = Acquire | Release | Fetch | Store
type LockResponse = Granted | Wait | Free | Contents | Stored | Refused
export type LockMessage = LockRequest | LockResponse

/** A lock's holder and its FIFO queue of waiters. */
export interface LockState {
  readonly holder: LockHolder | null
  readonly waiters: readonly LockWaiter[]
  /** The time until which a free lock is reserved for the first waiter. */
  readonly reservedUntil: Micros | null
}

export interface LockWaiter {
  readonly client: NodeId
  readonly id: string
}

export interface LockHolder extends LockWaiter {
  readonly token: number
  /** The request time on the holder's clock. */
  readonly askedAt: Micros
  /** The end of the lease plus the lock-delay, on the lock server's clock. */
  readonly expiresAt: Micros
}

export type LocksByKey = Readonly<Record<string, LockState>>

/** The value that one edit appended to a file. */
export interface FileEditEntry {
  readonly op: string
  readonly value: Value
  /** The fencing token under which the entry was written. */
  readonly token: number
}

export interface FencedFile {
  readonly entries: readonly FileEditEntry[]
  /** The highest token received with any request. Fencing needs no other state. */
  readonly maxToken: number
  readonly lastWriteToken: number
}

type Files = Readonly<Record<string, FencedFile>>

/** A server's durable state. The first server stores the locks, and the others store the files. */
interface Disk {
  /** The last token issued. */
  readonly token: number
  readonly locks: LocksByKey
  readonly files: Files
}

/** The schema of an initial disk in a scenario. */
export const lockServiceDiskSchema: NodeRole['disk'] = (_serverId, { self, members }) =>
  self === getLockServerId(members)
    ? v.strictObject({ token: v.pipe(v.number(), v.safeInteger(), v.minValue(0)) })
    : v.never(`no disk: only the first server, ${getLockServerId(members)}, stores the last token`)

export interface LockServiceNodeState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: Disk
}

const EMPTY_DISK: Disk = { token: 0, locks: {}, files: {} }

export const initLockServiceNode = ({ self, members, disk }: NodeBootInfo<never>): LockServiceNodeState => ({
  self,
  members,
  disk: { ...EMPTY_DISK, ...(disk as Partial<Disk> | undefined) },
})

export const getLockServerId = (members: readonly NodeId[]): NodeId => members[0] ?? ''

/** Returns the storage server for a file, chosen by hashing its key. */
export function getStorageServerId(members: readonly NodeId[], key: string): NodeId {
  const servers = members.slice(1)
  return servers[(hashId(key) >>> 0) % servers.length] ?? ''
}

/** The state of a client that edits a file under a lock. None of it is durable. */
export interface LockClientState {
  readonly self: NodeId
  readonly servers: readonly NodeId[]
  readonly task: LockedFileEdit | null
  /** The last write that timed out, kept so that a late response can still be reported to observers. */
  readonly unresolvedWrite: LockAcquisition | null
}

/** One acquisition of a lock, identified by its operation and token. */
export interface LockAcquisition {
  readonly id: string
  readonly token: number
}

export interface LockedFileEdit {
  readonly op: Op
  readonly key: string
  readonly startedAt: Micros
  readonly token: number
  /** The end of the lease, on the client's clock. */
  readonly leaseExpiresAt: Micros
  readonly entries: readonly FileEditEntry[]
}

export const initLockClient = ({ self, members }: NodeBootInfo<never>): LockClientState => ({
  self,
  servers: members,
  task: null,
  unresolvedWrite: null,
})

const duration = { kind: 'number', min: 1, max: 600_000, unit: 'ms' } as const

export const lockServiceSpec = defineProtocolSpec({
  types: {} as { state: LockServiceNodeState; messages: LockMessage },
  timers: ['lease', 'ask', 'work', 'prepare', 'request'],
  settings: {
    leaseMs: {
      ...duration,
      default: 500,
      label: 'A lease on a lock lasts',
      costs: 'Shorter: a holder that works for longer loses it. Longer: others wait for longer when a holder dies.',
    },
    lockDelayMs: {
      ...duration,
      min: 0,
      default: 0,
      label: 'Lock-delay: a lock that ran out is lent again after',
      costs: 'Longer: late writes of the old holder do less harm, but nobody can work meanwhile.',
    },
    wake: {
      kind: 'choice',
      default: 'next',
      choices: ['next', 'all'],
      label: 'When a lock is free, the service tells (next) who has waited longest, (all) everybody who waits',
      costs: 'all: everybody asks again, for one lock. next: the service keeps a line.',
    },
    askAgainMs: {
      ...duration,
      default: 200,
      label: 'A client that waits for a lock asks again every',
      costs: 'Shorter: more messages. Longer: a lost message costs more time.',
    },
    workMs: {
      ...duration,
      min: 0,
      default: 20,
      label: 'Between reading and writing a holder works for',
      costs: 'Longer than the lease: it never gets to write.',
    },
    prepareMs: {
      ...duration,
      min: 0,
      default: 5,
      label: 'From looking at its lease to sending the write a holder takes',
      costs: 'In practice never 0: a client can be stopped between looking and sending.',
    },
    checksLease: {
      kind: 'flag',
      default: true,
      label: 'A holder looks at its lease, on its own clock, before it writes',
      costs: 'off: it writes however late it is. on: it can still be too late.',
    },
    clientTimeoutMs: {
      ...duration,
      default: 2000,
      label: 'A client gives up after',
      costs: 'Shorter: more operations whose fate nobody knows. Longer: the client is stuck for longer.',
    },
  },
  safety: {
    fencing: {
      title: 'Storage refuses a token lower than it has seen',
      why: 'A client that slept through the end of its lease wakes, believes in its lock and overwrites what its successor wrote.',
      source: 'Kleppmann 2016, How to do distributed locking, “Making the lock safe with fencing”',
    },
    'reads-carry-token': {
      title: 'The token goes with reads too, not only with writes',
      why: 'Between the new holder’s read and its write, a late write of the old one is still accepted, and then overwritten.',
      source: 'Burrows 2006, The Chubby lock service, §2.4: sequencers go with every request',
    },
    'grants-on-disk': {
      title: 'A grant is on disk before the client hears of it',
      why: 'A lock service that comes back from a crash can give the same token to somebody else.',
      source: 'Kleppmann 2016: the token grows with every grant',
    },
  },
  sentences: {
    granted: 'The lock on {key} is free, so {node} lends it to {client} for {leaseMs} ms, with token {token}.',
    released: '{client} is done, so {node} takes back the lock on {key}, token {token}.',
    ranOut: '{client} has not given back the lock on {key} in time, so for {node} token {token} has run out.',
    missedTurn: '{client} does not come for the lock on {key}, so {node} goes on to the next in line.',

    wrote: '{client} shows token {token} and nothing higher has been seen, so {node} writes {key}.',
    wroteUnchecked: '{client} shows token {token}, and nobody compares: {node} writes {key}.',
    wroteLate: '{client} shows token {token} although {seen} has been seen, and nobody compares: {node} writes {key}.',
    wroteStale:
      '{client} shows token {token} although {seen} has been seen, and nobody compares: {node} writes {key}, and what {forgotten} wrote is gone.',
    wroteOver:
      '{client} writes {key} as it had read it, with a change of its own: what {forgotten} wrote after that is gone.',
    refused: '{client} shows token {token}, but {seen} has been seen for {key}, so {node} refuses.',

    holds: '{service} lends {node} the lock, so it reads {key}, with token {token}.',
    lapsed:
      'The lease of {node} ran out {lateMs} ms ago by its own clock, so it does not write {key}: it asks for the lock again.',
    checked: '{node} has the lock for {leftMs} ms more by its own clock, so it gets ready to write {key}.',
    sends: '{node} is ready, so it sends its write of {key}, with token {token}.',
    sendsLate:
      '{node} does not look at its lease when it sends, so its write of {key} with token {token} goes out {lateMs} ms after the lease ran out.',
    clientRefused: '{storage} has seen token {seen}, so the write of {node} was not done: it failed.',
    clientGaveUp:
      'After {waitedMs} ms {node} has no answer to its write, so it cannot tell whether that was done: the outcome is unknown.',
    clientStopped: '{node} has waited for {waitedMs} ms and written nothing, so it gives up: the operation failed.',
  },
})

const BYTES = 100
const BYTES_PER_ENTRY = 40

export const sendLockMessage = (to: NodeId, message: LockMessage): EngineEffect =>
  lockServiceSpec.send(to, message, BYTES + ('entries' in message ? BYTES_PER_ENTRY * message.entries.length : 0))

export type Event = ProtocolEventOf<typeof lockServiceSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<LockServiceNodeState>
export type LockClientDecision = DecisionOf<LockClientState>
