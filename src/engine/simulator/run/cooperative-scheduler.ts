/**
 * Interrupts long simulations between two steps, so that a page stays responsive. Repeating an interrupted call
 * continues where it stopped.
 *
 * A built-in protocol is interrupted only inside `attempt`. A student's program can be 10,000 times slower per step, so
 * it is interrupted anywhere, once it has used `turnFuel` units of computation.
 */
export interface CooperativeScheduler {
  /** Throws `SimulationInterruptedError` if student programs have computed too long since the page last ran. */
  beforeProgramStep(): void
  chargeFuel(fuel: number): void
  /** Called after each step that a timeline records. Throws `SimulationInterruptedError` if the time slice is over. */
  afterRecordedStep(): void
  /** Runs `work` and returns false if it was interrupted. */
  attempt(work: () => void, sliceMs?: number): boolean
  /** Runs `work` exempt from the time limit of an enclosing `attempt`. For callbacks that are not retried. */
  outsideAttempt(work: () => void): void
  /** Attempts `work` after each pause until it completes. Calls `onCancel` if the user cancels. */
  retry(work: () => void, onCancel?: () => void): void
  /** Runs `work` without interruption. For short work that must not stop halfway. */
  withoutYielding(work: () => void): void
}

/** Running totals of a program's computation, in fuel (interpreter loop iterations), over all its runs. */
export interface ProgramFuelUsage {
  /** Fuel for all events, including those whose result was cached. */
  total: number
  /** Fuel actually spent, excluding cached results. */
  computed: number
}

/** Provides the clock and the event loop to the scheduler, because `core` must not access them directly. */
export interface SchedulerHost extends Pick<CooperativeScheduler, 'retry'> {
  /** How much student programs may compute, in fuel, before the page gets to run again. */
  readonly turnFuel: number
  nowMs(): number
  afterPause(resume: () => void): void
}

export class SimulationInterruptedError extends Error {
  readonly #host: SchedulerHost

  constructor(host: SchedulerHost) {
    super('the simulation was interrupted to keep the page responsive')
    this.#host = host
  }

  /** React treats a thrown thenable as a suspended render, and renders again when it resolves. */
  // oxlint-disable-next-line unicorn/no-thenable
  then(resume: () => void): void {
    this.#host.afterPause(resume)
  }
}

/** A scheduler that never interrupts, for workers, the CLI and tests. */
export const nonYieldingScheduler: CooperativeScheduler = {
  beforeProgramStep: () => {},
  chargeFuel: () => {},
  afterRecordedStep: () => {},
  attempt: (work) => {
    work()
    return true
  },
  outsideAttempt: (work) => work(),
  retry: (work) => work(),
  withoutYielding: (work) => work(),
}

/** How long `attempt` runs before it interrupts. Enough for an ordinary run, even on a slow phone. */
const DEFAULT_SLICE_MS = 400
const STEPS_PER_CLOCK_READ = 8

export function createCooperativeScheduler(host: SchedulerHost): CooperativeScheduler {
  let fuelUsed = 0
  let isPauseScheduled = false
  let mayYield = true
  let slice: { readonly lengthMs: number; steps: number; endMs?: number } | undefined

  return {
    beforeProgramStep() {
      if (!mayYield || fuelUsed <= host.turnFuel) return

      // A caller that catches the error and continues with other work gets a new turn.
      fuelUsed = 0
      throw new SimulationInterruptedError(host)
    },

    chargeFuel(fuel) {
      if (!mayYield) return
      fuelUsed += fuel

      if (isPauseScheduled) return
      isPauseScheduled = true
      host.afterPause(() => {
        isPauseScheduled = false
        fuelUsed = 0
      })
    },

    afterRecordedStep() {
      if (!slice || !mayYield) return

      slice.steps++
      if (slice.steps % STEPS_PER_CLOCK_READ !== 0) return

      const nowMs = host.nowMs()
      slice.endMs ??= nowMs + slice.lengthMs
      if (nowMs > slice.endMs) throw new SimulationInterruptedError(host)
    },

    attempt(work, sliceMs = DEFAULT_SLICE_MS) {
      const outer = slice
      slice = { lengthMs: sliceMs, steps: 0 }

      try {
        work()
        return true
      } catch (error) {
        if (error instanceof SimulationInterruptedError) return false
        throw error
      } finally {
        slice = outer
      }
    },

    outsideAttempt(work) {
      const outer = slice
      slice = undefined

      try {
        work()
      } finally {
        slice = outer
      }
    },

    retry: (work, onCancel) => host.retry(work, onCancel),

    withoutYielding(work) {
      const before = mayYield
      mayYield = false

      try {
        work()
      } finally {
        mayYield = before
      }
    },
  }
}
