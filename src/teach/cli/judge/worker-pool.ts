import { parentPort, Worker } from 'node:worker_threads'
import { gradeSubmission, type GradingAssignment } from '#teach/grading/assignment.ts'
import {
  createUngradedResult,
  type GradingOptions,
  type StudentSubmission,
  type SubmissionResult,
} from '#visualizer/lessons/submission.ts'

export interface GradingJob {
  readonly assignment: GradingAssignment
  readonly submission: StudentSubmission
  readonly options: GradingOptions
}

interface PoolOptions {
  readonly workers: number
  /** The time after which a worker is assumed to hang. The work limit normally ends a job long before. */
  readonly timeoutMs: number
  readonly heapMb?: number
  readonly onResult?: (index: number) => void
}

/** Returns one result for each job, in the order of the jobs. Never rejects. */
export type GradingJobRunner = (
  jobs: readonly GradingJob[],
  options: PoolOptions,
) => Promise<readonly SubmissionResult[]>

/** Grades the jobs that the parent thread sends, one at a time. */
export function serveGradingJobs(): void {
  // Graders cache their preparation by the assignment object, and each message is a new copy.
  let shared: GradingAssignment | undefined
  parentPort?.on('message', ({ assignment, submission, options }: GradingJob) => {
    if (!shared || JSON.stringify(shared) !== JSON.stringify(assignment)) shared = assignment
    void gradeSubmission(shared, submission, options).then((result) => parentPort?.postMessage(result, []))
  })
}

/** Sends one job to a worker. Resolves to its result, or to the reason why the worker can no longer be used. */
function runJob(worker: Worker, job: GradingJob, timeoutMs: number): Promise<SubmissionResult | string> {
  return new Promise((resolve) => {
    const onError = (error: NodeJS.ErrnoException) =>
      finish(error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? 'ran out of memory' : `failed (${error.message})`)
    const onExit = () => finish('stopped unexpectedly')
    const timer = setTimeout(() => finish(`did not finish within ${timeoutMs / 1000} seconds`), timeoutMs)
    function finish(outcome: SubmissionResult | string): void {
      clearTimeout(timer)
      worker.off('message', finish).off('error', onError).off('exit', onExit)
      resolve(outcome)
    }
    worker.on('message', finish).on('error', onError).on('exit', onExit).postMessage(job, [])
  })
}

/** Implements `GradingJobRunner` with threads that run `script`. A worker that crashes or hangs is replaced. */
export async function gradeInWorkers(
  script: URL,
  jobs: readonly GradingJob[],
  { workers, timeoutMs, heapMb = 1024, onResult }: PoolOptions,
): Promise<readonly SubmissionResult[]> {
  const results: SubmissionResult[] = []
  const queue = jobs.entries()
  const resourceLimits = { maxOldGenerationSizeMb: heapMb, maxYoungGenerationSizeMb: 96 }
  async function takeJobs(): Promise<void> {
    let worker: Worker | undefined
    for (const [index, job] of queue) {
      // Without a listener, an error after the end of a job would end the process.
      worker ??= new Worker(script, { resourceLimits }).on('error', () => {})
      const outcome = await runJob(worker, job, timeoutMs)
      results[index] =
        typeof outcome === 'string'
          ? createUngradedResult('not-graded', `The submission could not be graded, because the grader ${outcome}.`)
          : outcome
      // A failure may have damaged the worker's state, which must not affect another submission.
      if (results[index].status === 'not-graded') {
        void worker.terminate()
        worker = undefined
      }
      onResult?.(index)
    }
    await worker?.terminate()
  }
  await Promise.all(Array.from({ length: workers }, takeJobs))
  return results
}
