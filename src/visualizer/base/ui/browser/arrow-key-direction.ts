import type { KeyboardEvent } from 'react'

/** Returns 1 for the arrow key to the next control, -1 for the previous one, and `undefined` for other keys. */
export function getArrowKeyDirection({ key }: KeyboardEvent, isColumn = false): 1 | -1 | undefined {
  const [next, previous] = isColumn ? ['ArrowDown', 'ArrowUp'] : ['ArrowRight', 'ArrowLeft']
  if (key === next) return 1
  return key === previous ? -1 : undefined
}
