import type { Stop } from '../../core/engine/scenario.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import { getStopKey, locateStops, getStopsForExport } from '../../runtime/player/stops.ts'
import type { Run } from '../../runtime/run.ts'
import { toUniqueKeys } from '../../ui/components/react-keys.ts'
import { microsToMs } from '../../core/engine/protocol.ts'
import { formatTime } from '../../view-model/scene/display-names.ts'
import { narrateEvent } from '../../view-model/scene/narrate.ts'

export interface Listed {
  /** By what it says, wherever it stands. */
  readonly key: string
  /** Its place in the scenario. */
  readonly index: number
  readonly stop: Stop
  /** Undefined: this run never comes to it. */
  readonly moment?: Moment
}

/** In the order in which the run comes to them, and last those to which it never does. Plays the run to its end. */
export function listStops({ timeline }: Run): readonly Listed[] {
  const stops = getStopsForExport(timeline)
  const keys = toUniqueKeys(stops.map(getStopKey))
  timeline.advanceTo(timeline.plan.endsAt)
  const halts = locateStops(stops, timeline)
  const places = [
    ...halts.map(({ index, moment }) => ({ index, moment })),
    ...stops.flatMap((_, index) => (halts.some((halt) => halt.index === index) ? [] : [{ index }])),
  ]
  return places.map((place) => ({
    ...place,
    key: keys[place.index] as string,
    stop: stops[place.index] as Stop,
  }))
}

/** What two stops say changes places; a place keeps its time, or the event that it is tied to. */
export function exchange(stops: readonly Stop[], one: number, other: number): readonly Stop[] {
  const [first, second] = [stops[one], stops[other]]
  if (!first || !second) return stops
  return stops.with(one, { ...second, when: first.when }).with(other, { ...first, when: second.when })
}

/** Where a stop can be: at a time, or right after an event that it then follows. */
export interface StopPlace {
  readonly when: Stop['when']
  readonly time: string
  /** The event, in words. */
  readonly event?: string
}

/** At that moment, or right after one of the notes that were told at that very instant. */
export function placesAt(run: Run, moment: Moment): readonly [StopPlace, ...(readonly StopPlace[])] {
  const { timeline, plan } = run
  const story = { plan, trace: timeline.trace }
  const past = timeline.trace.slice(0, timeline.traceCount(moment))
  const time = formatTime(moment.at, plan)
  const tied = past.flatMap((event, id): readonly StopPlace[] => {
    if (event.kind !== 'note' || event.at !== moment.at) return []
    const { note } = event
    const nth = past.filter((each, i) => i <= id && each.kind === 'note' && each.note === note).length
    return [{ when: nth === 1 ? { note } : { note, nth }, time, event: narrateEvent(event, story) }]
  })
  return [{ when: microsToMs(moment.at), time }, ...tied]
}

/** The first and the only one need not be counted. */
export function isSamePlace(one: Stop['when'], other: Stop['when']): boolean {
  if (typeof one === 'number' || typeof other === 'number') return one === other
  return one.note === other.note && (one.nth ?? 1) === (other.nth ?? 1)
}
