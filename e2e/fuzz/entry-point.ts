import type { FuzzRng } from './rng.ts'

/** An entry point for untrusted input. `generate` returns a JSON value that can be saved and shrunk. */
export interface EntryPoint {
  generate(rng: FuzzRng): unknown
  /** Converts a generated value to the texts that an attacker would send. Throws if it cannot be encoded. */
  toTexts(input: unknown): readonly string[]
  /**
   * Processes the input as the app would and returns a summary. Any error other than a user-facing one is a bug.
   * `yieldTask` is called wherever the page yields to the event loop, and `inWorker` runs what the page runs in a worker.
   */
  open(
    texts: readonly string[],
    yieldTask: () => Promise<void>,
    inWorker: <Result>(task: () => Result) => Promise<Awaited<Result>>,
  ): Promise<string>
}
