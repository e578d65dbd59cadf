import { estimateTextWidthPt, type FigurePoint, type TextShape } from '../../figure/figure.ts'
import { doBoxesOverlap, doesLineCrossBox, growBox, type ArrowRoute, type CenteredBox } from './geometry.ts'
import { LABEL_HEIGHT_PT, type SpaceTimeGrid } from './grid.ts'

export type DiagramLabel = Pick<TextShape, 'text' | 'tone' | 'isBold'>

/** The costs of a label's position, relative to moving the label by about its own size. */
const COSTS = { line: 4, arrowhead: 8, box: 1000 }

/** Puts each label at the nearby position that covers least. A label never moves one that was placed before it. */
export function createLabelPlacer(grid: SpaceTimeGrid) {
  const boxes: (CenteredBox & { readonly cost: number })[] = []
  const lines: (readonly FigurePoint[])[] = []

  function place(
    label: DiagramLabel,
    area: CenteredBox,
    getSpots: (half: FigurePoint) => (readonly [x: number, y: number, cost: number])[],
    nearbyLineCost = 0,
  ): TextShape {
    const half: FigurePoint = [
      (estimateTextWidthPt(label.text) * (label.isBold ? 1.06 : 1)) / 2 + 1,
      LABEL_HEIGHT_PT / 2 - 0.1,
    ]
    const surroundings = growBox(area, 3 * half[0] + (grid.labelTiers + 3) * LABEL_HEIGHT_PT)
    const nearBoxes = boxes.filter((box) => doBoxesOverlap(box, surroundings))
    const nearLines = lines.filter((line) => doesLineCrossBox(line, surroundings))
    let best = { center: area.center, half, cost: Infinity }
    for (const [x, y, distance] of getSpots(half)) {
      if (distance >= best.cost) continue
      const center: FigurePoint = [
        Math.max(half[0], Math.min(grid.width - half[0], x)),
        Math.max(half[1], Math.min(grid.height - half[1], y)),
      ]
      const box = { center, half }
      const cost =
        distance +
        nearBoxes.reduce((sum, other) => sum + (doBoxesOverlap(box, other) ? other.cost : 0), 0) +
        nearLines.filter((line) => doesLineCrossBox(line, box)).length * COSTS.line +
        // A label next to two arrows could belong to either.
        nearLines.filter((line) => doesLineCrossBox(line, growBox(box, 5))).length * nearbyLineCost
      if (cost < best.cost) best = { center, half, cost }
    }
    boxes.push({ ...best, cost: COSTS.box })
    return { type: 'text', at: best.center, ...label }
  }

  return {
    avoidBox: (box: CenteredBox): void => void boxes.push({ ...box, cost: COSTS.box }),
    avoidLine(points: readonly FigurePoint[], hasArrow = false): void {
      lines.push(points)
      const tip = points.at(-1)
      if (hasArrow && tip) boxes.push({ center: tip, half: [3, 3], cost: COSTS.arrowhead })
    },
    /** `side` is the preferred side of the process line: −1 for above or left, and 1 for below or right. */
    placeAtEvent: (label: DiagramLabel, event: CenteredBox, side: number): TextShape =>
      place(label, event, ([w, h]) => {
        const [x, y] = event.center
        const tiers = Array.from({ length: grid.labelTiers + 1 }, (_, tier) => tier)
        return [side, -side].flatMap((sign) =>
          [0, -0.6, 0.6, -1.1, 1.1].flatMap((slide) =>
            tiers.map((tier) => {
              const cost = Math.abs(slide) + 1.5 * tier + (sign === side ? 0 : 0.1)
              if (grid.isTimeDownwards)
                return [x + sign * (event.half[0] + 2 + w + tier * 8), y + slide * 2 * h, cost] as const
              const shift = slide * (w + 3)
              const ambiguity = Math.abs(shift) > grid.columnStep / 2 ? 3 : 0
              return [
                x + shift,
                y + sign * (event.half[1] + 1.5 + h + tier * LABEL_HEIGHT_PT),
                cost + ambiguity,
              ] as const
            }),
          ),
        )
      }),
    placeAtArrow(label: DiagramLabel, { pointAt, normal: [nx, ny] }: ArrowRoute): TextShape {
      const [start, end] = [pointAt(0), pointAt(1)]
      const half: FigurePoint = [Math.abs(end[0] - start[0]) / 2, Math.abs(end[1] - start[1]) / 2]
      return place(
        label,
        { center: pointAt(0.5), half },
        ([w, h]) =>
          [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.12].flatMap((fraction) =>
            [1, -1].flatMap((sign) =>
              [0, 1, 2].map((tier) => {
                const [x, y] = pointAt(fraction)
                const offset = sign * (Math.abs(nx) * w + Math.abs(ny) * h + 0.5 + tier * LABEL_HEIGHT_PT)
                return [x + nx * offset, y + ny * offset, 2 * Math.abs(fraction - 0.5) + 5 * tier] as const
              }),
            ),
          ),
        COSTS.line / 2,
      )
    },
  }
}
