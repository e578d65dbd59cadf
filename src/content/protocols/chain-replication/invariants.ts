import { emptyChunkedList, chunkedPush, chunkedSlice, type ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { Invariant, NodeId, StepInfo } from '../../../core/engine/protocol.ts'
import type { RequestMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { Node } from './definitions.ts'

type Disk = Node['disk']
type Disks = Readonly<Record<NodeId, Disk>>

type Update = Disk['hist'][number]

const updateText = ({ key, value }: Update): string => `${key} = ${String(value)}`

const isSame = (one: Update, other: Update | undefined): boolean =>
  one === other ||
  (one.id === other?.id && one.key === other.key && JSON.stringify(one.value) === JSON.stringify(other.value))

/** Whether a step kept every update. A step either appends to a history or replaces it with a shorter one. */
const isExtended = (was: Disk, is: Disk): boolean => is.hist[was.hist.length - 1] === was.hist.at(-1)

/**
 * `Hist^j ≼ Hist^i` for j after i (§3.1). Returns the position of the first update of j that i does not have there. Returns -1 if there
 * is none, or if j does not directly follow i in a chain that both know. Positions before `from` are not compared.
 */
function mismatchOf(disks: Disks, i: NodeId, j: NodeId, from = 0): number {
  const [earlier, later] = [disks[i], disks[j]]
  if (!earlier || !later || earlier.lineup.epoch !== later.lineup.epoch) return -1
  const { chain } = later.lineup
  if (!chain.includes(i) || chain.indexOf(j) !== chain.indexOf(i) + 1) return -1
  const offset = later.hist.slice(from).findIndex((update, k) => !isSame(update, earlier.hist[from + k]))
  return offset < 0 ? -1 : from + offset
}

const updatePropagation: Invariant<Disks, Node> = {
  id: 'update-propagation',
  title: 'Each server has what its successor has, in the same order',
  start: (nodes) => Object.fromEntries(nodes.map(({ id, context }) => [id, context.disk])),
  step(h, _event, before, { id, context }) {
    const [was, disk] = [before.context.disk, context.disk]
    if (disk === was) return { state: h }
    const compared = disk.lineup === was.lineup && isExtended(was, disk) ? was.hist.length : 0
    const next = { ...h, [id]: disk }
    const { chain } = disk.lineup
    const place = chain.indexOf(id)
    const pairs = [
      [chain[place - 1], id],
      [id, chain[place + 1]],
    ] as const
    for (const [i = '', j = ''] of pairs) {
      const position = mismatchOf(next, i, j, compared)
      const update = next[j]?.hist[position]
      if (!update) continue
      const instead = next[i]?.hist[position] ? 'another one' : 'none'
      return {
        state: next,
        violation: {
          why: `${j} had an update at a place where ${i}, which stood before it in the chain, had ${instead}.`,
          nodes: [i, j],
          entries: [updateText(update)],
        },
      }
    }
    return { state: next }
  },
  isResolved: ({ nodes: [i = '', j = ''] }, _before, _after, h) => mismatchOf(h, i, j) < 0,
}

/** The updates for which this step sends an OK: the tail for those that it stores, the head for a repeated request. */
function acknowledgedIn({ type, message }: StepInfo, { disk: was }: Node, { self, disk }: Node): readonly Update[] {
  const { chain } = disk.lineup
  if (disk.stored > was.stored && chain.at(-1) === self) {
    const first = disk.hist.findLastIndex(({ index }) => index <= was.stored) + 1
    return disk.hist.slice(first).filter(({ index }) => index <= disk.stored)
  }
  if (type !== 'request' || chain[0] !== self || disk !== was) return []
  const { id, op } = message as RequestMessage
  const known = op === 'write' ? disk.hist.findLast((update) => update.id === id) : undefined
  return known && known.index <= disk.stored ? [known] : []
}

/** The last of `updates` that is not in `hist`. Searches from the end, where recent updates are. */
function lastMissing(updates: readonly Update[], hist: readonly Update[]): Update | undefined {
  const missing = new Set(updates.map(({ id }) => id))
  hist.findLast(({ id }) => {
    missing.delete(id)
    return missing.size === 0
  })
  return updates.findLast(({ id }) => missing.has(id))
}

interface Acknowledged {
  readonly updates: ChunkedList<Update>
  /** For each server, the length of the prefix of `updates` that it is known to hold. */
  readonly held: Readonly<Record<NodeId, number>>
}

/** Updates are compared by id. Their indexes can have gaps, and are reused after a server has lost its disk. */
const queriesSeeAll: Invariant<Acknowledged, Node> = {
  id: 'queries-see-acknowledged',
  title: 'A query sees every update that was acknowledged before',
  start: () => ({ updates: emptyChunkedList(), held: {} }),
  step(known, event, { context: before }, { id, context: after }) {
    const updates = acknowledgedIn(event, before, after).reduce(chunkedPush, known.updates)
    const held = isExtended(before.disk, after.disk) ? known.held : { ...known.held, [id]: 0 }
    const h = updates === known.updates && held === known.held ? known : { updates, held }
    if (after.queries <= before.queries) return { state: h }
    const missed = lastMissing(chunkedSlice(updates, held[id]), after.disk.hist)
    if (!missed) return { state: { updates, held: { ...held, [id]: updates.length } } }
    const why = `${id} answered a query without the update ${updateText(missed)}, which had been acknowledged.`
    return { state: h, violation: { why, nodes: [id] } }
  },
}

export const invariants = [updatePropagation, queriesSeeAll]
