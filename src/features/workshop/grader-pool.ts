import type { Remote } from 'comlink'
import type { Challenge } from '../../content/challenges/challenge.ts'
import { GRADING_RUNS, type GradedRun } from '../../runtime/challenge-grading/grade.ts'
import { createWorkerClient, getWorkerCount, type WorkerClient } from '../../ui/browser/worker-client.ts'
import { strings } from './strings.ts'
import type { Judge } from './worker.ts'

const WORKERS_MOST = 4

/** A worker whose job is no longer wanted may finish it for so long: a new one would take twice as long over its first runs. */
const GRACE_MS = 500

/** They have the interpreter at hand and their code is compiled, so the next verdict comes sooner. */
let idle: WorkerClient<Judge>[] = []

/** Those that are at work go when their job is done. */
export function dismissAll(): void {
  for (const { terminate: dismiss } of idle) dismiss()
  idle = []
}

let atWork = 0
const waiting: (() => void)[] = []

/** No more jobs at once than there are cores: one more would need a new worker, and slow the others. */
async function inItsTurn<Result>(job: () => Promise<Result>): Promise<Result> {
  if (atWork < getWorkerCount(WORKERS_MOST)) atWork++
  else await new Promise<void>((begin) => waiting.push(begin))
  try {
    return await job()
  } finally {
    const next = waiting.shift()
    if (next) next()
    else atWork--
  }
}

/** What `doing` comes to, unless `signal` came `graceMs` before: then it is rejected. */
async function unlessStopped<Result>(doing: Promise<Result>, signal: AbortSignal | undefined, graceMs = 0) {
  const listening = new AbortController()
  const stopped = new Promise<never>((_, reject) => {
    const stop = () => reject(signal?.reason as Error)
    signal?.addEventListener('abort', graceMs > 0 ? () => setTimeout(stop, graceMs) : stop, listening)
  })
  try {
    return await Promise.race([doing, stopped])
  } finally {
    listening.abort()
  }
}

type Job<Result> = (judge: Remote<Judge>) => Promise<Result>

async function byWorker<Result>(job: Job<Result>, signal?: AbortSignal): Promise<Result> {
  signal?.throwIfAborted()
  const home = idle
  const judge =
    home.pop() ?? createWorkerClient<Judge>(new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }))
  try {
    const result = await judge.guard(unlessStopped(job(judge.api), signal, GRACE_MS))
    if (home === idle) idle.push(judge)
    else judge.terminate()
    return result
  } catch (error) {
    judge.terminate()
    throw error
  }
}

/** Has a worker do it. With `signal` the promise is rejected at once. */
export async function ask<Result>(job: Job<Result>, signal?: AbortSignal): Promise<Result> {
  signal?.throwIfAborted()
  return unlessStopped(
    inItsTurn(() => byWorker(job, signal)),
    signal,
  )
}

/** The first run of a text that was still being typed. Undefined: it came to nothing. */
let early:
  | { readonly rung: Challenge; readonly text: string; readonly trial: Promise<GradedRun | undefined> }
  | undefined

/** Begins on the first run of a text that may soon be asked for. */
export function tryEarly(rung: Challenge, text: string, signal: AbortSignal): void {
  early = { rung, text, trial: ask((judge) => judge.tryDraft(rung, text), signal).catch(() => undefined) }
}

async function tryRun(rung: Challenge, text: string, run: number, signal: AbortSignal): Promise<GradedRun> {
  const known = run === 1 && early?.rung === rung && early.text === text ? await early.trial : undefined
  return known ?? ask((judge) => judge.tryRun(rung, text, run), signal)
}

/** The runs of a rung by their place; undefined: not judged yet. */
export type Trials = readonly (GradedRun | undefined)[]

export const noTrials: Trials = Array.from({ length: GRADING_RUNS })

/** Judges all runs of a rung, side by side. `heard` is told after each, and its worker waits for it. */
export async function tryAll(
  rung: Challenge,
  text: string,
  signal: AbortSignal,
  heard?: (trials: Trials) => Promise<void>,
): Promise<Trials> {
  let trials = noTrials
  const places = noTrials.keys()
  const work = async () => {
    for (const place of places) {
      const trial = await tryRun(rung, text, place + 1, signal)
      trials = trials.with(place, trial)
      await heard?.(trials)
    }
  }
  await Promise.all(Array.from({ length: getWorkerCount(WORKERS_MOST) }, work))
  return trials
}

export const undecidedIn = (trials: Trials): number => trials.filter((trial) => trial?.holds === null).length

export const heldIn = (trials: Trials): number => trials.filter((trial) => trial?.holds === true).length

/** Counts the runs that have been graded so far, in words. */
export function tallyOf(trials: Trials): string {
  const tally = strings.tally({ held: heldIn(trials), count: trials.filter(Boolean).length })
  const count = undecidedIn(trials)
  return count === 0 ? tally : strings.tallyUndecided({ tally, count })
}
