import { create } from 'zustand'
import type { Experiment } from '../../runtime/validation/study.ts'
import { mergeOutcomes, type RunOutcome } from '../../runtime/batch/outcome.ts'
import { applySweepPoint } from '../../runtime/batch/sweep.ts'
import { runBatchInWorkers } from '../batch/worker-pool.ts'
import { strings } from './strings.ts'

/** The page takes notice so often; workers answer more often than that. */
const NOTICE_EVERY_MS = 250

/** The runs of one experiment, as far as they are in. */
export interface Playing {
  readonly status: 'playing' | 'done' | 'stopped'
  /** For each point, ascending by seed. */
  readonly outcomes: readonly (readonly RunOutcome[])[]
  /** Why a run is missing, if one is. */
  readonly trouble?: string
}

interface Literature {
  /** The id of the one that is unfolded; empty where none is. */
  readonly shown: string
  readonly played: Readonly<Record<string, Playing>>
}

/** It outlives the page: whoever looks at a run and comes back finds everything again. */
export const useLiterature = create<Literature>()(() => ({ shown: '', played: {} }))

let stopPresent = () => {}

/** At once. What has come so far stays. */
export const stop = (): void => stopPresent()

/** One at a time: what was being played stops. */
export function play(id: string, { scenario, points, seeds }: Experiment): void {
  stop()
  let playing: Playing = { status: 'playing', outcomes: points.map(() => []) }
  let timer: ReturnType<typeof setTimeout> | undefined
  const notice = (change: Partial<Playing> = {}) => {
    clearTimeout(timer)
    timer = undefined
    playing = { ...playing, ...change }
    useLiterature.setState(({ played }) => ({ played: { ...played, [id]: playing } }))
  }
  const scenarios = points.map((point) => applySweepPoint(scenario, point))
  const dismiss = runBatchInWorkers(
    { scenarios, firstSeed: scenario.seed, seedCount: seeds },
    {
      onResult: ({ outcomes, failures: [failure] }) => {
        playing = {
          ...playing,
          outcomes: playing.outcomes.map((before, place) => mergeOutcomes(before, outcomes[place] ?? [])),
          ...(failure && { trouble: failure.reason }),
        }
        timer ??= setTimeout(notice, NOTICE_EVERY_MS)
      },
      onWorkerDied: (left) => {
        if (left === 0) notice({ status: 'stopped', trouble: strings.noWorkers() })
      },
      onFinished: () => notice({ status: playing.trouble === undefined ? 'done' : 'stopped' }),
    },
  )
  stopPresent = () => {
    dismiss()
    if (playing.status === 'playing') notice({ status: 'stopped' })
  }
  notice()
}
