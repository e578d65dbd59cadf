import { getStageBounds } from '../layout/nodes/extents.ts'
import { distanceToRect, isRectWithin, rectsOverlap, segmentTouchesRect, type Point } from '../layout/geometry.ts'
import type { FigureCanvas, TextMark } from './figure.ts'
import { getTextRect } from './marks.ts'

type Label = Omit<TextMark, 'x' | 'y' | 'sizePx'>

/** Draws a label at the first of `candidates` that is free, or not at all. */
export type LabelPlacer = (label: Label, ...candidates: readonly Point[]) => readonly TextMark[]

/** Returns a placer whose labels stay on the stage, and clear of the nodes, of `texts`, of `lines` and of each other. */
export function createLabelPlacer(
  { box, sizes, positions, textWidth }: FigureCanvas,
  texts: readonly TextMark[],
  lines: readonly (readonly Point[])[] = [],
): LabelPlacer {
  const taken = texts.map((text) => getTextRect(text, textWidth))
  const [bounds, nodes] = [getStageBounds(box), [...positions.values()]]
  return (label, ...candidates) => {
    for (const { x, y } of candidates) {
      const mark = { ...label, x, y, sizePx: sizes.small }
      const rect = getTextRect(mark, textWidth)
      if (!isRectWithin(rect, bounds) || taken.some((other) => rectsOverlap(rect, other))) continue
      if (nodes.some((node) => distanceToRect(rect, node) < sizes.radius + 2)) continue
      if (lines.some((line) => line.some((end, i) => segmentTouchesRect(rect, line[i - 1] ?? end, end)))) continue
      taken.push({ ...rect, left: rect.left - 3, right: rect.right + 3 })
      return [mark]
    }
    return []
  }
}
