import { isFaultOrRepair } from '#core/engine/faults/interventions.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import { isEndlessRun } from '#core/engine/run/extension.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import { isMomentAfter } from '#runtime/player/stepping.ts'
import {
  type LocatedPausePoint,
  getPausePointAnswerKey,
  getApplicablePausePoints,
} from '#runtime/player/pause-points.ts'
import type { LecturePart } from './schema.ts'
import { scenariosProduceSameRun } from '#core/engine/scenario/user-edits.ts'
import { locateAllPausePoints } from '#runtime/player/position.ts'
import { getShownRunEntry, type RunListEntry } from '#runtime/player/run-list.ts'
import {
  answerPausePoint,
  seekToResult,
  setPlayhead,
  showPausePoint,
  simulateToTime,
  type PlayerSession,
} from '#runtime/player/session.ts'
import type { Run } from '#runtime/run.ts'
import type { Micros } from '#core/engine/protocol.ts'

/** One position in a lecture part at which pressing "next" pauses. */
export type Slide = {
  /** True if the slide shows the run with the fix, side by side with the authored run. */
  readonly isFixed: boolean
} & (
  | { readonly kind: 'begin' | 'end' | 'exercise' }
  | {
      readonly kind: 'question' | 'answer' | 'stop'
      /** The index of the stop, in chronological order. */
      readonly stopIndex: number
    }
  | DemoSlide
)

/** A slide of a user's demo that is not at a stop: a result, or the answer to an earlier question. */
type DemoSlide =
  | { readonly kind: 'result'; readonly at: Micros }
  | { readonly kind: 'reveal'; readonly at: Micros; readonly questionIndex: number }

type Stops = readonly LocatedPausePoint[]

/** Returns the slides for one scenario in a lecture: its lesson stops, those of the fixed run, then its exercise. */
export function getSlides(
  authored: Stops,
  fixed: Stops | undefined,
  { from = 1, to = Infinity, goal, slide }: LecturePart,
): readonly Slide[] {
  if (slide) return [{ kind: 'begin', isFixed: false }]
  const slides: Slide[] = from === 1 && authored[0]?.moment.at !== 0 ? [{ kind: 'begin', isFixed: false }] : []
  slides.push(...getStopSlides(authored, false).filter(({ stopIndex }) => stopIndex + 1 >= from && stopIndex + 1 <= to))
  if (to >= authored.length) {
    slides.push({ kind: 'end', isFixed: false })
    if (fixed) slides.push(...getStopSlides(fixed, true), { kind: 'end', isFixed: true })
  }
  if (goal) slides.push({ kind: 'exercise', isFixed: false })
  return slides
}

const getStopSlides = (stops: Stops, isFixed: boolean) =>
  stops.flatMap(({ stop }, stopIndex) => {
    const questionKinds = stop.options ? (['question', 'answer'] as const) : (['question'] as const)
    const kinds = stop.ask === undefined ? (['stop'] as const) : questionKinds
    return kinds.map((kind) => ({ kind, stopIndex, isFixed }))
  })

/** The player state from which the current slide is derived. */
interface PlaybackState {
  readonly moment: RunMoment
  /** The chronological index of the stop that is shown, while the playhead is on it. */
  readonly stopIndex?: number | undefined
  readonly isAnswered: boolean
  readonly isRevealed?: boolean | undefined
  readonly isAtEnd: boolean
  readonly isFixed: boolean
  readonly isPlaying: boolean
}

/** Returns the index of the current slide, plus 0.5 if the playhead is past it. */
export function getFractionalSlideIndex(slides: readonly Slide[], stops: Stops, playback: PlaybackState): number {
  const { moment, stopIndex, isAnswered, isRevealed = false, isAtEnd, isFixed, isPlaying } = playback
  const index = slides.findIndex((slide) => {
    if (slide.kind === 'exercise' || slide.isFixed !== isFixed) return false
    if (isRevealed) return slide.kind === 'reveal' && slide.questionIndex === stopIndex
    if ('at' in slide) return slide.kind === 'result' && slide.at === moment.at
    if (!('stopIndex' in slide)) return stopIndex === undefined && (slide.kind === 'end' ? isAtEnd : moment.at === 0)
    return slide.stopIndex === stopIndex && (slide.kind === 'stop' || (slide.kind === 'answer') === isAnswered)
  })
  if (index >= 0) return isPlaying ? index + 0.5 : index
  const passed = slides.findLastIndex((slide) => {
    if (slide.kind === 'exercise') return false
    if (slide.isFixed !== isFixed) return isFixed
    if ('at' in slide) return slide.at <= moment.at
    const stopMoment = 'stopIndex' in slide ? stops[slide.stopIndex]?.moment : undefined
    return stopMoment ? !isMomentAfter(stopMoment, moment) : slide.kind === 'begin'
  })
  return passed + 0.5
}

export type SlideAction =
  /** Resume playback, which pauses automatically at the next slide. */
  | { readonly to: 'play' }
  | { readonly to: 'scene'; readonly slide: number }
  /** Go to the first slide of the next part, or the last slide of the previous one. */
  | { readonly to: 'next' | 'before' }
  | { readonly to: 'nowhere' }

/**
 * Returns the slide at which to resume a reopened lecture. It follows `position` forward, but moves back from
 * `previous` only if the playhead is exactly on a lesson stop or a result.
 */
export function getResumeSlide(slides: readonly Slide[], previous: number | null, position: number): number | null {
  const current = Math.floor(position)
  const slide = slides[position] ?? {}
  const isAtStop = 'stopIndex' in slide || 'at' in slide
  return isAtStop || current > (previous ?? 0) ? current : previous
}

export interface SlideNavigationState {
  readonly slides: readonly Slide[]
  readonly position: number
  readonly isPlaying: boolean
  readonly isFirst: boolean
  readonly isLast: boolean
}

/**
 * Returns what pressing "next" or "previous" does in a lecture. The first "next" plays to the following slide, and a
 * second one during playback jumps there.
 */
export function getSlideAction(
  { slides, position, isPlaying, isFirst, isLast }: SlideNavigationState,
  direction: 1 | -1,
): SlideAction {
  if (direction === -1) {
    const slide = Math.ceil(position) - 1
    return slide >= 0 ? { to: 'scene', slide } : { to: isFirst ? 'nowhere' : 'before' }
  }
  const current = Math.floor(position)
  const slide = current + 1
  const next = slides[slide]
  if (!next) return { to: isLast ? 'nowhere' : 'next' }
  const isJump = next.kind === 'answer' || next.kind === 'reveal' || next.kind === 'exercise'
  const shouldPlay = !isPlaying && !isJump && slides[current]?.isFixed === next.isFixed
  return shouldPlay ? { to: 'play' } : { to: 'scene', slide }
}

/** Returns the index of the lecture's authored run in the run list, or -1 if a user edit has replaced it. */
export const findAuthoredRunIndex = (runs: readonly RunListEntry[], authoredRun: Run): number =>
  runs.findIndex(({ run, isHidden }) => !isHidden && (run === authoredRun || isSameAuthoredRun(run, authoredRun)))

/** Returns true if two runs have the same events, and the first has lesson stops whenever the second has. */
const isSameAuthoredRun = ({ plan }: Run, { plan: authored }: Run): boolean =>
  (getApplicablePausePoints(plan).length > 0 || getApplicablePausePoints(authored).length === 0) &&
  scenariosProduceSameRun(withoutTraffic(plan), withoutTraffic(authored))

/** Leaves out a sandbox's requests, because playback adds some after a fault. */
function withoutTraffic({ scenario }: RunPlan) {
  return isEndlessRun({ scenario }) ? { ...scenario, script: scenario.script.filter(isFaultOrRepair) } : scenario
}

/** Makes playback pause at a slide of the shown run, even if its stop was answered before a rewind. */
export function reopenSlideStop(session: PlayerSession, slide: Slide | undefined): PlayerSession {
  const answers = new Map(session.answers)
  const located = slide && 'stopIndex' in slide && locateAllPausePoints(getShownRunEntry(session).run)[slide.stopIndex]
  if (located) answers.delete(getPausePointAnswerKey(located.stop))
  return { ...session, answers, narration: 'each' }
}

/**
 * Moves the player to a slide. Earlier questions count as answered or skipped, and later answers are cleared.
 * `authoredIndex` and `fixedIndex` locate the original run and the run with the fix in the run list.
 */
export function goToSlide(session: PlayerSession, slide: Slide, authoredIndex: number, fixedIndex = -1): PlayerSession {
  const authored = session.runs[authoredIndex]
  const shown = slide.isFixed ? fixedIndex : authoredIndex
  const run = session.runs[shown]?.run
  if (!authored || !run) return session
  const { timeline } = run
  const stops = locateAllPausePoints(run)
  const until = countStopsBefore(slide, stops)
  const before = [...(slide.isFixed ? locateAllPausePoints(authored.run) : []), ...stops.slice(0, until)]
  const answers = new Map(
    before.map(({ stop }) => [
      getPausePointAnswerKey(stop),
      session.answers.get(getPausePointAnswerKey(stop)) ?? 'skip',
    ]),
  )
  for (const { stop } of stops.slice(until)) answers.delete(getPausePointAnswerKey(stop))
  const beside = slide.isFixed ? authored.id : null
  const reset: PlayerSession = { ...session, shown, beside, loop: null, stop: null, narration: 'each', answers }
  if ('at' in slide) return goToDemoSlide(reset, slide, stops)

  const target = stops[until]
  if (!target) return setPlayhead(reset, simulateToTime(timeline, slide.kind === 'begin' ? 0 : timeline.plan.endsAt))
  if (!('stopIndex' in slide)) return setPlayhead(reset, simulateToTime(timeline, 0))
  // Show the previous stop first, so that this stop can reveal the outcome of its question.
  const last = stops[until - 1]
  const atStop = showPausePoint(last ? showPausePoint(reset, last) : reset, target)
  return slide.kind === 'answer'
    ? answerPausePoint(atStop, session.answers.get(getPausePointAnswerKey(target.stop)) ?? 'skip')
    : atStop
}

function countStopsBefore(slide: Slide, stops: Stops): number {
  if ('stopIndex' in slide) return slide.stopIndex
  if ('at' in slide) return stops.filter(({ moment }) => moment.at <= slide.at).length
  return slide.kind === 'begin' ? 0 : stops.length
}

function goToDemoSlide(session: PlayerSession, slide: DemoSlide, stops: Stops): PlayerSession {
  const { at } = slide
  const moved = { ...seekToResult(session, { at, resultAt: at }), placed: null }
  const question = slide.kind === 'reveal' && stops[slide.questionIndex]
  if (!question) return moved

  const { index, stop } = question
  const answer = session.answers.get(getPausePointAnswerKey(stop)) ?? 'skip'
  return { ...moved, stop: { index, stop, at, answer, isRevealed: true } }
}
