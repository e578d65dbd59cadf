/** Finds the faults that are in force at a node or on a link. */
import type { InterventionKind } from '#engine/simulator/faults/interventions.ts'
import type { NodeId } from '#engine/simulator/protocol.ts'
import type { TraceEvent } from '#engine/simulator/trace.ts'
import { isFaultActiveAtEvent, type FaultInterval } from '#visualizer/scene/fault-intervals.ts'
import type { History } from './history.ts'

export interface Link {
  readonly from: NodeId
  readonly to: NodeId
  readonly type?: string
}

export const getActiveFaults = (id: number, { faults }: History) =>
  faults.filter((fault) => isFaultActiveAtEvent(fault, id))

export const getStarts = (faults: readonly FaultInterval[], { trace }: History) =>
  faults.flatMap(({ startedBy }) => trace[startedBy] ?? [])

export const isOfNode = ({ intervention, nodes }: FaultInterval, node: NodeId, ...kinds: InterventionKind[]): boolean =>
  nodes[0] === node && kinds.some((kind) => kind === intervention?.do)

export const stopsNode = ({ kind, nodes }: FaultInterval, node: NodeId): boolean =>
  (kind === 'down' || kind === 'paused') && nodes[0] === node

export function isOfLink(
  { intervention, nodes }: FaultInterval,
  link: Link,
  kind: 'cut' | 'lossy' | 'slowLink',
): boolean {
  if (intervention?.do !== kind) return false
  if (intervention.type !== undefined && intervention.type !== link.type) return false

  const [from, to] = nodes
  return (from === link.from && to === link.to) || (!intervention.oneWay && from === link.to && to === link.from)
}

export function blocks(fault: FaultInterval, link: Link): boolean {
  if (fault.kind !== 'partition') return isOfLink(fault, link, 'cut')

  const [from, to] = [link.from, link.to].map((id) => fault.sides?.find((side) => side.includes(id)))
  return from !== undefined && to !== undefined && from !== to
}

export const obstructs = (fault: FaultInterval, link: Link): boolean =>
  blocks(fault, link) || stopsNode(fault, link.from) || stopsNode(fault, link.to)

/** Returns the oldest fault that keeps messages from crossing a link at the event `id`. Later ones change nothing. */
export function findObstacle(link: Link, id: number, history: History): readonly TraceEvent[] {
  const obstacles = getActiveFaults(id, history).filter((fault) => obstructs(fault, link))
  return getStarts(obstacles.slice(0, 1), history)
}
