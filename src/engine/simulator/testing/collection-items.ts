import type { NodeState, Protocol } from '../protocol.ts'
import { formatVersionedItem, type CollectionVisual } from '../protocol/visuals.ts'

export const getCollectionVisuals = (protocol: Protocol, node: NodeState): readonly CollectionVisual[] =>
  (protocol.visuals?.(node) ?? []).filter((visual) => visual.is === 'collection')

/** Formats the items of a node's collection as strings such as `x: 1 · v1, confirmed`. */
export function formatCollectionItems(protocol: Protocol, node: NodeState, key: string): readonly string[] {
  const items = getCollectionVisuals(protocol, node).find((collection) => collection.key === key)?.items ?? []

  return items.map((item) => {
    const { at, text, state = 'plain' } = item
    const column = typeof at === 'string' && at !== text ? `${at}: ` : ''
    const status = state === 'plain' ? '' : `, ${state}`
    return `${column}${formatVersionedItem(item)}${status}`
  })
}
