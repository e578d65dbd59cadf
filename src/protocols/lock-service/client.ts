import { microsToMs, msToMicros, setup, type Micros, type Op, type OpOutcome, type StateOf, type Value } from '#kit'
import { getLockServerId, getStorageServerId, Sender, spec, type FileEntry, type On } from './spec.ts'

export const DEFAULT_KEY = 'file'
const NO_TOKEN = 0

/** One acquisition of a lock, identified by its operation and token. */
interface Acquisition {
  readonly id: string
  readonly token: number
}

interface Task {
  readonly op: Op
  readonly key: string
  readonly startedAt: Micros
  readonly token: number
  /** The end of the lease, on the client's clock. */
  readonly leaseExpiresAt: Micros
  readonly entries: readonly FileEntry[]
}

const roundToMs = (us: Micros): number => Math.round(microsToMs(us))

export type ClientState = StateOf<Client>

/**
 * A client that edits a file: it acquires the lock, reads, works, checks its lease, writes and releases. It can be
 * delayed for any length of time between the check and the write (Kleppmann 2016, “Protecting a resource with a lock”).
 */
class Client extends Sender {
  readonly servers = this.boot.members
  task: Task | null = null
  /** The last write that timed out, kept so that the history can show its outcome if a response arrives late. */
  unresolvedWrite: Acquisition | null = null

  // Reading without a lock

  isReadOp({ op }: On<'op'>) {
    return op.op === 'read'
  }

  readWithoutLock({ op }: On<'op'>) {
    const { key } = this.startTask(op)
    this.send(getStorageServerId(this.servers, key), { type: 'fetch', id: op.id, key, token: NO_TOKEN, shown: false })
    this.startTimer('request', this.config.clientTimeoutMs)
  }

  finishRead({ message: { entries } }: On<'contents'>) {
    const values = entries.map(({ value }) => value)
    this.endTask('ok', values)
  }

  // Acquiring the lock

  startEdit({ op }: On<'op'>) {
    this.startTask(op)
    this.requestLock()
    this.startTimer('request', this.config.clientTimeoutMs)
  }

  requestLock() {
    if (!this.task) return
    const { op, key } = this.task
    this.send(getLockServerId(this.servers), { type: 'acquire', id: op.id, key, askedAt: this.now })
    this.startTimer('ask', this.config.askAgainMs)
  }

  /** Starts reading the file. To be safe, counts the lease from when it was requested. */
  onGranted({ from: service, message: { id, key, token, askedAt } }: On<'granted'>) {
    this.task &&= { ...this.task, token, leaseExpiresAt: askedAt + msToMicros(this.config.leaseMs) }
    this.stopTimer('ask')
    const shown = this.rule('reads-carry-token')
    this.send(getStorageServerId(this.servers, key), { type: 'fetch', id, key, token, shown })
    this.note('holds', { service, key, token })
  }

  // Holding the lock

  startWork({ message: { entries } }: On<'contents'>) {
    this.task &&= { ...this.task, entries }
    this.startTimer('work', this.config.workMs)
  }

  isLeaseExpired() {
    if (!this.config.checksLease || !this.task) return false
    const left = this.task.leaseExpiresAt - this.now
    const describe = () => (left > 0 ? `${roundToMs(left)} ms are left` : `it expired ${-roundToMs(left)} ms ago`)
    return !this.check('isLeaseValid', left > 0, describe)
  }

  reacquireLock() {
    if (!this.task) return
    this.task = { ...this.task, token: NO_TOKEN }
    this.note('lapsed', { key: this.task.key, lateMs: roundToMs(this.now - this.task.leaseExpiresAt) })
    this.requestLock()
  }

  prepareWrite() {
    if (!this.task) return
    const { key, leaseExpiresAt } = this.task
    this.startTimer('prepare', this.config.prepareMs)
    if (this.config.checksLease) this.note('checked', { key, leftMs: roundToMs(leaseExpiresAt - this.now) })
  }

  /** Sends the write without checking the lease again. */
  sendWrite() {
    if (!this.task) return
    const { op, key, token, leaseExpiresAt } = this.task
    const entries = [...this.task.entries, { op: op.id, value: op.value ?? null, token }]
    this.send(getStorageServerId(this.servers, key), { type: 'store', id: op.id, key, token, entries })
    const lateMs = roundToMs(this.now - leaseExpiresAt)
    if (lateMs > 0) this.note('sendsLate', { key, token, lateMs }, 'surprising')
    else this.note('sends', { key, token }, 'routine')
  }

  finishEdit() {
    this.endTask('ok')
  }

  onRejection({ from: storage, message: { seen } }: On<'refused'>) {
    this.endTask('failed')
    this.note('clientRefused', { storage, seen })
  }

  // Matching responses to requests

  isForCurrentOp({ message: { id } }: On<'contents' | 'granted' | 'free'>) {
    return id === this.task?.op.id
  }

  /** Returns true if a response belongs to the current acquisition of the lock, and not to an earlier one. */
  isForHeldLock({ message: { id, token } }: On<'contents' | 'stored' | 'refused'>) {
    return id === this.task?.op.id && token === this.task.token
  }

  isReadRejected(event: On<'refused'>) {
    return event.message.request === 'fetch' && this.isForHeldLock(event)
  }

  isWriteRejected(event: On<'refused'>) {
    return event.message.request === 'store' && this.isForHeldLock(event)
  }

  // Timeouts

  /** Fails an operation that timed out before any write was sent. */
  giveUp() {
    const waitedMs = this.getWaitedMs()
    this.endTask('failed')
    this.note('clientStopped', { waitedMs })
  }

  abandonWrite() {
    const waitedMs = this.getWaitedMs()
    this.unresolvedWrite = this.task && { id: this.task.op.id, token: this.task.token }
    this.endTask('unknown')
    this.note('clientGaveUp', { waitedMs })
  }

  private getWaitedMs() {
    return roundToMs(this.now - (this.task?.startedAt ?? this.now))
  }

  // Late responses. The client has given up, but the history records the real outcome of its write.

  isLateAck({ message }: On<'stored'>) {
    return this.isUnresolved(message)
  }

  isLateRejection({ message }: On<'refused'>) {
    return message.request === 'store' && this.isUnresolved(message)
  }

  private isUnresolved({ id, token }: Acquisition) {
    return id === this.unresolvedWrite?.id && token === this.unresolvedWrite.token
  }

  recordLateAck({ message: { id } }: On<'stored'>) {
    this.unresolvedWrite = null
    this.complete({ id, outcome: 'ok' })
  }

  recordLateRejection({ message: { id } }: On<'refused'>) {
    this.unresolvedWrite = null
    this.complete({ id, outcome: 'failed' })
  }

  // Tasks

  private startTask(op: Op) {
    this.task = { op, key: op.key ?? DEFAULT_KEY, startedAt: this.now, token: NO_TOKEN, leaseExpiresAt: 0, entries: [] }
    return this.task
  }

  /** Stops all timers, releases the lock if it is held, and reports the outcome. */
  private endTask(outcome: OpOutcome, value?: Value) {
    if (!this.task) return
    const { op, key, token } = this.task
    this.task = null
    for (const timer of ['ask', 'work', 'prepare', 'request'] as const) this.stopTimer(timer)
    if (token !== NO_TOKEN) this.send(getLockServerId(this.servers), { type: 'release', id: op.id, key, token })
    this.complete({ id: op.id, outcome, value })
  }
}

export const client = setup(spec, Client).createMachine({
  id: 'client',
  initial: 'idle',
  on: {
    stored: { guard: 'isLateAck', actions: 'recordLateAck' },
    refused: { guard: 'isLateRejection', actions: 'recordLateRejection' },
  },
  states: {
    idle: {
      id: 'idle',
      on: {
        op: [
          { guard: 'isReadOp', target: 'looking', actions: 'readWithoutLock' },
          { target: 'asking', actions: 'startEdit' },
        ],
      },
    },
    looking: {
      on: {
        contents: { guard: 'isForCurrentOp', target: 'idle', actions: 'finishRead' },
        requestTimeout: { target: 'idle', actions: 'giveUp' },
      },
    },
    asking: {
      id: 'asking',
      on: {
        granted: { guard: 'isForCurrentOp', target: 'holding', actions: 'onGranted' },
        free: { guard: 'isForCurrentOp', actions: 'requestLock' },
        // The client is queued and keeps waiting.
        wait: {},
        askTimeout: { actions: 'requestLock' },
        requestTimeout: { target: 'idle', actions: 'giveUp' },
      },
    },
    holding: {
      initial: 'reading',
      on: { requestTimeout: { target: 'idle', actions: 'giveUp' } },
      states: {
        reading: {
          on: {
            contents: { guard: 'isForHeldLock', target: 'working', actions: 'startWork' },
            refused: { guard: 'isReadRejected', target: '#idle', actions: 'onRejection' },
          },
        },
        working: {
          on: {
            workTimeout: [
              { guard: 'isLeaseExpired', target: '#asking', actions: 'reacquireLock' },
              { target: 'checked', actions: 'prepareWrite' },
            ],
          },
        },
        checked: { on: { prepareTimeout: { target: 'writing', actions: 'sendWrite' } } },
        writing: {
          on: {
            stored: { guard: 'isForHeldLock', target: '#idle', actions: 'finishEdit' },
            refused: { guard: 'isWriteRejected', target: '#idle', actions: 'onRejection' },
            requestTimeout: { target: '#idle', actions: 'abandonWrite' },
          },
        },
      },
    },
  },
})
