import {
  defineSpec,
  formatFlatValue,
  hashId,
  message,
  ProtocolNode,
  type EventOf,
  type MessageOf,
  type Micros,
  type NodeId,
  type NoteNameOf,
  type Value,
} from '#kit'

/** The value that one edit appended to a file. */
export interface FileEntry {
  readonly op: string
  readonly value: Value
  /** The fencing token under which the entry was written. */
  readonly token: number
}

const MAX_LISTED_ENTRIES = 4

/** Formats a file's last entries, such as `{…, 4, 5, 6, 7}`. */
export function formatContents(entries: readonly FileEntry[]): string {
  const values = entries.slice(-MAX_LISTED_ENTRIES).map(({ value }) => formatFlatValue(value))
  return `{${entries.length > values.length ? '…, ' : ''}${values.join(', ')}}`
}

export const getLockServerId = (members: readonly NodeId[]): NodeId => members[0] ?? ''

/** Returns the storage server for a file, chosen by hashing its key. */
export function getStorageServerId(members: readonly NodeId[], key: string): NodeId {
  const servers = members.slice(1)
  return servers[(hashId(key) >>> 0) % servers.length] ?? ''
}

/** Every message names the client operation (`id`), and the lock and its file (`key`). */
interface Subject {
  readonly id: string
  readonly key: string
}

interface Fenced extends Subject {
  readonly token: number
}

const duration = { kind: 'number', min: 1, max: 600_000, unit: 'ms' } as const

export const spec = defineSpec({
  messages: {
    /** Requests a lock. The client counts its lease from `askedAt`, the time of the request on its own clock. */
    acquire: message<Subject & { askedAt: Micros }>('acquire', ({ key }) => `acquire ${key}`),
    granted: message<Fenced & { askedAt: Micros }>('grant', ({ token }) => `token ${token}`),
    /** The response when the lock is taken. `place` is the client's 1-based position in the queue. */
    wait: message<Subject & { place: number }>('queued', ({ place }) => ({
      text: `queued, position ${place}`,
      routine: true,
    })),
    /** A notification that the lock is free and that the client should request it again. */
    free: message<Subject>('lock available', () => 'lock is free'),
    release: message<Fenced>('release', ({ token }) => ({ text: `release ${token}`, routine: true })),
    /** Reads a file. The storage checks the fencing `token` (0 without a lock) only if `shown` is true. */
    fetch: message<Fenced & { shown: boolean }>('read', ({ token, shown }) =>
      shown ? `read, token ${token}` : 'read',
    ),
    contents: message<Fenced & { entries: readonly FileEntry[] }>('read reply', ({ entries }) =>
      entries.length === 0 ? 'empty file' : `contents ${formatContents(entries)}`,
    ),
    /** A write that replaces the whole file. */
    store: message<Fenced & { entries: readonly FileEntry[] }>('write', ({ token, entries }) => ({
      text: `write, token ${token}`,
      routine: false,
      carries: entries.map(({ op }) => op),
    })),
    stored: message<Fenced>('write ack', () => 'ok'),
    /** The rejection of a stale token. `seen` is the highest token that the storage server has seen. */
    refused: message<Fenced & { request: 'fetch' | 'store'; seen: number }>(
      'rejection',
      ({ token, seen }) => `rejected: ${token} < ${seen}`,
    ),
  },
  timers: ['lease', 'ask', 'work', 'prepare', 'request'],
  settings: {
    leaseMs: {
      ...duration,
      default: 500,
      label: 'Lease duration',
      help: 'With a shorter lease, a slow client loses the lock. With a longer one, other clients wait longer when the lock holder crashes.',
    },
    leaseClock: {
      kind: 'choice',
      default: 'monotonic',
      choices: ['monotonic', 'wall'],
      choiceLabels: { monotonic: 'monotonic clock', wall: 'wall clock' },
      isFixed: true,
      label: 'Lease clock',
      help: 'The clock on which the lock service measures leases. A monotonic clock never jumps. If a wall clock jumps forward, a lease ends early, and if it jumps back, the lease ends late. Redis expires a lock (SET with NX and PX) by its wall clock.',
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
    ranOutEarly:
      '{node}’s wall clock jumped forward, so {client}’s lock on {key} (token {token}) expires {earlyMs} ms early.',
    ranOutLate: '{node}’s wall clock jumped back, so {client}’s lock on {key} (token {token}) expires only now.',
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

export const EXPIRY_NOTES = ['ranOut', 'ranOutEarly', 'ranOutLate'] as const

export type Message = MessageOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type On<Type> = EventOf<typeof spec, Type>

const BYTES = 100
const BYTES_PER_ENTRY = 40

/** A server or a client. The size of its messages depends on the file that they contain. */
export class Sender extends ProtocolNode<typeof spec> {
  protected override send(to: NodeId, sent: Message) {
    super.send(to, sent, { bytes: BYTES + ('entries' in sent ? BYTES_PER_ENTRY * sent.entries.length : 0) })
  }
}
