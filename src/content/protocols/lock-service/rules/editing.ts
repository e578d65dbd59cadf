import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, Outcome, Value } from '../../../../core/engine/protocol.ts'
import { lockService, lockServiceOf, send, storageOf } from '../definitions.ts'
import type { Client, ClientDecision, Event, On, Task, Tenure } from '../definitions.ts'

const { note, reply, startTimer, stopTimer } = lockService

/**
 * A client that edits a file: asks for the lock, reads, works, looks at its lease, writes, gives the lock back. Between looking and
 * writing there is always a moment, and it can be any length (Kleppmann 2016, “Protecting a resource with a lock”).
 */

const DEFAULT_KEY = 'file'
const NO_TOKEN = 0

const newTask = ({ op, mono }: On<'op'>): Task => ({
  op,
  key: op.key ?? DEFAULT_KEY,
  since: mono,
  token: NO_TOKEN,
  until: 0,
  entries: [],
})

export const isRead = (_client: Client, { op }: On<'op'>): boolean => op.op === 'read'

/** Who only looks needs no lock. */
export function look({ servers }: Client, event: On<'op'>): ClientDecision {
  const task = newTask(event)
  const { key, op } = task
  return {
    patch: { task },
    effects: [
      send(storageOf(servers, key), { type: 'fetch', id: op.id, key, token: NO_TOKEN, shown: false }),
      startTimer('request', event.config.clientTimeoutMs),
    ],
  }
}

/** An answer to what it does now. */
export const isMine = ({ task }: Client, { message }: On<'contents' | 'granted' | 'free'>): boolean =>
  message.id === task?.op.id

export const tellWhatIsThere = (client: Client, { message }: On<'contents'>): ClientDecision =>
  end(
    client,
    'ok',
    message.entries.map(({ value }) => value),
  )

// ---------------------------------------------------------------- asking for the lock

export function begin(client: Client, event: On<'op'>): ClientDecision {
  const task = newTask(event)
  return {
    patch: { task },
    effects: [...ask(client, task, event), startTimer('request', event.config.clientTimeoutMs)],
  }
}

const ask = ({ servers }: Client, { op, key }: Task, { mono, config }: Event): readonly EngineEffect[] => [
  send(lockServiceOf(servers), { type: 'acquire', id: op.id, key, askedAt: mono }),
  startTimer('ask', config.askAgainMs),
]

export const askAgain = (client: Client, event: On<'askTimeout' | 'free'>): ClientDecision =>
  client.task ? { effects: ask(client, client.task, event) } : {}

// ---------------------------------------------------------------- holding it

/** It counts from when it asked: the service cannot have begun to count earlier. */
export function hold({ servers, task }: Client, event: On<'granted'>): ClientDecision {
  const { from: service, message, config } = event
  const { id, key, token, askedAt } = message
  if (!task) return {}
  const shown = config.rules['reads-carry-token']
  return {
    patch: { task: { ...task, token, until: askedAt + msToMicros(config.leaseMs) } },
    effects: [
      stopTimer('ask'),
      send(storageOf(servers, key), { type: 'fetch', id, key, token, shown }),
      note('holds', { service, key, token }),
    ],
  }
}

export const showsFile = ({ task }: Client, { message }: On<'contents'>): boolean => isOf(tenureOf(task), message)

export const refusesRead = ({ task }: Client, { message }: On<'refused'>): boolean =>
  message.request === 'fetch' && isOf(tenureOf(task), message)

export const work = ({ task }: Client, { message, config }: On<'contents'>): ClientDecision => ({
  patch: { task: task && { ...task, entries: message.entries } },
  effects: [startTimer('work', config.workMs)],
})

export const hasLapsed = ({ task }: Client, { mono, config }: On<'workTimeout'>): boolean =>
  config.checksLease && task !== null && mono >= task.until

export function startOver(client: Client, event: On<'workTimeout'>): ClientDecision {
  const { task } = client
  if (!task) return {}
  return {
    patch: { task: { ...task, token: NO_TOKEN } },
    effects: [note('lapsed', { key: task.key, lateMs: msOf(event.mono - task.until) }), ...ask(client, task, event)],
  }
}

export function prepare({ task }: Client, { mono, config }: On<'workTimeout'>): ClientDecision {
  if (!task) return {}
  const wait = startTimer('prepare', config.prepareMs)
  if (!config.checksLease) return { effects: [wait] }
  return { effects: [wait, note('checked', { key: task.key, leftMs: msOf(task.until - mono) })] }
}

const msOf = (us: Micros): number => Math.round(microsToMs(us))

// ---------------------------------------------------------------- writing

/** It has looked, and does not look again. */
export function write({ servers, task }: Client, { mono }: On<'prepareTimeout'>): ClientDecision {
  if (!task) return {}
  const { op, key, token, until } = task
  const entries = [...task.entries, { op: op.id, value: op.value ?? null, token }]
  const lateMs = msOf(mono - until)
  return {
    effects: [
      send(storageOf(servers, key), { type: 'store', id: op.id, key, token, entries }),
      lateMs > 0 ? note('sendsLate', { key, token, lateMs }, 'surprising') : note('sends', { key, token }, 'routine'),
    ],
  }
}

export const endsWrite = ({ task }: Client, event: On<'stored' | 'refused'>): boolean =>
  endsWriteOf(tenureOf(task), event)

export const finish = (client: Client, _event: On<'stored'>): ClientDecision => end(client, 'ok')

export function accept(client: Client, { from: storage, message }: On<'refused'>): ClientDecision {
  const { patch = {}, effects = [] } = end(client, 'failed')
  return { patch, effects: [...effects, note('clientRefused', { storage, seen: message.seen })] }
}

// ---------------------------------------------------------------- giving up

/** Nothing was written: that much it knows. */
export function stop(client: Client, { mono }: On<'requestTimeout'>): ClientDecision {
  const { patch = {}, effects = [] } = end(client, 'failed')
  const waitedMs = msOf(mono - (client.task?.since ?? mono))
  return { patch, effects: [...effects, note('clientStopped', { waitedMs })] }
}

export function giveUp(client: Client, { mono }: On<'requestTimeout'>): ClientDecision {
  const { patch = {}, effects = [] } = end(client, 'unknown')
  const waitedMs = msOf(mono - (client.task?.since ?? mono))
  return {
    patch: { ...patch, doubt: tenureOf(client.task) },
    effects: [...effects, note('clientGaveUp', { waitedMs })],
  }
}

/** Whatever it waits for, and the lock if it has it: it is done with them. */
function end({ servers, task }: Client, outcome: Outcome, value?: Value): ClientDecision {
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
      ...(token === NO_TOKEN ? [] : [send(lockServiceOf(servers), { type: 'release', id, key, token })]),
      reply(id, outcome, value),
    ],
  }
}

export const isLate = ({ doubt }: Client, event: On<'stored' | 'refused'>): boolean => endsWriteOf(doubt, event)

/** For the client it is too late: it has gone on, and what it was told stays `unknown`. */
export const hearLate = (_client: Client, { message }: On<'stored' | 'refused'>): ClientDecision => ({
  patch: { doubt: null },
  effects: [reply(message.id, message.type === 'stored' ? 'ok' : 'failed')],
})

// ---------------------------------------------------------------- one tenure of the lock

const tenureOf = (task: Task | null): Tenure | null => task && { id: task.op.id, token: task.token }

/** An answer of this very tenure: what an earlier one was told, or is told once more, says nothing about it. */
const isOf = (tenure: Tenure | null, { id, token }: Tenure): boolean => id === tenure?.id && token === tenure.token

const endsWriteOf = (tenure: Tenure | null, { message }: On<'stored' | 'refused'>): boolean =>
  isOf(tenure, message) && (message.type === 'stored' || message.request === 'store')
