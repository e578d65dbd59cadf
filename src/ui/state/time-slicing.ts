import { defaultBudget, type RunBudget } from '../../core/engine/budget.ts'
import { createScheduler, immediateScheduler } from '../../core/engine/cooperative-scheduler.ts'
import type { Protocol } from '../../core/engine/protocol.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { Timeline } from '../../core/engine/timeline.ts'
import { Run } from '../../runtime/run.ts'
import { awaited, isStopped, type Task } from './long-task.ts'
import { strings } from '../strings.ts'

/** Without a frame in between. */
const TURN_MS = 8
/** Between two looks at the clock. */
const STEPS_AT_ONCE = 8

/** What a program may compute for whoever does not look at the clock: a fifth of a second, and more than a step back needs. */
const TURN_FUEL = 30_000_000

/** The time slice of an attempt that has been interrupted before. */
const RETRY_SLICE_MS = 50

/** Lets the page draw and hear. Timers would hardly run in a tab that nobody looks at. */
export const others = () =>
  new Promise<void>((resolve) => {
    const { port1, port2 } = new MessageChannel()
    port1.addEventListener('message', () => {
      port1.close()
      resolve()
    })
    port1.start()
    port2.postMessage(null)
  })

/** Calls `go` until it says that all is done, in turns with everything else on the page. */
export async function inTurns(go: () => boolean, between?: () => void): Promise<void> {
  let until = performance.now() + TURN_MS
  let isDone = false
  let sliceMs: number | undefined
  const attempt = () => void (isDone = go())
  for (;;) {
    const isInterrupted = !scheduler.attempt(attempt, sliceMs)
    if (isDone) return
    if (!isInterrupted && performance.now() < until) continue
    between?.()
    await others()
    until = performance.now() + TURN_MS
    sliceMs = RETRY_SLICE_MS
  }
}

function retry(work: () => void, onCancel?: () => void): void {
  const waiting = awaited(strings.computing(), async (signal) => {
    signal.addEventListener('abort', () => onCancel?.())
    await others()
    await inTurns(() => {
      if (!signal.aborted) work()
      return true
    })
  })
  void waiting.catch((error: unknown) => {
    if (!isStopped(error)) throw error
  })
}

/** Prerendering and tests have no page to keep responsive. */
const scheduler =
  typeof document === 'undefined'
    ? immediateScheduler
    : createScheduler({
        turnFuel: TURN_FUEL,
        nowMs: () => performance.now(),
        afterPause: (resume) => void others().then(resume),
        retry,
      })

/** Runs `work` now. If it is interrupted, retries it behind a Cancel button, so `work` must be safe to repeat. */
export function patiently(work: () => void): void {
  if (!scheduler.attempt(work)) scheduler.retry(work)
}

/** `Run.create` for the main thread: the run yields to the page. Use `run.derive` for a variation of an existing run. */
export const createRun = (
  scenario: Scenario,
  protocol: Protocol,
  told?: Scenario,
  budget: RunBudget = defaultBudget,
): Run =>
  // oxlint-disable-next-line no-restricted-properties -- this is the replacement that the rule names
  Run.create(scenario, protocol, told, { ...budget, scheduler })

/** Computes the run's checksum in turns, without a progress bar. Rejects with a `LimitExceededError` if the run exceeds its budget. */
export const playOut = (timeline: Timeline): Promise<void> => inTurns(() => timeline.advanceChecksum(STEPS_AT_ONCE))

/**
 * Records a run to its end in turns, without a progress bar. `between` is called before each pause, and may throw to stop it.
 * Rejects with a `LimitExceededError` if the run exceeds its budget.
 */
export async function record({ timeline }: Run, between?: () => void): Promise<void> {
  await inTurns(() => !timeline.advanceStep(), between)
}

/**
 * Records a run to its end and computes its checksum, with a progress bar. A later jump then replays only the steps since a checkpoint.
 * `task` is the enclosing task, if the run is one of many. Rejects with a `LimitExceededError` if the run exceeds its budget, and with an
 * `AbortError` if the user cancels or opens something else.
 */
export async function playThrough(run: Run, task?: Task): Promise<void> {
  if (!task) return awaited(strings.playedOnce(), (signal, report) => playThrough(run, { signal, report }))
  const { timeline, plan } = run
  const between = () => {
    task.signal.throwIfAborted()
    task.report(timeline.frontier.at / plan.endsAt)
  }
  await others()
  await record(run, between)
  await inTurns(() => timeline.advanceChecksum(STEPS_AT_ONCE), between)
}

/** Processes the items in order under one progress bar, with a pause before each. Rejects with an `AbortError` if the user cancels. */
export const forEachWithProgress = <Item>(
  items: readonly Item[],
  process: (item: Item, index: number, task: Task) => Promise<void>,
): Promise<void> =>
  awaited(strings.playedOnce(), async (signal, reportAll) => {
    for (const [index, item] of items.entries()) {
      const report = (share: number) => reportAll((index + share) / items.length)
      await others()
      signal.throwIfAborted()
      report(0)
      await process(item, index, { signal, report })
    }
  })

let backgroundQueue: Promise<unknown> = Promise.resolve()

/** Runs jobs one at a time, so that a list of 100 runs does not hold 100 traces in memory. */
export function inBackground<Result>(job: () => Promise<Result>): Promise<Result> {
  const result = backgroundQueue.then(others).then(job)
  backgroundQueue = result.catch(() => undefined)
  return result
}
