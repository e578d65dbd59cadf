import type { NodeState, Protocol } from '../protocol.ts'
import { formatVersionedItem, type CollectionVisual } from '../protocol/visuals.ts'

export const getCollectionVisuals = (protocol: Protocol, node: NodeState): readonly CollectionVisual[] =>
  (protocol.visuals?.(node) ?? []).filter((visual) => visual.is === 'collection')

/** Formats the items of a node's collection as strings such as `x: 1 · v1, confirmed`. */
export const formatCollectionItems = (protocol: Protocol, node: NodeState, key: string): readonly string[] =>
  (getCollectionVisuals(protocol, node).find((collection) => collection.key === key)?.items ?? []).map((item) => {
    const { at, text, state = 'plain' } = item
    const column = typeof at === 'string' && at !== text ? `${at}: ` : ''
    return `${column}${formatVersionedItem(item)}${state === 'plain' ? '' : `, ${state}`}`
  })
