import { lerpPoint, type Point } from '../geometry.ts'
import type { StageViewport } from '../stage-sizes.ts'
import type { PartitionShapes } from './shapes.ts'

/** Cuts off the parts of a partition that reach into a figure to the right of the graph, or below it. */
export function clipPartitionToGraph(
  shapes: PartitionShapes,
  graph: StageViewport,
  stage: StageViewport,
): PartitionShapes {
  const right = graph.width < stage.width - 1 ? graph.width : Infinity
  const bottom = graph.height < stage.height - 1 ? graph.height : Infinity
  const clip = (points: readonly Point[], isClosed: boolean) =>
    clipAt(clipAt(points, 'x', right, isClosed), 'y', bottom, isClosed)

  return {
    areas: shapes.areas.map((area) => ({ ...area, outline: clip(area.outline, true) })).filter(hasOutline),
    cracks: shapes.cracks.map((crack) => clip(crack, false)).filter((crack) => crack.length > 1),
  }
}

const hasOutline = ({ outline }: PartitionShapes['areas'][number]): boolean => outline.length > 2

/** Returns the part of a polyline or polygon that is not beyond `limit` (Sutherland–Hodgman). */
function clipAt(points: readonly Point[], axis: keyof Point, limit: number, isClosed: boolean): readonly Point[] {
  return points.flatMap((point, i) => {
    const previous = (isClosed ? points.at(i - 1) : points[i - 1]) ?? point
    const wasInside = previous[axis] <= limit
    const isInside = point[axis] <= limit
    const kept = isInside ? [point] : []
    if (wasInside === isInside) return kept

    const fraction = (limit - previous[axis]) / (point[axis] - previous[axis])
    return [lerpPoint(previous, point, fraction), ...kept]
  })
}
