import {
  chunkedListAt,
  listLogIndexes,
  type OperationRecord,
  type StateTable,
  type StateTableCell,
  type StateTableInput,
  type StateTableRow,
} from '#kit'
import type { Entry, Log } from '../replicated-log.ts'
import { hasLog, isPrimary, type State } from '../server.ts'

export const formatEntry = ({ write }: Entry): string => (write ? `${write.key}=${String(write.value)}` : 'no-op')

function getLogCell({ disk, commitIndex }: State, index: number): StateTableCell | null {
  const entry = chunkedListAt(disk.log, index - 1)
  if (!entry) return null
  return {
    text: formatEntry(entry),
    detail: `term ${entry.epoch}`,
    epoch: entry.epoch,
    status: index <= commitIndex ? 'confirmed' : 'open',
  }
}

/** The operations that are searched for the writes in the table. */
const RECENT_OPERATIONS = 500

/** Says which of the entries at one log index their clients got an OK for. The entries differ if the logs have diverged. */
function describeOutcomes(
  entries: readonly Entry[],
  outcomes: ReadonlyMap<string, OperationRecord['outcome']>,
): string | null {
  const byWrite = new Map(entries.map((entry) => [entry.write?.id ?? '', entry]))
  const writes = [...byWrite].filter(([id]) => outcomes.has(id))
  const acked = writes.flatMap(([id, entry]) => (outcomes.get(id) === 'ok' ? formatEntry(entry) : []))

  if (writes.length === 0) return null
  if (writes.every(([id]) => outcomes.get(id) === 'open')) return 'waits'
  if (acked.length === 0) return 'no OK'
  if (acked.length < writes.length) return `${acked.join(', ')} OK`
  if (writes.length === 1) return 'got OK'
  return writes.length === 2 ? 'both OK' : 'all OK'
}

function getAcknowledgedRow(
  logs: readonly Log[],
  indexes: readonly number[],
  operations: readonly OperationRecord[],
): StateTableRow {
  const outcomes = new Map(operations.slice(-RECENT_OPERATIONS).map(({ op, outcome }) => [op.id, outcome]))
  const cells = indexes.map((index) => {
    const entries = logs.flatMap((log) => chunkedListAt(log, index - 1) ?? [])
    return describeOutcomes(entries, outcomes)
  })
  return { label: 'Client', isForClients: true, cells: [...cells, null, null, null] }
}

export function getLogTable(input: StateTableInput): StateTable {
  const { selected, operations } = input
  const servers = input.servers.filter(hasLog)
  const primaries = servers
    .filter((server) => isPrimary(server) && server.up !== 'down')
    .toSorted((a, b) => b.context.disk.epoch - a.context.disk.epoch)
  const primary = primaries.find(({ id }) => id === selected) ?? primaries[0]
  const indexes = listLogIndexes(servers.flatMap(({ context }) => [context.disk.log.length, context.commitIndex]))
  const logs = servers.map(({ context }) => context.disk.log)
  return {
    title: 'Logs',
    isLog: true,
    columns: [
      ...indexes.map((index) => ({ label: String(index), isSeries: true as const })),
      // The newest columns may all be beyond the end of a lagging backup's log.
      { label: 'lastIndex' },
      { label: 'term' },
      { label: 'acked' },
    ],
    rows: [
      ...servers.map(({ id, context }) => ({
        label: id,
        cells: [
          ...indexes.map((index) => getLogCell(context, index)),
          String(context.disk.log.length),
          String(context.disk.epoch),
          String(primary?.context.backups[id]?.ackedLength ?? '–'),
        ],
      })),
      ...(operations ? [getAcknowledgedRow(logs, indexes, operations)] : []),
    ],
    legend: { confirmed: 'committed', open: 'not known to be committed' },
    footnote: primary
      ? `acked is the last index that the backup has acknowledged to ${primary.id}.`
      : 'Only a primary records what the backups have acknowledged.',
  }
}
