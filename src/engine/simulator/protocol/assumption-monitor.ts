import type { Config, NodeId, Protocol } from '../protocol.ts'
import type { TraceEvent } from '../trace.ts'

/** The knowledge of an outside observer at the time of an event. */
interface Observation<C> {
  /** The formatted time of the event, such as `35 ms`. */
  readonly time: string
  readonly config: C
  /** Returns true if the server is down, or was down in the last `withinMs`. */
  readonly wasDown: (this: void, node: NodeId, withinMs?: number) => boolean
}

/**
 * Checks an assumption that no fault describes, such as “only crashed nodes are suspected”. It gets the events of one run
 * in order, and returns who broke the assumption and when, or false. An event that the model allows, but that destroys
 * stored data, is returned with `breaks`.
 */
export type AssumptionMonitor<C = Config> = (
  event: TraceEvent,
  observation: Observation<C>,
) => string | false | { readonly text: string; readonly breaks: 'durability' }

export interface ProtocolWithAssumptionMonitor extends Protocol {
  readonly createAssumptionMonitor: () => AssumptionMonitor
}
