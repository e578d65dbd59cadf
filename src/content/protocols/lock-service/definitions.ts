import * as v from 'valibot'
import type { BootInfo, EngineEffect, Micros, NodeId, Op, Value, Role } from '../../../core/engine/protocol.ts'
import { hashId } from '../../../core/engine/random.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

// ---------------------------------------------------------------- what is said

/** `id` is that of the operation for which the client asks. */
interface About {
  readonly id: string
  readonly key: string
}

interface Acquire extends About {
  readonly type: 'acquire'
  /** On the client's own clock. It comes back with the grant: from then on the client counts its lease. */
  readonly askedAt: Micros
}
interface Release extends About {
  readonly type: 'release'
  readonly token: number
}
interface Granted extends About {
  readonly type: 'granted'
  readonly token: number
  readonly askedAt: Micros
}
/** Somebody else has it: you are in line. */
interface Wait extends About {
  readonly type: 'wait'
  readonly place: number
}
/** It is free: ask again. */
interface Free extends About {
  readonly type: 'free'
}

/** `token` tells one tenure of the lock from another, 0 for somebody who only looks. Only one that is shown is compared. */
interface Fetch extends About {
  readonly type: 'fetch'
  readonly token: number
  readonly shown: boolean
}
interface Contents extends About {
  readonly type: 'contents'
  readonly token: number
  readonly entries: readonly Entry[]
}
/** The whole file, as it shall be. */
interface Store extends About {
  readonly type: 'store'
  readonly token: number
  readonly entries: readonly Entry[]
}
interface Stored extends About {
  readonly type: 'stored'
  readonly token: number
}
/** A higher token has been seen: `seen`. */
interface Refused extends About {
  readonly type: 'refused'
  readonly request: (Fetch | Store)['type']
  readonly token: number
  readonly seen: number
}

/** What servers are asked, and what they answer. */
type Question = Acquire | Release | Fetch | Store
type Answer = Granted | Wait | Free | Contents | Stored | Refused
export type LockMessage = Question | Answer

// ---------------------------------------------------------------- what servers know

/** One lock: who has it, and who waits for it, in the order in which they came. */
export interface Lock {
  readonly holder: Holder | null
  readonly line: readonly Waiter[]
  /** Until when the first in line may come, once it was told that the lock is free. */
  readonly turnUntil: Micros | null
}

export interface Waiter {
  readonly client: NodeId
  readonly id: string
}

export interface Holder extends Waiter {
  readonly token: number
  /** On the clock of the holder. */
  readonly askedAt: Micros
  /** On the clock of the service. */
  readonly until: Micros
}

export type Locks = Readonly<Record<string, Lock>>

/** What one edit put into a file. */
export interface Entry {
  readonly op: string
  readonly value: Value
  /** In whose tenure of the lock. */
  readonly token: number
}

export interface File {
  readonly entries: readonly Entry[]
  /** The highest token that has come with a request: one number, which is all that fencing takes. */
  readonly seen: number
  /** That of the last write. */
  readonly writtenWith: number
}

type Files = Readonly<Record<string, File>>

/** What survives a crash. The first server keeps the locks, the others keep the files. */
interface Disk {
  /** The last token that was given. */
  readonly token: number
  readonly locks: Locks
  readonly files: Files
}

/** What a scenario may put on a disk. */
export const diskSchema: Role['disk'] = (_serverId, { self, members }) =>
  self === lockServiceOf(members)
    ? v.strictObject({ token: v.pipe(v.number(), v.safeInteger(), v.minValue(0)) })
    : v.never(`no disk: only the first server, ${lockServiceOf(members)}, stores the last token`)

export interface Server {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: Disk
}

const NEW_DISK: Disk = { token: 0, locks: {}, files: {} }

export const boot = ({ self, members, disk }: BootInfo<never>): Server => ({
  self,
  members,
  disk: { ...NEW_DISK, ...(disk as Partial<Disk> | undefined) },
})

/** Where the locks are. */
export const lockServiceOf = (members: readonly NodeId[]): NodeId => members[0] ?? ''

/** Where a file is: one server, the same for everybody. */
export function storageOf(members: readonly NodeId[], key: string): NodeId {
  const places = members.slice(1)
  return places[(hashId(key) >>> 0) % places.length] ?? ''
}

// ---------------------------------------------------------------- what clients know

/** A client, which edits a file under a lock: what it knows lives in its memory only. */
export interface Client {
  readonly self: NodeId
  readonly servers: readonly NodeId[]
  readonly task: Task | null
  /** The last write whose outcome it could not tell: a late answer still says something to those who watch. */
  readonly doubt: Tenure | null
}

/** One operation's time with the lock. */
export interface Tenure {
  readonly id: string
  readonly token: number
}

export interface Task {
  readonly op: Op
  readonly key: string
  readonly since: Micros
  readonly token: number
  /** The end of the lease, on its own clock. */
  readonly until: Micros
  readonly entries: readonly Entry[]
}

export const bootClient = ({ self, members }: BootInfo<never>): Client => ({
  self,
  servers: members,
  task: null,
  doubt: null,
})

// ---------------------------------------------------------------- what can be set, and what is told

const duration = { kind: 'number', min: 1, max: 600_000, unit: 'ms' } as const

export const lockService = protocolSpec({
  types: {} as { state: Server; messages: LockMessage },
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
    // The lock service
    granted: 'The lock on {key} is free, so {node} lends it to {client} for {leaseMs} ms, with token {token}.',
    released: '{client} is done, so {node} takes back the lock on {key}, token {token}.',
    ranOut: '{client} has not given back the lock on {key} in time, so for {node} token {token} has run out.',
    missedTurn: '{client} does not come for the lock on {key}, so {node} goes on to the next in line.',

    // The storage
    wrote: '{client} shows token {token} and nothing higher has been seen, so {node} writes {key}.',
    wroteUnchecked: '{client} shows token {token}, and nobody compares: {node} writes {key}.',
    wroteLate: '{client} shows token {token} although {seen} has been seen, and nobody compares: {node} writes {key}.',
    wroteStale:
      '{client} shows token {token} although {seen} has been seen, and nobody compares: {node} writes {key}, and what {forgotten} wrote is gone.',
    wroteOver:
      '{client} writes {key} as it had read it, with a change of its own: what {forgotten} wrote after that is gone.',
    refused: '{client} shows token {token}, but {seen} has been seen for {key}, so {node} refuses.',

    // Who holds a lock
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

export const send = (to: NodeId, message: LockMessage): EngineEffect =>
  lockService.send(to, message, BYTES + ('entries' in message ? BYTES_PER_ENTRY * message.entries.length : 0))

export type Event = EventOf<typeof lockService>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Server>
export type ClientDecision = DecisionOf<Client>
