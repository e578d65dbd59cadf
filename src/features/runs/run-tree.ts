import type { RunEntry } from '../../runtime/player/run-list.ts'

export interface RunTreeNode<Entry> {
  readonly entry: Entry
  /** Index into the list of all runs, including pruned ones. */
  readonly index: number
  readonly children: readonly RunTreeNode<Entry>[]
}

type Lineage = Pick<RunEntry, 'id' | 'parent' | 'isHidden'>

/** Arranges the unpruned runs in creation order, each under its nearest unpruned ancestor. */
export function buildRunTree<Entry extends Lineage>(runs: readonly Entry[]): readonly RunTreeNode<Entry>[] {
  const byId = new Map(runs.map((entry) => [entry.id, entry]))
  const findVisibleParent = ({ parent }: Lineage): string | undefined => {
    const ancestor = parent === undefined ? undefined : byId.get(parent)
    return ancestor?.isHidden ? findVisibleParent(ancestor) : ancestor?.id
  }
  const getChildren = (parentId: string | undefined): readonly RunTreeNode<Entry>[] =>
    runs.flatMap((entry, index) =>
      entry.isHidden || findVisibleParent(entry) !== parentId
        ? []
        : [{ entry, index, children: getChildren(entry.id) }],
    )
  return getChildren(undefined)
}
