import { microsToMs, type Metric, type Micros, type NodeId, type NodeState } from '#engine/simulator/protocol.ts'

/** Returns the nodes that a failure detector started to suspect in one step. */
type GetNewSuspects<State> = (before: NodeState<State>, after: NodeState<State>) => readonly NodeId[]

interface SuspicionCount {
  readonly down: readonly NodeId[]
  readonly count: number
}

export const falseSuspicionMetric = <State>(
  id: string,
  title: string,
  unit: string,
  getNewSuspects: GetNewSuspects<State>,
): Metric<SuspicionCount, State> => ({
  id,
  title,
  unit,
  start: () => ({ down: [], count: 0 }),
  step(state, _event, before, after) {
    // A Byzantine node is faulty: suspecting it is no mistake, and its own suspicions do not count.
    const isDown = after.up === 'down' || after.byzantine !== undefined
    const wasDown = state.down.includes(after.id)
    if (isDown !== wasDown) {
      const down = isDown ? [...state.down, after.id] : state.down.filter((node) => node !== after.id)
      return { ...state, down }
    }
    if (after.byzantine) return state

    const falseSuspects = getNewSuspects(before, after).filter((node) => !state.down.includes(node))
    return falseSuspects.length === 0 ? state : { ...state, count: state.count + falseSuspects.length }
  },
  value: ({ count }) => count,
})

interface PauseTotals {
  readonly since: Readonly<Record<NodeId, Micros>>
  readonly total: Micros
}

export const pausedTimeMetric = (title: string, isIncluded: (node: NodeState) => boolean): Metric<PauseTotals> => ({
  id: 'pausedMs',
  title,
  unit: 'ms',
  start: () => ({ since: {}, total: 0 }),
  step(state, { type, at }, before, after) {
    if (before.up === after.up || !isIncluded(after)) return state
    if (type === 'pause') return { ...state, since: { ...state.since, [after.id]: at } }

    const { [after.id]: since, ...others } = state.since
    return since === undefined ? state : { since: others, total: state.total + at - since }
  },
  value({ since, total }, at) {
    const withOpenPauses = Object.values(since).reduce((sum, pausedAt) => sum + at - pausedAt, total)
    return microsToMs(withOpenPauses)
  },
})
