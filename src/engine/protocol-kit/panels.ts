import type { Message, NodeState } from '#engine/simulator/protocol.ts'
import type { MessageCardField, StateTable, StateTableRow } from '#engine/simulator/protocol/state-tables.ts'

export type TableColumn<State> = readonly [
  header: string | StateTable['columns'][number],
  getCell: (state: State, node: NodeState<State>) => StateTableRow['cells'][number],
]

/** Returns the columns and rows of a table with one row per server. Each column has its header beside its cell. */
export const getServerRows = <State>(
  servers: readonly NodeState<State>[],
  columns: readonly TableColumn<State>[],
): Pick<StateTable, 'columns' | 'rows'> => ({
  columns: columns.map(([header]) => (typeof header === 'string' ? { label: header } : header)),
  rows: servers.map((node) => ({ label: node.id, cells: columns.map(([, getCell]) => getCell(node.context, node)) })),
})

const MIN_LOG_COLUMNS = 4
const NEWEST_LOG_COLUMNS = 40

/**
 * Returns the indexes that a table of logs shows: the newest ones, a free one after them, and those near the `anchors`.
 * The anchors must include the logs' lengths, so that even a log that is far behind is in view.
 */
export function listLogIndexes(anchors: readonly number[]): readonly number[] {
  const last = Math.max(MIN_LOG_COLUMNS, ...anchors.map((anchor) => anchor + 1))
  const newest = Array.from({ length: NEWEST_LOG_COLUMNS }, (_, i) => last - i)
  const near = anchors.flatMap((anchor) => [anchor, anchor + 1])

  const indexes = [...new Set([...newest, ...near])]
  return indexes.filter((index) => index >= 1).toSorted((a, b) => a - b)
}

/** Returns `messageFields` for these message types. A message of any other type lists its properties as they are. */
export const defineMessageCards =
  <M extends Message>(cards: { readonly [Type in M['type']]?: (message: Extract<M, { type: Type }>) => object }) =>
  (message: M): readonly MessageCardField[] | undefined => {
    const fields = cards[message.type as M['type']]?.(message as never)
    return fields && Object.entries(fields).map(([name, value]) => [name, String(value)])
  }
