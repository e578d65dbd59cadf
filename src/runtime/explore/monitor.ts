import type { Config, Invariant } from '#core/engine/protocol.ts'
import { ProtocolError } from '#core/engine/protocol/error.ts'
import { Interner, Table } from './interner.ts'
import type { LocalStep, Observation } from './nodes.ts'

/** Replaces the state of an invariant once it has been violated. */
export const VIOLATED = Symbol('violated')

/** The states of all invariants after some execution. */
export interface MonitorState {
  readonly id: number
  readonly states: readonly unknown[]
  readonly violated: readonly Invariant<unknown>[]
  readonly next: Map<LocalStep, MonitorState>
  /** The result of `findWaiting`, once it has been computed. */
  waiting?: readonly Invariant<unknown>[]
}

/** Steps the invariants. Each of their steps is computed once. */
export class Monitor {
  readonly invariants: readonly Invariant<unknown>[]
  readonly states = new Table<MonitorState>()
  /** The invariants that have thrown, as those do that read a step's number. */
  readonly undecided = new Set<Invariant<unknown>>()
  stepCount = 0
  /** The order of an invariant's fields decides at most which violation it names, and the simulator names that. */
  readonly interner = new Interner({ ignoresOrder: true })
  private readonly config: Config

  constructor(invariants: readonly Invariant<unknown>[], config: Config) {
    this.invariants = invariants
    this.config = config
  }

  add(states: readonly unknown[]): MonitorState {
    return this.states.add(this.interner.keyOf(states), (id) => {
      const violated = this.invariants.filter((_, i) => states[i] === VIOLATED)
      return { id, states, violated, next: new Map() }
    })
  }

  step(from: MonitorState, step: LocalStep): MonitorState {
    const known = from.next.get(step)
    if (known) return known

    const states = step.observations.reduce((before, observation) => this.observe(before, observation), from.states)
    const isUnchanged = states.every((state, i) => state === from.states[i])
    const next = isUnchanged ? from : this.add(states)

    from.next.set(step, next)
    this.stepCount++
    return next
  }

  /** Returns the liveness guarantees for which something is still waiting. */
  findWaiting(monitor: MonitorState): readonly Invariant<unknown>[] {
    const { states } = monitor
    monitor.waiting ??= this.invariants.filter(
      (invariant, i) => this.isActive(invariant, states[i]) && invariant.findWaiting?.(states[i]),
    )
    return monitor.waiting
  }

  private isActive(invariant: Invariant<unknown>, state: unknown): boolean {
    return state !== VIOLATED && !this.undecided.has(invariant)
  }

  private observe(states: readonly unknown[], { event, before, after, effects }: Observation): readonly unknown[] {
    return this.invariants.map((invariant, i) => {
      if (!this.isActive(invariant, states[i])) return states[i]

      try {
        if (invariant.filter && !invariant.filter(event, before, after)) return states[i]
        const { state, violation } = invariant.step(states[i], event, before, after, this.config, effects)
        return violation ? VIOLATED : state
      } catch (error) {
        const isMistake = error instanceof ProtocolError && !(error.cause instanceof RangeError)
        if (isMistake) throw error
        this.undecided.add(invariant)
        return states[i]
      }
    })
  }
}
