import { useSyncExternalStore } from 'react'
import { getUserEdits } from '../../../core/engine/user-edits.ts'
import type { Finding } from '../../../view-model/narration/counterfactual/claims.ts'
import type { Player } from '../../../runtime/player/player.ts'
import type { Run } from '../../../runtime/run.ts'
import { usePlayer, usePlayerState } from '../../state/usePlayer.ts'
import { isStillSo, watchTwin, type Found } from './watch.ts'
import type { Without } from './lane-diff.ts'
import type { Compared } from './worker-api.ts'

/** One watch for all who look on; it ends with the last of them. */
class Watch {
  found: Found | undefined
  private readonly player: Player
  private readonly listeners = new Set<() => void>()
  private stop: (() => void) | undefined

  constructor(player: Player) {
    this.player = player
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener)
    this.stop ??= watchTwin(this.player, (found) => {
      this.found = found
      for (const each of this.listeners) each()
    })
    return () => {
      this.listeners.delete(listener)
      if (this.listeners.size > 0) return
      this.stop?.()
      this.stop = undefined
    }
  }

  readonly latest = (): Found | undefined => this.found
}

const NONE: readonly Finding[] = []

const watches = new WeakMap<Player, Watch>()

function watchOf(player: Player): Watch {
  const watch = watches.get(player) ?? new Watch(player)
  watches.set(player, watch)
  return watch
}

/** What the last act has changed up to the playhead; null where nobody has acted, or that is not known yet. */
export function useChange(): Compared | null {
  const player = usePlayer()
  const { at, speed } = usePlayerState()
  const { subscribe, latest } = watchOf(player)
  const found = useSyncExternalStore(subscribe, latest)
  return found?.run === player.run() && isStillSo(found, at, speed) ? found.change : null
}

/** What each act up to the playhead has changed by itself; empty where there is one at most, or that is not known yet. */
export function useEach(): readonly Finding[] {
  const player = usePlayer()
  const { moment } = usePlayerState()
  const { subscribe, latest } = watchOf(player)
  const found = useSyncExternalStore(subscribe, latest)
  const isNow = found?.run === player.run() && found.moment.at === moment.at && found.moment.step === moment.step
  return (isNow && found.each) || NONE
}

const nobodyActs = (): (() => void) => () => undefined

/** The lanes of the same run without its last act, as far as the shown one was shown; undefined where nobody has acted. */
export function useWithout(run: Run): Without | undefined {
  const { subscribe, latest } = watchOf(usePlayer())
  const isActed = getUserEdits(run.plan).length > 0
  return useSyncExternalStore(isActed ? subscribe : nobodyActs, () => {
    const found = latest()
    return found?.run === run ? found.without : undefined
  })
}
