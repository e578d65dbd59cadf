import type { Intervention } from '../../core/engine/faults/interventions.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { Player } from '../player/player.ts'

/** Numbers the requests of a sandbox, and remembers those that followed a fault. The script has neither. */
class RequestLog {
  private readonly player: Player
  private readonly added = new Set<string>()
  private lastCount: number | undefined

  constructor(player: Player) {
    this.player = player
  }

  /** The number of requests so far. A run from a link continues after the requests that it already has. */
  get count(): number {
    return this.lastCount ?? this.player.run().plan.script.filter((entry) => entry.do === 'op').length
  }

  /** With `undefined`, the numbering continues after the requests of a run that has replaced the user's. */
  setCount(count: number | undefined): void {
    this.lastCount = count
  }

  recordAdded(entries: readonly Intervention[], count: number): void {
    for (const entry of entries) this.added.add(JSON.stringify(entry))
    this.lastCount = count
  }

  /** Returns true if the request followed a fault, and the user did not send it. */
  isAdded(entry: Intervention): boolean {
    return this.added.has(JSON.stringify(entry))
  }
}

export const getRequestLog = memoizeWeak((player: Player) => new RequestLog(player))
