import type { Invariant, Metric, NodeId, NodeState, Violation } from '../../../core/engine/protocol.ts'
import { dirtyReads, noDirtyReads, readWaitMs } from './dirty-reads.ts'
import { rowsIn, rowsReadBy, tableOf } from './table.ts'
import type { Copy, Row } from './table.ts'
import { leadingOf } from './definitions.ts'
import type { Host } from './definitions.ts'
import { clusterOf, isServing } from './view.ts'

// ---------------------------------------------------------------- copies that part

/** What the copies of one cluster held after each call, as somebody sees it who sees them all. */

interface Seen {
  readonly node: NodeId
  readonly copy: Copy
}

interface Parting {
  readonly nodes: readonly NodeId[]
  readonly calls: number
  /** What only one of them holds. */
  readonly rows: readonly string[]
}

interface Partings {
  /** By cluster and partition, then by the number of calls: who was there first, and what it held then. */
  readonly seen: Readonly<Record<string, Readonly<Record<number, Seen>>>>
  /** The first time that two copies differed after the same calls, by cluster and partition. */
  readonly parted: Readonly<Record<string, Parting>>
  /** Calls answered although the copies had parted by then. */
  readonly servedSince: number
}

const NO_PARTINGS: Partings = { seen: {}, parted: {}, servedSince: 0 }

/** Nobody is further behind than that for long. */
const REMEMBERED = 64

function follow(h: Partings, before: NodeState<Host>, after: NodeState<Host>): Partings {
  if (!isServing(after) || before.context === after.context) return h
  const { cluster, copies, leading } = after.context
  let now = h
  for (const [partition, copy] of Object.entries(copies)) {
    const place = `${cluster.hosts.join()} ${partition}`
    if (copy !== before.context.copies[Number(partition)]) now = see(now, place, after.id, copy)
    if (leading === before.context.leading) continue
    const settled = leadingOf(after.context, Number(partition)).settled
    const since = Math.max(
      leadingOf(before.context, Number(partition)).settled,
      (now.parted[place]?.calls ?? Infinity) - 1,
    )
    if (settled > since) now = { ...now, servedSince: now.servedSince + settled - since }
  }
  return now
}

function see(h: Partings, place: string, node: NodeId, copy: Copy): Partings {
  const { calls } = copy
  const known = h.seen[place] ?? {}
  const first = known[calls]
  if (!first) {
    const { [calls - REMEMBERED]: _, ...kept } = known
    return { ...h, seen: { ...h.seen, [place]: { ...kept, [calls]: { node, copy } } } }
  }
  if (h.parted[place] || (holdSame(first.copy, copy) && holdSame(copy, first.copy))) return h
  const rows = [...onlyIn(first, copy), ...onlyIn({ node, copy }, first.copy)]
  return { ...h, parted: { ...h.parted, [place]: { nodes: [first.node, node], calls, rows } } }
}

const holdSame = (one: Copy, two: Copy): boolean =>
  Object.entries(one.tables).every(([key, { taken }]) => {
    const others = tableOf(two, key).taken
    return (
      taken.length === others.length &&
      taken.every(({ number, value }, i) => number === others[i]?.number && value === others[i].value)
    )
  })

/** `n1 ticket 1 = 4`: what this one has, and the other has not. */
const onlyIn = ({ node, copy }: Seen, other: Copy): readonly string[] =>
  Object.entries(copy.tables).flatMap(([key, table]) =>
    rowsIn(table)
      .filter(
        ({ number, value }) => !tableOf(other, key).taken.some((row) => row.number === number && row.value === value),
      )
      .map(({ number, value }) => `${node} ${key} ${number} = ${String(value)}`),
  )

/** Whoever serves again has copied its rows from others. */
const hasStopped = (_found: Violation, before: NodeState<Host>, after: NodeState<Host>): boolean =>
  isServing(before) && !isServing(after)

interface Sale {
  readonly key: string
  readonly row: Row
}

/** What has been answered in this step: it is on every copy that this leader knows of. */
function answeredIn(before: NodeState<Host>, after: NodeState<Host>): readonly Sale[] {
  if (!isServing(after) || before.context.leading === after.context.leading) return []
  return Object.keys(after.context.leading).flatMap((name) => {
    const partition = Number(name)
    const from = leadingOf(before.context, partition).settled
    const to = leadingOf(after.context, partition).settled
    return to > from ? salesIn(after.context, partition, from, to) : []
  })
}

const salesIn = ({ copies }: Host, partition: number, from: number, to: number): readonly Sale[] =>
  Object.entries(copies[partition]?.tables ?? {}).flatMap(([key, { taken }]) =>
    taken.filter(({ call }) => call > from && call <= to).map((row) => ({ key, row })),
  )

interface Given {
  readonly op: string
  readonly value: string
  readonly by: NodeId
}

interface Sales {
  /** By table and row number. */
  readonly given: Readonly<Record<string, Given>>
  /** The cluster in which each host serves now. */
  readonly clusters: Readonly<Record<NodeId, string | undefined>>
}

/** Two databases would give the same row to two people. One database does that too, after it has lost the first sale. */
const givenOnce: Invariant<Sales, Host> = {
  id: 'one-database',
  title: 'No row is given twice',
  start: () => ({ given: {}, clusters: {} }),
  step(known, _event, before, after) {
    const cluster = clusterOf(after)
    const isSame = known.clusters[after.id] === cluster
    const h = isSame ? known : { ...known, clusters: { ...known.clusters, [after.id]: cluster } }
    const sales = answeredIn(before, after)
    if (sales.length === 0) return { state: h }
    const next = { ...h.given }
    let violation: Violation | undefined
    for (const { key, row } of sales) {
      const name = `${key} ${row.number}`
      const earlier = next[name]
      const value = String(row.value)
      if (earlier && earlier.op !== row.op) {
        const isSplit = (h.clusters[earlier.by] ?? cluster) !== cluster
        const why =
          earlier.by === after.id
            ? `${after.id} gave ${name} to ${earlier.value}, and then to ${value}.`
            : `${earlier.by} gave ${name} to ${earlier.value}, and ${after.id} gave it to ${value}${isSplit ? ': there are two databases' : ''}.`
        violation ??= { why, nodes: [earlier.by, after.id], entries: [name] }
      }
      next[name] ??= { op: row.op, value, by: after.id }
    }
    return { state: { ...h, given: next }, ...(violation && { violation }) }
  },
  isResolved: hasStopped,
}

const parting = (
  id: string,
  title: string,
  violationOf: (now: Partings, then: Partings) => Violation | undefined,
): Invariant<Partings, Host> => ({
  id,
  title,
  start: () => NO_PARTINGS,
  step(then, _event, before, after) {
    const h = follow(then, before, after)
    const violation = h === then ? undefined : violationOf(h, then)
    return { state: h, ...(violation && { violation }) }
  },
  isResolved: hasStopped,
})

const violationAt = ({ nodes, calls, rows }: Parting, more = ''): Violation => ({
  why: `After the same ${calls === 1 ? 'call' : `${calls} calls`} ${listOf(rows)}${more}.`,
  nodes,
  entries: rows,
})

/** `n1 had ticket 1 = 4 and n2 had ticket 1 = 2`. */
const listOf = (rows: readonly string[]): string => rows.map((row) => row.replace(' ', ' had ')).join(' and ')

const sameCallsSameRows = parting('same-calls-same-rows', 'Same calls, same rows', ({ parted }, then) => {
  const found = Object.entries(parted).find(([place]) => !then.parted[place])?.[1]
  return found && violationAt(found)
})

const noAnswerAfterParting = parting(
  'no-answer-after-parting',
  'Copies that differ do not answer',
  ({ parted, servedSince }, then) => {
    const [found] = Object.values(parted)
    return found && servedSince > then.servedSince
      ? violationAt(found, ', and a client was told OK all the same')
      : undefined
  },
)

export const invariants = [givenOnce, sameCallsSameRows, noAnswerAfterParting, noDirtyReads]

/** Of each row the orders that were answered with it, on whatever side. */
type Sold = Readonly<Record<string, readonly string[]>>

const oversold: Metric<Sold, Host> = {
  id: 'oversold',
  title: 'Sold more than once',
  unit: 'rows',
  start: () => ({}),
  step(h, _event, before, after) {
    const sales = answeredIn(before, after)
    if (sales.length === 0) return h
    const sold = { ...h }
    for (const { key, row } of sales) {
      const name = `${key} ${row.number}`
      sold[name] = [...new Set([...(sold[name] ?? []), row.op])]
    }
    return sold
  },
  value: (h) => Object.values(h).filter(({ length }) => length > 1).length,
}

const ordersRefused: Metric<readonly string[], Host> = {
  id: 'ordersRefused',
  unit: 'orders',
  start: () => [],
  step(h, { type, message }, _before, after) {
    if (type !== 'request' || !message || isServing(after)) return h
    const { id, op } = message as unknown as { readonly id: string; readonly op: string }
    return op === 'order' && !h.includes(id) ? [...h, id] : h
  },
  value: (h) => h.length,
}

interface Reading {
  readonly calls: number
  readonly rows: number
}

const rowsReadPerCall: Metric<Reading, Host> = {
  id: 'rowsReadPerCall',
  unit: 'rows',
  start: () => ({ calls: 0, rows: 0 }),
  step(h, { type, message }, before, after, config) {
    if (type !== 'request' || !message) return h
    const { key = '' } = message as { readonly key?: string }
    const ran = Object.entries(after.context.copies).find(
      ([partition, copy]) => copy !== before.context.copies[Number(partition)],
    )
    const then = ran && before.context.copies[Number(ran[0])]
    return then ? { calls: h.calls + 1, rows: h.rows + rowsReadBy(then, key, config) } : h
  },
  value: ({ calls, rows }) => (calls === 0 ? null : Math.round((10 * rows) / calls) / 10),
}

const ofPartings = (id: string, title: string, value: (h: Partings) => number | null): Metric<Partings, Host> => ({
  id,
  title,
  unit: 'calls',
  start: () => NO_PARTINGS,
  step: (h, _event, before, after) => follow(h, before, after),
  value,
})

/** Null while the copies have not parted. */
const callsAlike = ofPartings('callsAlike', 'Calls before the copies differed', ({ parted }) => {
  const first = Object.values(parted).map(({ calls }) => calls - 1)
  return first.length === 0 ? null : Math.min(...first)
})

const callsServedAfterMismatch = ofPartings(
  'callsServedAfterMismatch',
  'Calls served after the copies differed',
  ({ servedSince }) => servedSince,
)

export const measures = [
  oversold,
  ordersRefused,
  rowsReadPerCall,
  callsAlike,
  callsServedAfterMismatch,
  dirtyReads,
  readWaitMs,
]
