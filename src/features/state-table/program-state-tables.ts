import type { NodeState, Protocol } from '../../core/engine/protocol.ts'
import type { CollectionVisualItem } from '../../core/engine/protocol-visuals.ts'
import type { StateTable, StateTableCell } from '../../core/engine/state-table-types.ts'
import { compareNatural } from '../../ui/browser/natural-sort.ts'
import { getCachedNodeCollections } from '../../view-model/scene/protocol-view-cache.ts'

/** A table has the last columns of a log, or the first ones of a collection with keys. */
const MAX_COLUMNS = 40

const getColumnLabel = ({ at, text }: CollectionVisualItem): string => String(at ?? text)

const toCell = ({ text, version, state = 'plain', description }: CollectionVisualItem): StateTableCell => ({
  text: text || '–',
  status: state,
  ...(version !== undefined && { detail: version }),
  ...(description !== undefined && { description }),
})

/** Builds one table for each collection that the servers store, aligned by index or key. Used for users' programs. */
export function buildProgramStateTables(protocol: Protocol, servers: readonly NodeState[]): readonly StateTable[] {
  const stored = servers.map((state) => getCachedNodeCollections(protocol, state))
  const titles = new Map(stored.flat().flatMap(({ key, name, items }) => (items.length > 0 ? [[key, name]] : [])))
  return [...titles].map(([key, title]) => {
    const copies = stored.map((collections) => collections.find((collection) => collection.key === key)?.items ?? [])
    const isLog = copies.some((items) => typeof items[0]?.at === 'number')
    const byLabel = copies.map(
      (items) => new Map((isLog ? items.slice(-MAX_COLUMNS) : items).map((item) => [getColumnLabel(item), item])),
    )
    const all = [...new Set(byLabel.flatMap((items) => [...items.keys()]))].toSorted(compareNatural)
    const labels = isLog ? all.slice(-MAX_COLUMNS) : all.slice(0, MAX_COLUMNS)
    return {
      title,
      columns: labels.map((label) => (isLog ? { label, isSeries: true } : { label })),
      rows: servers.map(({ id }, row) => ({
        label: id,
        cells: labels.map((label) => {
          const item = byLabel[row]?.get(label)
          return item ? toCell(item) : null
        }),
      })),
    }
  })
}
