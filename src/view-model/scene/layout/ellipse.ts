import type { Point } from './geometry.ts'

/** A point on an ellipse, with the unit normal that points inward. */
export interface EllipsePoint extends Point {
  readonly inward: Point
}

/** An ellipse parameterized by arc length. */
export interface Ellipse {
  readonly length: number
  /** Returns the point at `arcLength` clockwise from the top. */
  at(arcLength: number): EllipsePoint
}

const SAMPLES = 720

export function createEllipse(center: Point, rx: number, ry: number): Ellipse {
  const angleAt = (sample: number): number => (2 * Math.PI * sample) / SAMPLES
  const pointAt = (angle: number): Point => ({
    x: center.x + rx * Math.sin(angle),
    y: center.y - ry * Math.cos(angle),
  })
  const arcLengths = [0]
  for (let i = 1; i <= SAMPLES; i++) {
    const [a, b] = [pointAt(angleAt(i - 1)), pointAt(angleAt(i))]
    arcLengths.push((arcLengths[i - 1] ?? 0) + Math.hypot(b.x - a.x, b.y - a.y))
  }
  const length = arcLengths[SAMPLES] ?? 0
  return {
    length,
    at(arcLength) {
      const wrapped = ((arcLength % length) + length) % length
      let [low, high] = [0, SAMPLES]
      while (high - low > 1) {
        const middle = Math.floor((low + high) / 2)
        if ((arcLengths[middle] ?? 0) <= wrapped) low = middle
        else high = middle
      }
      const [before, after] = [arcLengths[low] ?? 0, arcLengths[high] ?? 0]
      const angle = angleAt(low + (after > before ? (wrapped - before) / (after - before) : 0))
      const [nx, ny] = [-Math.sin(angle) * ry, Math.cos(angle) * rx]
      const size = Math.hypot(nx, ny) || 1
      return { ...pointAt(angle), inward: { x: nx / size, y: ny / size } }
    },
  }
}
