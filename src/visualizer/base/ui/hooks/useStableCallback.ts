import { useLayoutEffect, useState } from 'react'

/** Returns a stable function that always calls the latest `handler`. For listeners; do not call it during render. */
export function useStableCallback<Args extends readonly unknown[], Result>(
  handler: (...args: Args) => Result,
): (...args: Args) => Result {
  const [forwarder] = useState(() => new Forwarder(handler))
  useLayoutEffect(() => forwarder.setHandler(handler))
  return forwarder.call
}

/**
 * A closure in the hook would keep the first render's `handler` in memory, and with it the run of that time. So would a
 * function that makes the closure, because the minifier moves it into the hook.
 */
class Forwarder<Args extends readonly unknown[], Result> {
  private handler: (...args: Args) => Result

  constructor(handler: (...args: Args) => Result) {
    this.handler = handler
  }

  readonly call = (...args: Args): Result => this.handler(...args)

  setHandler(handler: (...args: Args) => Result): void {
    this.handler = handler
  }
}
