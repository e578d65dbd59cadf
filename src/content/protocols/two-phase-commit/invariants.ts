import { microsToMs } from '../../../core/engine/protocol.ts'
import type { Invariant, Metric, Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { Server } from './definitions.ts'

/** The state of one transfer, including everything that the servers have forgotten since. */
interface Sides {
  readonly txn: number
  readonly banks: readonly NodeId[]
  /** The coordinator, once it has committed the transfer and answered OK. */
  readonly answeredBy?: NodeId
  readonly committed: readonly NodeId[]
  readonly aborted: readonly NodeId[]
  /** Banks that committed their part and then lost it with their disk. */
  readonly lost: readonly NodeId[]
}

/** In the order in which they began. A coordinator that lost its disk can use one number for several transfers. */
type AllSides = readonly Sides[]

/** Updates the transfers after a step of a server. Returns `h` itself if none has changed. */
function follow(h: AllSides, { disk: was, voting: voted }: Server, { self, disk, voting }: Server): AllSides {
  let all = h
  const change = (txn: string, isOwn: (sides: Sides) => boolean, patch: (sides: Sides) => Partial<Sides>) => {
    const index = all.findLastIndex((sides) => sides.txn === Number(txn) && isOwn(sides))
    const sides = all[index]
    if (sides) all = all.with(index, { ...sides, ...patch(sides) })
  }
  for (const txn of addedKeys(was.commits, disk.commits))
    change(
      txn,
      () => true,
      () => ({ answeredBy: self }),
    )
  for (const txn of addedKeys(was.outcomes, disk.outcomes)) {
    const end = disk.outcomes[Number(txn)]?.committed ? 'committed' : 'aborted'
    change(
      txn,
      ({ banks }) => banks.includes(self),
      (sides) => ({ [end]: [...sides[end], self] }),
    )
  }
  for (const txn of addedKeys(disk.outcomes, was.outcomes)) {
    // A bank that still has its vote on disk will commit its part again.
    const isPrepared = disk.promised?.txn === Number(txn)
    change(
      txn,
      ({ committed }) => committed.includes(self),
      ({ committed, lost }) => ({
        committed: committed.filter((bank) => bank !== self),
        lost: isPrepared ? lost : [...lost, self],
      }),
    )
  }
  if (!voting || voting.txn === voted?.txn) return all
  const banks = voting.parts.map(({ bank }) => bank)
  return [...all, { txn: voting.txn, banks, committed: [], aborted: [], lost: [] }]
}

const addedKeys = (before: object, after: object): readonly string[] =>
  before === after ? [] : Object.keys(after).filter((key) => !(key in before))

/** Violated if a bank has aborted or lost a transfer that another server has `done`. Open while a bank has not applied a commit. */
const keeps = (
  id: string,
  title: string,
  done: (sides: Sides) => NodeId | undefined,
  did: string,
): Invariant<AllSides, Server> => ({
  id,
  title,
  start: () => [],
  step(h, _event, before, after) {
    const all = follow(h, before.context, after.context)
    if (all === h) return { state: h }
    for (const [index, sides] of all.entries()) {
      const { txn, lost, aborted } = sides
      const [by, against] = [done(sides), lost[0] ?? aborted[0]]
      if (sides === h[index] || by === undefined || against === undefined) continue
      const why = `${by} has ${did} T${txn}, and ${against} has ${lost.length > 0 ? 'lost its part' : 'aborted it'}.`
      return { state: all, violation: { why, nodes: [by, against], entries: [`T${txn}`] } }
    }
    return { state: all }
  },
  whyOpen(h) {
    for (const { txn, answeredBy, banks, committed, aborted, lost } of h) {
      const owing = banks.find((bank) => ![...committed, ...aborted, ...lost].includes(bank))
      if (answeredBy !== undefined && owing !== undefined)
        return `${answeredBy} has committed T${txn}, and ${owing} has yet to do its part.`
    }
    return undefined
  },
})

export const invariants = [
  // Atomic commitment: no two banks end a transaction differently.
  keeps(
    'all-or-nothing',
    'A transfer happens on both sides or on neither',
    ({ committed }) => committed[0],
    'committed',
  ),
  // Durability: a client is told OK as soon as the coordinator has committed, and may rely on it.
  keeps('acked-transfers-survive', 'Acknowledged transfers survive', ({ answeredBy }) => answeredBy, 'answered OK to'),
]

// ---------------------------------------------------------------- measures

/** All the money there is. While a transfer is under way it is less by what one bank has paid and the other not yet got. */
const total: Metric<Readonly<Record<NodeId, number>>, Server> = {
  id: 'total',
  title: 'Money in all banks',
  unit: 'money',
  start: (nodes) => Object.fromEntries(nodes.map(({ id, context }) => [id, context.disk.balance])),
  step(h, _event, _before, after) {
    const { balance } = after.context.disk
    return h[after.id] === balance ? h : { ...h, [after.id]: balance }
  },
  value: (h) => Object.values(h).reduce((sum, balance) => sum + balance, 0),
}

interface Doubts {
  readonly since: Readonly<Record<NodeId, Micros>>
  readonly longest: Micros
}

/** The longest time for which a bank’s account was locked, in ms: from its yes until it knew the verdict, or until now. */
const blockedMs: Metric<Doubts, Server> = {
  id: 'blockedMs',
  title: 'Longest time that an account was locked',
  unit: 'ms',
  start: () => ({ since: {}, longest: 0 }),
  step(h, { at }, _before, after) {
    const since = h.since[after.id]
    const isLocked = after.context.disk.promised !== null
    if (isLocked === (since !== undefined)) return h
    if (isLocked) return { ...h, since: { ...h.since, [after.id]: at } }
    const { [after.id]: _, ...others } = h.since
    return { since: others, longest: Math.max(h.longest, at - (since ?? at)) }
  },
  value: ({ since, longest }, at) =>
    microsToMs(Object.values(since).reduce((most, from) => Math.max(most, at - from), longest)),
}

interface Ended {
  readonly committed: number
  readonly aborted: number
}

const NONE: Ended = { committed: 0, aborted: 0 }

const counted = (id: keyof Ended, title: string): Metric<Ended, Server> => ({
  id,
  title,
  unit: 'transactions',
  start: () => NONE,
  step(h, _event, before, after) {
    const voted = before.context.voting?.txn
    const { disk, voting } = after.context
    if (voted === undefined || voted === voting?.txn) return h
    return disk.commits[voted] ? { ...h, committed: h.committed + 1 } : { ...h, aborted: h.aborted + 1 }
  },
  value: (h) => h[id],
})

export const measures = [
  total,
  blockedMs,
  counted('committed', 'Transfers committed'),
  counted('aborted', 'Transfers aborted'),
]
