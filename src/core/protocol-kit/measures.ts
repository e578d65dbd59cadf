import { microsToMs, type Metric, type Micros, type NodeId, type NodeState } from '../engine/protocol.ts'

/** Of failure detectors: how often they are wrong, and how long they take. `accusedIn`: whom a step has made a node take for dead. */
type Accused<State> = (before: NodeState<State>, after: NodeState<State>) => readonly NodeId[]

interface Suspicions {
  readonly down: readonly NodeId[]
  readonly count: number
}

/** How often a node that was not dead was taken for dead. */
export const falselyAccused = <State>(
  id: string,
  title: string,
  unit: string,
  accusedIn: Accused<State>,
): Metric<Suspicions, State> => ({
  id,
  title,
  unit,
  start: () => ({ down: [], count: 0 }),
  step(h, _event, before, after) {
    const isDown = after.up === 'down'
    if (isDown !== h.down.includes(after.id)) {
      return { ...h, down: isDown ? [...h.down, after.id] : h.down.filter((each) => each !== after.id) }
    }
    const wrong = accusedIn(before, after).filter((each) => !h.down.includes(each))
    return wrong.length === 0 ? h : { ...h, count: h.count + wrong.length }
  },
  value: ({ count }) => count,
})

interface Crash {
  readonly node: NodeId
  readonly at: Micros
  readonly took: Micros | null
}

/** Of the last crash: how long it took until the last of those that noticed did. */
export const crashNoticedMs = <State>(
  id: string,
  title: string,
  accusedIn: Accused<State>,
): Metric<Crash | null, State> => ({
  id,
  title,
  unit: 'ms',
  start: () => null,
  step(h, { at, node, type }, before, after) {
    if (type === 'crash') return { node, at, took: null }
    return h && accusedIn(before, after).includes(h.node) ? { ...h, took: at - h.at } : h
  },
  value: (h) => (h === null || h.took === null ? null : microsToMs(h.took)),
  lowerBound: (h, at) => (h?.took === null ? microsToMs(at - h.at) : null),
})

interface Sleep {
  readonly since: Readonly<Record<NodeId, Micros>>
  readonly total: Micros
}

/** How long the nodes that count stood still, all together. */
export const pausedMs = (title: string, counts: (node: NodeState) => boolean): Metric<Sleep> => ({
  id: 'pausedMs',
  title,
  unit: 'ms',
  start: () => ({ since: {}, total: 0 }),
  step(h, { type, at }, before, after) {
    if (before.up === after.up || !counts(after)) return h
    if (type === 'pause') return { ...h, since: { ...h.since, [after.id]: at } }
    const { [after.id]: since, ...others } = h.since
    return since === undefined ? h : { since: others, total: h.total + at - since }
  },
  value: ({ since, total }, at) => microsToMs(Object.values(since).reduce((sum, each) => sum + at - each, total)),
})
