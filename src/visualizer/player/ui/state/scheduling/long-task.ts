import { useUiStore } from '../ui-store.ts'

/** Reports progress from 0 to 1. */
export type ProgressCallback = (progress: number) => void

export interface LongTaskContext {
  readonly signal: AbortSignal
  readonly report: ProgressCallback
}

/**
 * Runs `work` with a progress indicator and a Cancel button. Rejects with an `AbortError` as soon as the user cancels
 * or another long task starts. Main-thread work should stop when `signal` aborts. `setText` announces a last phase
 * whose progress is unknown.
 */
export async function runLongTask<Result>(
  text: string,
  work: (signal: AbortSignal, report: ProgressCallback, setText: (text: string) => void) => Promise<Result>,
): Promise<Result> {
  const controller = new AbortController()
  const { signal } = controller
  const cancel = () => controller.abort()
  const isCurrent = () => useUiStore.getState().longTask?.cancel === cancel
  useUiStore.getState().longTask?.cancel()
  useUiStore.setState({ longTask: { text, cancel } })
  try {
    return await Promise.race([
      // A worker may report progress after the task has ended.
      work(
        signal,
        (progress) => isCurrent() && useUiStore.setState({ longTask: { text, progress, cancel } }),
        (next) => isCurrent() && useUiStore.setState({ longTask: { text: next, cancel } }),
      ),
      new Promise<never>((_, reject) => {
        signal.addEventListener('abort', () => reject(signal.reason as Error))
      }),
    ])
  } finally {
    if (isCurrent()) useUiStore.setState({ longTask: null })
  }
}

export const isAbortError = (error: unknown): boolean => error instanceof DOMException && error.name === 'AbortError'
