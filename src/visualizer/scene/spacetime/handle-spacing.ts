import { rectAround, rectsOverlap, type Point, type Rect } from '../layout/geometry.ts'
import type { SpaceTimeCoordinates } from './coordinates.ts'

/** The sizes of `.fault-handle`, which has a small triangle on each side. */
const RADIUS_PX = { page: 12, slide: 17 }
const TRIANGLE_PX = 7

/** 0, 4, -4, 8, -8, … */
const OFFSETS_PX = Array.from({ length: 80 }, (_, i) => Math.ceil(i / 2) * (i % 2 === 0 ? -4 : 4))

interface Spacing {
  /** How far the handle is drawn beside its fault. */
  readonly offset: number
  readonly area: Rect
}

/** Moves each handle in view sideways, until it is whole and covers neither another handle nor a symbol. */
export function spaceHandles<Handle extends Point>(
  handles: readonly Handle[],
  symbols: readonly Point[],
  { left, right }: Pick<SpaceTimeCoordinates, 'left' | 'right'>,
  size: keyof typeof RADIUS_PX,
): readonly (Handle & Spacing)[] {
  const radius = RADIUS_PX[size]
  // A handle just above or below a symbol may touch it, so that it stays where the user has put it.
  const taken = symbols.map((symbol) => rectAround(symbol, radius, radius / 3))
  const spaced: (Handle & Spacing)[] = []

  for (const handle of handles.toSorted((a, b) => a.x - b.x)) {
    const { x, y } = handle
    const getArea = (offset: number) => rectAround({ x: x + offset, y }, radius + TRIANGLE_PX, radius)
    const isWhole = (offset: number) => left + radius <= x + offset && x + offset <= right - radius
    const isFree = (offset: number) => isWhole(offset) && !taken.some((other) => rectsOverlap(getArea(offset), other))

    const isInView = left - radius < x && x < right + radius
    const offset = (isInView && OFFSETS_PX.find(isFree)) || 0
    taken.push(getArea(offset))
    spaced.push({ ...handle, offset, area: getArea(offset) })
  }
  return spaced
}
