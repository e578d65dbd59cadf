import type { Micros } from '#engine/simulator/protocol.ts'
import type { RunMoment } from '#engine/simulator/timeline.ts'
import type { PlayerCore } from '../core.ts'
import {
  extendShownRunPastScript,
  seekToMoment,
  seekToTime,
  stepPlayhead,
  type PlaybackLoopInterval,
} from '../session.ts'
import type { SteppingEventFilter } from '../stepping.ts'

const MIN_SPEED = 0.001
const MAX_SPEED = 100

/** Starts and pauses playback, and moves the playhead. None of these commands is an undo step. */
export interface Transport {
  play(): void
  pause(): void
  toggle(): void
  seek(at: Micros): void
  /** Seeks to a moment that the shown run has already simulated. */
  seekToMoment(moment: RunMoment): void
  seekToEnd(): void
  step(direction: 1 | -1, filter: SteppingEventFilter): void
  /** Sets the playback speed, clamped to between 0.001 and 100. */
  setSpeed(speed: number): void
  loop(interval: PlaybackLoopInterval | null): void
}

export function createTransport({ view, queue, change, move }: PlayerCore): Transport {
  return {
    play: () => queue.send({ type: 'play' }),
    pause: () => queue.send({ type: 'pause' }),
    toggle: () => queue.send({ type: view.getState().status === 'playing' ? 'pause' : 'play' }),
    seek: (to) => move((session) => seekToTime(session, to)),
    seekToMoment: (moment) => move((session) => seekToMoment(session, moment)),
    seekToEnd: () => move((session) => seekToTime(extendShownRunPastScript(session), Infinity)),
    step: (direction, filter) => move((session) => stepPlayhead(session, direction, filter)),
    setSpeed: (speed) => change((session) => ({ ...session, speed: Math.min(Math.max(speed, MIN_SPEED), MAX_SPEED) })),
    loop: (loop) => change((session) => ({ ...session, loop })),
  }
}
