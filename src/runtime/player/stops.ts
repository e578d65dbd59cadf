import { getFirstEditTime, isAuthoredRun } from '../../core/engine/user-edits.ts'
import { msToMicros, type Micros } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { createStopMatcher, type SharedScenario } from '../../core/engine/parse-scenario.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { Stop } from '../../core/engine/scenario.ts'
import type { Moment, Timeline } from '../../core/engine/timeline.ts'
import { isAfter } from './moments.ts'
import type { Run } from '../run.ts'

/** What a question's answer is filed under: runs of one scenario share it, however often the scenario is read anew. */
export const keyOf = (stop: Stop): string => `${stop.say}\n${stop.ask ?? ''}`

/**
 * How much a lesson tells by itself: all of it, its questions and what came of them, or nothing; `each` stop, to whoever steps from one to
 * the next.
 */
export type Narration = 'each' | 'full' | 'half' | 'none'

export interface Halt {
  readonly index: number
  readonly stop: Stop
  readonly moment: Moment
}

const noteCounts = memoizeWeak((_timeline: Timeline) => ({ seen: 0, steps: new Map<string, number[]>() }))

/** The steps in which each note was told, as far as the timeline has been played. Counts on from where it left off. */
function stepsOfNote(timeline: Timeline, note: string): readonly number[] {
  const known = noteCounts(timeline)
  for (; known.seen < timeline.trace.length; known.seen++) {
    const event = timeline.trace[known.seen]
    if (event?.kind !== 'note') continue
    const steps = known.steps.get(event.note)
    if (steps) steps.push(event.step)
    else known.steps.set(event.note, [event.step])
  }
  return known.steps.get(note) ?? []
}

/** Where the run halts for a stop: with the instant `when` over, or right after the nth note. Undefined: not played so far. */
function placeOf(stop: Stop, timeline: Timeline): Moment | undefined {
  if (typeof stop.when === 'number') {
    const at = msToMicros(stop.when)
    return at <= timeline.frontier.at ? { ...timeline.momentAt(at), at } : undefined
  }
  const step = stepsOfNote(timeline, stop.when.note)[(stop.when.nth ?? 1) - 1]
  return step === undefined ? undefined : timeline.momentOfStep(step)
}

const none: readonly Stop[] = []

/** What somebody wrote for the run, and not its scenario: it stays whatever is done. */
export const ownStops = memoizeWeak(({ scenario, authored: told }: Plan): readonly Stop[] => {
  const isTheStorys = createStopMatcher(told.stops)
  return (scenario.stops ?? none).filter((stop) => !isTheStorys(stop))
})

/** What a run has to tell and to ask. What its scenario says is true of the run as it is told, and leaves with the first change. */
export const stopsOf = (plan: Plan): readonly Stop[] =>
  isAuthoredRun(plan) ? (plan.scenario.stops ?? none) : ownStops(plan)

/** Whether something was changed before a stop since it was written, and nobody has said that it is true all the same. */
export const mayBeUntrue = (plan: Plan, { stop, at }: { readonly stop: Stop; readonly at: Micros }): boolean =>
  stop.mayBeUntrue === true || at >= getFirstEditTime(plan)

/** The same as `stopsOf`, as it is listed, kept and given away: what may be untrue says so. */
export function preparedIn(timeline: Timeline): readonly Stop[] {
  const { plan } = timeline
  const stops = stopsOf(plan)
  const changed = getFirstEditTime(plan)
  if (stops.length === 0 || changed === Infinity) return stops
  timeline.advanceTo(Math.min(changed, plan.endsAt))
  const places = new Map(placed(stops, timeline).map(({ index, moment }) => [index, moment.at]))
  return stops.map((stop, index) =>
    !stop.mayBeUntrue && mayBeUntrue(plan, { stop, at: places.get(index) ?? Infinity })
      ? { ...stop, mayBeUntrue: true }
      : stop,
  )
}

/** The stops that hold a run which nobody steps from stop to stop. A story that speaks in sentences of its own is held by questions only. */
export function toldStops(plan: Plan, narration: Narration): readonly Stop[] {
  const stops = narration === 'none' ? none : stopsOf(plan)
  if (narration === 'each') return stops
  if (isAuthoredRun(plan) && plan.scenario.beats) return stops.filter(({ ask }) => ask !== undefined)
  if (narration === 'full') return stops
  return stops.filter((stop, place) => stop.ask !== undefined || stops[place - 1]?.ask !== undefined)
}

/** What the story asks and nobody has answered: until then nothing is told that would give the answer away. */
export const openQuestions = (
  { scenario }: Plan,
  { answers, narration }: { readonly answers: ReadonlyMap<string, unknown>; readonly narration: Narration },
): readonly Stop[] =>
  // Where nothing is told, nothing is asked.
  (narration === 'none' ? none : (scenario.stops ?? none)).filter(
    (stop) => stop.ask !== undefined && stop.options && !answers.has(keyOf(stop)),
  )

/** Every stop that has a place so far, in order of their places. */
export const haltsOf = (timeline: Timeline): readonly Halt[] => placed(stopsOf(timeline.plan), timeline)

/** Those of any stops that have a place in the run so far, in order of their places. */
export function placed(stops: readonly Stop[], timeline: Timeline): readonly Halt[] {
  return stops
    .flatMap((stop, index) => {
      const moment = placeOf(stop, timeline)
      return moment ? [{ index, stop, moment }] : []
    })
    .toSorted((a, b) => (isAfter(a.moment, b.moment) ? 1 : isAfter(b.moment, a.moment) ? -1 : 0))
}

/**
 * The halt before or after where a player stands; several at one moment come one after the other. `shown`: the number in the scenario
 * of the stop that is shown.
 */
export function halting(
  halts: readonly Halt[],
  by: 1 | -1,
  moment: Moment,
  shown: number | undefined,
): Halt | undefined {
  const { at, step } = moment
  const here = halts.findIndex((halt) => halt.index === shown && halt.moment.at === at && halt.moment.step === step)
  if (here >= 0) return halts[here + by]
  return by === 1
    ? halts.find((halt) => isAfter(halt.moment, moment))
    : halts.findLast((halt) => isAfter(moment, halt.moment))
}

/** A run as links, files, saved work and lectures hold it: what is told of it is what the page lists. */
export const givenOf = ({ plan, timeline }: Run): SharedScenario => ({
  scenario: { ...plan.scenario, stops: preparedIn(timeline) },
  hasStaleText: !isAuthoredRun(plan),
})
