import { inputLimits } from '../../core/engine/input-limits.ts'
import type { BatchMetric } from '../../runtime/batch/sample.ts'
import type { SweepRange } from '../../runtime/batch/sweep-values.ts'
import type { Spot, Tick } from './drawing.ts'
import { mergeOutcomes, type RunOutcome } from '../../runtime/batch/outcome.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import type { Batch, Played, Failure } from './worker.ts'
import { playBatch } from './worker-pool.ts'
import { strings } from './texts.ts'
import { counted } from './strings.ts'
import { create } from 'zustand'
import type { Expectation, Scenario } from '../../core/engine/scenario.ts'

/** Has many runs played and keeps what comes of them. */

/** The page takes notice so often; workers answer more often than that. */
const NOTICE_EVERY_MS = 150

let stop = () => {}

/** Plays every series under so many seeds from `firstSeed` on. What was played before gives way. */
export function start(work: Workspace, { series, sweep }: Asked, firstSeed: number, seeds: number): void {
  stop()
  const scenarios = series.map(({ scenario }) => scenario)
  // The run on the stage is known to end; with a dial turned far it may not.
  const batch: Batch = { scenarios, firstSeed, seeds, ...(sweep && { stepsMost: inputLimits.steps }) }
  const startedAt = performance.now()
  let heard: Played[] = []
  let timer: ReturnType<typeof setTimeout> | undefined
  let many: Many = {
    work,
    status: 'playing',
    series,
    sweep,
    seeds,
    jobs: series.length * seeds,
    done: 0,
    failures: [],
    trouble: '',
    tookMs: 0,
  }

  const notice = (change: Partial<Many> = {}) => {
    clearTimeout(timer)
    timer = undefined
    many = { ...heard.reduce(taken, many), tookMs: performance.now() - startedAt, ...change }
    heard = []
    useMany.setState({ many })
  }
  useMany.setState({ spot: undefined })
  if (series.length === 0) return notice({ status: 'done' })
  const dismiss = playBatch(batch, {
    played: (played) => {
      heard.push(played)
      timer ??= setTimeout(notice, NOTICE_EVERY_MS)
    },
    died: (left) => {
      notice({ trouble: deathText(left), ...(left === 0 && { status: 'stopped' }) })
    },
    finished: () => {
      notice({ status: 'done' })
      const { drawer, showToast } = useUi.getState()
      if (drawer !== 'many') showToast({ text: strings.done(counted(many.jobs)) })
    },
  })
  stop = () => {
    dismiss()
    if (many.status === 'playing') notice({ status: 'cancelled' })
  }
  notice()
}

/** At once. What has come so far stays. */
export const cancel = (): void => stop()

function taken(many: Many, { outcomes, failures }: Played): Many {
  const count = outcomes.reduce((sum, { length }) => sum + length, failures.length)
  return {
    ...many,
    done: many.done + count,
    failures: [...many.failures, ...failures],
    series: many.series.map((each, place) => ({
      ...each,
      outcomes: mergeOutcomes(each.outcomes, outcomes[place] ?? []),
    })),
  }
}

const deathText = (left: number): string => (left === 0 ? strings.noWorkers() : strings.workerLost({ count: left }))

/** One scenario under all the seeds. */
export interface Series {
  /** Beside others: `With the fix`; and within a sentence. */
  readonly title: string
  readonly within: string
  /** What tells a run of it from the one that was shown, besides its seed: `the fix`. */
  readonly differs: string | undefined
  /** Its place in a sweep. */
  readonly spot?: Spot
  readonly scenario: Scenario
  /** What its author says of many runs; empty where someone has changed it since. */
  readonly expect: readonly Expectation[]
  /** Ascending by seed; while it is played, those that are in. */
  readonly outcomes: readonly RunOutcome[]
}

/** How the series of a sweep make curves. */
export interface Sweep {
  /** The dial, with its unit. */
  readonly across: string
  /** `title`: the dial with its value. */
  readonly ticks: readonly (Tick & { readonly title: string })[]
  readonly lines: readonly Pick<Series, 'title' | 'within'>[]
  /** Points that have no series. */
  readonly refused: readonly { readonly spot: Spot; readonly why: string }[]
}

export interface Asked {
  readonly series: readonly Series[]
  /** Undefined: only the seed varies. */
  readonly sweep: Sweep | undefined
}

/** A dial by its id. Without a span it is played at its usual values. */
export interface DialChoice {
  readonly id: string
  readonly span?: SweepRange | undefined
}

/** What is to be played. */
export interface Choice {
  readonly seeds: number
  /** The scenario's fix beside it, under the same seeds. */
  readonly withFix: boolean
  readonly variesDelays: boolean
  /** The dial along the axis, then the one that makes several curves. They are those of what was open then. */
  readonly dials?: { readonly work: Workspace; readonly chosen: readonly DialChoice[] }
  /** Of each point of a sweep. */
  readonly seedsEach: number
}

/** The runs that were asked for last, and what has come of them. */
export interface Many extends Asked {
  /** They belong to what was open then. */
  readonly work: Workspace
  readonly status: 'playing' | 'done' | 'cancelled' | 'stopped'
  readonly seeds: number
  /** Runs of all series together. */
  readonly jobs: number
  readonly done: number
  readonly failures: readonly Failure[]
  /** What went wrong with the workers, in words. */
  readonly trouble: string
  readonly tookMs: number
}

interface ManyState {
  readonly choice: Choice
  readonly many: Many | null
  /** What is looked at; undefined until somebody has chosen. */
  readonly reading?: BatchMetric
  readonly spot?: Spot | undefined
}

/** It outlives the panel: who closes that finds everything again. */
export const useMany = create<ManyState>()(() => ({
  choice: { seeds: 1000, seedsEach: 200, withFix: false, variesDelays: false },
  many: null,
}))

export const choose = (change: Partial<Choice>): void =>
  useMany.setState(({ choice }) => ({ choice: { ...choice, ...change } }))
