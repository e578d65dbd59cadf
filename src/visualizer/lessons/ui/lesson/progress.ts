import { create } from 'zustand'
import { isRecord } from '#engine/simulator/scenario/errors.ts'
import type { PausingMode } from '#visualizer/player/pause-points.ts'
import { tryParseJson } from '#visualizer/base/ui/browser/web-storage.ts'
import { workStorageItem } from '#visualizer/player/ui/state/work-storage.ts'

export interface ScenarioProgress {
  /** Whether the learner played the scenario to its end or to its last pause point. */
  readonly seen?: true
  /** The option chosen for each question, keyed by `variantId:stopIndex`. */
  readonly answers?: Readonly<Record<string, number>>
  /** Whether the learner reached the scenario's goal. */
  readonly reached?: true
}

interface LearnerProgress {
  readonly scenarios: Readonly<Record<string, ScenarioProgress>>
  /** The preferred narration mode. `fading` narrates less after the first scenario of a chapter. */
  readonly telling: Exclude<PausingMode, 'each'> | 'fading'
}

const KEY = 'faultline.progress'
const storage = workStorageItem('localStorage', KEY, 'progress')

/** Reloads the progress whenever another tab saves it. Returns an unsubscribe function. */
export function syncProgressAcrossTabs(): () => void {
  const onStorage = ({ key }: StorageEvent) => {
    if (key === KEY) useLearnerProgress.setState(read())
  }
  addEventListener('storage', onStorage)
  return () => removeEventListener('storage', onStorage)
}

/** The learner's progress, saved only in `localStorage`. */
export const useLearnerProgress = create<LearnerProgress>()(read)

function read(): LearnerProgress {
  const json = tryParseJson(storage.read())
  const { scenarios, telling } = isRecord(json) ? json : {}
  return {
    scenarios: isRecord(scenarios)
      ? Object.fromEntries(
          Object.entries(scenarios).flatMap(([id, progress]) => (isRecord(progress) ? [[id, progress]] : [])),
        )
      : {},
    telling: telling === 'full' || telling === 'half' || telling === 'none' ? telling : 'fading',
  }
}

function write(progress: LearnerProgress): void {
  useLearnerProgress.setState(progress)
  storage.write(JSON.stringify(progress))
}

export function recordScenarioProgress(id: string, update: ScenarioProgress): void {
  const { scenarios, telling } = useLearnerProgress.getState()
  const before = scenarios[id] ?? {}
  const merged = {
    ...before,
    ...update,
    ...(update.answers && { answers: { ...before.answers, ...update.answers } }),
  }
  if (JSON.stringify(merged) === JSON.stringify(before)) return
  write({ telling, scenarios: { ...scenarios, [id]: merged } })
}

export const setNarrationPreference = (telling: LearnerProgress['telling']): void =>
  write({ ...useLearnerProgress.getState(), telling })

export const resetLearnerProgress = (): void => write({ ...useLearnerProgress.getState(), scenarios: {} })
