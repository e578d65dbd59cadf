import type { Message, Micros, NodeId, Op } from './protocol/base-types.ts'
import { ScenarioError } from './scenario/errors.ts'

/** The `protocol` id of a scenario that contains a recording of real processes. See `engine/recording`. */
export const RECORDED_PROTOCOL_ID = 'recorded'

/** Something that a real process did, which its node receives as the event `{ type: 'output', output }`, or a request. */
export interface TapeOutput {
  readonly at: Micros
  readonly node: NodeId
  /** The operation that a client starts. By default, its id is made from the client and the time. */
  readonly request?: Pick<Op, 'op'> & Partial<Op>
}

/** An entry in the linked list of the messages that a node has received, which checkpoints can share. */
export interface ReceivedMessageEntry {
  readonly traceId: number
  readonly from: NodeId
  readonly message: Message
  readonly earlier: ReceivedMessageEntry | null
}

/**
 * The output of real processes, as a source of events. The engine still provides the network, the clients and the
 * faults, and never simulates past the end of the plan.
 */
export interface Tape {
  /** The outputs in time order, all later than 0. During recording, outputs later than the current time are appended. */
  readonly outputs: readonly TapeOutput[]
  /** The lines that the processes wrote to standard error, in time order. They are not events. */
  readonly logs: readonly (TapeOutput & { readonly text: string })[]
  /** True if the tape has only parts of the run. The scenario's question says which. */
  readonly isExcerpt: boolean
  /** Returns the trace id of the delivery that an output follows from, or -1. */
  findCause(output: TapeOutput, lastDelivery: ReceivedMessageEntry | null): number
  /** Throws a `RecordingEditError` unless the plan is that of the recorded run, because the tape fits no other. */
  assertRecorded(plan: { readonly scenario: object }): void
}

export class RecordingEditError extends ScenarioError {
  constructor() {
    super('recording', 'a change to the recorded run', 'the run as it was recorded')
    this.message = 'A recording cannot be changed, because its processes are no longer running and cannot react.'
  }
}

export class AlteredRecordingError extends ScenarioError {
  constructor() {
    super('recording', 'a file that was changed or cut short', 'the file as it was recorded')
    this.message =
      'The recording was changed or cut short after it was made. Use the original file, or record it again.'
  }
}
