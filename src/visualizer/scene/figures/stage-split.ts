import type { Rect } from '../layout/geometry.ts'
import { isPortraitStage, type StageViewport } from '../layout/stage-sizes.ts'

const MARGIN_PX = 8

/** Gives the graph a share of the stage, on the left or in a narrow stage at the top. A figure gets the `rest`. */
export function splitStage(box: StageViewport, share: number): { graph: StageViewport; rest: Rect } {
  const { width, height } = box
  const isWide = !isPortraitStage(box)
  const graph = isWide ? { ...box, width: width * share } : { ...box, height: height * share }
  const [left, top] = isWide ? [graph.width, 0] : [0, graph.height]
  const margin = MARGIN_PX * box.scale
  return { graph, rest: { left: left + margin, top, right: width - margin, bottom: height - margin } }
}
