import { useState, type UIEvent } from 'react'

/** With more rows than this, a table scrolls. */
const MAX_ROWS_OF_SHORT_TABLE = 20
/** A long table renders this many rows, and as many again each time that the user scrolls near its end. */
const ROW_BATCH = 12

/** Returns how many rows of a table to render. If the table `isLong`, it needs a scroll container with `onScroll`. */
export function useLazyRows(rowCount: number) {
  const [limit, setLimit] = useState(ROW_BATCH)
  const isLong = rowCount > MAX_ROWS_OF_SHORT_TABLE
  const onScroll = ({ currentTarget: { scrollTop, scrollHeight, clientHeight } }: UIEvent) => {
    if (scrollTop > 0 && scrollHeight - scrollTop < 1.5 * clientHeight && limit < rowCount) setLimit(limit + ROW_BATCH)
  }
  return { isLong, rowLimit: isLong ? limit : Infinity, onScroll }
}
