import type { GridMember } from '#engine/simulator/protocol/figures/sets.ts'
import type { Point, Rect } from '../../layout/geometry.ts'
import { isPhoneWidthStage, type StageViewport } from '../../layout/stage-sizes.ts'
import { nodeLooks } from '../../nodes/node-look.ts'
import type { Mark } from '../figure.ts'
import { drawNodeDisc } from '../marks.ts'
import type { SetsMetrics } from './metrics.ts'

type Grid = readonly (readonly GridMember[])[]

export interface MemberPlaces {
  readonly positions: ReadonlyMap<string, Point>
  readonly radius: number
}

/** Returns the frame around the grid, which stands for the node that simulates its members. */
export function getGridFrame({ width, height, scale }: StageViewport, summaryPx: number): Rect {
  const half = Math.min(width / 2 - 6, height * 0.72)
  return { left: width / 2 - half, right: width / 2 + half, top: 29 * scale, bottom: height - summaryPx - 2 }
}

/** Centers the grid, with room for the labels of its rows on the left and of its columns below. */
export function placeGrid(grid: Grid, box: StageViewport, { fontPx, linePx, summaryPx }: SetsMetrics): MemberPlaces {
  const { left, right, top, bottom } = getGridFrame(box, summaryPx)
  const columns = Math.max(1, ...grid.map((row) => row.length))
  const labelWidth = 5.6 * fontPx
  const firstTop = top + (isPhoneWidthStage(box) ? 2.9 : 0.4) * linePx
  const pitchY = (bottom - firstTop - 2.5 * linePx) / Math.max(2, grid.length)
  const pitchX = Math.min((right - left - labelWidth) / columns, pitchY * 1.4)
  const firstLeft = Math.max(left + labelWidth, (box.width - columns * pitchX) / 2)
  const places = grid.flatMap((row, y) =>
    row.map(({ id }, x) => [id, { x: firstLeft + (x + 0.5) * pitchX, y: firstTop + (y + 0.5) * pitchY }] as const),
  )
  return { positions: new Map(places), radius: Math.max(1, Math.min(pitchX, pitchY) * 0.33) }
}

const MIN_WORD_PX = 12

export function drawGridMember({ id, isDown }: GridMember, at: Point, radius: number): readonly Mark[] {
  const idPx = Math.max(MIN_WORD_PX, radius * 0.62)
  const wordPx = radius * 0.42
  const hasWord = isDown && wordPx >= MIN_WORD_PX
  const look = isDown ? 'crashed' : 'plain'
  return [
    ...drawNodeDisc(look, at, radius),
    { text: id, look, x: at.x, y: at.y - (hasWord ? idPx * 0.62 : 0), sizePx: idPx, isBold: true },
    ...(hasWord
      ? [{ text: nodeLooks[look].word, look, x: at.x, y: at.y + wordPx * 0.6, sizePx: wordPx } as const]
      : []),
  ]
}
