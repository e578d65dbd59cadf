import { expect } from 'vitest'

/** Repeats an assertion until it passes. Unlike `vi.waitFor`, it takes its timeout from the configuration. */
export const eventually = (assertion: () => unknown): Promise<void> =>
  expect.poll(() => void assertion()).toBeUndefined()
