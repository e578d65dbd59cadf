import { isFault, isRepair, microsToMs, msToMicros, type FigureInput, type FlowChart, type Micros } from '#kit'
import { BIN_COUNT, BIN_MS, successfulRequests } from '../throughput.ts'

/** Returns the rates of successful requests and of calls in the latest intervals that have ended. */
export function getThroughputChart(input: FigureInput): FlowChart {
  const { bins } = input.getReducerState(successfulRequests)
  const end = Math.floor(microsToMs(input.at) / BIN_MS)
  const start = Math.max(0, end - BIN_COUNT)
  const shown = Array.from({ length: end - start }, (_, i) => bins.find(({ index }) => index === start + i))

  const getRates = (field: 'successes' | 'calls') => shown.map((bin) => ((bin?.[field] ?? 0) * 1000) / BIN_MS)
  const from = msToMicros(start * BIN_MS)
  return {
    from,
    intervalUs: msToMicros(BIN_MS),
    intervalCount: BIN_COUNT,
    bars: { name: 'Successful requests', rates: getRates('successes') },
    line: { name: 'Calls sent', rates: getRates('calls') },
    events: getFaultsSince(from, input),
  }
}

function getFaultsSince(from: Micros, { trace, eventCount, script }: FigureInput): FlowChart['events'] {
  let first = eventCount
  while ((trace[first - 1]?.at ?? -1) >= from) first--

  return trace.slice(first, eventCount).flatMap((event) => {
    const entry = event.kind === 'script' && event.applied && script[event.line]
    if (!entry) return []
    if (isRepair(entry)) return { at: event.at, label: 'repair' }
    return isFault(entry) ? { at: event.at, label: 'fault' } : []
  })
}
