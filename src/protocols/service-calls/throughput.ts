import { msToMicros, type Metric, type NodeState } from '#kit'
import type { Result } from './caller.ts'
import type { State } from './server.ts'

export const BIN_MS = 250
export const BIN_COUNT = 40

/** The successful requests and the calls of the interval that begins at `index * BIN_MS`. */
interface Bin {
  readonly index: number
  readonly successes: number
  readonly calls: number
}

export const getNewResults = (before: NodeState<State>, after: NodeState<State>): readonly Result[] =>
  after.context.results === before.context.results ? [] : after.context.results

/** Counts the requests from outside that got a response. It also keeps the latest intervals, for the chart. */
export const successfulRequests: Metric<{ readonly total: number; readonly bins: readonly Bin[] }, State> = {
  id: 'served',
  title: 'Requests served',
  unit: 'requests',
  start: () => ({ total: 0, bins: [] }),
  step(state, { at }, before, after) {
    const successes = getNewResults(before, after).filter(({ outcome }) => outcome === 'answered').length
    // A crash resets the count.
    const calls = Math.max(0, after.context.callCount - before.context.callCount)
    if (successes + calls === 0) return state

    const index = Math.floor(at / msToMicros(BIN_MS))
    const last = state.bins.at(-1)
    const bins =
      last?.index === index
        ? [...state.bins.slice(0, -1), { index, successes: last.successes + successes, calls: last.calls + calls }]
        : [...state.bins.slice(-BIN_COUNT), { index, successes, calls }]
    return { total: state.total + successes, bins }
  },
  value: ({ total }) => total,
}
