import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { Item } from '../../../core/engine/visuals.ts'
import type { Timeline } from '../../../core/engine/timeline.ts'
import { getCollections } from '../../../view-model/scene/protocol-view-cache.ts'

/** One thing that a server had at work, from when to when. */
export interface Job {
  readonly from: Micros
  readonly to: Micros
  readonly text: string
}

/** No strip has more pixels; beyond that a run is looked at in even steps. */
const MOST_LOOKS = 1500

/** What each of these servers had at work between two times of a run that was played so far: the open thing at the head of its queue. */
export function jobsOf(
  timeline: Timeline,
  servers: ReadonlySet<NodeId>,
  [from, to]: readonly [Micros, Micros],
): ReadonlyMap<NodeId, readonly Job[]> {
  const jobs = new Map<NodeId, Job[]>([...servers].map((id) => [id, []]))
  const open = new Map<NodeId, { readonly thing: Item; readonly since: Micros }>()
  const close = (id: NodeId, at: Micros): void => {
    const last = open.get(id)
    if (last) jobs.get(id)?.push({ from: last.since, to: at, text: last.thing.text })
    open.delete(id)
  }
  for (const at of timesOf(timeline, servers, from, to)) {
    const queues = queuesAt(timeline, servers, at)
    // A protocol has the same places at every moment.
    if (queues.every(({ queue }) => !queue)) break
    for (const { now, queue } of queues) {
      const [head] = now.up === 'up' ? (queue?.items ?? []) : []
      const thing = head?.state === 'open' ? head : undefined
      if (thing && open.has(now.id) && thing.op === open.get(now.id)?.thing.op) continue
      close(now.id, at)
      if (thing) open.set(now.id, { thing, since: at })
    }
  }
  for (const id of servers) close(id, to)
  return jobs
}

/** So many were in a server's queue then. */
export interface Waiting {
  readonly at: Micros
  readonly count: number
}

const QUEUE_LOOKS = 45

/** The same servers' queues, at even steps between the two times. */
export function queuesOf(
  timeline: Timeline,
  servers: ReadonlySet<NodeId>,
  [from, to]: readonly [Micros, Micros],
): ReadonlyMap<NodeId, readonly Waiting[]> {
  const all = new Map<NodeId, Waiting[]>([...servers].map((id) => [id, []]))
  for (const at of evenly(from, to, QUEUE_LOOKS)) {
    for (const { now, queue } of queuesAt(timeline, servers, at))
      all.get(now.id)?.push({ at, count: queue?.items.length ?? 0 })
  }
  return all
}

const queuesAt = (timeline: Timeline, servers: ReadonlySet<NodeId>, at: Micros) =>
  timeline
    .worldAt(timeline.momentAt(at))
    .nodes.filter(({ state: now }) => servers.has(now.id))
    .map(({ state: now }) => ({
      now,
      queue: getCollections(timeline.plan.protocol, now).find(({ as }) => as === 'queue'),
    }))

const evenly = (from: Micros, to: Micros, steps: number): readonly Micros[] =>
  Array.from({ length: steps + 1 }, (_, i) => Math.round(from + ((to - from) * i) / steps))

/** At which something happened to one of them. */
function timesOf({ trace }: Timeline, servers: ReadonlySet<NodeId>, from: Micros, to: Micros): readonly Micros[] {
  const times = new Set([from])
  for (const event of trace) {
    const isTheirs = event.kind === 'script' || ('node' in event && servers.has(event.node))
    if (isTheirs && event.at > from && event.at < to) times.add(event.at)
  }
  return times.size <= MOST_LOOKS ? [...times] : evenly(from, to, MOST_LOOKS)
}
