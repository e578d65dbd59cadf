import {
  counterMetric,
  microsToMs,
  serverOnlyInvariant,
  serverOnlyMetric,
  type Invariant,
  type Metric,
  type Micros,
  type NodeId,
} from '#kit'
import type { ClientState } from './client.ts'
import type { State } from './database.ts'
import { getCurrentStep, type MicroOp, type On } from './spec.ts'

/** Checks that no transaction overwrites another's uncommitted write (P0 in Berenson et al. 1995). */
const noDirtyWrites: Invariant<null, State> = {
  id: 'no-dirty-writes',
  title: 'No dirty writes: no transaction overwrites another’s uncommitted write',
  start: () => null,
  step(state, _event, before, after) {
    if (before.context.versions === after.context.versions) return { state }
    for (const [key, row] of Object.entries(after.context.versions)) {
      const [first, second] = row.filter(({ committedAt }) => committedAt === null)
      if (!first || !second) continue
      const why = `T${second.txn} overwrote T${first.txn}’s uncommitted write to ${key}.`
      const halves = [
        {
          node: after.id,
          text: `dirty write to ${key}`,
          detail: `T${second.txn} overwrote T${first.txn}`,
          items: [`T${second.txn}`],
        },
      ]
      return { state, violation: { why, nodes: [after.id], entries: [key], halves } }
    }
    return { state }
  },
}

/** Returns the requests that wrote a row's newest version, if they came after the first `commits` commits. */
const listWritersAfter = (commits: number, { versions }: State): readonly string[] =>
  Object.values(versions).flatMap((row) => row.findLast(({ committedAt }) => (committedAt ?? 0) > commits)?.op ?? [])

type CommitCounts = Readonly<Record<NodeId, number>>

const commitsAreDurable: Invariant<CommitCounts, State> = {
  id: 'commits-stay',
  title: 'Durability: committed transactions are never lost',
  start: () => ({}),
  step(state, _event, before, after) {
    const { commits } = after.context
    const known = state[after.id] ?? 0
    if (commits === known) return { state }
    const next = { ...state, [after.id]: commits }
    if (commits > known) return { state: next }
    const why = `${after.id} lost committed transactions: its commit count fell from ${known} to ${commits}.`
    const lostRequests = listWritersAfter(commits, before.context)
    const halves = [{ node: after.id, text: `lost ${known - commits} of ${known} commits`, lostRequests }]
    return { state: next, violation: { why, nodes: [after.id], halves } }
  },
}

export const invariants = [serverOnlyInvariant(noDirtyWrites), serverOnlyInvariant(commitsAreDurable)]

/** The sum of all committed numeric rows, such as account balances or doctors on call. */
const rowTotal: Metric<Readonly<Record<NodeId, number>>, State> = {
  id: 'total',
  title: 'Sum of all rows',
  unit: '',
  start: (nodes) => Object.fromEntries(nodes.map(({ id, context }) => [id, sumNumbers(context.disk.rows)])),
  step(state, _event, before, after) {
    if (before.context.disk === after.context.disk) return state
    return { ...state, [after.id]: sumNumbers(after.context.disk.rows) }
  },
  value: (state) => Object.values(state).reduce((sum, value) => sum + value, 0),
}

const sumNumbers = (rows: Readonly<Record<string, unknown>>): number =>
  Object.values(rows).reduce<number>((sum, value) => (typeof value === 'number' ? sum + value : sum), 0)

const outcomeMetric = (id: 'commits' | 'aborts'): Metric<number, State> =>
  counterMetric({
    id,
    unit: 'transactions',
    step(count, _event, before, after) {
      const known = before.context.finished
      const finished = after.context.finished
      if (known === finished) return count
      return count + finished.filter((txn) => !known.includes(txn) && txn.committed === (id === 'commits')).length
    },
  })

interface LockWaits {
  /** The time at which each ongoing wait for a lock began, keyed by database and transaction. */
  readonly since: Readonly<Record<string, Micros>>
  readonly total: Micros
}

const lockWaitMs: Metric<LockWaits, State> = {
  id: 'waitMs',
  title: 'Total lock wait time',
  unit: 'ms',
  start: () => ({ since: {}, total: 0 }),
  step(state, { at }, before, after) {
    if (before.context === after.context) return state
    const waiting = after.context.txns.flatMap((txn) => (txn.waiting ? [`${after.id}/${txn.number}`] : []))
    const isLocal = (name: string): boolean => name.startsWith(`${after.id}/`)
    const finished = Object.keys(state.since).filter((name) => isLocal(name) && !waiting.includes(name))
    const added = waiting.filter((name) => state.since[name] === undefined)
    if (finished.length === 0 && added.length === 0) return state
    const remaining = Object.entries(state.since).filter(([name]) => !finished.includes(name))
    return {
      since: Object.fromEntries([...remaining, ...added.map((name) => [name, at] as const)]),
      total: finished.reduce((sum, name) => sum + at - (state.since[name] ?? at), state.total),
    }
  },
  value: ({ since, total }, at) => microsToMs(Object.values(since).reduce((sum, from) => sum + at - from, total)),
}

/** The sum of the rows that the last read-only transaction saw. A row read twice counts with its first value. */
const seenTotal: Metric<number | null, ClientState> = {
  id: 'seenTotal',
  title: 'Sum seen by the last read-only transaction',
  unit: '',
  start: () => null,
  step(state, { type, message }, before, after) {
    const { current } = before.context
    const isFinished = after.role === 'client' && current && !after.context.current && type === 'result'
    if (!isFinished || !current.op.txn || getCurrentStep(current).do !== 'commit') return state
    const results = [...current.results, ...(message as On<'result'>['message']).told]
    if (results.some(([kind]) => kind === 'write')) return state
    return sumNumbers(Object.fromEntries(results.flatMap(getReadRows).toReversed()))
  },
  value: (state) => state,
}

const getReadRows = ([kind, ...row]: MicroOp): readonly MicroOp[] =>
  kind === 'select' ? (row[1] as readonly MicroOp[]) : [row]

export const metrics = [
  serverOnlyMetric(rowTotal),
  serverOnlyMetric(outcomeMetric('commits')),
  serverOnlyMetric(outcomeMetric('aborts')),
  serverOnlyMetric(lockWaitMs),
  seenTotal,
]
