import type { Micros } from '#engine/simulator/protocol.ts'
import type { RunMoment } from '#engine/simulator/timeline.ts'
import type { PlayerCore } from '../core.ts'
import { applyPlayerPosition, type PlayerPosition } from '../position.ts'
import { getShownRunEntry, replaceRunListEntry } from '../run-list.ts'
import {
  extendSandboxPast,
  extendShownRunPastScript,
  seekToMoment,
  seekToTime,
  stepPlayhead,
  type PlaybackLoopInterval,
  type PlayerSession,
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
  /** Seeks to a moment, which may be beyond the end of a sandbox's timeline. */
  seekToMoment(moment: RunMoment): void
  seekToEnd(): void
  /** Like `seek`, but after a rewind the rest of the run counts as unseen, so that the next edit does not fork it. */
  seekForEdit(at: Micros): void
  /** Moves the playhead to a time, which may be beyond the end of a sandbox's timeline. Pauses unless `isPlaying`. */
  jumpTo(at: Micros, isPlaying?: boolean): void
  /** Returns to the playhead of an earlier session of the shown run, with the pause point or the result shown there. */
  returnToPlayhead(origin: PlayerSession): void
  /** Moves to the position of another player that has the same runs. */
  setPosition(position: PlayerPosition, isPlaying: boolean): void
  step(direction: 1 | -1, filter: SteppingEventFilter): void
  /** Sets the playback speed, clamped to between 0.001 and 100. */
  setSpeed(speed: number): void
  loop(interval: PlaybackLoopInterval | null): void
}

export function createTransport({ view, queue, change, move, moveNow }: PlayerCore): Transport {
  return {
    play: () => queue.send({ type: 'play' }),
    pause: () => queue.send({ type: 'pause' }),
    toggle: () => queue.send({ type: view.getState().status === 'playing' ? 'pause' : 'play' }),
    seek: (to) => move((session) => seekToTime(session, to)),
    seekToMoment: (moment) => move((session) => seekToAnyMoment(session, moment)),
    seekToEnd: () => move((session) => seekToTime(extendShownRunPastScript(session), Infinity)),
    seekForEdit: (at) => moveNow((session) => seekForEdit(session, at)),
    jumpTo: (at, isPlaying) =>
      moveNow((session) => ({ ...seekToTime(extendSandboxPast(session, at), at), placed: null }), isPlaying),
    returnToPlayhead: ({ moment, exactAt, placed, stop }) =>
      moveNow((session) => ({ ...seekToMoment(session, moment, exactAt), placed, stop })),
    setPosition: (position, isPlaying) => moveNow((session) => applyPlayerPosition(session, position), isPlaying),
    step: (direction, filter) => move((session) => stepPlayhead(session, direction, filter)),
    setSpeed: (speed) => change((session) => ({ ...session, speed: Math.min(Math.max(speed, MIN_SPEED), MAX_SPEED) })),
    loop: (loop) => change((session) => ({ ...session, loop })),
  }
}

function seekToAnyMoment(session: PlayerSession, moment: RunMoment): PlayerSession {
  const extended = extendSandboxPast(session, moment.at)
  const { timeline } = getShownRunEntry(extended).run
  timeline.advanceTo(moment.at)
  return seekToMoment(extended, moment.at > timeline.limitAt ? timeline.frontier : moment)
}

function seekForEdit(session: PlayerSession, at: Micros): PlayerSession {
  const moved = seekToTime(session, at)
  const isRewind = moved.exactAt < session.exactAt
  return isRewind ? replaceRunListEntry(moved, { ...getShownRunEntry(moved), frontier: moved.moment }) : moved
}
