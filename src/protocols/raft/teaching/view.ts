import {
  chunkedListAt,
  chunkedListSharedLength,
  createRowVisual,
  findFirstCommitChange,
  findFirstLogChange,
  formatFlatValue,
  majorityOf,
  memoizeWeak,
  unjoinedRoleDisplay,
  type ChunkedList,
  type CollectionItem,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
  type ReplicaChange,
  type ReplicaEntry,
} from '#kit'
import { readStateMachineKey, type Command } from '../key-value-store.ts'
import {
  formatCommand,
  formatWrite,
  getCompactedEntries,
  getEntriesAfterSnapshot,
  getEntryEvenIfCompacted,
  getLastIncludedIndex,
  getWrittenValue,
  getTermAtLogIndex,
  isCandidateLogUpToDate,
  type Entry,
  type Log,
} from '../log.ts'
import { countQuorumVotes } from '../quorum.ts'
import type { State } from '../server.ts'

export function view({ leaf, context }: NodeState<State>): NodeRoleDisplay {
  const { currentTerm: term, votes, members } = context

  // The page calls this after every step, and spreading the common fields would cost more than the step.
  const toView = (kind: NodeRoleDisplay['kind'], role: string): NodeRoleDisplay => ({
    epoch: term,
    detail: `term ${term}`,
    isDetailEssential: true,
    timer: 'election',
    kind,
    label: `${role} T${term}`,
  })

  if (leaf.path === 'leader') return toView('leader', 'LEADER')
  if (leaf.path === 'candidate' || leaf.path === 'preCandidate') {
    const role = leaf.path === 'candidate' ? 'candidate' : 'pre-candidate'
    const badge = `${countQuorumVotes(votes, true)}/${majorityOf(members.length)}`
    return { ...toView('candidate', role), badge }
  }
  return context.selfIndex < 0 ? unjoinedRoleDisplay : toView('follower', 'follower')
}

export const visuals = ({ context }: NodeState<State>): readonly ProtocolVisual[] => [
  createRowVisual('log', 'Log', [getSnapshotItems(context.log), ...getLogItemChunks(context)].flat()),
  createRowVisual('store', 'Store', getStoreItems(context)),
]

function getSnapshotItems({ snapshot }: Log): readonly CollectionItem[] {
  if (!snapshot) return []

  const { lastIncludedIndex: at, lastIncludedTerm } = snapshot
  const version = `term ${lastIncludedTerm}`
  const description = `Snapshot of entries 1 to ${at} (${version}).`
  return [{ at, text: `snapshot 1–${at}`, version, shortVersion: version, state: 'confirmed', description }]
}

export function describeContent({ command, members }: Entry): string {
  if (members) return `configuration ${members.join(', ')}`
  return command ? formatCommand(command) : 'no-op'
}

/** Returns the text in an entry's box. No-ops and reads have none. */
function getEntryText({ command, members }: Entry): string {
  if (members) return `${members.length} members`
  return command === null || command.op === 'read' ? '' : formatWrite(command)
}

function toLogItem(entry: Entry, index: number, isCommitted: boolean): CollectionItem {
  const { term, command } = entry
  const summary = describeContent(entry)
  const status = isCommitted ? 'committed' : 'stored, not known to be committed'

  return {
    at: index,
    text: getEntryText(entry),
    version: `term ${term}`,
    shortVersion: `T${term}`,
    state: isCommitted ? 'confirmed' : 'open',
    description: `Entry ${index}: ${summary} (term ${term}); ${status}.`,
    ...(command && { op: command.id }),
  }
}

/** Returns a display item for each key in the store, with the log entry that last wrote it. */
function getStoreItems({ log, commitIndex, stateMachine }: State): readonly CollectionItem[] {
  const remainingKeys = new Set([...Object.keys(stateMachine.registers), ...Object.keys(stateMachine.lists)])
  const noEffect = new Set(stateMachine.noEffectIndexes)
  const items: CollectionItem[] = []

  for (let index = commitIndex; index > 0 && remainingKeys.size > 0; index--) {
    const entry = getEntryEvenIfCompacted(log, index)
    if (!entry?.command || noEffect.has(index)) continue

    const { id, key, op } = entry.command
    const isList = stateMachine.lists[key] !== undefined
    if (!setsValue(op, isList) || !remainingKeys.delete(key)) continue

    const text = formatFlatValue(readStateMachineKey(stateMachine, key))
    const summary = isList ? `${key} ends with ${formatFlatValue(entry.command.value)}` : `${key} = ${text}`
    const description = `${summary}, written by entry ${index} (term ${entry.term}); committed.`
    items.push({ at: key, text, state: 'confirmed', description, op: id })
  }

  return items
}

/** Returns true if `op` determines a key's value: an append for a list, otherwise a write or compare-and-set. */
const setsValue = (op: Command['op'], isList: boolean): boolean =>
  isList ? op === 'append' : op === 'write' || op === 'cas'

type Servers = readonly NodeState<State>[]

/** Returns true if the server is a member according to the most up-to-date log. Its own log may lack its removal. */
export function isMember({ id, context }: NodeState<State>, _key?: string, servers: Servers = []): boolean {
  const mostUpToDate = servers.length === 0 ? context : pickMoreUpToDate(context, findMostUpToDate(servers))
  return mostUpToDate.members.includes(id)
}

const pickMoreUpToDate = (a: State, b: State): State =>
  isCandidateLogUpToDate(a.log, getTermAtLogIndex(b.log, b.log.length), b.log.length) ? b : a

const findMostUpToDate = memoizeWeak((servers: Servers) =>
  servers.map(({ context }) => context).reduce(pickMoreUpToDate),
)

const itemCache = new WeakMap<readonly Entry[], readonly CollectionItem[]>()

/** Returns the display items of a log. Caches each full chunk whose entries are all committed, as it never changes. */
function getLogItemChunks({ log, commitIndex }: State): readonly (readonly CollectionItem[])[] {
  const { full, tail, length } = getEntriesAfterSnapshot(log)
  let end = log.length - length

  return [...full, tail].map((chunk) => {
    const start = end
    end += chunk.length

    const isSettled = chunk !== tail && end <= commitIndex
    const cached = isSettled ? itemCache.get(chunk) : undefined
    const items = cached ?? chunk.map((entry, i) => toLogItem(entry, start + i + 1, start + i < commitIndex))
    if (isSettled) itemCache.set(chunk, items)
    return items
  })
}

/** Returns the writes in the snapshot and the log. Omits reads, no-ops and entries known to have had no effect. */
export const getReplicaEntries = ({ context }: NodeState<State>): readonly ReplicaEntry[] => getWritesAfter(context, 0)

export function diffReplicaEntries(
  { context: before }: NodeState<State>,
  { context: after }: NodeState<State>,
): ReplicaChange | undefined {
  const unchanged = Math.min(
    countUnchangedEntries(before.log, after.log),
    findFirstCommitChange(before.commitIndex, after.commitIndex),
    findFirstDifferentIndex(before.stateMachine.noEffectIndexes, after.stateMachine.noEffectIndexes) - 1,
  )
  if (unchanged === Infinity) return undefined

  return [getWritesAfter(before, unchanged), getWritesAfter(after, unchanged)]
}

function countUnchangedEntries(before: Log, after: Log): number {
  if (before === after) return Infinity
  if (before.snapshot !== after.snapshot) {
    return chunkedListSharedLength(getCompactedEntries(before), getCompactedEntries(after))
  }

  const unchangedAfterSnapshot = findFirstLogChange(getEntriesAfterSnapshot(before), getEntriesAfterSnapshot(after))
  return getLastIncludedIndex(before) + unchangedAfterSnapshot
}

/** Returns the lowest log index that is in only one of two ascending lists, or Infinity. */
function findFirstDifferentIndex(before: readonly number[], after: readonly number[]): number {
  if (before === after) return Infinity

  let i = 0
  while (i < before.length && before[i] === after[i]) i++
  return Math.min(before[i] ?? Infinity, after[i] ?? Infinity)
}

function getWritesAfter(server: State, index: number): readonly ReplicaEntry[] {
  const { log } = server
  const writes: ReplicaEntry[] = []
  if (log.snapshot) collectWrites(server, getCompactedEntries(log), 0, index, writes)
  collectWrites(server, getEntriesAfterSnapshot(log), getLastIncludedIndex(log), index, writes)
  return writes
}

/** Adds the writes with a log index above `after` to `writes`. The first of `entries` has the index `offset` + 1. */
function collectWrites(
  { commitIndex, stateMachine: { noEffectIndexes } }: State,
  entries: ChunkedList<Entry>,
  offset: number,
  after: number,
  writes: ReplicaEntry[],
): void {
  let nextNoEffect = noEffectIndexes.findLastIndex((index) => index <= after) + 1

  for (let index = Math.max(offset, after) + 1; index <= offset + entries.length; index++) {
    while ((noEffectIndexes[nextNoEffect] ?? Infinity) < index) nextNoEffect++
    const hadNoEffect = noEffectIndexes[nextNoEffect] === index

    const command = chunkedListAt(entries, index - offset - 1)?.command
    if (!command || command.op === 'read' || hadNoEffect) continue

    const state = index <= commitIndex ? 'committed' : 'stored'
    writes.push({ key: command.key, value: getWrittenValue(command), op: command.id, state })
  }
}
