import type { Micros } from '#engine/simulator/protocol.ts'
import type { Point } from '#visualizer/scene/layout/geometry.ts'
import {
  getMessageArrowPixels,
  getTimeRange,
  isHiddenAsRoutine,
  type SpaceTimeCoordinates,
} from '#visualizer/scene/spacetime/coordinates.ts'
import type { SpaceTimeDiagramModel } from '#visualizer/scene/spacetime/diagram-model.ts'
import type { MessageArrow } from '#visualizer/scene/spacetime/message-arrows.ts'

/** The run that the user can aim at, up to the time `until`. It includes the faint arrows of its future. */
export interface Drawn {
  readonly model: SpaceTimeDiagramModel
  readonly coords: SpaceTimeCoordinates
  readonly until: Micros
}

export function getDrawn(
  model: SpaceTimeDiagramModel,
  preview: SpaceTimeDiagramModel | undefined,
  coords: SpaceTimeCoordinates,
  now: Micros,
): Drawn {
  if (!preview || preview.step <= model.step) return { model, coords, until: now }
  const until = Math.max(now, preview.getLastMarks(1)[0]?.event.at ?? 0)
  return { model: preview, coords: coords.columns ? { ...coords, columns: preview.columns } : coords, until }
}

export interface DrawnArrow {
  readonly arrow: MessageArrow
  readonly points: readonly Point[]
}

export function getArrowsInView({ model, coords, until }: Drawn): readonly DrawnArrow[] {
  const { left, right } = coords
  return model.arrows
    .between(...getTimeRange(coords, left, right))
    .filter(({ id }) => !isHiddenAsRoutine(model.trace[id], model, coords))
    .map((arrow) => ({ arrow, points: getMessageArrowPixels(arrow, coords, until) }))
    .filter(({ points }) => points.some(({ x }) => x >= left) && points.some(({ x }) => x <= right))
}

/** Returns the item with the smallest distance, if that is at most `limit`. */
export function findNearest<Item>(items: readonly Item[], limit: number, measure: (item: Item) => number) {
  const distances = items.map(measure)
  const smallest = distances.reduce((a, b) => Math.min(a, b), limit)
  return items[distances.lastIndexOf(smallest)]
}
