import type { CheckInput } from '../../core/checkers/checker.ts'
import { MAX_IN_FLIGHT } from '../../core/checkers/eventual-consistency.ts'
import type { CheckerSuite } from '../../core/checkers/checker-suite.ts'
import { msToMicros, type NodeState, type Protocol } from '../../core/engine/protocol.ts'
import { LimitExceededError } from '../../core/engine/errors.ts'
import { getInterventionTraits, type Intervention } from '../../core/engine/interventions.ts'
import { createPlan, withScript, type Plan } from '../../core/engine/plan.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { Simulation } from '../../core/engine/simulation.ts'
import type { OperationRecord, World } from '../../core/engine/world.ts'
import { buildFinalCheckInput } from '../check-input.ts'

/** A line of a script without its time. */
export type Order<Line = Intervention> = Line extends unknown ? Omit<Line, 'atMs'> : never

/** So often it looks at the run while it waits for something: sooner than any message between servers arrives. */
const LOOK_MS = 2

/** Some seconds of work, and ten times what a solution needs. */
const STEPS_MOST = 30_000

/** The servers send more and more: the run ends here. */
export class Flooded extends Error {}

/**
 * Writes the script of a run while it plays it, so that a fault can wait for its moment: until somebody leads, say, whatever the program
 * calls its messages and however long it takes. What it leaves is a plain scenario, which plays the same without it.
 */
export class AdaptiveNemesis {
  /** Everything up to and including this time has happened. */
  nowMs = 0
  /** When a fault last began or ended. */
  disturbedMs = 0
  private readonly suite: CheckerSuite
  private plan: Plan
  private simulation: Simulation
  private unread: Intervention[] = []
  private seen: World | undefined

  constructor(setting: Scenario, protocol: Protocol, suite: CheckerSuite) {
    this.suite = suite
    this.plan = createPlan(setting, protocol)
    this.simulation = new Simulation(this.plan, { reducers: suite.reducers })
  }

  get steps(): number {
    return this.simulation.steps
  }

  /** Its clocks may be behind: it is made anew only when something has happened. */
  get world(): World {
    if (this.seen?.step !== this.simulation.steps) this.seen = this.simulation.world()
    return this.seen
  }

  /** These two are cheap enough to be looked at after every step. */
  get operations(): readonly OperationRecord[] {
    return this.simulation.operations
  }

  get states(): readonly NodeState[] {
    return this.simulation.nodeStates
  }

  /** When an order that is given now is carried out. */
  get nextMs(): number {
    return this.nowMs + 1
  }

  order(...orders: readonly Order[]): void {
    this.schedule(orders.map((order) => ({ atMs: this.nextMs, ...order })))
  }

  /** Lines for `nextMs` or later. */
  schedule(lines: readonly Intervention[]): void {
    this.unread.push(...lines)
    for (const { do: kind, atMs } of lines)
      if (kind !== 'op' && getInterventionTraits(kind).target !== 'message')
        this.disturbedMs = Math.max(this.disturbedMs, atMs)
  }

  wait(ms: number): void {
    this.until(() => false, ms)
  }

  /** Plays on for at least a moment, until it is so or `mostMs` are over, and says whether it is so. Throws `Flooded`, or an `OverBudget`. */
  until(isSo: () => boolean, mostMs: number): boolean {
    if (this.unread.length > 0) {
      this.plan = withScript(this.plan, [...this.plan.script, ...this.unread])
      this.simulation = new Simulation(this.plan, { reducers: this.suite.reducers }, this.simulation.snapshot())
      this.unread = []
    }
    const endMs = this.nowMs + Math.max(1, mostMs)
    for (let lookedAt = -1; this.nowMs < endMs; lookedAt = this.steps) {
      this.playTo(Math.min(endMs, this.nowMs + LOOK_MS))
      if (this.steps !== lookedAt && isSo()) return true
    }
    return isSo()
  }

  private playTo(ms: number): void {
    const before = this.steps
    this.simulation.runTo(msToMicros(ms))
    this.nowMs = ms
    if (this.steps > STEPS_MOST)
      throw new LimitExceededError('endMs', `more than ${STEPS_MOST} steps`, 'servers that do less')
    // Twice as many, since those to clients do not count.
    if (this.steps - before > 10 && this.world.inFlight.length > 2 * MAX_IN_FLIGHT) throw new Flooded()
  }

  /** The run as if it ended now. */
  get soFar(): Plan {
    const script = this.plan.script.filter(({ atMs }) => atMs <= this.nowMs)
    return withScript(this.plan, script, msToMicros(Math.max(1, this.nowMs)))
  }

  /** `plan`: what `soFar` is now. */
  factsOf(plan: Plan): CheckInput {
    return buildFinalCheckInput(plan, this.suite, this.simulation)
  }
}
