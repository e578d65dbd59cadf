import type { NodeId, NodeRoleDisplay, NodeState } from '../../core/engine/protocol.ts'
import type { CollectionItemStatus } from '../../core/engine/protocol-visuals.ts'
import type { RunPlan } from '../../core/engine/run-plan.ts'
import type {
  StateTableCell,
  StateTableColumn,
  StateTableDefinition,
  StateTableInput,
} from '../../core/engine/state-table-types.ts'
import type { WorldSnapshot } from '../../core/engine/world-snapshot-types.ts'
import { getNodeName } from '../../view-model/scene/format-names-and-times.ts'
import { getNodeRoleDisplay, replaceNodeIdsWithNames } from '../../view-model/scene/protocol-view-cache.ts'
import { getNodesWithHiddenState, getWorldWithoutHiddenNodes } from '../../view-model/scene/scenario-hidden-nodes.ts'
import { buildProgramStateTables } from './program-state-tables.ts'

/** A state table as it is displayed: with node names, and without hidden nodes. */
export interface StateTableModel {
  readonly title: string
  readonly columns: readonly StateTableColumn[]
  readonly rows: readonly StateTableRowModel[]
  readonly legend: readonly (readonly [status: CollectionItemStatus, meaning: string])[]
  readonly footnote: string
}

export interface StateTableRowModel {
  readonly label: string
  readonly node?: Pick<NodeState, 'id' | 'up'> & Pick<NodeRoleDisplay, 'kind'>
  readonly cells: readonly (StateTableCell | null)[]
}

export interface StateTableSource {
  /** The protocol's own tables. Without them, the tables are derived from the collections that the nodes store. */
  readonly definition: StateTableDefinition | undefined
  readonly world: WorldSnapshot
  readonly plan: RunPlan
  /** The nodes whose state would give away the answer to a question. */
  readonly spoilers: ReadonlySet<NodeId>
  readonly selected: NodeId | undefined
}

export function buildStateTableModels(source: StateTableSource): readonly StateTableModel[] {
  const { definition, world, plan, spoilers, selected } = source
  const secret = getNodesWithHiddenState(plan) ?? spoilers
  // The definition never sees a secret node, because other rows could reveal its state.
  const nodes = world.nodes.filter(({ state }) => !secret.has(state.id))
  const servers = nodes.flatMap(({ state, client }) => (client || state.role === 'newcomer' ? [] : [state]))
  if (servers.length === 0) return []
  const input: StateTableInput = { servers, nodes, config: world.config, at: world.at, selected }
  const tables = definition?.tables(input as never) ?? buildProgramStateTables(plan.protocol, servers)

  const names = new Map(world.nodes.map(({ state }) => [state.id, getNodeName(plan, state.id)]))
  const shown = new Map(getWorldWithoutHiddenNodes(world, plan).nodes.map(({ state }) => [state.id, state]))
  // Replicas mostly hold the same values.
  const formatted = new Map<string, string>()
  const format = (text: string): string => {
    const result = formatted.get(text) ?? replaceNodeIdsWithNames(text, (id) => names.get(id) ?? id)
    formatted.set(text, result)
    return result
  }
  const formatCell = ({ text, detail, description, status }: StateTableCell): StateTableCell => ({
    text: format(text),
    ...(status && { status }),
    ...(detail && { detail: format(detail) }),
    ...(description && { description: format(description) }),
  })
  return tables.flatMap(({ title, columns, rows: allRows, legend = {}, footnote = '' }) => {
    const rows = allRows
      .filter(({ label }) => !names.has(label) || (shown.has(label) && !secret.has(label)))
      .map(({ label, cells }): StateTableRowModel => {
        const state = shown.get(label)
        return {
          label: format(label),
          ...(state && { node: { id: state.id, up: state.up, kind: getNodeRoleDisplay(plan.protocol, state).kind } }),
          cells: cells.map((cell) =>
            cell === null ? null : formatCell(typeof cell === 'string' ? { text: cell } : cell),
          ),
        }
      })
    if (rows.length === 0 && allRows.length > 0) return []
    const statuses = new Set(rows.flatMap(({ cells }) => cells.map((cell) => cell?.status)))
    return {
      title: format(title),
      columns: columns.map((column) => ({ ...column, label: format(column.label) })),
      rows,
      legend: (Object.entries(legend) as [CollectionItemStatus, string][])
        .filter(([status]) => statuses.has(status))
        .map(([status, meaning]) => [status, format(meaning)] as const),
      // A footnote may summarize all servers, which is untrue if some are missing.
      footnote: secret.size > 0 ? '' : format(footnote),
    }
  })
}

/** Returns `table` without its oldest series columns, so that at most `count` remain. */
export function dropOldestStateTableColumns(table: StateTableModel, count: number): StateTableModel {
  const { columns, rows } = table
  const excess = columns.filter(({ isSeries }) => isSeries).length - count
  if (excess <= 0) return table
  const start = columns.findIndex(({ isSeries }) => isSeries)
  return {
    ...table,
    columns: columns.toSpliced(start, excess),
    rows: rows.map((row) => ({ ...row, cells: row.cells.toSpliced(start, excess) })),
  }
}
