import type { InvariantViolation, RunStepReducer, Invariant, Micros } from '#engine/simulator/protocol.ts'
import { appliesWithSettings } from '#engine/simulator/protocol/settings.ts'

interface DetectedViolation extends InvariantViolation {
  readonly at: Micros
  readonly trace: number
  /** True if a message triggered the violation. `trace` is then the delivery of that message. */
  readonly byMessage: boolean
}

export interface InvariantMonitorState {
  readonly state: unknown
  /** The first violation. It stays recorded even after it is resolved. */
  readonly violation?: DetectedViolation
  readonly unresolved: readonly DetectedViolation[]
  /** The time at which the last violation was resolved. */
  readonly until?: Micros
}

/** Wraps an invariant in a reducer that records its first violation and tracks the unresolved ones. */
// oxlint-disable-next-line no-explicit-any -- each invariant has its own state type
export function createInvariantMonitor(invariant: Invariant<any>): RunStepReducer<InvariantMonitorState> {
  return {
    id: `invariant/${invariant.id}`,
    ...(invariant.filter && { filter: invariant.filter }),
    isActive: (config) => appliesWithSettings(invariant, config),
    start: (nodes, config) => ({ state: invariant.start(nodes, config), unresolved: [] }),
    step(monitor, event, before, after, config, effects) {
      const { violation: first, unresolved } = monitor
      // If violations cannot be resolved, the first one is final.
      if (first !== undefined && !invariant.isResolved) return monitor

      const { state, violation: detected } = invariant.step(monitor.state, event, before, after, config, effects)
      // No property constrains a Byzantine server. Its statechart only shows what a correct one would do.
      const violation = after.byzantine ? undefined : detected
      const hasAlwaysHeld = first === undefined && violation === undefined
      if (hasAlwaysHeld) return state === monitor.state ? monitor : { state, unresolved }

      const isUnresolved = (found: DetectedViolation): boolean =>
        !found.nodes.includes(after.id) || !invariant.isResolved?.(found, before, after, state)
      const remaining = unresolved.every(isUnresolved) ? unresolved : unresolved.filter(isUnresolved)

      const isNew = violation !== undefined && !remaining.some(isSameViolation(violation))
      if (!isNew) return withRemaining(monitor, state, remaining, event.at)

      const found = { ...violation, at: event.at, trace: event.traceId, byMessage: event.from !== undefined }
      return { state, violation: first ?? found, unresolved: [...remaining, found] }
    },
  }
}

/** Updates a monitor after a step that may have resolved violations, but added none. */
function withRemaining(
  monitor: InvariantMonitorState,
  state: unknown,
  remaining: readonly DetectedViolation[],
  at: Micros,
): InvariantMonitorState {
  if (state === monitor.state && remaining === monitor.unresolved) return monitor

  const hasResolvedLast = remaining.length === 0 && monitor.unresolved.length > 0
  return { ...monitor, state, unresolved: remaining, ...(hasResolvedLast && { until: at }) }
}

/** Returns a test for whether another invariant violation involves the same nodes and log entries. */
const isSameViolation =
  ({ nodes, entries }: InvariantViolation) =>
  (other: InvariantViolation): boolean =>
    other.nodes.join() === nodes.join() && other.entries?.join() === entries?.join()
