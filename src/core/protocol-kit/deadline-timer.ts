import { msToMicros, type EngineEffect } from '../engine/protocol.ts'
import type { ProtocolSpec } from './protocol-spec.ts'

/**
 * Returns a function that starts one of the spec's timers as a deadline: a message that arrives exactly when the timer
 * expires is handled first. Synchronous algorithms need this, because their timeouts equal the longest round trip.
 */
export const createDeadlineTimerStarter =
  <Spec extends ProtocolSpec>(_spec: Spec) =>
  (name: Spec['definitions']['timers'][number], ms: number): EngineEffect => ({
    type: 'startTimer',
    params: { name, range: [msToMicros(ms), msToMicros(ms)], isDeadline: true },
  })
