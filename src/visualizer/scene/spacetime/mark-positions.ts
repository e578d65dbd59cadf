/** Where the marks of a highlight are in the space-time diagram. No position depends on the playhead. */
import type { Micros, NodeId } from '#engine/simulator/protocol.ts'
import type { Mark, MessageMark } from '../highlight.ts'
import type { Point } from '../layout/geometry.ts'
import { getEventX, getLaneY, getMessageArrowPixels, getStopX, type SpaceTimeCoordinates } from './coordinates.ts'
import type { SpaceTimeDiagramModel } from './diagram-model.ts'
import { getEventNode } from './drawn-events.ts'

export interface PlacedDiagram {
  readonly model: SpaceTimeDiagramModel
  readonly coords: SpaceTimeCoordinates
}

export interface Spot {
  readonly x: number
  /** A node without a lane has none. */
  readonly y: number | undefined
}

/** Returns the place of a node's event. Without an event, it is the time `since` on the node's lane. */
export function locateOnLane({ model, coords }: PlacedDiagram, node: NodeId, since: Micros, eventId = -1): Spot {
  const y = getLaneY(coords, node)
  const event = model.trace[eventId]
  const isOwnEvent = event && getEventNode(event, model.plan.script) === node
  const x = isOwnEvent ? getEventX(coords, event) : undefined
  if (x !== undefined) return { x, y }

  const at = event?.at ?? since
  return { x: coords.columns ? getStopX(coords, coords.columns.stopNear(node, at)) : at * coords.scale, y }
}

/** The size of the stub of a message that was not sent, in distances between lanes. */
const UNSENT_SIZE = { width: 0.3, height: 0.55 }

/** Returns the arrow of a marked message, even if the diagram otherwise hides it. Empty if an end has no lane. */
export function locateMessage(diagram: PlacedDiagram, mark: MessageMark): readonly Point[] {
  const { model, coords } = diagram
  const arrow = model.arrows.findBySendId(mark.send ?? -1)
  if (arrow) {
    const hiddenStop = coords.columns?.stopNear(mark.from, arrow.sentAt)
    return getMessageArrowPixels(arrow, coords, arrow.heldAt ?? arrow.arrivesAt, hiddenStop)
  }

  const { x, y } = locateOnLane(diagram, mark.from, mark.since)
  const toY = getLaneY(coords, mark.to)
  if (y === undefined || toY === undefined) return []

  const { laneSpacing } = coords
  const tip = { x: x + UNSENT_SIZE.width * laneSpacing, y: y + Math.sign(toY - y) * UNSENT_SIZE.height * laneSpacing }
  return [{ x, y }, tip]
}

/** Returns the start of the message, if any, on whose arrival an event happened. */
function locateCause(diagram: PlacedDiagram, eventId = -1): readonly Spot[] {
  const { trace } = diagram.model
  const cause = trace[trace[eventId]?.cause ?? -1]
  if (cause?.kind !== 'deliver') return []

  return [locateOnLane(diagram, cause.messageId.from, cause.messageId.sentAt, cause.send)]
}

/** Returns the places that should be in view with a mark. */
export function listSpots(diagram: PlacedDiagram, mark: Mark): readonly Spot[] {
  switch (mark.is) {
    case 'label':
      return [locateOnLane(diagram, mark.node, mark.since, mark.event), ...locateCause(diagram, mark.event)]
    case 'loss': {
      const response = locateOnLane(diagram, mark.client, mark.since, mark.response)
      if (mark.server === undefined) return [response]
      return [response, locateOnLane(diagram, mark.server, mark.since, mark.event)]
    }
    case 'message':
      return locateMessage(diagram, mark)
    case 'conflict':
      return []
  }
}
