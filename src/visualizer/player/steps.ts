import type { Micros, NodeId } from '#engine/simulator/protocol.ts'

/** A timer that a step waits for. From `from` on, nothing else happens that the step is about. */
export interface AwaitedTimer {
  readonly node: NodeId
  /** The timer's id in the protocol. */
  readonly name: string
  readonly from: Micros
  readonly firesAt: Micros
}

/** Simulated time that plays in `durationMs` of real time at normal speed. */
export interface Stretch {
  readonly from: number
  readonly to: number
  readonly durationMs: number
  /** True if the user would only wait in it. In a step, nothing happens in it that the step is about. */
  readonly isWait?: boolean
}

/**
 * - `authored`: a caption of a scenario.
 * - `action`: a fault or a repair. The picture almost holds still, while its consequences are found.
 * - `wait`: the time from an action to its first consequence.
 * - `event`: what nodes do or decide.
 * - `result`: a result, which has a caption of its own.
 */
export type StepKind = 'authored' | 'action' | 'wait' | 'event' | 'result'

/** One sentence of playback. It is shown from the time `at` until just before `until`, for as long as it takes to read. */
export interface PlaybackStep {
  readonly kind: StepKind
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
  /** Its pace, from `at` to `until` without a gap. */
  readonly stretches: readonly Stretch[]
  /** True from a fault, a repair or another edit of the user up to its last result. */
  readonly followsAction?: boolean
  /** After an action or a request of the user, the time of the last result or of the response. */
  readonly resultAt?: Micros | undefined
}

export const NO_STEPS: readonly PlaybackStep[] = []

export const findStepAt = (steps: readonly PlaybackStep[], at: number): PlaybackStep | undefined =>
  steps.find((step) => step.at <= at && at < step.until)

export const getDurationMs = (stretches: readonly Stretch[]): number =>
  stretches.reduce((total, { durationMs }) => total + durationMs, 0)

/** The reading speed for captions on a projector. Names and numbers are short, but take as long as other words. */
const READING = { charsPerSecond: 17, msPerWord: 250, glanceMs: 200, minMs: 1500 }

/** Returns the real time that it takes to read a caption. */
export function getReadingMs(text: string): number {
  const byChars = (text.length / READING.charsPerSecond) * 1000
  const byWords = text.split(' ').length * READING.msPerWord + READING.glanceMs
  return Math.max(READING.minMs, byChars, byWords)
}
