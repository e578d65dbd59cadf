import type { Protocol } from '#engine/simulator/protocol.ts'

/** The work that the engine and the checkers do for one event, in the unit of the interpreter's fuel. */
const EVENT_WORK = 10_000

/**
 * Stops a slow program early. It may use a fixed amount of fuel, plus an amount per event. Raft needs about 20,000 per
 * event. An infinite loop is charged more than `runawayEvent`, and is exempt because the interpreter reports it as a bug.
 */
const fuelLimit = { fixed: 1.5e8, perEvent: 200_000, runawayEvent: 1.4e7 }

class WorkLimitError extends Error {}

/**
 * Limits the work spent on one program. Work is the interpreter's fuel plus a fixed amount per event. Cached results count
 * in full, so a program reaches the limit at the same event on every machine.
 */
export class ProgramWorkMeter {
  /** The program, with a limit. It must be run only inside `attempt`. */
  readonly protocol: Protocol
  #lastTotalFuel = 0
  #workLeft = 0
  #fuelLeft = 0

  constructor(protocol: Protocol) {
    const afterStep = () => this.#chargeEvent()
    this.protocol = protocol.source ? { ...protocol, source: { ...protocol.source, afterStep } } : protocol
  }

  get #isExhausted(): boolean {
    return this.#workLeft < 0 || this.#fuelLeft < 0
  }

  /** Returns the fuel used since the last call. */
  #takeFuel(): number {
    const before = this.#lastTotalFuel
    this.#lastTotalFuel = this.protocol.source?.fuelUsage.total ?? 0
    return this.#lastTotalFuel - before
  }

  #chargeEvent(): void {
    if (this.#isExhausted) throw new WorkLimitError()
    const fuel = this.#takeFuel()
    this.#workLeft -= fuel + EVENT_WORK
    if (fuel < fuelLimit.runawayEvent) this.#fuelLeft += fuelLimit.perEvent - fuel
  }

  /** Returns the result of `compute`, or undefined if it exceeds `allowance` units of work or the fuel limit. */
  attempt<T>(allowance: number, compute: () => T): T | undefined {
    this.#takeFuel()
    this.#workLeft = allowance
    this.#fuelLeft = fuelLimit.fixed
    try {
      const result = compute()
      // A checker that simulates catches the error, and then reports a wrong reason for being undecided.
      return this.#isExhausted ? undefined : result
    } catch (error) {
      if (this.#isExhausted) return undefined
      throw error
    }
  }
}
