import type { Message, NodeState } from '../engine/protocol.ts'
import type { MessageCardField, StateTable, StateTableRow } from '../engine/protocol/state-tables.ts'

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

/** Returns `messageFields` for these message types. A message of any other type lists its properties as they are. */
export const defineMessageCards =
  <M extends Message>(cards: { readonly [Type in M['type']]?: (message: Extract<M, { type: Type }>) => object }) =>
  (message: M): readonly MessageCardField[] | undefined => {
    const fields = cards[message.type as M['type']]?.(message as never)
    return fields && Object.entries(fields).map(([name, value]) => [name, String(value)])
  }
