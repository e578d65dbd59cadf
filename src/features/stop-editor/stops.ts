import type { Stop } from '../../core/engine/scenario.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import { getStopKey, locateStops, getStopsForExport } from '../../runtime/player/stops.ts'
import type { Run } from '../../runtime/run.ts'
import { toUniqueKeys } from '../../ui/components/react-keys.ts'
import { microsToMs } from '../../core/engine/protocol.ts'
import { formatTime } from '../../view-model/scene/display-names.ts'
import { narrateEvent } from '../../view-model/scene/narrate.ts'

export interface ListedStop {
  /** A unique key derived from the stop's content, so it does not change when the stop moves. */
  readonly key: string
  /** The index in the scenario's `stops`. */
  readonly index: number
  readonly stop: Stop
  /** When the run reaches the stop, or `undefined` if it never does. */
  readonly moment?: Moment
}

/** Lists the stops in playback order, with unreached ones last. Simulates the run to its end. */
export function listStops({ timeline }: Run): readonly ListedStop[] {
  const stops = getStopsForExport(timeline)
  const keys = toUniqueKeys(stops.map(getStopKey))
  timeline.advanceTo(timeline.plan.endsAt)
  const reached = locateStops(stops, timeline)
  const entries = [
    ...reached.map(({ index, moment }) => ({ index, moment })),
    ...stops.flatMap((_, index) => (reached.some((located) => located.index === index) ? [] : [{ index }])),
  ]
  return entries.map((entry) => ({
    ...entry,
    key: keys[entry.index] as string,
    stop: stops[entry.index] as Stop,
  }))
}

/** Swaps the content of two stops. Each position keeps its time or anchor event. */
export function swapStops(stops: readonly Stop[], a: number, b: number): readonly Stop[] {
  const [first, second] = [stops[a], stops[b]]
  if (!first || !second) return stops
  return stops.with(a, { ...second, when: first.when }).with(b, { ...first, when: second.when })
}

/** A position for a stop: a fixed time, or right after an event, in which case it moves with that event. */
export interface StopAnchor {
  readonly when: Stop['when']
  readonly time: string
  /** A description of the event. */
  readonly event?: string
}

/** Returns the possible anchors at `moment`: its time, then each note event emitted at that instant. */
export function getStopAnchors(run: Run, moment: Moment): readonly [StopAnchor, ...(readonly StopAnchor[])] {
  const { timeline, plan } = run
  const context = { plan, trace: timeline.trace }
  const past = timeline.trace.slice(0, timeline.traceCount(moment))
  const time = formatTime(moment.at, plan)
  const eventAnchors = past.flatMap((event, id): readonly StopAnchor[] => {
    if (event.kind !== 'note' || event.at !== moment.at) return []
    const { note } = event
    const nth = past.filter((earlier, i) => i <= id && earlier.kind === 'note' && earlier.note === note).length
    return [{ when: nth === 1 ? { note } : { note, nth }, time, event: narrateEvent(event, context) }]
  })
  return [{ when: microsToMs(moment.at), time }, ...eventAnchors]
}

/** Compares two stop times. An omitted `nth` means 1. */
export function isSameStopTime(a: Stop['when'], b: Stop['when']): boolean {
  if (typeof a === 'number' || typeof b === 'number') return a === b
  return a.note === b.note && (a.nth ?? 1) === (b.nth ?? 1)
}
