import { useEffect, useState } from 'react'
import { toProgramFields } from '../../core/engine/user-program.ts'
import type { Challenge } from '../../content/challenges/challenge.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import type { Run } from '../../runtime/run.ts'
import type { FailureReport } from '../../view-model/narration/workshop/failure-report.ts'
import { describeUndecided } from '../../view-model/narration/workshop/describe-undecided.ts'
import { createRun, runTimeSliced } from '../../ui/state/time-slicing.ts'
import { useStableCallback } from '../../ui/hooks/useStableCallback.ts'
import { ask, noTrials, tryAll, tryEarly, type Trials } from './grader-pool.ts'

/** The shortest story of a failure, and its run, played to the end. */
export interface Story extends FailureReport {
  readonly run: Run
}

/** What is known so far of one text on one rung. */
export interface Judging {
  readonly text: string
  readonly trials: Trials
  readonly story?: Story
  /** Why runs are undecided, one paragraph for each reason. */
  readonly undecided?: readonly string[]
  /** Why no more will be known. */
  readonly trouble?: string
}

/** Judges the text in all runs of the rung, and anew whenever it is another. Never returns what was found of an earlier one. */
export function useGrading(rung: Challenge | undefined, text: string): Judging {
  const [found, setFound] = useState<Judging>()
  useEffect(() => {
    if (!rung) return undefined
    const stopping = new AbortController()
    const { signal } = stopping
    let known: Judging = { text, trials: noTrials }
    const learn = (more: Partial<Judging>) => {
      known = { ...known, ...more }
      if (!signal.aborted) setFound(known)
    }
    judge(rung, text, signal, learn).catch((error: unknown) => {
      learn({ trouble: error instanceof Error ? error.message : String(error) })
      stopping.abort()
    })
    return () => stopping.abort()
  }, [rung, text])
  return found?.text === text ? found : { text, trials: noTrials }
}

/** Sooner than the pause after which a text is played. */
const EARLY_MS = 100

/** Uses the pause after the last key for the first run of what was typed. */
export function useHeadStart(rung: Challenge | undefined, typed: string, judged: string): void {
  const begin = useStableCallback((text: string, signal: AbortSignal) => {
    if (rung && text !== judged) tryEarly(rung, text, signal)
  })
  useEffect(() => {
    const stopping = new AbortController()
    const timer = setTimeout(() => begin(typed, stopping.signal), EARLY_MS)
    return () => {
      clearTimeout(timer)
      stopping.abort()
    }
  }, [typed, begin])
}

async function judge(rung: Challenge, text: string, signal: AbortSignal, learn: (more: Partial<Judging>) => void) {
  let isShortened = false
  const protocol = await loadProtocolFor(toProgramFields(text))
  await tryAll(rung, text, signal, async (trials) => {
    learn({ trials, undecided: describeUndecided(trials, protocol) })
    // The first by number, whichever worker is quicker: the same program is told the same story.
    const first = trials.find((trial) => !trial || trial.violation)
    if (!first || isShortened) return
    isShortened = true
    const failure = await ask((worker) => worker.shorten(rung, first), signal)
    if (!failure) return
    const run = createRun(failure.scenario, protocol)
    await runTimeSliced(() => signal.aborted || !run.timeline.advanceStep())
    learn({ story: { ...failure, run } })
  })
}
