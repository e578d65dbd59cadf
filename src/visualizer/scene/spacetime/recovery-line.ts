import type { NodeId } from '#engine/simulator/protocol.ts'
import type { TraceEvent } from '#engine/simulator/trace.ts'
import type { SpaceTimeDiagramModel } from './diagram-model.ts'
import { findNamedEvent, getNamedEvents } from './named-events.ts'

/**
 * Returns the latest checkpoints, one for each lane, that form a consistent cut. A lane without one has to return to its
 * initial state.
 */
export function findRecoveryLine(diagram: SpaceTimeDiagramModel): ReadonlyMap<NodeId, TraceEvent | undefined> {
  const { checkpoints, undoneCheckpoints, undone, byStep } = getNamedEvents(diagram)
  const kept = [...checkpoints.values()].filter((note) => !undoneCheckpoints.has(note)).toSorted((a, b) => a.id - b.id)
  const findBefore = (node: NodeId, id: number) => kept.findLast((note) => note.node === node && note.id < id)
  const line = new Map(diagram.lanes.map((node) => [node, findBefore(node, Infinity)]))
  const isInside = ({ node, id }: { node: NodeId; id: number }) => id < (line.get(node)?.id ?? -1)
  const receipts = [...byStep.values()].filter((event) => event.receives !== undefined && !undone.has(event))
  const findOrphan = () =>
    receipts.find((receipt) => {
      const send = findNamedEvent(diagram, receipt.receives)
      return send && isInside(receipt) && (undone.has(send) || !isInside(send))
    })
  for (let orphan = findOrphan(); orphan; orphan = findOrphan())
    line.set(orphan.node, findBefore(orphan.node, orphan.id))
  return line
}
