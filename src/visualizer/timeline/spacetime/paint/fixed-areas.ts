import type { Micros } from '#engine/simulator/protocol.ts'
import type { Rect } from '#visualizer/scene/layout/geometry.ts'
import { getLaneY } from '#visualizer/scene/spacetime/coordinates.ts'
import { NARROW_PX } from '#visualizer/scene/spacetime/figure-layout.ts'
import type { PaintInput } from './input.ts'
import { getCrackAreas } from './partitions.ts'

/** Returns the areas that both marks and labels keep clear of, with the cracks up to the time `until`. */
export function listFixedAreas(input: PaintInput, until: Micros): readonly Rect[] {
  return [...getCrackAreas(input, until), ...(input.handles ?? []), ...listRoleOverhangs(input)]
}

const OVERHANG_EM = { width: 1.6, top: 0.7, bottom: 2.6 }

/** In a narrow figure, the role below a lane's name reaches into the picture, where labels scroll past. */
function listRoleOverhangs({ coords, fontSize }: PaintInput): readonly Rect[] {
  const { isFigure, left, right, lanes } = coords
  if (!isFigure || left === 0 || right - left >= NARROW_PX) return []

  const { width, top, bottom } = OVERHANG_EM
  return lanes
    .flatMap((node) => getLaneY(coords, node) ?? [])
    .map((y) => ({ left, right: left + width * fontSize, top: y + top * fontSize, bottom: y + bottom * fontSize }))
}
