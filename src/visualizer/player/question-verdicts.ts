/** The verdict on a prediction is a pause point of its own, at the moment when the run shows the answer. */
import type { RunPlan } from '#engine/simulator/plan.ts'
import { microsToMs, type Micros } from '#engine/simulator/protocol.ts'
import type { PausePoint } from '#engine/simulator/scenario/schema.ts'
import { isUneditedRun } from '#engine/simulator/scenario/user-edits.ts'
import type { Timeline } from '#engine/simulator/timeline.ts'
import {
  findStopMoment,
  getApplicablePausePoints,
  getPausePointAnswerKey,
  getReachedPausePoints,
  sortPausePoints,
  type LocatedPausePoint,
} from './pause-points.ts'
import { laterMoment } from './stepping.ts'

/** The times at which a demo's results settle its questions, by the questions' answer keys. */
export type DemoVerdictTimes = ReadonlyMap<string, Micros>

type Trigger = PausePoint['when']

/** A verdict is never before its question, so this trigger gives it at once. */
const AT_ONCE: Trigger = 0

/** Returns an option's text without its final period. */
export const formatAnswerForSentence = ({ say }: { readonly say: string }): string => say.replace(/\.$/, '')

/** Returns the pause points that the run has reached, including the verdicts, in the order of playback. */
export function getReachedPointsWithVerdicts(
  timeline: Timeline,
  demoTimes: DemoVerdictTimes,
): readonly LocatedPausePoint[] {
  // The sort is stable, so a verdict comes before a later pause point at the same moment.
  return sortPausePoints(
    getReachedPausePoints(timeline).flatMap((located) => {
      const verdict = located.stop.options && locateVerdict(located, timeline, demoTimes)
      return verdict ? [located, verdict] : [located]
    }),
  )
}

function locateVerdict(
  question: LocatedPausePoint,
  timeline: Timeline,
  demoTimes: DemoVerdictTimes,
): LocatedPausePoint | undefined {
  const stop = toVerdictStop(question.stop, findVerdictTrigger(question, timeline.plan, demoTimes))
  const moment = findStopMoment(stop, timeline)
  return moment && { index: question.index, stop, moment: laterMoment(question.moment, moment), question }
}

/** Returns the pause point of a question's verdict. Its text is what a screen reader announces. */
export function toVerdictStop({ ask = '', options = [], mayBeUntrue }: PausePoint, when = AT_ONCE): PausePoint {
  const correct = options.find(({ right }) => right)
  const answer = correct ? `The correct answer is “${formatAnswerForSentence(correct)}”.` : NO_ANSWER_TEXT
  return { when, say: `${ask} ${answer}`, ...(mayBeUntrue && { mayBeUntrue }) }
}

/** The students' copy of a lecturer's question does not contain the answer. */
export const NO_ANSWER_TEXT = 'Your lecturer will give the correct answer.'

/** Returns the key under which the answers record that a question's verdict has been read. */
export const getVerdictKey = (question: PausePoint): string => getPausePointAnswerKey(toVerdictStop(question))

function findVerdictTrigger(question: LocatedPausePoint, plan: RunPlan, demoTimes: DemoVerdictTimes): Trigger {
  const { stop, index } = question
  if (!stop.options?.some(({ right }) => right)) return AT_ONCE
  if (stop.verdictAtMs !== undefined) return stop.verdictAtMs

  const resultAt = demoTimes.get(getPausePointAnswerKey(stop))
  if (resultAt !== undefined) return microsToMs(resultAt)

  const next = getApplicablePausePoints(plan)[index + 1]
  if (next && next.ask === undefined) return next.when

  return findLastCaptionMs(plan, next) ?? AT_ONCE
}

function findLastCaptionMs(plan: RunPlan, nextQuestion: PausePoint | undefined): number | undefined {
  if (!isUneditedRun(plan)) return undefined

  const untilMs = typeof nextQuestion?.when === 'number' ? nextQuestion.when : Infinity
  return plan.scenario.beats?.findLast(({ atMs }) => atMs < untilMs)?.atMs
}
