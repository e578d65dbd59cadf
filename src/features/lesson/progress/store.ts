import { create } from 'zustand'
import { isRecord } from '../../../core/engine/errors.ts'
import { type NarrationMode, getActiveStops } from '../../../runtime/player/stops.ts'
import { isAuthoredRun } from '../../../core/engine/user-edits.ts'
import { tryParseJson, webStorageItem } from '../../../ui/browser/web-storage.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { isRetold } from '../retold.ts'
import type { Workspace } from '../../../ui/state/workspace.ts'

/** What a learner has done with a scenario. */
export interface Done {
  /** Played to its end, or to its last stop. */
  readonly seen?: true
  /** The option chosen, by question: the variant's id and the number of the stop. */
  readonly answers?: Readonly<Record<string, number>>
  /** The goal was reached. */
  readonly reached?: true
}

interface Progress {
  readonly scenarios: Readonly<Record<string, Done>>
  /** How much lessons tell; `fading`: less with each scenario of a chapter. */
  readonly telling: Exclude<NarrationMode, 'each'> | 'fading'
}

const KEY = 'faultline.progress'
const kept = webStorageItem('localStorage', KEY)

/** Another tab has kept something. */
export function listenToOtherTabs(): () => void {
  const onStorage = ({ key }: StorageEvent) => {
    if (key === KEY) useProgress.setState(read())
  }
  addEventListener('storage', onStorage)
  return () => removeEventListener('storage', onStorage)
}

/** It stays in this browser. */
export const useProgress = create<Progress>()(read)

function read(): Progress {
  const json = tryParseJson(kept.read())
  const { scenarios, telling } = isRecord(json) ? json : {}
  return {
    scenarios: isRecord(scenarios)
      ? Object.fromEntries(Object.entries(scenarios).flatMap(([id, done]) => (isRecord(done) ? [[id, done]] : [])))
      : {},
    telling: telling === 'full' || telling === 'half' || telling === 'none' ? telling : 'fading',
  }
}

function write(progress: Progress): void {
  useProgress.setState(progress)
  kept.write(JSON.stringify(progress))
}

export function note(id: string, more: Done): void {
  const { scenarios, telling } = useProgress.getState()
  const before = scenarios[id] ?? {}
  const done = {
    ...before,
    ...more,
    ...(more.answers && { answers: { ...before.answers, ...more.answers } }),
  }
  if (JSON.stringify(done) === JSON.stringify(before)) return
  write({ telling, scenarios: { ...scenarios, [id]: done } })
}

export const tell = (telling: Progress['telling']): void => write({ ...useProgress.getState(), telling })

export const forget = (): void => write({ ...useProgress.getState(), scenarios: {} })

/** Notes what is done with a scenario of the catalogue: seen to the end, and which answers were given. */
export function keepProgress({ player, origin, isPreset }: Workspace): () => void {
  const look = () => {
    const { theme, onboardingStep: welcome } = useUi.getState()
    // Whoever presents or rehearses learns nothing, and a newcomer's cluster has no story to be seen.
    if (theme === 'projector' || welcome !== null) return
    const { runs, shown, stop, status } = player.getState()
    const entry = runs[shown]
    if (!entry || !(entry.source?.isPreset ?? isPreset)) return
    const { id } = entry.source?.origin ?? origin
    // What somebody has made of it tells nothing of it.
    if (!isAuthoredRun(entry.run.plan)) return
    if (status === 'ended') note(id, { seen: true })
    // What a lecturer asks in a demo is no question of the scenario's.
    if (isRetold(entry, origin)) return
    const last = getActiveStops(entry.run.plan).length - 1
    if (stop?.index === last) note(id, { seen: true })
    if (typeof stop?.answer === 'number') {
      note(id, { answers: { [`${entry.variant ?? ''}:${stop.index}`]: stop.answer } })
    }
  }
  return player.subscribe(look)
}
