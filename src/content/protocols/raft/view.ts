import type { MessageLabel, NodeState, Value, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { unjoinedNodeRoleDisplay } from '../../../core/protocol-kit/unjoined-node.ts'
import { countQuorumVotes, majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import { formatFlatValue } from '../../../lib/format-text.ts'
import {
  getEntriesAfterSnapshot,
  isCandidateLogUpToDate,
  formatRaftCommand,
  getTermAtLogIndex,
  type RaftEntry,
  type RaftLog,
} from './log.ts'
import { getEntryEvenIfCompacted } from './compacted-entry-history.ts'
import { isSelfOutsideClusterConfig } from './rules/all-servers.ts'
import { parseCasArgs, readStateMachineKey, type RaftCommand } from './key-value-state-machine.ts'
import type { RaftRpc, RaftServerState } from './definitions.ts'

export function viewRaftNode({ leaf, context }: NodeState<RaftServerState>): NodeRoleDisplay {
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
  return isSelfOutsideClusterConfig(context) ? unjoinedNodeRoleDisplay : toView('follower', 'follower')
}

export const getRaftVisuals = ({ context }: NodeState<RaftServerState>): readonly ProtocolVisual[] => [
  createCollectionRowVisual('log', 'Log', [getSnapshotItems(context.log), ...getLogItemChunks(context)].flat()),
  createCollectionRowVisual('store', 'Store', getStoreItems(context)),
]

function getSnapshotItems({ snapshot }: RaftLog): readonly CollectionVisualItem[] {
  if (!snapshot) return []
  const { lastIncludedIndex: at, lastIncludedTerm } = snapshot
  const version = `term ${lastIncludedTerm}`
  const description = `Snapshot of entries 1 to ${at} (${version}).`
  return [{ at, text: `snapshot 1–${at}`, version, shortVersion: version, state: 'sure', description }]
}

function toLogItem({ term, command, members }: RaftEntry, index: number, isCommitted: boolean): CollectionVisualItem {
  const summary = members ? `configuration ${members.join(', ')}` : command ? formatRaftCommand(command) : 'no-op'
  const status = isCommitted ? 'committed' : 'stored, not known to be committed'
  return {
    at: index,
    text: members
      ? `${members.length} members`
      : command === null || command.op === 'read'
        ? ''
        : formatRaftWrite(command),
    version: `term ${term}`,
    shortVersion: `T${term}`,
    state: isCommitted ? 'sure' : 'open',
    description: `Entry ${index}: ${summary} (term ${term}); ${status}.`,
    ...(command && { op: command.id }),
  }
}

export const getRaftWrittenValue = ({ op, value }: RaftCommand): Value =>
  op === 'cas' ? parseCasArgs(value)[1] : value

/** Formats a write as `x = 7` and an append as `append 7`. */
export const formatRaftWrite = (command: RaftCommand): string =>
  `${command.op === 'append' ? 'append' : `${command.key} =`} ${formatFlatValue(getRaftWrittenValue(command))}`

/** Returns a display item for each key in the store, with the log entry that last wrote it. */
function getStoreItems({ log, commitIndex, stateMachine }: RaftServerState): readonly CollectionVisualItem[] {
  const remainingKeys = new Set([...Object.keys(stateMachine.registers), ...Object.keys(stateMachine.lists)])
  const noEffect = new Set(stateMachine.noEffectIndexes)
  const items: CollectionVisualItem[] = []
  for (let index = commitIndex; index > 0 && remainingKeys.size > 0; index--) {
    const entry = getEntryEvenIfCompacted(log, index)
    if (!entry?.command || noEffect.has(index)) continue
    const { id, key, op } = entry.command
    const isList = stateMachine.lists[key] !== undefined
    if (!setsValue(op, isList) || !remainingKeys.delete(key)) continue
    const text = formatFlatValue(readStateMachineKey(stateMachine, key))
    const summary = isList ? `${key} ends with ${formatFlatValue(entry.command.value)}` : `${key} = ${text}`
    const description = `${summary}, written by entry ${index} (term ${entry.term}); committed.`
    items.push({ at: key, text, state: 'sure', description, op: id })
  }
  return items
}

/** Returns true if `op` determines a key's value: an append for a list, otherwise a write or compare-and-set. */
const setsValue = (op: RaftCommand['op'], isList: boolean): boolean =>
  isList ? op === 'append' : op === 'write' || op === 'cas'

/** Returns true if the server is a member according to the most up-to-date log. Its own log may lack its removal. */
export function isRaftMember(
  { id, context }: NodeState<RaftServerState>,
  _key?: string,
  servers: Servers = [],
): boolean {
  return (servers.length === 0 ? context : pickMoreUpToDate(context, findMostUpToDate(servers))).members.includes(id)
}
type Servers = readonly NodeState<RaftServerState>[]

const pickMoreUpToDate = (a: RaftServerState, b: RaftServerState): RaftServerState =>
  isCandidateLogUpToDate(a.log, getTermAtLogIndex(b.log, b.log.length), b.log.length) ? b : a

const findMostUpToDate = memoizeWeak((servers: Servers) =>
  servers.map(({ context }) => context).reduce(pickMoreUpToDate),
)

export function labelRaftMessage(message: RaftRpc | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'requestVote':
      return { text: `${message.preVote ? 'PreVote' : 'RequestVote'}, term ${message.term}`, routine: false }
    case 'requestVoteReply':
      return { text: `vote ${message.granted ? 'granted' : 'denied'}, term ${message.term}`, routine: false }
    case 'appendEntries':
      return message.entries.length === 0
        ? { text: `heartbeat, term ${message.term}`, routine: true }
        : {
            text: `AppendEntries(${formatEntries(message.entries)}), term ${message.term}`,
            routine: false,
            carries: message.entries.flatMap(({ command }) => command?.id ?? []),
          }
    case 'installSnapshot':
      return { text: `InstallSnapshot(1–${message.snapshot.lastIncludedIndex}), term ${message.term}`, routine: false }
    case 'appendEntriesReply':
      return message.success
        ? { text: `success, index ${message.index}`, routine: true }
        : { text: `rejected index ${message.index}, term ${message.term}`, routine: false }
    default:
      return undefined
  }
}

function formatEntries(entries: readonly RaftEntry[]): string {
  const [first] = entries
  if (entries.length > 1 || !first) return `${entries.length} entries`
  const { command, members } = first
  if (members) return `${members.length} members`
  if (!command) return 'no-op'
  return command.op === 'read' ? `read ${command.key}` : formatRaftWrite(command)
}

const itemCache = new WeakMap<readonly RaftEntry[], readonly CollectionVisualItem[]>()

/** Returns the display items of a log. Caches each full chunk whose entries are all committed, as it never changes. */
function getLogItemChunks({ log, commitIndex }: RaftServerState): readonly (readonly CollectionVisualItem[])[] {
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
