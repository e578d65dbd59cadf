import type { Micros, NodeId } from '#engine/simulator/protocol.ts'
import type { CollectionItem } from '#engine/simulator/protocol/visuals.ts'
import type { Timeline } from '#engine/simulator/timeline.ts'
import { getCachedNodeCollections } from '#visualizer/scene/protocol-view-cache.ts'

export interface ServerBusyInterval {
  readonly from: Micros
  readonly to: Micros
  readonly text: string
}

/** The most times at which server queues are sampled. No chart is wider than this in pixels. */
const MAX_SAMPLES = 1500

/**
 * Returns the intervals in which each server was processing the item at the head of its queue. The run must already be
 * simulated up to `to`.
 */
export function getBusyIntervals(
  timeline: Timeline,
  servers: ReadonlySet<NodeId>,
  [from, to]: readonly [Micros, Micros],
): ReadonlyMap<NodeId, readonly ServerBusyInterval[]> {
  const jobs = new Map<NodeId, ServerBusyInterval[]>([...servers].map((id) => [id, []]))
  const running = new Map<NodeId, { readonly item: CollectionItem; readonly since: Micros }>()
  const finishJob = (id: NodeId, at: Micros): void => {
    const job = running.get(id)
    if (job) jobs.get(id)?.push({ from: job.since, to: at, text: job.item.text })
    running.delete(id)
  }

  for (const at of getSampleTimes(timeline, servers, from, to)) {
    const queues = queuesAt(timeline, servers, at)
    // A protocol's collections never change, so no queue will appear later.
    if (queues.every(({ queue }) => !queue)) break

    for (const server of queues) {
      const { id } = server.state
      const item = getItemInProgress(server)
      const job = running.get(id)
      const isSameJob = item && job && item.op === job.item.op
      if (isSameJob) continue

      finishJob(id, at)
      if (item) running.set(id, { item, since: at })
    }
  }

  for (const id of servers) finishJob(id, to)
  return jobs
}

function getItemInProgress({ state, queue }: ReturnType<typeof queuesAt>[number]): CollectionItem | undefined {
  const head = queue?.items[0]
  return state.up === 'up' && head?.state === 'open' ? head : undefined
}

export interface QueueLengthSample {
  readonly at: Micros
  readonly count: number
}

const QUEUE_SAMPLES = 45

export function sampleQueueLengths(
  timeline: Timeline,
  servers: ReadonlySet<NodeId>,
  [from, to]: readonly [Micros, Micros],
): ReadonlyMap<NodeId, readonly QueueLengthSample[]> {
  const samples = new Map<NodeId, QueueLengthSample[]>([...servers].map((id) => [id, []]))
  for (const at of evenlySpaced(from, to, QUEUE_SAMPLES)) {
    for (const { state, queue } of queuesAt(timeline, servers, at))
      samples.get(state.id)?.push({ at, count: queue?.items.length ?? 0 })
  }
  return samples
}

const queuesAt = (timeline: Timeline, servers: ReadonlySet<NodeId>, at: Micros) =>
  timeline
    .worldAt(timeline.momentAt(at))
    .nodes.filter(({ state }) => servers.has(state.id))
    .map(({ state }) => ({
      state,
      queue: getCachedNodeCollections(timeline.plan.protocol, state).find(({ as }) => as === 'queue'),
    }))

const evenlySpaced = (from: Micros, to: Micros, steps: number): readonly Micros[] =>
  Array.from({ length: steps + 1 }, (_, i) => Math.round(from + ((to - from) * i) / steps))

function getSampleTimes(
  { trace }: Timeline,
  servers: ReadonlySet<NodeId>,
  from: Micros,
  to: Micros,
): readonly Micros[] {
  const times = new Set([from])
  for (const event of trace) {
    const isRelevant = event.kind === 'script' || ('node' in event && servers.has(event.node))
    if (isRelevant && event.at > from && event.at < to) times.add(event.at)
  }
  return times.size <= MAX_SAMPLES ? [...times] : evenlySpaced(from, to, MAX_SAMPLES)
}
