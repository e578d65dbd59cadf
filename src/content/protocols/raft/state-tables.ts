import type { NodeState } from '../../../core/engine/protocol.ts'
import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import type { RaftConfig, RaftRpc, RaftServerState } from './definitions.ts'
import { getRaftEntry, type RaftEntry } from './log.ts'
import { formatRaftWrite } from './view.ts'

/** The number of most recent log indexes that the table contains. */
const MAX_COLUMNS = 40
const MIN_COLUMNS = 3

type Input = StateTableInput<RaftServerState, RaftConfig>

function formatEntry({ command, members }: RaftEntry): string {
  if (members) return `${members.length} members`
  if (!command) return 'no-op'
  return command.op === 'read'
    ? `read ${command.key}`
    : formatRaftWrite(command).replace(' = ', '=').replace('append ', '+')
}

function getLogCell({ log, commitIndex }: RaftServerState, index: number): StateTableCell | null {
  const entry = getRaftEntry(log, index)
  if (!entry) return null
  return { text: formatEntry(entry), detail: `term ${entry.term}`, status: index <= commitIndex ? 'sure' : 'open' }
}

const getSnapshotCell = ({ log: { snapshot } }: RaftServerState): StateTableCell | null =>
  snapshot
    ? { text: `1–${snapshot.lastIncludedIndex}`, detail: `term ${snapshot.lastIncludedTerm}`, status: 'sure' }
    : null

/** Returns the selected server if it is a leader, or else the leader with the highest term. */
function findLeader({ servers, selected }: Input): NodeState<RaftServerState> | undefined {
  const leaders = servers
    .filter(({ leaf, up }) => leaf.path === 'leader' && up !== 'down')
    .toSorted((a, b) => b.context.currentTerm - a.context.currentTerm)
  return leaders.find(({ id }) => id === selected) ?? leaders[0]
}

function getLogTable(input: Input): StateTable {
  const { servers } = input
  const hasSnapshots = input.config.compaction === 'snapshots'
  const leader = findLeader(input)
  const last = Math.max(MIN_COLUMNS, ...servers.map(({ context }) => context.log.length))
  const length = Math.min(last, MAX_COLUMNS)
  const indexes = Array.from({ length }, (_, i) => last - length + i + 1)
  const getProgress = (id: string, name: 'nextIndex' | 'matchIndex') =>
    leader && id !== leader.id ? String(leader.context[name][leader.context.members.indexOf(id)] ?? '–') : '–'
  return {
    title: 'Logs',
    columns: [
      ...(hasSnapshots ? [{ label: 'snapshot' }] : []),
      ...indexes.map((index) => ({ label: String(index), isSeries: true as const })),
      ...['commitIndex', 'nextIndex', 'matchIndex'].map((label) => ({ label })),
    ],
    rows: servers.map(({ id, context, up }) => ({
      label: id,
      cells: [
        ...(hasSnapshots ? [getSnapshotCell(context)] : []),
        ...indexes.map((index) => getLogCell(context, index)),
        up === 'down' ? '–' : String(context.commitIndex),
        getProgress(id, 'nextIndex'),
        getProgress(id, 'matchIndex'),
      ],
    })),
    legend: { sure: 'committed', open: 'not known to be committed' },
    footnote: leader
      ? `The leader, ${leader.id}, keeps nextIndex and matchIndex.`
      : 'Only a leader keeps nextIndex and matchIndex.',
  }
}

function getMessageFields(message: RaftRpc): readonly MessageCardField[] | undefined {
  const list = (fields: Readonly<Record<string, string | number | boolean>>) =>
    Object.entries(fields).map(([name, value]) => [name, String(value)] as const)
  switch (message.type) {
    case 'requestVote': {
      const { term, lastLogIndex, lastLogTerm, preVote } = message
      return list({ term, lastLogIndex, lastLogTerm, ...(preVote && { preVote }) })
    }
    case 'requestVoteReply': {
      const { term, granted: voteGranted, preVote } = message
      return list({ term, voteGranted, ...(preVote && { preVote }) })
    }
    case 'appendEntries': {
      const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message
      const summary = entries.length > 4 ? `${entries.length} entries` : `[${entries.map(formatEntry).join(', ')}]`
      return list({ term, prevLogIndex, prevLogTerm, entries: summary, leaderCommit })
    }
    case 'installSnapshot': {
      const { lastIncludedIndex, lastIncludedTerm, members, stateMachine } = message.snapshot
      const keys = Object.keys({ ...stateMachine.registers, ...stateMachine.lists }).length
      const sessions = Object.keys(stateMachine.sessions).length
      return list({
        term: message.term,
        lastIncludedIndex,
        lastIncludedTerm,
        members: members.join(', '),
        keys,
        sessions,
      })
    }
    case 'appendEntriesReply': {
      const { term, success, index } = message
      return list({ term, success, [success ? 'matchIndex' : 'prevLogIndex']: index })
    }
    default:
      return undefined
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getLogTable(input)],
  messageFields: getMessageFields,
}
