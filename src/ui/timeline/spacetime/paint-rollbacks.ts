import { getLaneY } from '../../../view-model/scene/spacetime/coordinates.ts'
import { getNamedSpaceTimeEvents } from '../../../view-model/scene/spacetime/named-textbook-events.ts'
import type { DiagramDrawingBackend } from './drawing-backend.ts'
import { lanesHaveRoomForLabels, type SpaceTimePaintInput } from './paint-input.ts'

const HEAD_PX = 8

/** Paints each rollback as an arrow below the lane, back to the checkpoint that it restores. */
export function paintCheckpointRollbacks(pen: DiagramDrawingBackend, input: SpaceTimePaintInput): void {
  const { model, coords, palette, fontSize } = input
  if (!lanesHaveRoomForLabels(input)) return
  const counts = new Map<string, number>()
  for (const { node, at, to } of getNamedSpaceTimeEvents(model).rollbacks) {
    const count = counts.get(node) ?? 0
    counts.set(node, count + 1)
    const [x, end, laneY] = [at * coords.scale, to * coords.scale, getLaneY(coords, node) ?? 0]
    const y = laneY + fontSize * 2 + (count % 3) * HEAD_PX * 1.25
    const path = [
      { x, y: laneY },
      { x, y },
      { x: end + HEAD_PX, y },
    ]
    pen.lines([path], { color: palette.candidate, widthPx: 2, dash: [5, 5] })
    const head = [
      { x: end, y },
      { x: end + HEAD_PX, y: y - HEAD_PX / 2 },
      { x: end + HEAD_PX, y: y + HEAD_PX / 2 },
    ]
    pen.polygons([head], palette.candidate)
  }
}
