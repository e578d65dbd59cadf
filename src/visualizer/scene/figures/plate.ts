import { LOOK_COLORS } from '../highlight.ts'
import type { PlateShape } from '../layout/highlight/plate-shapes.ts'
import type { PlateText } from '../layout/highlight/plate-texts.ts'
import { getRectCenter, type OccupiedStageArea } from '../layout/occupied-areas.ts'
import type { Mark } from './figure.ts'
import { boxPath, linePath } from './marks.ts'

const CORNER_PX = 8
/** The line through a lost value rises, so that it does not merge with an equals sign. */
const STRIKE_EM = { width: 0.08, rise: 0.2 }

/** Draws one of the highlight's plates as a part of a figure, with the look that it has in the graph. */
export function drawPlate(
  { look, isEarlier }: PlateText,
  shape: PlateShape,
  covers: OccupiedStageArea,
): readonly Mark[] {
  const center = getRectCenter(covers)
  const color = LOOK_COLORS[look]
  const tone = isEarlier ? color : 'bg'

  const words = shape.lines.flatMap(({ text, px, width, struckWidth, ...offset }): readonly Mark[] => {
    const y = center.y + offset.y
    const line: Mark = { text, x: center.x, y, sizePx: px, tone, isBold: true }
    if (struckWidth === 0) return [line]

    const left = center.x - width / 2
    const rise = STRIKE_EM.rise * px
    const path = linePath({ x: left, y: y + rise }, { x: left + struckWidth, y: y - rise })
    return [line, { path, strokePx: STRIKE_EM.width * px, tone, covers }]
  })
  const fill = isEarlier ? 'bg' : 'solid'
  return [{ path: boxPath(covers, CORNER_PX), fill, strokePx: 1.5, tone: color, covers }, ...words]
}
