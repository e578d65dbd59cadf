import { useUi } from './ui-store.ts'

/** Says how far it is, from 0 to 1. */
export type ProgressCallback = (share: number) => void

/** A long task in progress, handed to the steps that it consists of. */
export interface Task {
  readonly signal: AbortSignal
  readonly report: ProgressCallback
}

/**
 * Shows that something takes a while, and lets people stop it: whoever opens something else does, too. It rejects with an `AbortError`
 * then, whatever `work` does; what takes the page's own time should stop when `signal` does.
 */
export async function awaited<Result>(
  text: string,
  work: (signal: AbortSignal, tell: ProgressCallback) => Promise<Result>,
): Promise<Result> {
  const stopping = new AbortController()
  const { signal } = stopping
  const stop = () => stopping.abort()
  const isShown = () => useUi.getState().waiting?.stop === stop
  useUi.getState().waiting?.stop()
  useUi.setState({ waiting: { text, stop } })
  try {
    return await Promise.race([
      // What a worker tells may come after all is done.
      work(signal, (share) => isShown() && useUi.setState({ waiting: { text, share, stop } })),
      new Promise<never>((_, reject) => {
        signal.addEventListener('abort', () => reject(signal.reason as Error))
      }),
    ])
  } finally {
    if (isShown()) useUi.setState({ waiting: null })
  }
}

export const isStopped = (error: unknown): boolean => error instanceof DOMException && error.name === 'AbortError'
