import { useSyncExternalStore } from 'react'
import { getUserScriptEdits } from '../../../core/engine/user-script-edits.ts'
import type { CounterfactualFinding } from '../../../view-model/narration/counterfactual/claim-types.ts'
import type { Player } from '../../../runtime/player/player.ts'
import type { Run } from '../../../runtime/run.ts'
import { usePlayer, usePlayerState } from '../../state/usePlayer.ts'
import { isCounterfactualFresh, watchCounterfactual, type CounterfactualResult } from './watch-counterfactual.ts'
import type { CounterfactualLaneDiff } from './lane-diff.ts'
import type { CounterfactualComparison } from './worker-api.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'

/** Shares one `watchCounterfactual` among all subscribers, and stops it when the last one leaves. */
class CounterfactualStore {
  result: CounterfactualResult | undefined
  private readonly player: Player
  private readonly listeners = new Set<() => void>()
  private stop: (() => void) | undefined

  constructor(player: Player) {
    this.player = player
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener)
    this.stop ??= watchCounterfactual(this.player, (result) => {
      this.result = result
      for (const notify of this.listeners) notify()
    })
    return () => {
      this.listeners.delete(listener)
      if (this.listeners.size > 0) return
      this.stop?.()
      this.stop = undefined
    }
  }

  readonly getSnapshot = (): CounterfactualResult | undefined => this.result
}

const NO_FINDINGS: readonly CounterfactualFinding[] = []

const getStore = memoizeWeak((player: Player) => new CounterfactualStore(player))

/** Returns the effect of the last edit up to the playhead, or `null` if there is none or it is pending. */
export function useLastEditCounterfactual(): CounterfactualComparison | null {
  const player = usePlayer()
  const { at, speed } = usePlayerState()
  const { subscribe, getSnapshot } = getStore(player)
  const result = useSyncExternalStore(subscribe, getSnapshot)
  return result?.run === player.run() && isCounterfactualFresh(result, at, speed) ? result.comparison : null
}

/** Returns the separate effect of each edit. Empty while pending or with fewer than two edits. */
export function usePerEditCounterfactuals(): readonly CounterfactualFinding[] {
  const player = usePlayer()
  const { moment } = usePlayerState()
  const { subscribe, getSnapshot } = getStore(player)
  const result = useSyncExternalStore(subscribe, getSnapshot)
  const isCurrent = result?.run === player.run() && result.moment.at === moment.at && result.moment.step === moment.step
  return (isCurrent && result.perEdit) || NO_FINDINGS
}

const noopSubscribe = (): (() => void) => () => undefined

/** Returns the lanes that would differ without the last edit, or `undefined` if there is no edit. */
export function useCounterfactualLaneDiff(run: Run): CounterfactualLaneDiff | undefined {
  const { subscribe, getSnapshot } = getStore(usePlayer())
  const hasEdits = getUserScriptEdits(run.plan).length > 0
  return useSyncExternalStore(hasEdits ? subscribe : noopSubscribe, () => {
    const result = getSnapshot()
    return result?.run === run ? result.laneDiff : undefined
  })
}
