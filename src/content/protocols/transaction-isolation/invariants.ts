import { microsToMs } from '../../../core/engine/protocol.ts'
import type { Invariant, Metric, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { serverOnlyInvariant, serverOnlyMetric } from '../../../core/protocol-kit/define-protocol.ts'
import { stepAt } from './rules/steps.ts'
import type { ResultMessage, Server, Session, Told } from './definitions.ts'

// ---------------------------------------------------------------- invariants

/** Berenson et al. 1995, P0: who writes what another has written and not committed makes a mess that no rollback can undo. */
const noDirtyWrites: Invariant<null, Server> = {
  id: 'no-dirty-writes',
  title: 'Nobody overwrites what is not committed',
  start: () => null,
  step(h, _event, before, after) {
    if (before.context.versions === after.context.versions) return { state: h }
    for (const [key, row] of Object.entries(after.context.versions)) {
      const [one, two] = row.filter(({ at }) => at === null)
      if (!one || !two) continue
      const why = `T${two.txn} wrote ${key} although T${one.txn}, which had written it, had not committed.`
      return { state: h, violation: { why, nodes: [after.id], entries: [key] } }
    }
    return { state: h }
  },
}

/** By database: how many transactions it has answered as committed. */
type Commits = Readonly<Record<NodeId, number>>

const commitsStay: Invariant<Commits, Server> = {
  id: 'commits-stay',
  title: 'What is committed stays committed',
  start: () => ({}),
  step(h, _event, _before, after) {
    const { commits } = after.context
    const known = h[after.id] ?? 0
    if (commits === known) return { state: h }
    const next = { ...h, [after.id]: commits }
    if (commits > known) return { state: next }
    const why = `${after.id} had committed ${known} transactions and then knew of ${commits}.`
    return { state: next, violation: { why, nodes: [after.id] } }
  },
}

export const invariants = [serverOnlyInvariant(noDirtyWrites), serverOnlyInvariant(commitsStay)]

// ---------------------------------------------------------------- measures

/** All committed numbers together: what is on the accounts, or who is on call. */
const total: Metric<Readonly<Record<NodeId, number>>, Server> = {
  id: 'total',
  title: 'Sum of all rows',
  unit: '',
  start: (nodes) => Object.fromEntries(nodes.map(({ id, context }) => [id, sumOf(context.disk.rows)])),
  step(h, _event, before, after) {
    if (before.context.disk === after.context.disk) return h
    return { ...h, [after.id]: sumOf(after.context.disk.rows) }
  },
  value: (h) => Object.values(h).reduce((sum, each) => sum + each, 0),
}

const sumOf = (rows: Readonly<Record<string, unknown>>): number =>
  Object.values(rows).reduce<number>((sum, value) => (typeof value === 'number' ? sum + value : sum), 0)

interface Counted {
  readonly commits: number
  readonly aborts: number
}

/** How many transactions ended so. */
const counted = (id: 'commits' | 'aborts'): Metric<Counted, Server> => ({
  id,
  unit: 'transactions',
  start: () => ({ commits: 0, aborts: 0 }),
  step(h, _event, before, after) {
    if (before.context.ended === after.context.ended) return h
    const known = before.context.ended
    const fresh = after.context.ended.filter((each) => !known.includes(each))
    if (fresh.length === 0) return h
    const commits = fresh.filter(({ committed }) => committed).length
    return { ...h, commits: h.commits + commits, aborts: h.aborts + fresh.length - commits }
  },
  value: (h) => h[id],
})

interface Waits {
  /** By database and transaction. */
  readonly since: Readonly<Record<string, Micros>>
  readonly over: Micros
}

/** How long transactions have waited for locks, all together. */
const waitMs: Metric<Waits, Server> = {
  id: 'waitMs',
  title: 'Time that transactions waited for locks',
  unit: 'ms',
  start: () => ({ since: {}, over: 0 }),
  step(h, { at }, before, after) {
    if (before.context === after.context) return h
    const waiting = after.context.txns.flatMap((txn) => (txn.waiting ? [`${after.id}/${txn.number}`] : []))
    const isHere = (name: string): boolean => name.startsWith(`${after.id}/`)
    const gone = Object.keys(h.since).filter((name) => isHere(name) && !waiting.includes(name))
    const fresh = waiting.filter((name) => h.since[name] === undefined)
    if (gone.length === 0 && fresh.length === 0) return h
    const kept = Object.entries(h.since).filter(([name]) => !gone.includes(name))
    return {
      since: Object.fromEntries([...kept, ...fresh.map((name) => [name, at] as const)]),
      over: gone.reduce((sum, name) => sum + at - (h.since[name] ?? at), h.over),
    }
  },
  value: ({ since, over }, at) => microsToMs(Object.values(since).reduce((sum, from) => sum + at - from, over)),
}

/** What the last transaction that only read has seen, summed; of a row that it read again, what it saw first. */
const seenTotal: Metric<number | null, Session> = {
  id: 'seenTotal',
  title: 'Total that the last reader saw',
  unit: '',
  start: () => null,
  step(h, { type, message }, before, after) {
    const { task } = before.context
    const isOver = after.role === 'client' && task && !after.context.task && type === 'result'
    if (!isOver || !task.op.txn || stepAt(task).do !== 'commit') return h
    const told = [...task.told, ...(message as ResultMessage).told]
    if (told.some(([does]) => does === 'write')) return h
    return sumOf(Object.fromEntries(told.flatMap(rowsIn).toReversed()))
  },
  value: (h) => h,
}

const rowsIn = ([does, ...row]: Told): readonly Told[] => (does === 'select' ? (row[1] as readonly Told[]) : [row])

export const measures = [
  serverOnlyMetric(total),
  serverOnlyMetric(counted('commits')),
  serverOnlyMetric(counted('aborts')),
  serverOnlyMetric(waitMs),
  seenTotal,
]
