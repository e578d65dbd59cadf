import type { NodeState } from '#core/engine/protocol.ts'
import { formatField, getFields } from '#core/engine/protocol/fields.ts'
import type { StateTable, StateTableCell } from '#core/engine/protocol/state-tables.ts'
import { isSameJsonValue } from '#lib/json-equality.ts'
import { truncate } from '#lib/truncate.ts'

const MAX_FIELDS = 16
const MAX_CELL_LENGTH = 40
const MAX_TOOLTIP_LENGTH = 400

/** Builds a table with a row for each server, and a column for each field. */
export function buildFieldTable(servers: readonly NodeState[]): StateTable {
  const ids = servers.map(({ id }) => id)
  const rows = servers.map((server) => ({
    label: server.id,
    state: server.up === 'down' ? null : server.leaf.path,
    fields: getFields(server),
  }))

  const repeatsHeaders = (name: string) =>
    name === 'self' || (name === 'members' && rows.every(({ fields }) => isSameJsonValue(fields.get(name), ids)))
  const names = [...new Set(rows.flatMap(({ fields }) => [...fields.keys()]))].filter((name) => !repeatsHeaders(name))
  const shown = names.slice(0, MAX_FIELDS)

  return {
    title: 'States and fields',
    columns: ['state', ...shown].map((name) => ({ label: truncate(name, MAX_CELL_LENGTH) })),
    rows: rows.map(({ label, state, fields }) => ({
      label,
      cells: [state, ...shown.map((name) => toCell(fields.get(name)))],
    })),
    ...(shown.length < names.length && { footnote: `The table shows ${shown.length} of ${names.length} fields.` }),
  }
}

function toCell(value: unknown): StateTableCell | null {
  if (value === undefined) return null

  const text = formatField(value, MAX_CELL_LENGTH)
  return text.length > MAX_CELL_LENGTH ? { text, description: formatField(value, MAX_TOOLTIP_LENGTH) } : { text }
}
