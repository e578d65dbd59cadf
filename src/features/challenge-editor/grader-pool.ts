import type { Remote } from 'comlink'
import type { CodingChallenge } from '../../content/challenges/challenge.ts'
import { GRADING_RUN_COUNT, type GradedRun } from '../../runtime/challenge-grading/grade.ts'
import { createWorkerClient, getWorkerCount, type WorkerClient } from '../../ui/browser/worker-client.ts'
import { strings } from './strings.ts'
import type { GraderWorkerApi } from './worker.ts'

const MAX_WORKERS = 4

/** How long a cancelled job may run on before its worker is killed. Reuse is faster than starting a new worker. */
const GRACE_MS = 500

/** Idle workers, reused because their interpreter is already loaded and JIT-compiled. */
let idle: WorkerClient<GraderWorkerApi>[] = []

/** Terminates the idle workers now, and the busy ones when their jobs finish. */
export function terminateGraderWorkers(): void {
  for (const { terminate } of idle) terminate()
  idle = []
}

let activeJobs = 0
const waiting: (() => void)[] = []

/** Runs at most one job per core. An extra job would need a new worker and would slow down the running jobs. */
async function withConcurrencyLimit<Result>(job: () => Promise<Result>): Promise<Result> {
  if (activeJobs < getWorkerCount(MAX_WORKERS)) activeJobs++
  else await new Promise<void>((resolve) => waiting.push(resolve))
  try {
    return await job()
  } finally {
    const next = waiting.shift()
    if (next) next()
    else activeJobs--
  }
}

/** Settles like `promise`, but rejects `graceMs` after `signal` aborts. */
async function raceWithAbort<Result>(promise: Promise<Result>, signal: AbortSignal | undefined, graceMs = 0) {
  const cleanup = new AbortController()
  const aborted = new Promise<never>((_, reject) => {
    const stop = () => reject(signal?.reason as Error)
    signal?.addEventListener('abort', graceMs > 0 ? () => setTimeout(stop, graceMs) : stop, cleanup)
  })
  try {
    return await Promise.race([promise, aborted])
  } finally {
    cleanup.abort()
  }
}

type Job<Result> = (grader: Remote<GraderWorkerApi>) => Promise<Result>

async function runInWorker<Result>(job: Job<Result>, signal?: AbortSignal): Promise<Result> {
  signal?.throwIfAborted()
  const pool = idle
  const grader =
    pool.pop() ??
    createWorkerClient<GraderWorkerApi>(new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }))
  try {
    const result = await grader.guard(raceWithAbort(job(grader.api), signal, GRACE_MS))
    if (pool === idle) idle.push(grader)
    else grader.terminate()
    return result
  } catch (error) {
    grader.terminate()
    throw error
  }
}

/** Runs a job in a pooled worker. Rejects immediately if `signal` aborts. */
export async function runGraderJob<Result>(job: Job<Result>, signal?: AbortSignal): Promise<Result> {
  signal?.throwIfAborted()
  return raceWithAbort(
    withConcurrencyLimit(() => runInWorker(job, signal)),
    signal,
  )
}

/** The early grade of an edited program's first test run. `result` is `undefined` if grading did not finish. */
let draft:
  | { readonly challenge: CodingChallenge; readonly text: string; readonly result: Promise<GradedRun | undefined> }
  | undefined

/** Starts grading the first run of an edited program early, because a full grading will probably follow. */
export function prefetchFirstRunGrade(challenge: CodingChallenge, text: string, signal: AbortSignal): void {
  draft = {
    challenge,
    text,
    result: runGraderJob((grader) => grader.gradeDraft(challenge, text), signal).catch(() => undefined),
  }
}

async function gradeOneRun(
  challenge: CodingChallenge,
  text: string,
  run: number,
  signal: AbortSignal,
): Promise<GradedRun> {
  const cached = run === 1 && draft?.challenge === challenge && draft.text === text ? await draft.result : undefined
  return cached ?? runGraderJob((grader) => grader.gradeRun(challenge, text, run), signal)
}

/** Results of a challenge's runs, in order. `undefined` means not graded yet. */
export type ChallengeRunResults = readonly (GradedRun | undefined)[]

export const EMPTY_CHALLENGE_RUN_RESULTS: ChallengeRunResults = Array.from({ length: GRADING_RUN_COUNT })

/** Grades all runs of a challenge in parallel. Awaits `onProgress` after each run. */
export async function gradeAllRuns(
  challenge: CodingChallenge,
  text: string,
  signal: AbortSignal,
  onProgress?: (results: ChallengeRunResults) => Promise<void>,
): Promise<ChallengeRunResults> {
  let results = EMPTY_CHALLENGE_RUN_RESULTS
  const indices = EMPTY_CHALLENGE_RUN_RESULTS.keys()
  const drain = async () => {
    for (const index of indices) {
      const graded = await gradeOneRun(challenge, text, index + 1, signal)
      results = results.with(index, graded)
      await onProgress?.(results)
    }
  }
  await Promise.all(Array.from({ length: getWorkerCount(MAX_WORKERS) }, drain))
  return results
}

export const countUndecidedGradedRuns = (results: ChallengeRunResults): number =>
  results.filter((run) => run?.holds === null).length

export const countPassedRuns = (results: ChallengeRunResults): number =>
  results.filter((run) => run?.holds === true).length

export function formatGradingSummary(results: ChallengeRunResults): string {
  const summary = strings.tally({ held: countPassedRuns(results), count: results.filter(Boolean).length })
  const count = countUndecidedGradedRuns(results)
  return count === 0 ? summary : strings.tallyUndecided({ counts: summary, count })
}
