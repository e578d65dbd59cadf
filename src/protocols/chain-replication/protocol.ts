import {
  chunkedListPush,
  chunkedListSlice,
  createRowVisual,
  defineProtocol,
  defineWriteAndRead,
  emptyChunkedList,
  getLeaseDriftBoundPpm,
  omit,
  type ChunkedList,
  type ClientRequestMessage,
  type CollectionItem,
  type HandledNodeEvent,
  type Invariant,
  type NodeId,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
} from '#kit'
import { formatUpdate, master, server, spec, type Disk, type State, type Update } from './nodes.ts'

// Invariants

type Disks = Readonly<Record<NodeId, Disk>>

const isSameUpdate = (a: Update, b: Update | undefined): boolean =>
  a === b || (a.id === b?.id && a.key === b.key && JSON.stringify(a.value) === JSON.stringify(b.value))

/** Returns true if a server kept all its stored updates from `before` to `after`, and at most added more. */
const isExtended = (before: Disk, after: Disk): boolean => after.hist[before.hist.length - 1] === before.hist.at(-1)

/**
 * Returns the first position, from `from` on, at which server `j` has an update that its predecessor `i` lacks (§3.1).
 * Returns -1 if there is none, or if the two servers are not neighbours in the same epoch.
 */
function findMismatch(disks: Disks, i: NodeId, j: NodeId, from = 0): number {
  const earlier = disks[i]
  const later = disks[j]
  if (!earlier || !later || earlier.membership.epoch !== later.membership.epoch) return -1
  const { chain } = later.membership
  if (!chain.includes(i) || chain.indexOf(j) !== chain.indexOf(i) + 1) return -1
  const offset = later.hist.slice(from).findIndex((update, k) => !isSameUpdate(update, earlier.hist[from + k]))
  return offset < 0 ? -1 : from + offset
}

const updatePropagation: Invariant<Disks, State> = {
  id: 'update-propagation',
  title: 'Update Propagation: each server has all of its successor’s updates, in the same order',
  start: (nodes) => Object.fromEntries(nodes.map(({ id, context }) => [id, context.disk])),
  step(state, _event, before, { id, context, byzantine }) {
    if (byzantine) return { state: omit(state, id) }
    const oldDisk = before.context.disk
    const disk = context.disk
    if (disk === oldDisk) return { state }
    const compared = disk.membership === oldDisk.membership && isExtended(oldDisk, disk) ? oldDisk.hist.length : 0
    const next = { ...state, [id]: disk }
    const { chain } = disk.membership
    const index = chain.indexOf(id)
    const pairs = [
      [chain[index - 1], id],
      [id, chain[index + 1]],
    ] as const
    for (const [i = '', j = ''] of pairs) {
      const position = findMismatch(next, i, j, compared)
      const update = next[j]?.hist[position]
      if (!update) continue
      const actual = next[i]?.hist[position] ? 'a different one' : 'none'
      const why = `${j} had an update at a position where its predecessor ${i} had ${actual}.`
      const entry = formatUpdate(update)
      const halves = [
        { node: i, text: `lacked ${entry}`, detail: `at position ${position + 1}` },
        { node: j, text: `had ${entry}` },
      ]
      return { state: next, violation: { why, nodes: [i, j], entries: [entry], halves } }
    }
    return { state: next }
  },
  isResolved: ({ nodes: [i = '', j = ''] }, _before, _after, disks) => findMismatch(disks, i, j) < 0,
}

/** Returns the updates that a server acknowledged to clients while it handled one event. */
function getAckedUpdates(
  { type, message }: HandledNodeEvent,
  { disk: oldDisk }: State,
  { self, disk }: State,
): readonly Update[] {
  const { chain } = disk.membership
  if (disk.ackedIndex > oldDisk.ackedIndex && chain.at(-1) === self) {
    const first = disk.hist.findLastIndex(({ index }) => index <= oldDisk.ackedIndex) + 1
    return disk.hist.slice(first).filter(({ index }) => index <= disk.ackedIndex)
  }
  if (type !== 'request' || chain[0] !== self || disk !== oldDisk) return []
  const { id, op } = message as ClientRequestMessage
  const existing = op === 'write' ? disk.hist.findLast((update) => update.id === id) : undefined
  return existing && existing.index <= disk.ackedIndex ? [existing] : []
}

/** Returns the last of `updates` that is missing from a server's history, `hist`. */
function findLastMissing(updates: readonly Update[], hist: readonly Update[]): Update | undefined {
  const missing = new Set(updates.map(({ id }) => id))
  hist.findLast(({ id }) => {
    missing.delete(id)
    return missing.size === 0
  })
  return updates.findLast(({ id }) => missing.has(id))
}

const countQueries = (node: State): number => (node.kind === 'server' ? node.queryCount : 0)

interface AckedUpdates {
  readonly updates: ChunkedList<Update>
  /** For each server, the length of the prefix of `updates` that it is known to hold. */
  readonly held: Readonly<Record<NodeId, number>>
}

/** Checks that every read sees all acknowledged updates. Compares ids, since a disk loss resets indexes. */
const queriesSeeAcked: Invariant<AckedUpdates, State> = {
  id: 'queries-see-acknowledged',
  title: 'No stale reads: a read sees every previously acknowledged update',
  start: () => ({ updates: emptyChunkedList(), held: {} }),
  step(acked, event, { context: before }, { id, context: after, byzantine }) {
    if (byzantine) return { state: acked }
    const updates = getAckedUpdates(event, before, after).reduce(chunkedListPush, acked.updates)
    const held = isExtended(before.disk, after.disk) ? acked.held : { ...acked.held, [id]: 0 }
    const state = updates === acked.updates && held === acked.held ? acked : { updates, held }
    if (countQueries(after) <= countQueries(before)) return { state }
    const missed = findLastMissing(chunkedListSlice(updates, held[id]), after.disk.hist)
    if (!missed) return { state: { updates, held: { ...held, [id]: updates.length } } }
    const why = `${id} served a read that did not reflect the acknowledged update ${formatUpdate(missed)}.`
    const halves = [{ node: id, text: 'served a stale read', detail: `missed ${formatUpdate(missed)}` }]
    return { state, violation: { why, nodes: [id], halves } }
  },
}

// Views

const isRunningMaster = (node: State): boolean => node.kind === 'master' && node.hasStarted

function view({ leaf, context }: NodeState<State>): NodeRoleDisplay {
  const { membership, isCurrent } = context.disk
  const { epoch } = membership
  if (isRunningMaster(context)) return { kind: 'other', epoch, label: `chain of ${membership.chain.length}` }
  switch (leaf.path) {
    case 'alone':
      return { kind: 'leader', epoch, label: 'HEAD and TAIL' }
    case 'head':
      return { kind: 'leader', epoch, label: 'HEAD' }
    case 'tail':
      return { kind: 'follower', epoch, label: isCurrent ? 'TAIL' : 'joining' }
    case 'middle':
      return { kind: 'follower', epoch, label: 'middle' }
    case 'outside':
      return { kind: 'other', epoch, label: 'not in chain' }
    default:
      return { kind: 'follower', label: 'starting' }
  }
}

/** Returns a server's log of updates. */
function visuals({ context }: NodeState<State>): readonly ProtocolVisual[] {
  if (isRunningMaster(context)) return []
  const { hist, ackedIndex } = context.disk
  const items = hist.map((update) => toItem(update, update.index <= ackedIndex))
  return [createRowVisual('log', 'Log', items)]
}

const toItem = (update: Update, isStored: boolean): CollectionItem => ({
  at: update.index,
  text: formatUpdate(update),
  state: isStored ? 'confirmed' : 'open',
  description: `Update ${update.index}: ${formatUpdate(update)}; ${isStored ? 'acknowledged by the tail' : 'not acknowledged by the tail'}.`,
  op: update.id,
})

/**
 * Chain replication (van Renesse & Schneider 2004): updates enter at the head and are acknowledged by the tail, which
 * also serves queries. A master, which must not fail permanently, removes unresponsive servers. The paper assumes
 * fail-stop servers and reliable links; here the tail holds a lease and lost messages are resent.
 */
export const protocol = defineProtocol(
  spec,
  { machines: [master, server], select: ({ self, members }) => (self === members[0] ? master : server) },
  {
    id: 'chain-replication',
    version: 3,
    title: 'Chain replication',
    noteTraits: { silence: ['removes'] },
    idLabels: {
      timers: { beat: 'heartbeat', silence: 'failure detection' },
      states: { placed: 'reconfiguring', alone: 'head and tail', outside: 'not in chain' },
    },
    leaderTitle: 'head of the chain',
    operations: defineWriteAndRead('x'),
    assumes: ({ clockMarginPct }) => ({ maxDriftPpm: getLeaseDriftBoundPpm(100, clockMarginPct) }),
    disclaimers: ({ repairedBy }) => ({
      'replicas-converge': repairedBy === 'client' && 'if only clients resend lost updates',
    }),
    invariants: [updatePropagation, queriesSeeAcked],
    progress: { needs: 'primary', probe: { op: 'write', key: 'x', value: 1 } },
    optionalChecks: [
      { check: 'somebody-leads' },
      { check: 'sure-entries-agree' },
      { check: 'copies-catch-up' },
      { check: 'enough-answered' },
    ],
    metrics: [],
    usesLink: ({ id, context: { kind, disk } }, to) => {
      const { chain } = disk.membership
      return kind === 'master' || (chain.includes(id) && chain[chain.indexOf(id) + 1] === to.id)
    },
    view,
    isHarmedBySlowClock: ({ context }) => !isRunningMaster(context),
    visuals,
    keepsLog: true,
    replica: ({ context: { disk } }: NodeState<State>) =>
      disk.hist.map(({ index, id, key, value }) => ({
        key,
        value,
        op: id,
        state: index <= disk.ackedIndex ? 'committed' : 'stored',
      })),
    isReplica: ({ context }: NodeState<State>) => context.kind === 'server',
    whenDiskIsFull: 'refuse',
  },
)
