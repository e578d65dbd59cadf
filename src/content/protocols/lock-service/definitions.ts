import * as v from 'valibot'
import type { NodeBootInfo, EngineEffect, Micros, NodeId, Op, Value, NodeKind } from '../../../core/engine/protocol.ts'
import { hashId } from '../../../core/engine/random.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

/** A lock or file message. `id` identifies the client operation, and `key` names the lock and its file. */
export type LockServiceMessage = { readonly id: string; readonly key: string } & LockMessageBody

type LockMessageBody =
  /** Requests a lock. The client counts its lease from `askedAt`, the time of the request on its own clock. */
  | { readonly type: 'acquire'; readonly askedAt: Micros }
  | { readonly type: 'granted'; readonly token: number; readonly askedAt: Micros }
  /** The response when the lock is taken. `place` is the client's 1-based position in the queue. */
  | { readonly type: 'wait'; readonly place: number }
  /** A notification that the lock is free and that the client should request it again. */
  | { readonly type: 'free' }
  | { readonly type: 'release'; readonly token: number }
  /** Reads a file. The storage checks the fencing `token` (0 without a lock) only if `shown` is true. */
  | { readonly type: 'fetch'; readonly token: number; readonly shown: boolean }
  | { readonly type: 'contents'; readonly token: number; readonly entries: readonly FileEditEntry[] }
  /** A write that replaces the whole file. */
  | { readonly type: 'store'; readonly token: number; readonly entries: readonly FileEditEntry[] }
  | { readonly type: 'stored'; readonly token: number }
  /** The rejection of a stale token. `seen` is the highest token that the storage server has seen. */
  | { readonly type: 'refused'; readonly request: 'fetch' | 'store'; readonly token: number; readonly seen: number }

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
  /** The time at which the holder requested the lock, on its own clock. */
  readonly askedAt: Micros
  /** When the server frees the lock, on its own clock: the end of the lease plus a safety delay (`lockDelayMs`). */
  readonly expiresAt: Micros
}

export type LocksByKey = Readonly<Record<string, LockState>>

/** The value that one edit appended to a file. */
interface FileEditEntry {
  readonly op: string
  readonly value: Value
  /** The fencing token under which the entry was written. */
  readonly token: number
}

export interface FencedFile {
  readonly entries: readonly FileEditEntry[]
  /** The highest fencing token in any request for this file. Requests with a lower token are rejected. */
  readonly maxToken: number
  readonly lastWriteToken: number
}

/** A server's durable state. The first server stores the locks, and the others store the files. */
interface Disk {
  /** The last fencing token that the lock server issued. */
  readonly token: number
  readonly locks: LocksByKey
  readonly files: Readonly<Record<string, FencedFile>>
}

/** Validates the initial disk that a scenario gives to a server. Only the lock server may have one. */
export const lockServiceDiskSchema: NodeKind['disk'] = (_serverId, { self, members }) =>
  self === getLockServerId(members)
    ? v.strictObject({ token: v.pipe(v.number(), v.safeInteger(), v.minValue(0)) })
    : v.never(`no disk: only the first server, ${getLockServerId(members)}, stores the last token`)

export interface LockServerState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: Disk
}

const EMPTY_DISK: Disk = { token: 0, locks: {}, files: {} }

export const initLockServiceNode = ({ self, members, disk }: NodeBootInfo<never>): LockServerState => ({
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
  /** The last write that timed out, kept so that the history can show its outcome if a response arrives late. */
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
  types: {} as { state: LockServerState; messages: LockServiceMessage },
  timers: ['lease', 'ask', 'work', 'prepare', 'request'],
  settings: {
    leaseMs: {
      ...duration,
      default: 500,
      label: 'Lease duration',
      help: 'With a shorter lease, a slow client loses the lock. With a longer one, other clients wait longer when the lock holder crashes.',
    },
    lockDelayMs: {
      ...duration,
      min: 0,
      default: 0,
      label: 'Lock-delay',
      help: 'How long a lock stays unavailable after it expires. With a longer delay, late writes from the previous holder do less harm, but no client can acquire the lock in the meantime.',
    },
    wake: {
      kind: 'choice',
      default: 'next',
      choices: ['next', 'all'],
      choiceLabels: { next: 'next in queue', all: 'all waiting' },
      label: 'Clients notified when a lock becomes free',
      help: 'Next in queue: the service keeps a queue and notifies the first client in it. All waiting: the service notifies all waiting clients, and they all retry, but only one gets the lock.',
    },
    askAgainMs: {
      ...duration,
      default: 200,
      label: 'Lock retry interval',
      help: 'A shorter interval sends more messages. With a longer interval, it takes longer to recover from a lost message.',
    },
    workMs: {
      ...duration,
      min: 0,
      default: 20,
      label: 'Processing time between read and write',
      help: 'If processing takes longer than the lease, a lock holder that checks its lease always finds it expired and never writes.',
    },
    prepareMs: {
      ...duration,
      min: 0,
      default: 5,
      label: 'Delay between lease check and write',
      help: 'This delay is never 0 in practice, because a client can be paused between the check and the write.',
    },
    checksLease: {
      kind: 'flag',
      default: true,
      label: 'Lease check before writing',
      help: 'off: the holder writes even if its lease has expired. on: the holder checks the lease on its own clock, but the write can still arrive too late.',
    },
    clientTimeoutMs: {
      ...duration,
      default: 2000,
      label: 'Client timeout',
      help: 'With a shorter timeout, more operations end with an unknown outcome. With a longer one, the client is blocked for longer.',
    },
  },
  safety: {
    fencing: {
      title: 'Fencing: reject any token lower than the highest one seen',
      why: 'A client is paused and its lease expires. When it resumes, it still believes that it holds the lock and overwrites the next holder’s data.',
      source: 'Kleppmann 2016, How to do distributed locking, “Making the lock safe with fencing”',
    },
    'reads-carry-token': {
      title: 'Send the fencing token with reads as well as writes',
      why: 'A late write from the old holder can be accepted between the new holder’s read and write, and is then overwritten.',
      source: 'Burrows 2006, The Chubby lock service, §2.4: sequencers go with every request',
    },
    'grants-on-disk': {
      title: 'Write each grant to disk before replying',
      why: 'After a crash, the lock service can issue the same token to another client.',
      source: 'Kleppmann 2016: the token increases with every grant',
    },
  },
  sentences: {
    granted: 'The lock on {key} is free, so {node} grants it to {client} for {leaseMs} ms with token {token}.',
    released: '{client} is done, so {node} releases the lock on {key} (token {token}).',
    ranOut:
      '{client} did not release the lock on {key} in time, so {node} treats the lease (token {token}) as expired.',
    missedTurn: '{client} did not claim the lock on {key}, so {node} moves on to the next client in the queue.',

    wrote: '{node} has seen no token higher than {client}’s token {token}, so it writes {key}.',
    wroteUnchecked: '{node} writes {key} without checking {client}’s token {token}.',
    wroteLate:
      '{node} has already seen token {seen}, but it does not check tokens, so it accepts {client}’s write to {key} with token {token}.',
    wroteStale:
      '{node} has already seen token {seen}, but it does not check tokens, so it accepts {client}’s write to {key} with token {token}. The changes made by {forgotten} are lost.',
    wroteOver:
      '{client} writes back a modified copy of {key} based on an earlier read. The changes made by {forgotten} since that read are lost.',
    refused: '{node} has already seen token {seen} for {key}, so it rejects {client}’s request with token {token}.',

    holds: '{node} gets the lock from {service} with token {token} and reads {key}.',
    lapsed:
      '{node}’s lease expired {lateMs} ms ago by its own clock, so it requests the lock again instead of writing {key}.',
    checked: '{node}’s lease has {leftMs} ms left by its own clock, so it prepares to write {key}.',
    sends: '{node} sends its write to {key} with token {token}.',
    sendsLate:
      '{node} does not check its lease at the moment of sending, so its write to {key} with token {token} goes out {lateMs} ms after the lease expired.',
    clientRefused: '{storage} has already seen token {seen}, so {node}’s write fails.',
    clientGaveUp: '{node} times out after waiting {waitedMs} ms for a response to its write. The outcome is unknown.',
    clientStopped: '{node} times out after {waitedMs} ms without having written anything. The operation has failed.',
  },
})

const BYTES = 100
const BYTES_PER_ENTRY = 40

export const sendLockServiceMessage = (to: NodeId, message: LockServiceMessage): EngineEffect =>
  lockServiceSpec.send(to, message, BYTES + ('entries' in message ? BYTES_PER_ENTRY * message.entries.length : 0))

export type LockServiceEvent = ProtocolEventOf<typeof lockServiceSpec>
export type LockServiceEventOf<Type extends LockServiceEvent['type']> = Extract<
  LockServiceEvent,
  { readonly type: Type }
>
export type LockServerHandlerResult = HandlerResult<LockServerState>
export type LockClientHandlerResult = HandlerResult<LockClientState>
