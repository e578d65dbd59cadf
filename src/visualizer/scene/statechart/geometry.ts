import type { Point } from '../layout/geometry.ts'

/** A rectangle whose `x` and `y` are its center. */
export interface StatechartBox extends Point {
  readonly width: number
  readonly height: number
}

export const translatePoint = <P extends Point>(point: P, { x, y }: Point): P => ({
  ...point,
  x: point.x + x,
  y: point.y + y,
})

export function toRoundedSvgPath(points: readonly Point[]): string {
  const [first, ...rest] = points
  const last = rest.at(-1)
  if (!first || !last) return ''
  const bends = rest.slice(0, -1)
  if (bends.length === 0) return `M${formatPoint(first)}L${formatPoint(last)}`
  const curves = bends.map((bend, i) => {
    const next = bends[i + 1]
    const end = next ? { x: (bend.x + next.x) / 2, y: (bend.y + next.y) / 2 } : last
    return `Q${formatPoint(bend)} ${formatPoint(end)}`
  })
  return `M${formatPoint(first)}${curves.join('')}`
}

const formatPoint = ({ x, y }: Point): string => `${Math.round(x * 10) / 10} ${Math.round(y * 10) / 10}`
