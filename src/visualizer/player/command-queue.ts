import { SimulationInterruptedError, type CooperativeScheduler } from '#engine/simulator/run/cooperative-scheduler.ts'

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
    if (this.hasPending) {
      this.#pending.push(event)
      return
    }

    const isPrepared = this.#scheduler.attempt(() => this.#prepare(event))
    if (isPrepared) return this.#deliver(event)

    const pending = [event]
    this.#pending = pending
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
