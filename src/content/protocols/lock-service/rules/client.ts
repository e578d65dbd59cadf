import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, OpOutcome, Value } from '../../../../core/engine/protocol.ts'
import { lockServiceSpec, getLockServerId, sendLockServiceMessage, getStorageServerId } from '../definitions.ts'
import type {
  LockClientState,
  LockClientHandlerResult as Decision,
  LockServiceEvent,
  LockServiceEventOf,
  LockedFileEdit,
  LockAcquisition,
} from '../definitions.ts'

const { note, reply, startTimer, stopTimer } = lockServiceSpec

// A client that edits a file: it acquires the lock, reads, works, checks its lease, writes and releases. It can be
// delayed for any length of time between the check and the write (Kleppmann 2016, “Protecting a resource with a lock”).

const DEFAULT_KEY = 'file'
const NO_TOKEN = 0

const createTask = ({ op, mono }: LockServiceEventOf<'op'>): LockedFileEdit => ({
  op,
  key: op.key ?? DEFAULT_KEY,
  startedAt: mono,
  token: NO_TOKEN,
  leaseExpiresAt: 0,
  entries: [],
})

export const isReadOp = (_client: LockClientState, { op }: LockServiceEventOf<'op'>): boolean => op.op === 'read'

export function readWithoutLock({ servers }: LockClientState, event: LockServiceEventOf<'op'>): Decision {
  const task = createTask(event)
  const { key, op } = task
  const fetch = { type: 'fetch', id: op.id, key, token: NO_TOKEN, shown: false } as const
  const timer = startTimer('request', event.config.clientTimeoutMs)
  return { patch: { task }, effects: [sendLockServiceMessage(getStorageServerId(servers, key), fetch), timer] }
}

export const isReplyForCurrentOp = (
  { task }: LockClientState,
  { message }: LockServiceEventOf<'contents' | 'granted' | 'free'>,
): boolean => message.id === task?.op.id

export function finishFileReadWithoutLock(
  client: LockClientState,
  { message }: LockServiceEventOf<'contents'>,
): Decision {
  const values = message.entries.map(({ value }) => value)
  return endTask(client, 'ok', values)
}

export function startLockClientOperation(client: LockClientState, event: LockServiceEventOf<'op'>): Decision {
  const task = createTask(event)
  return {
    patch: { task },
    effects: [...requestLock(client, task, event), startTimer('request', event.config.clientTimeoutMs)],
  }
}

const requestLock = (
  { servers }: LockClientState,
  { op, key }: LockedFileEdit,
  { mono, config }: LockServiceEvent,
): readonly EngineEffect[] => [
  sendLockServiceMessage(getLockServerId(servers), { type: 'acquire', id: op.id, key, askedAt: mono }),
  startTimer('ask', config.askAgainMs),
]

export const retryLockAcquire = (client: LockClientState, event: LockServiceEventOf<'askTimeout' | 'free'>): Decision =>
  client.task ? { effects: requestLock(client, client.task, event) } : {}

/** Starts reading the file once the lock is granted. To be safe, counts the lease from when it was requested. */
export function handleLockGranted({ servers, task }: LockClientState, event: LockServiceEventOf<'granted'>): Decision {
  const { from: service, message, config } = event
  const { id, key, token, askedAt } = message
  if (!task) return {}
  const shown = config.rules['reads-carry-token']
  return {
    patch: { task: { ...task, token, leaseExpiresAt: askedAt + msToMicros(config.leaseMs) } },
    effects: [
      stopTimer('ask'),
      sendLockServiceMessage(getStorageServerId(servers, key), { type: 'fetch', id, key, token, shown }),
      note('holds', { service, key, token }),
    ],
  }
}

export const isReadReplyForHeldLock = (
  { task }: LockClientState,
  { message }: LockServiceEventOf<'contents'>,
): boolean => isSameAcquisition(acquisitionOf(task), message)

export const isReadFencedOff = ({ task }: LockClientState, { message }: LockServiceEventOf<'refused'>): boolean =>
  message.request === 'fetch' && isSameAcquisition(acquisitionOf(task), message)

export const startWorkUnderLock = (
  { task }: LockClientState,
  { message, config }: LockServiceEventOf<'contents'>,
): Decision => ({
  patch: { task: task && { ...task, entries: message.entries } },
  effects: [startTimer('work', config.workMs)],
})

export const isLockLeaseExpired = (
  { task }: LockClientState,
  { mono, config }: LockServiceEventOf<'workTimeout'>,
): boolean => config.checksLease && task !== null && mono >= task.leaseExpiresAt

export function reacquireLock(client: LockClientState, event: LockServiceEventOf<'workTimeout'>): Decision {
  const { task } = client
  if (!task) return {}
  return {
    patch: { task: { ...task, token: NO_TOKEN } },
    effects: [
      note('lapsed', { key: task.key, lateMs: roundToMs(event.mono - task.leaseExpiresAt) }),
      ...requestLock(client, task, event),
    ],
  }
}

export function startPreWriteDelay(
  { task }: LockClientState,
  { mono, config }: LockServiceEventOf<'workTimeout'>,
): Decision {
  if (!task) return {}
  const wait = startTimer('prepare', config.prepareMs)
  if (!config.checksLease) return { effects: [wait] }
  return { effects: [wait, note('checked', { key: task.key, leftMs: roundToMs(task.leaseExpiresAt - mono) })] }
}

const roundToMs = (us: Micros): number => Math.round(microsToMs(us))

/** Sends the write without checking the lease again. */
export function sendWriteToStorage(
  { servers, task }: LockClientState,
  { mono }: LockServiceEventOf<'prepareTimeout'>,
): Decision {
  if (!task) return {}
  const { op, key, token, leaseExpiresAt } = task
  const entries = [...task.entries, { op: op.id, value: op.value ?? null, token }]
  const lateMs = roundToMs(mono - leaseExpiresAt)
  return {
    effects: [
      sendLockServiceMessage(getStorageServerId(servers, key), { type: 'store', id: op.id, key, token, entries }),
      lateMs > 0 ? note('sendsLate', { key, token, lateMs }, 'surprising') : note('sends', { key, token }, 'routine'),
    ],
  }
}

export const isStorageWriteResponse = (
  { task }: LockClientState,
  event: LockServiceEventOf<'stored' | 'refused'>,
): boolean => isWriteResponseFor(acquisitionOf(task), event)

export const finishLockedFileWrite = (client: LockClientState): Decision => endTask(client, 'ok')

export function handleFencingRejection(
  client: LockClientState,
  { from: storage, message }: LockServiceEventOf<'refused'>,
): Decision {
  const { patch = {}, effects = [] } = endTask(client, 'failed')
  return { patch, effects: [...effects, note('clientRefused', { storage, seen: message.seen })] }
}

/** Fails an operation that timed out before any write was sent. */
export function failLockOpBeforeWrite(
  client: LockClientState,
  { mono }: LockServiceEventOf<'requestTimeout'>,
): Decision {
  const { patch = {}, effects = [] } = endTask(client, 'failed')
  const waitedMs = roundToMs(mono - (client.task?.startedAt ?? mono))
  return { patch, effects: [...effects, note('clientStopped', { waitedMs })] }
}

export function abandonStorageWrite(client: LockClientState, { mono }: LockServiceEventOf<'requestTimeout'>): Decision {
  const { patch = {}, effects = [] } = endTask(client, 'unknown')
  const waitedMs = roundToMs(mono - (client.task?.startedAt ?? mono))
  return {
    patch: { ...patch, unresolvedWrite: acquisitionOf(client.task) },
    effects: [...effects, note('clientGaveUp', { waitedMs })],
  }
}

/** Stops all timers, releases the lock if it is held, and reports the outcome. */
function endTask({ servers, task }: LockClientState, outcome: OpOutcome, value?: Value): Decision {
  if (!task) return {}
  const { op, key, token } = task
  const { id } = op
  return {
    patch: { task: null },
    effects: [
      stopTimer('ask'),
      stopTimer('work'),
      stopTimer('prepare'),
      stopTimer('request'),
      ...(token === NO_TOKEN
        ? []
        : [sendLockServiceMessage(getLockServerId(servers), { type: 'release', id, key, token })]),
      reply(id, outcome, value),
    ],
  }
}

export const isLateWriteResponse = (
  { unresolvedWrite }: LockClientState,
  event: LockServiceEventOf<'stored' | 'refused'>,
): boolean => isWriteResponseFor(unresolvedWrite, event)

/** Records the real outcome of a timed-out write in the history. The client itself has already given up. */
export const reportLateWriteOutcome = (
  _client: LockClientState,
  { message }: LockServiceEventOf<'stored' | 'refused'>,
): Decision => ({
  patch: { unresolvedWrite: null },
  effects: [reply(message.id, message.type === 'stored' ? 'ok' : 'failed')],
})

const acquisitionOf = (task: LockedFileEdit | null): LockAcquisition | null =>
  task && { id: task.op.id, token: task.token }

/** Returns true if a response belongs to the lock acquisition `held`, and not to an earlier one. */
const isSameAcquisition = (held: LockAcquisition | null, { id, token }: LockAcquisition): boolean =>
  id === held?.id && token === held.token

const isWriteResponseFor = (
  held: LockAcquisition | null,
  { message }: LockServiceEventOf<'stored' | 'refused'>,
): boolean => isSameAcquisition(held, message) && (message.type === 'stored' || message.request === 'store')
