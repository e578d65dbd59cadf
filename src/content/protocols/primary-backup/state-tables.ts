import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import { chunkedListAt } from '../../../core/engine/chunked-list.ts'
import type { PrimaryBackupMessage, PrimaryBackupServer } from './definitions.ts'
import type { PrimaryLogEntry } from './replicated-log.ts'

/** The number of most recent log indexes that the table contains. */
const MAX_COLUMNS = 40
const MIN_COLUMNS = 3

const formatEntry = ({ write }: PrimaryLogEntry): string => (write ? `${write.key}=${String(write.value)}` : 'no-op')

function getLogCell({ disk, commitIndex }: PrimaryBackupServer, index: number): StateTableCell | null {
  const entry = chunkedListAt(disk.log, index - 1)
  if (!entry) return null
  return { text: formatEntry(entry), detail: `term ${entry.epoch}`, status: index <= commitIndex ? 'sure' : 'open' }
}

function getLogTable({ servers, selected }: StateTableInput<PrimaryBackupServer>): StateTable {
  const primaries = servers
    .filter(({ context, up }) => context.primaryState && up !== 'down')
    .toSorted((a, b) => b.context.disk.epoch - a.context.disk.epoch)
  const primary = primaries.find(({ id }) => id === selected) ?? primaries[0]
  const last = Math.max(MIN_COLUMNS, ...servers.map(({ context }) => context.disk.log.length))
  const length = Math.min(last, MAX_COLUMNS)
  const indexes = Array.from({ length }, (_, i) => last - length + i + 1)
  return {
    title: 'Logs',
    columns: [
      ...indexes.map((index) => ({ label: String(index), isSeries: true as const })),
      // The newest columns may all be beyond the end of a lagging backup's log.
      { label: 'lastIndex' },
      { label: 'term' },
      { label: 'acked' },
    ],
    rows: servers.map(({ id, context }) => ({
      label: id,
      cells: [
        ...indexes.map((index) => getLogCell(context, index)),
        String(context.disk.log.length),
        String(context.disk.epoch),
        String(primary?.context.primaryState?.backups[id]?.ackedLength ?? '–'),
      ],
    })),
    legend: { sure: 'committed', open: 'not known to be committed' },
    footnote: primary
      ? `acked is the last index that the backup has acknowledged to ${primary.id}.`
      : 'Only a primary records what the backups have acknowledged.',
  }
}

function getMessageFields(message: PrimaryBackupMessage): readonly MessageCardField[] | undefined {
  const list = (fields: Readonly<Record<string, string | number | boolean>>) =>
    Object.entries({ term: message.epoch, ...fields }).map(([name, value]) => [name, String(value)] as const)
  switch (message.type) {
    case 'ship':
    case 'heartbeat': {
      const entries = message.type === 'ship' ? message.entries : []
      return list({
        prevIndex: message.length,
        prevTerm: message.lastEpoch,
        entries: entries.length > 4 ? `${entries.length} entries` : `[${entries.map(formatEntry).join(', ')}]`,
        commitIndex: message.safe,
      })
    }
    case 'shipAck':
      if (message.answer === 'refused') return list({ result: 'rejected' })
      return list({ result: message.answer === 'has' ? 'ack' : 'mismatch', index: message.length })
    case 'requestVote':
      return list({ lastIndex: message.length, lastTerm: message.lastEpoch, preVote: message.dryRun })
    case 'vote':
      return list({ forTerm: message.asked, granted: message.granted, preVote: message.dryRun })
    default:
      return undefined
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: StateTableInput<PrimaryBackupServer>) => [getLogTable(input)],
  messageFields: getMessageFields,
}
