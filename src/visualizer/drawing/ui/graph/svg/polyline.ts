import { formatSvgPoint } from '#view-model/drawing/rounding.ts'
import type { Point } from '#view-model/scene/layout/geometry.ts'

export const formatPolyline = (points: readonly Point[]): string => `M${points.map(formatSvgPoint).join('L')}`
