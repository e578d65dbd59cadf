import { SimulationInterruptedError, type CooperativeScheduler } from '#core/engine/run/cooperative-scheduler.ts'

/** Delivers player events in order, even if simulating one of them takes several time slices. */
export class PlayerCommandQueue<Event> {
  readonly #scheduler: CooperativeScheduler
  readonly #prepare: (event: Event) => void
  readonly #deliver: (event: Event) => void
  #pending: Event[] = []

  /** `prepare` simulates what an event needs and may be interrupted. `deliver` must not be interrupted. */
  constructor(scheduler: CooperativeScheduler, prepare: (event: Event) => void, deliver: (event: Event) => void) {
    this.#scheduler = scheduler
    this.#prepare = prepare
    this.#deliver = deliver
  }

  get hasPending(): boolean {
    return this.#pending.length > 0
  }

  send(event: Event): void {
    if (this.hasPending) return void this.#pending.push(event)
    if (this.#scheduler.attempt(() => this.#prepare(event))) return this.#deliver(event)
    const pending = (this.#pending = [event])
    this.#scheduler.retry(
      () => this.#drain(pending),
      () => void pending.splice(0),
    )
  }

  clear(): void {
    this.#pending.splice(0)
  }

  #drain(pending: Event[]): void {
    try {
      for (let [next] = pending; next !== undefined; [next] = pending) {
        this.#prepare(next)
        pending.shift()
        this.#deliver(next)
      }
    } catch (error) {
      if (!(error instanceof SimulationInterruptedError)) pending.splice(0)
      throw error
    }
  }
}
