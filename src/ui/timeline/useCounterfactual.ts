import { useSyncExternalStore } from 'react'
import { getUserScriptEdits } from '#core/engine/scenario/user-edits.ts'
import type { CounterfactualFinding } from '#view-model/narration/counterfactual/claims.ts'
import type { Player } from '#runtime/player/player.ts'
import type { Run } from '#runtime/run.ts'
import { usePlayer, usePlayerState } from '#ui/state/usePlayer.ts'
import {
  isCounterfactualUpToDate,
  watchCounterfactual,
  type CounterfactualWatchResult,
} from './counterfactual-watcher.ts'
import type { LaneDiff } from '#view-model/lanes/lane-diff.ts'
import type { CounterfactualComparison } from '#worker/counterfactual.ts'
import { memoizeWeak } from '#lib/memoize.ts'

/** Returns a store that compares the run with and without the last edit. It computes only while it has subscribers. */
const getStore = memoizeWeak((player: Player) => {
  const listeners = new Set<() => void>()
  let latest: CounterfactualWatchResult | undefined
  let stop: (() => void) | undefined
  const subscribe = (listener: () => void): (() => void) => {
    listeners.add(listener)
    stop ??= watchCounterfactual(player, (result) => {
      latest = result
      for (const notify of listeners) notify()
    })
    return () => {
      listeners.delete(listener)
      if (listeners.size > 0) return
      stop?.()
      stop = undefined
      latest = undefined
    }
  }
  return { subscribe, getSnapshot: () => latest }
})

/** Returns the latest comparison. During a drag, it may be that of a run with the fault at a previous place. */
export function useLatestCounterfactual(): CounterfactualWatchResult | undefined {
  const { subscribe, getSnapshot } = getStore(usePlayer())
  return useSyncExternalStore(subscribe, getSnapshot)
}

const NO_FINDINGS: readonly CounterfactualFinding[] = []

/** Compares the run so far with the same run without the user's last edit. `null` if no result is ready. */
export function useLastEditCounterfactual(): CounterfactualComparison | null {
  const player = usePlayer()
  const { at, speed } = usePlayerState()
  const result = useLatestCounterfactual()
  return result?.run === player.run() && isCounterfactualUpToDate(result, at, speed) ? result.comparison : null
}

/** Returns how each user edit changed the run. Empty while computing, or with fewer than two edits. */
export function usePerEditCounterfactuals(): readonly CounterfactualFinding[] {
  const player = usePlayer()
  const { moment } = usePlayerState()
  const result = useLatestCounterfactual()
  const isCurrent = result?.run === player.run() && result.moment.at === moment.at && result.moment.step === moment.step
  return (isCurrent && result.perEdit) || NO_FINDINGS
}

const noopSubscribe = (): (() => void) => () => undefined

/** Returns the lanes that would differ without the last edit, or `undefined` if there is no edit. */
export function useCounterfactualLaneDiff(run: Run): LaneDiff | undefined {
  const { subscribe, getSnapshot } = getStore(usePlayer())
  const hasEdits = getUserScriptEdits(run.plan).length > 0
  return useSyncExternalStore(hasEdits ? subscribe : noopSubscribe, () => {
    const result = getSnapshot()
    return result?.run === run ? result.laneDiff : undefined
  })
}
