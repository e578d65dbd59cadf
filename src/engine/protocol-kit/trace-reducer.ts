import type { TraceEvent } from '#engine/simulator/trace.ts'
import type { FigureInput } from '#engine/simulator/world.ts'

/** A state is cached after every event whose id is a multiple of this. */
const CACHE_INTERVAL = 32

/**
 * Returns a function that reduces the events that have happened, for a figure that shows a history. It continues from a
 * cached state, so `reduce` must not change its arguments.
 */
export function createTraceReducer<State, N extends string = string>(
  initial: State,
  reduce: (state: State, event: TraceEvent<N>) => State,
) {
  const cache = new WeakMap<TraceEvent, State>()

  return ({ trace, eventCount }: Pick<FigureInput, 'trace' | 'eventCount'>): State => {
    let start = eventCount
    while (start > 0 && !cache.has(trace[start - 1] as TraceEvent)) start--

    let state = cache.get(trace[start - 1] as TraceEvent) ?? initial
    for (const event of trace.slice(start, eventCount)) {
      state = reduce(state, event as TraceEvent<N>)
      if (event.id % CACHE_INTERVAL === 0) cache.set(event, state)
    }
    return state
  }
}
