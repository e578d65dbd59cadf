import { getFirstEditTime, isUneditedRun } from '../../core/engine/user-script-edits.ts'
import { msToMicros, type Micros } from '../../core/engine/protocol.ts'
import type { RunPlan } from '../../core/engine/run-plan.ts'
import { createLessonStopMatcher, type ScenarioWithUserEdits } from '../../core/engine/parse-scenario.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { LessonStop } from '../../core/engine/scenario-schema.ts'
import type { RunMoment, Timeline } from '../../core/engine/timeline.ts'
import { isMomentAfter } from './stepping.ts'
import type { Run } from '../run.ts'

/** Returns the key under which a lesson stop's answer is stored. It is the stop's text, so it survives a reload. */
export const getLessonStopAnswerKey = (stop: LessonStop): string => `${stop.say}\n${stop.ask ?? ''}`

/**
 * Selects the lesson stops at which playback pauses. `full`: the normal lesson. `half`: only questions and the stops
 * right after them. `none`: no stops. `each`: every stop, for stepping through a lecture.
 */
export type LessonStopPausingMode = 'each' | 'full' | 'half' | 'none'

export interface LessonStopWithMoment {
  readonly index: number
  readonly stop: LessonStop
  readonly moment: RunMoment
}

const getNoteIndex = memoizeWeak((_timeline: Timeline) => ({ scannedCount: 0, steps: new Map<string, number[]>() }))

/** Returns the steps at which the protocol has emitted the named note (such as `elected`) so far. */
function getNoteSteps(timeline: Timeline, note: string): readonly number[] {
  const index = getNoteIndex(timeline)
  for (; index.scannedCount < timeline.trace.length; index.scannedCount++) {
    const event = timeline.trace[index.scannedCount]
    if (event?.kind !== 'note') continue
    const steps = index.steps.get(event.note)
    if (steps) steps.push(event.step)
    else index.steps.set(event.note, [event.step])
  }
  return index.steps.get(note) ?? []
}

function findStopMoment(stop: LessonStop, timeline: Timeline): RunMoment | undefined {
  if (typeof stop.when === 'number') {
    const at = msToMicros(stop.when)
    return at <= timeline.frontier.at ? { ...timeline.momentAt(at), at } : undefined
  }
  const step = getNoteSteps(timeline, stop.when.note)[(stop.when.nth ?? 1) - 1]
  return step === undefined ? undefined : timeline.momentOfStep(step)
}

const NO_STOPS: readonly LessonStop[] = []

/** Returns the lesson stops that the user wrote. Unlike the author's, they remain after the run is edited. */
export const getUserAddedLessonStops = memoizeWeak(({ scenario, authored }: RunPlan): readonly LessonStop[] => {
  const isAuthored = createLessonStopMatcher(authored.stops)
  return (scenario.stops ?? NO_STOPS).filter((stop) => !isAuthored(stop))
})

/** Returns a run's lesson stops: all of them if the run is unedited, otherwise only those the user wrote. */
export const getApplicableLessonStops = (plan: RunPlan): readonly LessonStop[] =>
  isUneditedRun(plan) ? (plan.scenario.stops ?? NO_STOPS) : getUserAddedLessonStops(plan)

/** Returns true if a lesson stop's text may be wrong, because the run was edited before that point. */
export const isLessonStopAfterUserEdit = (
  plan: RunPlan,
  { stop, at }: { readonly stop: LessonStop; readonly at: Micros },
): boolean => stop.mayBeUntrue === true || at >= getFirstEditTime(plan)

/** Returns the lesson stops to save or share, with `mayBeUntrue` set on those that follow an edit. */
export function getLessonStopsForExport(timeline: Timeline): readonly LessonStop[] {
  const { plan } = timeline
  const stops = getApplicableLessonStops(plan)
  const firstEditAt = getFirstEditTime(plan)
  if (stops.length === 0 || firstEditAt === Infinity) return stops
  timeline.advanceTo(Math.min(firstEditAt, plan.endsAt))
  const times = new Map(resolveLessonStopMoments(stops, timeline).map(({ index, moment }) => [index, moment.at]))
  return stops.map((stop, index) =>
    !stop.mayBeUntrue && isLessonStopAfterUserEdit(plan, { stop, at: times.get(index) ?? Infinity })
      ? { ...stop, mayBeUntrue: true }
      : stop,
  )
}

/** Returns the stops at which playback pauses. A run with captions normally pauses only at questions. */
export function getPausingLessonStops(plan: RunPlan, narration: LessonStopPausingMode): readonly LessonStop[] {
  const stops = narration === 'none' ? NO_STOPS : getApplicableLessonStops(plan)
  if (narration === 'each') return stops
  if (isUneditedRun(plan) && plan.scenario.beats) return stops.filter(({ ask }) => ask !== undefined)
  if (narration === 'full') return stops
  return stops.filter((stop, i) => stop.ask !== undefined || stops[i - 1]?.ask !== undefined)
}

/** Returns the unanswered questions. The UI hides anything that would reveal their answers. */
export const getUnansweredQuestions = (
  { scenario }: RunPlan,
  { answers, narration }: { readonly answers: ReadonlyMap<string, unknown>; readonly narration: LessonStopPausingMode },
): readonly LessonStop[] =>
  (narration === 'none' ? NO_STOPS : (scenario.stops ?? NO_STOPS)).filter(
    (stop) => stop.ask !== undefined && stop.options && !answers.has(getLessonStopAnswerKey(stop)),
  )

export const getReachedLessonStops = (timeline: Timeline): readonly LessonStopWithMoment[] =>
  resolveLessonStopMoments(getApplicableLessonStops(timeline.plan), timeline)

/** Finds the moments of the given stops and sorts by them. Omits stops that have not been reached yet. */
export function resolveLessonStopMoments(
  stops: readonly LessonStop[],
  timeline: Timeline,
): readonly LessonStopWithMoment[] {
  return stops
    .flatMap((stop, index) => {
      const moment = findStopMoment(stop, timeline)
      return moment ? [{ index, stop, moment }] : []
    })
    .toSorted((a, b) => (isMomentAfter(a.moment, b.moment) ? 1 : isMomentAfter(b.moment, a.moment) ? -1 : 0))
}

/**
 * Returns the next or previous stop from `moment`. Stops at the same moment are visited in order, starting from the one
 * currently shown, whose index in the scenario is `shownIndex`.
 */
export function findAdjacentLessonStop(
  stops: readonly LessonStopWithMoment[],
  direction: 1 | -1,
  moment: RunMoment,
  shownIndex: number | undefined,
): LessonStopWithMoment | undefined {
  const { at, step } = moment
  const current = stops.findIndex(
    (located) => located.index === shownIndex && located.moment.at === at && located.moment.step === step,
  )
  if (current >= 0) return stops[current + direction]
  return direction === 1
    ? stops.find((located) => isMomentAfter(located.moment, moment))
    : stops.findLast((located) => isMomentAfter(moment, located.moment))
}

/** Converts a run to the scenario that is stored in links, files, saved work and lectures. */
export const runToSharedScenario = ({ plan, timeline }: Run): ScenarioWithUserEdits => ({
  // A recording's digest covers every field, even an empty list.
  scenario: plan.protocol.tape ? plan.scenario : { ...plan.scenario, stops: getLessonStopsForExport(timeline) },
  hasStaleText: !isUneditedRun(plan),
})
