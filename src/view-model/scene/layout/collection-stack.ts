import type { StoredItemGroup, NodeCollectionViewModel } from '../node-storage.ts'
import type { StorageCellRowSlot } from './node-slots.ts'
import type { StageElementSizes } from './stage-sizes.ts'

/** The vertical layout of the collections under a node. */
export interface StackedCollectionsLayout {
  readonly entries: readonly StackEntry[]
  /** Total height. The node's caption goes below it. */
  readonly height: number
}

interface StackEntry {
  readonly collection: NodeCollectionViewModel
  /** Distance from the top of the slot to the center of the first line. */
  readonly centerY: number
  /** Greater than 1 only for a queue. */
  readonly lines: number
}

const MAX_QUEUE_LINES = 7
/** Gap between lines, and padding inside a box. */
const GAP = 3

/** Estimates a cell's width from its text. The renderer measures the exact width. */
const estimateWidth = ({ text }: StoredItemGroup, { cell }: StageElementSizes): number =>
  (text.length * 0.65 + 2.5) * cell

/** Stacks as many collections as fit into the slot, in order. A queue runs downward from its head. */
export function stackCollections(
  collections: readonly NodeCollectionViewModel[],
  { depth, width }: StorageCellRowSlot,
  sizes: StageElementSizes,
): StackedCollectionsLayout {
  const stacked: StackEntry[] = []
  const line = sizes.cellHeight + GAP
  let height = 0
  /** Makes a table vertical if it is too wide, provided that it and the collections after it still fit. */
  const withOrientation = (collection: NodeCollectionViewModel, after: number): NodeCollectionViewModel => {
    const { groups, isTable } = collection
    const isWide = groups.reduce((sum, group) => sum + estimateWidth(group, sizes), 0) > width
    const isHigh = (groups.length + after) * line > depth - height
    return isTable && isWide && !isHigh ? { ...collection, as: 'queue' } : collection
  }
  for (const [i, original] of collections.entries()) {
    const collection = withOrientation(original, collections.length - i)
    const frame = collection.as === 'box' ? GAP : 0
    const wanted = collection.as === 'queue' ? Math.min(collection.groups.length, MAX_QUEUE_LINES) : 1
    const lines = Math.min(wanted, Math.floor((depth - height - 2 * frame + GAP) / line))
    if (lines < 1) break
    stacked.push({ collection, centerY: height + frame + sizes.cellHeight / 2, lines })
    height += lines * line + 2 * frame
  }
  return { entries: stacked, height }
}
