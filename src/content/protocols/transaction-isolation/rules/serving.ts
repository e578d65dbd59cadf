import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros } from '../../../../core/engine/protocol.ts'
import { changed, closed, commitRows, holdersOf, opened, openOnes, undoRows, vacuum } from '../store.ts'
import type { Store } from '../store.ts'
import { committedOf, isOpen, levels, transactions, valueText } from '../definitions.ts'
import type {
  Decision,
  Disk,
  Level,
  On,
  Progress,
  Reason,
  ResultMessage,
  Server,
  Statement,
  Told,
  Txn,
  Waiting,
} from '../definitions.ts'
import { forgetOld, hasCommitted } from './serializing.ts'
import { run } from './statements.ts'
import { firstPlace, isEnd, nameOf, onward, stepAt, wordsOf } from './steps.ts'

const { note, send, startTimer, startTimerUntil } = transactions

/** A database and its sessions: it takes their statements, lets them wait for each other, commits, and rolls back. */

export const someWait = ({ txns }: Server): boolean => txns.some(({ waiting }) => waiting !== null)

export const isQuiet = ({ txns }: Server): boolean => !txns.some(isOpen)

export const isBusy = (server: Server): boolean => !isQuiet(server) && !someWait(server)

export function comeBack({ disk }: Server): Decision {
  const { begun, commits } = disk
  return begun === 0 ? {} : { effects: [note('comesBack', { begun, commits })] }
}

// ---------------------------------------------------------------- beginning

export const isBegin = (_server: Server, { message }: On<'statement'>): boolean => message.do === 'begin'

/**
 * Each run of an operation begins once, and none after the session's next: a connection brings everything once and in order, the network
 * does not. The transaction's number is on disk first: none is given twice, even after a crash.
 */
export function begin(server: Server, event: On<'statement'>): Decision {
  const { message, from } = event
  const { run: name, serial, value, whole } = message
  if (serial <= (server.serials[from] ?? 0)) return {}
  const store = opened(server, event)
  const number = store.disk.begun + 1
  const level = levels.find((each) => each === value) ?? event.config.level
  store.disk = { ...store.disk, begun: number }
  store.effects.push(
    ...(isQuiet(server) ? [startTimer('idle', event.config.idleMs)] : []),
    ...(whole ? [] : [send(from, { type: 'result', run: name, txn: number, n: 0, told: [], count: 0 })]),
    note('begins', { txn: number, client: from, level }, 'routine'),
  )
  const txn = newTxn(number, message, from, level, event.mono)
  store.txns.set(number, txn)
  if (whole) follow(store, txn, { op: whole, place: firstPlace(whole), told: [], counts: {} }, NOTHING)
  const { patch, effects } = closed(store)
  return { patch: { ...patch, serials: { ...server.serials, [from]: serial } }, effects }
}

const newTxn = (number: number, { op, run: name }: Statement, client: string, level: Level, heardAt: number): Txn => ({
  number,
  op,
  run: name,
  client,
  level,
  n: 0,
  heardAt,
  snapshot: null,
  locked: [],
  wrote: [],
  waiting: null,
  committedAt: null,
  reads: [],
  selects: [],
  missedBy: [],
  misses: [],
  firstMissedAt: null,
  doomed: false,
})

// ---------------------------------------------------------------- statements

const txnOf = ({ txns }: Server, { message, from }: On<'statement'>): Txn | undefined =>
  txns.find((txn) => txn.number === message.txn && txn.client === from && isOpen(txn))

/** Of what is over and remembered it has told the end. */
export const isForgotten = (server: Server, event: On<'statement'>): boolean =>
  txnOf(server, event) === undefined && !server.ended.some(({ number }) => number === event.message.txn)

/** Each statement counts once, and the next only when the one before is done. Who gives up may do so at any time. */
export const isNext = (server: Server, event: On<'statement'>): boolean => {
  const txn = txnOf(server, event)
  const { message } = event
  return txn !== undefined && (message.do === 'abort' || (message.n === txn.n + 1 && txn.waiting === null))
}

export const admitIgnorance = (_server: Server, { from, message }: On<'statement'>): Decision => ({
  effects: [send(from, { type: 'unknown', run: message.run, txn: message.txn, n: message.n })],
})

export function execute(server: Server, event: On<'statement'>): Decision {
  const store = opened(server, event)
  const known = txnOf(server, event)
  if (!known) return {}
  const { message } = event
  perform(store, changed(store, known, { n: message.n, heardAt: event.mono }), message)
  return closed(store)
}

function perform(store: Store, txn: Txn, message: Statement): void {
  if (message.do === 'abort') {
    answer(store, txn, message, NOTHING)
    store.effects.push(note('rollsBack', { txn: txn.number, client: txn.client }))
    rollBack(store, txn)
  } else if (txn.doomed) abort(store, txn, 'pivot')
  else if (message.do === 'commit') commit(store, txn, message)
  else attempt(store, txn, message)
}

type Answer = Pick<ResultMessage, 'told' | 'count'>
const NOTHING: Answer = { told: [], count: 0 }

function answer(store: Store, txn: Txn, statement: Statement, { told: news, count }: Answer): void {
  const { client, number, whole } = txn
  if (whole && !isEnd(statement)) return follow(store, txn, whole, { told: news, count })
  const { run: name, n } = statement
  const told = whole ? [...whole.told, ...news] : news
  store.effects.push(send(client, { type: 'result', run: name, txn: number, n, told, count }))
}

/** Of a transaction that was sent whole the next step follows at once. */
function follow(store: Store, txn: Txn, before: Progress, answered: Answer): void {
  const { next, skipped } = onward(before, answered)
  const { number, op, run: name } = txn
  store.effects.push(...skipped.map((step) => note('skips', { txn: number, step: nameOf(step) })))
  const statement: Statement = { run: name, txn: number, n: 0, op, ...wordsOf(stepAt(next)) }
  perform(store, changed(store, txn, { whole: next }), statement)
}

/** For the first time, or once more after a lock was freed. */
function attempt(store: Store, txn: Txn, statement: Statement): void {
  const ran = run(store, txn, statement)
  const now = store.txns.get(txn.number) ?? txn
  if (ran.is === 'blocked') {
    const { key, todo, done } = ran
    wait(store, now, key, { statement, todo, done, since: txn.waiting?.since ?? store.mono })
  } else if (ran.is === 'refused') abort(store, now, ran.reason, ran.key)
  else if (now.doomed) abort(store, now, 'pivot')
  else {
    if (txn.waiting) {
      const waitedMs = Math.round(microsToMs(store.mono - txn.waiting.since))
      store.effects.push(note('goesOn', { txn: txn.number, client: txn.client, waitedMs }))
    }
    store.effects.push(...storyOf(txn, ran.told))
    answer(store, changed(store, now, { waiting: null, heardAt: store.mono }), statement, ran)
  }
}

/** What a statement saw, and what it wrote. */
function storyOf({ number, client }: Txn, told: readonly Told[]): readonly EngineEffect[] {
  const seen = told.flatMap(([does, key = null, value = null]): readonly Told[] =>
    does === 'select' ? (value as readonly Told[]) : does === 'read' ? [[key, value]] : [],
  )
  const written = told.flatMap(([does, ...row]) => (does === 'write' ? [row] : []))
  const values = { txn: number, client }
  return [
    ...(seen.length > 0 || written.length === 0 ? [note('looks', { ...values, rows: rowsText(seen) })] : []),
    ...(written.length > 0 ? [note('writes', { ...values, rows: rowsText(written) })] : []),
  ]
}

const rowsText = (rows: readonly Told[]): string =>
  rows.length === 0 ? 'nothing' : rows.map((row) => row.map((each) => valueText(each)).join(' = ')).join(', ')

// ---------------------------------------------------------------- waiting

function wait(store: Store, txn: Txn, key: string, waiting: Waiting): void {
  const waiter = changed(store, txn, { waiting })
  if (isDeadlocked(store, waiter)) return abort(store, waiter, 'deadlock', key)
  if (txn.waiting) return
  const [holder] = holdersOf(store, waiter, key)
  store.effects.push(note('waits', { txn: txn.number, client: txn.client, key, holder: holder?.number ?? 0 }))
}

/** Does one of those for whom it waits wait for it? */
function isDeadlocked(store: Store, txn: Txn): boolean {
  const met = new Set<number>()
  const next = [...blockersOf(store, txn)]
  for (let one = next.pop(); one !== undefined; one = next.pop()) {
    if (one.number === txn.number) return true
    if (met.has(one.number)) continue
    met.add(one.number)
    next.push(...blockersOf(store, one))
  }
  return false
}

const blockersOf = (store: Store, txn: Txn): readonly Txn[] => {
  const key = txn.waiting?.todo[0]
  return key === undefined ? [] : holdersOf(store, txn, key)
}

/** A lock is free: those that wait try again, who has waited longest first, until none of them gets any further. */
function letOthersGoOn(store: Store): void {
  const queue = openOnes(store)
    .flatMap((txn) => (txn.waiting ? [{ txn, waiting: txn.waiting }] : []))
    .toSorted((a, b) => a.waiting.since - b.waiting.since)
  for (const { txn, waiting } of queue) {
    const now = store.txns.get(txn.number)
    if (!now?.waiting) continue
    if (now.doomed) abort(store, now, 'pivot')
    else attempt(store, now, waiting.statement)
  }
}

// ---------------------------------------------------------------- ending

const ENDED_MAX = 12

function commit(store: Store, txn: Txn, statement: Statement): void {
  const at = store.commits + 1
  store.commits = at
  commitRows(store, txn, at)
  changed(store, txn, { committedAt: at, locked: [] })
  store.disk = onDisk(store, txn, at)
  store.effects.push(note('commits', { txn: txn.number, client: txn.client }))
  answer(store, txn, statement, NOTHING)
  hasCommitted(store, txn, at)
  if (txn.level !== 'serializable') store.txns.delete(txn.number)
  end(store, txn, true)
}

function onDisk({ disk, rows: versions }: Store, { wrote }: Txn, commits: number): Disk {
  const rows = { ...disk.rows }
  const by = { ...disk.by }
  for (const key of wrote) {
    const version = committedOf(versions.get(key) ?? [])
    if (version === undefined || version.value === null) {
      delete rows[key]
      delete by[key]
    } else {
      rows[key] = version.value
      by[key] = version.op
    }
  }
  return { ...disk, commits, rows, by }
}

const TOLD = {
  changed: 'abortsChanged',
  pivot: 'abortsPivot',
  deadlock: 'abortsDeadlock',
  idle: 'abortsIdle',
  malformed: 'abortsMalformed',
} as const satisfies Readonly<Record<Reason, string>>

function abort(store: Store, txn: Txn, reason: Reason, key = ''): void {
  const { number, client, run: name } = txn
  store.effects.push(
    note(TOLD[reason], { txn: number, client, key }),
    send(client, { type: 'aborted', run: name, txn: number, reason }),
  )
  rollBack(store, txn)
}

function rollBack(store: Store, txn: Txn): void {
  undoRows(store, store.txns.get(txn.number) ?? txn)
  store.txns.delete(txn.number)
  end(store, txn, false)
}

function end(store: Store, { number, op }: Txn, committed: boolean): void {
  store.ended = [...store.ended, { number, op, committed }].slice(-ENDED_MAX)
  letOthersGoOn(store)
  vacuum(store)
  forgetOld(store)
}

/** Those that wait are not idle: whoever they wait for is. */
export function rollBackIdle(server: Server, event: On<'idleTimeout'>): Decision {
  const store = opened(server, event)
  const { mono, config } = event
  const idleAt = ({ waiting, heardAt }: Txn): Micros => (waiting ? mono : heardAt) + msToMicros(config.idleMs)
  for (const { number } of openOnes(store)) {
    const txn = store.txns.get(number)
    if (txn && idleAt(txn) <= mono) abort(store, txn, 'idle')
  }
  const left = openOnes(store).map(idleAt)
  if (left.length > 0) store.effects.push(startTimerUntil('idle', Math.min(...left), mono))
  return closed(store)
}
