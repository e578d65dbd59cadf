import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import { memoizeWeak } from '#engine/lib/memoize.ts'
import type { Player } from '#visualizer/player/player.ts'

/** Where a script entry of a sandbox comes from, if the user did not put it there during this visit. */
type Origin =
  /** An entry that came with the run, for example in a link. */
  | 'opened'
  /** A request that follows a fault. */
  | 'added'
  /** A fault that was moved to the start of an algorithm that runs only once. */
  | 'moved'

/** Numbers the requests of a sandbox, and remembers the origins of its entries. A script and a link have neither. */
class TrafficLog {
  private readonly player: Player
  private readonly origins = new Map<string, Origin>()
  /** The fault or repair that each added request follows. */
  private readonly actions = new Map<string, string>()
  private lastCount: number | undefined

  constructor(player: Player) {
    this.player = player
    const requests = player.getState().runs.flatMap(({ run }) => run.plan.script.filter((entry) => entry.do === 'op'))
    this.record(requests, 'opened')
  }

  /** The number of requests so far. A run from a link continues after the requests that it already has. */
  get count(): number {
    return this.lastCount ?? this.player.run().plan.script.filter((entry) => entry.do === 'op').length
  }

  set count(count: number) {
    this.lastCount = count
  }

  record(entries: readonly Intervention[], origin: Origin): void {
    for (const entry of entries) this.origins.set(JSON.stringify(entry), origin)
  }

  /** Records requests that were added to show the effect of `action`, or to give Drop a message. */
  recordRequests(requests: readonly Intervention[], action?: Intervention): void {
    this.record(requests, 'added')
    for (const request of requests) this.actions.set(JSON.stringify(request), JSON.stringify(action ?? null))
  }

  /** Returns true if `request` was added to show the effect of `action`. */
  follows(request: Intervention, action: Intervention): boolean {
    return this.getOrigin(request) === 'added' && this.actions.get(JSON.stringify(request)) === JSON.stringify(action)
  }

  getOrigin(entry: Intervention): Origin | undefined {
    return this.origins.get(JSON.stringify(entry))
  }

  /** Treats the shown run, which has replaced the user's, as the user's own. */
  adoptShownRun(): void {
    for (const entry of this.player.run().plan.script) this.origins.delete(JSON.stringify(entry))
    this.lastCount = undefined
  }
}

/** Call this before the user's first request, which would otherwise count as part of the opened run. */
export const getTrafficLog = memoizeWeak((player: Player) => new TrafficLog(player))
