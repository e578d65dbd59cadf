import { getWorkerCount, runInWorker } from '#visualizer/base/ui/browser/workers.ts'
import type { BatchRequest, BatchRunError, BatchSliceResult } from '#visualizer/panels/worker/batch.ts'

/** The seeds are split into this many shards per worker, so that all workers stay busy until near the end. */
const SHARDS_PER_WORKER = 4

interface BatchListener {
  readonly onResult: (result: BatchSliceResult) => void
  /** Called if two workers in a row fail on the same seeds, which ends the batch. */
  readonly onFailed: () => void
  readonly onFinished: () => void
}

/** Distributes the batch over the worker pool. Returns a function that cancels it. */
export function runBatchInWorkers(
  batch: BatchRequest,
  { onResult, onFailed, onFinished }: BatchListener,
  run = runInWorker<'batch', BatchSliceResult>,
): () => void {
  const controller = new AbortController()
  const { signal } = controller
  // Shard `i` holds the seed offsets `i`, `i + stride` and so on. The shards advance round-robin.
  const stride = Math.min(SHARDS_PER_WORKER * getWorkerCount(), batch.seedCount)
  const abandoned = new Map<number, BatchRunError>()

  async function runShard(from: number): Promise<void> {
    const runSlice = () => run('batch', (api) => api.runSlice(batch, from, stride, abandoned), signal)
    while (from < batch.seedCount) {
      const slice = await runSlice().catch(runSlice)
      signal.throwIfAborted()
      for (const failure of slice.failures) if (failure.isOverLimit) abandoned.set(failure.scenarioIndex, failure)
      onResult(slice)
      from = slice.next
    }
  }

  Promise.all(Array.from({ length: stride }, (_, shard) => runShard(shard))).then(onFinished, () => {
    if (!signal.aborted) onFailed()
    controller.abort()
  })
  return () => controller.abort()
}
