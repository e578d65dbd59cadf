import type { Micros, NodeId } from '#core/engine/protocol.ts'

/** A timer that a step waits for. From `from` on, nothing else happens that the step is about. */
export interface AwaitedTimer {
  readonly node: NodeId
  /** The timer's id in the protocol. */
  readonly name: string
  readonly from: Micros
  readonly firesAt: Micros
}

/** One sentence of playback. It is shown from the time `at` until just before `until`, for as long as it takes to read. */
export interface PlaybackStep {
  readonly at: Micros
  readonly until: Micros
  readonly text: string
  /** The trace ids of the events that the sentence tells, in order. None is later than `at`. */
  readonly events: readonly number[]
  /** The nodes that it is about. If it has neither nodes nor messages, nothing recedes. */
  readonly nodes: readonly NodeId[]
  /** The trace ids of the `send` events of its messages. */
  readonly sends: readonly number[]
  readonly timer?: AwaitedTimer | undefined
}
