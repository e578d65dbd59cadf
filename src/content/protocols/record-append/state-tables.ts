import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import type { ChunkserverState, GfsFileReplica, RecordAppendMessage } from './definitions.ts'

/** The number of most recent offsets that the table contains. */
const MAX_COLUMNS = 40
const MIN_COLUMNS = 3

/** Returns the cells of a replica after offset `skipped`. Finds duplicates only among those cells, to bound the cost. */
function getFileCells(file: GfsFileReplica, skipped: number, length: number): readonly (StateTableCell | null)[] {
  const shown = file.slice(skipped)
  return Array.from({ length }, (_, i) => {
    const record = shown[i]
    if (record === undefined) return null
    if (record === null) return { text: '–', status: 'empty' }
    const isDuplicate = shown.findIndex((other) => other?.id === record.id) < i
    return { text: String(record.value), status: isDuplicate ? 'out' : 'plain' }
  })
}

function getFileTable({ servers }: StateTableInput<ChunkserverState>): StateTable {
  const last = Math.max(MIN_COLUMNS, ...servers.map(({ context }) => context.disk.file.length))
  const length = Math.min(last, MAX_COLUMNS)
  return {
    title: 'Replicas of the file, by offset',
    columns: Array.from({ length }, (_, i) => ({ label: String(last - length + i + 1), isSeries: true })),
    rows: servers.map(({ id, context }) => ({
      label: id,
      cells: getFileCells(context.disk.file, last - length, length),
    })),
    legend: { plain: 'record', out: 'duplicate', empty: 'padding' },
  }
}

function getMessageFields(message: RecordAppendMessage): readonly MessageCardField[] | undefined {
  switch (message.type) {
    case 'put':
      return [
        ['offset', String(message.place)],
        ['record', String(message.entry.value)],
        ['record ID', message.entry.id],
      ]
    case 'stored':
      return [['offset', String(message.place)]]
    case 'response':
      return 'file' in message ? [['file', String(message.value) || 'empty']] : undefined
    default:
      return undefined
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: StateTableInput<ChunkserverState>) => [getFileTable(input)],
  messageFields: getMessageFields,
}
