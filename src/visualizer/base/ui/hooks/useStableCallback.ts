import { useCallback, useLayoutEffect, useRef } from 'react'

/** Returns a stable function that always calls the latest `handler`. For listeners; do not call it during render. */
export function useStableCallback<Args extends readonly unknown[], Result>(
  handler: (...args: Args) => Result,
): (...args: Args) => Result {
  const latest = useRef(handler)
  useLayoutEffect(() => {
    latest.current = handler
  })
  return useCallback((...args: Args) => latest.current(...args), [])
}
