import { useState, type ReactNode } from 'react'
import { Button } from './Button.tsx'

interface PagedListProps<Item> {
  readonly items: readonly Item[]
  /** The total size of the items that appear at first, and after each click. */
  readonly pageSize: number
  /** Defaults to 1. */
  readonly getSize?: (item: Item) => number
  readonly children: (shown: readonly Item[]) => ReactNode
}

/** Renders the start of a list that may be too long to render at once, and a button that shows more. */
export function PagedList<Item>({ items, pageSize, getSize, children }: PagedListProps<Item>) {
  const [pages, setPages] = useState(1)
  let count = 0
  for (let page = 0; page < pages; page++)
    for (let size = 0; size < pageSize && count < items.length; count++) size += getSize?.(items[count] as Item) ?? 1
  return (
    <>
      {children(items.slice(0, count))}
      {count < items.length && (
        <Button variant="link" className="text-14" onClick={() => setPages(pages + 1)}>
          {`Show more (${items.length - count})`}
        </Button>
      )}
    </>
  )
}
