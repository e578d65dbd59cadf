import type { Rect } from '../layout/geometry.ts'
import type { FigureCanvas, FigureLayout } from './figure.ts'
import { splitStage } from './stage-split.ts'

/** The graph's share of the width or, on a portrait stage, of the height. */
const GRAPH_SHARE = 0.46
const MARGIN_PX = 10

/** Lays out the graph on the left or at the top, and leaves the rest of the stage to the figure. */
export const layOutBesideFigure: FigureLayout = (nodes, box, layOutGraph) =>
  layOutGraph(nodes, splitStage(box, GRAPH_SHARE).graph)

/** Returns the part of the stage that the graph leaves free. */
export function getSideArea({ box, graph }: FigureCanvas): Rect {
  const { width = 0, height = 0 } = graph?.box ?? {}
  const isBelow = width / box.width > height / box.height
  return {
    left: (isBelow ? 0 : width) + MARGIN_PX,
    top: isBelow ? height : MARGIN_PX,
    right: box.width - MARGIN_PX,
    bottom: box.height - MARGIN_PX / 2,
  }
}
