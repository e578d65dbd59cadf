import { formatPartitionSideName } from '#view-model/scene/text/format.ts'
import type { Point, Rect } from '#view-model/scene/layout/geometry.ts'
import { getNowX, getLaneY, getTimeX, type SpaceTimeCoordinates } from '#view-model/scene/spacetime/coordinates.ts'
import type { PartitionInterval } from '#view-model/scene/fault-intervals.ts'
import type { LabelPlacer } from './label-placer.ts'
import { rectToPolygon, lineSegment, type DrawingBackend } from '#view-model/drawing/backend.ts'
import type { PaintInput } from './input.ts'

const HATCH_PX = 8

/** Hatches the lanes of each partition side in alternating directions. A cut link gets no background fill. */
export function paintPartitions(pen: DrawingBackend, input: PaintInput): void {
  const { model, coords, now, palette, dirtyX } = input
  for (const partition of model.partitions) {
    for (const [i, side] of partition.sides.entries()) {
      for (const node of side) {
        const y = getLaneY(coords, node)
        const box = getLaneRect(partition, { ...coords, left: dirtyX }, now, y ?? Infinity)
        if (y === undefined || box.right <= box.left) continue
        const isEven = i % 2 === 0
        if (!partition.isCut) pen.polygons([rectToPolygon(box)], palette[isEven ? 'side-a' : 'side-b'])
        pen.lines(getHatchLines(box, isEven), { color: palette.line, widthPx: 1.25 })
      }
    }
    const edges = [partition.from, partition.to].filter((at) => at <= now).map((at) => getTimeX(coords, at))
    const boxes = partition.sides
      .flat()
      .flatMap((node) => getLaneY(coords, node) ?? [])
      .map((y) => getLaneRect(partition, coords, now, y))
    const top = Math.min(...boxes.map((box) => box.top))
    const bottom = Math.max(...boxes.map((box) => box.bottom))
    const lines = edges.map((x) => lineSegment(x, top, x, bottom))
    if (boxes.length > 0) pen.lines(lines, { color: palette.border, widthPx: 1.5 })
  }
}

/** Labels each side of a partition as the stage does. Both ends of a cut link are labeled "cut". */
export function labelPartitionSides(input: PaintInput, labels: LabelPlacer): void {
  const { model, coords, palette, fontSize, now } = input
  for (const { from, to, sides, isCut } of model.partitions) {
    const x = getTimeX(coords, from) + 5
    const isShort = Math.min(getTimeX(coords, to), getNowX(coords, now)) - x < fontSize * 5
    if (isShort || from > now || x < coords.left - fontSize * 5 || x > coords.right) continue
    for (const [i, [node = '']] of sides.entries()) {
      const y = getLaneY(coords, node)
      if (y === undefined) continue
      const text = isCut ? 'link cut' : formatPartitionSideName(i)
      const style = { fontSize, color: palette.muted, weight: 600, halo: palette.bg } as const
      labels.place(text, [{ x, y: y + fontSize + 2 }], style)
    }
  }
}

const getLaneRect = ({ from, to }: PartitionInterval, coords: SpaceTimeCoordinates, now: number, y: number): Rect => ({
  left: Math.max(coords.left, getTimeX(coords, from)),
  right: Math.min(coords.right, getTimeX(coords, to), getNowX(coords, now)),
  top: y - coords.laneSpacing / 2,
  bottom: Math.min(y + coords.laneSpacing / 2, coords.height),
})

/** Returns diagonal lines within a rectangle, aligned to time 0 so that incremental repaints line up. */
function getHatchLines({ left, right, top, bottom }: Rect, isRising: boolean): readonly (readonly Point[])[] {
  const height = bottom - top
  const lines: (readonly Point[])[] = []
  for (let x = Math.floor((left - height) / HATCH_PX) * HATCH_PX; x < right; x += HATCH_PX) {
    const from = Math.max(left, x)
    const to = Math.min(right, x + height)
    if (from >= to) continue
    const y = (at: number) => (isRising ? bottom - (at - x) : top + (at - x))
    lines.push(lineSegment(from, y(from), to, y(to)))
  }
  return lines
}
