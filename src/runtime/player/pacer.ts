import type { RunPlan } from '#core/engine/plan.ts'
import type { Micros } from '#core/engine/protocol.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import type { Run } from '#runtime/run.ts'
import { getCaptionCues, getPlayheadAdvanceUs, type PlaybackPacing } from './caption-pacing.ts'
import { fitIntervals, LEAD_IN_MS, type FastForwardInterval } from './fast-forward.ts'
import { simulateBatch } from './lookahead.ts'
import { getOpening, type KeyEvent } from './opening.ts'
import { findWaits } from './waits.ts'
import { getShownRunEntry } from './run-list.ts'
import type { PlayerSession } from './session.ts'
import {
  getEventSlowMotion,
  getMessageSlowMotion,
  SPEED_DURING_ANIMATION,
  type SlowMotionInterval,
} from './slow-motion.ts'

/** Playback since it last started or jumped, or since the run was last edited. */
export interface Playback {
  /** The moment at which it began. Each playback has its own object. */
  readonly start: RunMoment
  /** The real time that it has taken. */
  readonly elapsedMs: number
  /** How many times as fast as the chosen speed it runs. It is 1 unless the player fast-forwards. */
  readonly fastForward: number
  /** The pacing of its latest frame, which predicts the next few seconds. */
  readonly pacing: PlaybackPacing
  /** The events for which it slows down. They are known from its first frame on. */
  readonly keyEvents: readonly KeyEvent[]
}

/** The playhead's motion in one frame. */
export interface FrameAdvance extends Pick<Playback, 'elapsedMs' | 'fastForward' | 'pacing' | 'keyEvents'> {
  readonly us: number
}

/** An expected consequence is reached within `totalMs` at normal speed. The first `unhurriedMs` play as usual. */
const EXPECTATION = { totalMs: 7000, unhurriedMs: 2000 }
/** Playback that is behind its schedule catches up in about this time, so that it does not jump. */
const CATCH_UP_MS = 50
/** The run is simulated this far ahead, in real time, so that a caption appears only if there is time to read it. */
const LOOKAHEAD_MS = 2500

/** Decides how fast the playhead moves: it applies the slow motion, and fast-forwards through waiting. */
export class Pacer {
  playback: Playback
  private holdMs = 0
  private slowed: readonly SlowMotionInterval[] = []
  private expected: { readonly at: Micros; playedMs: number } | undefined

  constructor(session: PlayerSession) {
    this.playback = startPlayback(session)
  }

  hold(durationMs: number): void {
    this.holdMs = durationMs
  }

  slowDown(intervals: readonly SlowMotionInterval[]): void {
    this.slowed = intervals
  }

  expect(at: Micros | undefined): void {
    if (at === this.expected?.at) return
    this.expected = at === undefined ? undefined : { at, playedMs: 0 }
  }

  /** Returns the motion in the next `elapsedMs` of real time. It changes nothing, because it may be interrupted. */
  planFrame(session: PlayerSession, elapsedMs: number): FrameAdvance {
    if (this.holdMs > 0) return { ...this.playback, us: elapsedMs * SPEED_DURING_ANIMATION, elapsedMs, fastForward: 1 }

    const { exactAt, speed } = session
    const { run } = getShownRunEntry(session)
    const { plan, timeline } = run
    const fastIntervals = this.expected ? this.planExpected(run, exactAt) : findWaits(session, this.playback.start.at)

    // Simulate ahead first: a message sent during this frame may add a slow interval and shorten the advance.
    const maxUs = getPlayheadAdvanceUs(plan, exactAt, elapsedMs, { speed, fastIntervals })
    timeline.advanceTo(Math.min(Math.floor(exactAt + maxUs), plan.endsAt))

    const { keyEvents } = getOpening(run)
    const slowIntervals = [...getEventSlowMotion(plan), ...getMessageSlowMotion(timeline), ...keyEvents, ...this.slowed]
    const pacing = { speed, slowIntervals, fastIntervals }
    const us = getPlayheadAdvanceUs(plan, exactAt, elapsedMs, pacing)

    const lookaheadUs = getPlayheadAdvanceUs(plan, exactAt, elapsedMs + LOOKAHEAD_MS, pacing)
    if (getCaptionCues(plan).length === 0) simulateBatch(run, exactAt + lookaheadUs)

    const end = exactAt + us
    const current = fastIntervals.find(({ from, to }) => from <= end && end < to)
    return { us, elapsedMs, fastForward: current?.factor ?? 1, pacing, keyEvents }
  }

  /** Records that a frame is played. */
  countFrame({ elapsedMs, fastForward, pacing, keyEvents }: FrameAdvance, speed: number): void {
    this.holdMs -= elapsedMs
    if (this.expected) this.expected.playedMs += elapsedMs * speed
    this.playback = { ...this.playback, elapsedMs: this.playback.elapsedMs + elapsedMs, fastForward, pacing, keyEvents }
  }

  /** Follows a change of the session. `isContinuous`: the player was playing before the change, and still is. */
  follow(previous: PlayerSession, session: PlayerSession, isContinuous: boolean): void {
    const isSameRun = hasSameEvents(getShownRunEntry(previous).run.plan, getShownRunEntry(session).run.plan)
    const isOnCourse = isSameRun && session.exactAt >= previous.exactAt
    const isExpectationMet = session.exactAt >= (this.expected?.at ?? 0)

    if (!isSameRun) this.slowed = []
    if (!isOnCourse || isExpectationMet) this.expected = undefined
    if (!isOnCourse || !isContinuous) this.playback = startPlayback(session)
  }

  /** Plans again in each frame, because slow motion and animations use up some of the time. */
  private planExpected({ plan, timeline }: Run, now: number): readonly FastForwardInterval[] {
    const { at = 0, playedMs = 0 } = this.expected ?? {}
    const remainingMs = EXPECTATION.totalMs - playedMs
    const arrivesInTime = now + getPlayheadAdvanceUs(plan, now, remainingMs) >= at
    if (arrivesInTime) return []

    const unhurriedMs = Math.max(EXPECTATION.unhurriedMs - playedMs, 0)
    const from = now + getPlayheadAdvanceUs(plan, now, unhurriedMs)
    const to = Math.max(from, at - LEAD_IN_MS * plan.pace)
    const durationMs = Math.max(remainingMs - unhurriedMs - LEAD_IN_MS, CATCH_UP_MS)
    return [...fitIntervals(timeline, from, to, durationMs), { from: to, to: at, factor: 1 }]
  }
}

const startPlayback = ({ moment, speed }: PlayerSession): Playback => ({
  start: { ...moment },
  elapsedMs: 0,
  fastForward: 1,
  pacing: { speed },
  keyEvents: [],
})

/** Returns true if two plans differ at most in their end or their annotations. */
export function hasSameEvents(a: RunPlan, b: RunPlan): boolean {
  if (a === b) return true
  if (a.config !== b.config || a.script.length !== b.script.length) return false
  return a.script.every((entry, i) => entry === b.script[i])
}
