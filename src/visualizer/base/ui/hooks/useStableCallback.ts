import { useLayoutEffect, useState } from 'react'

/** Returns a stable function that always calls the latest `handler`. For listeners; do not call it during render. */
export function useStableCallback<Args extends readonly unknown[], Result>(
  handler: (...args: Args) => Result,
): (...args: Args) => Result {
  const [{ call, setHandler }] = useState(() => createForwarder(handler))
  useLayoutEffect(() => setHandler(handler))
  return call
}

/** A closure in the hook would keep the first render's `handler` in memory, and with it the run of that time. */
function createForwarder<Args extends readonly unknown[], Result>(handler: (...args: Args) => Result) {
  return {
    call: (...args: Args): Result => handler(...args),
    setHandler: (next: typeof handler): void => void (handler = next),
  }
}
