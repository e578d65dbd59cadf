import { clamp, type Point, type Rect } from './geometry.ts'

export interface BoundedDisc extends Point {
  readonly radius: number
  readonly bounds: Rect
}

const MAX_ROUNDS = 80

/** Pushes overlapping discs apart within their bounds, and returns their centers. Deterministic. */
export function separateDiscs(discs: readonly BoundedDisc[], gap: number): readonly Point[] {
  const positions = discs.map(({ x, y, bounds }) => ({
    x: clamp(x, bounds.left, bounds.right),
    y: clamp(y, bounds.top, bounds.bottom),
  }))
  for (let round = 0; round < MAX_ROUNDS; round++) {
    let moved = false
    for (let i = 0; i < discs.length; i++) {
      for (let j = i + 1; j < discs.length; j++) moved = pushApart(discs, positions, i, j, gap) || moved
    }
    if (!moved) break
  }
  return positions
}

function pushApart(
  discs: readonly BoundedDisc[],
  positions: { x: number; y: number }[],
  i: number,
  j: number,
  gap: number,
): boolean {
  const [a, b, p, q] = [discs[i], discs[j], positions[i], positions[j]]
  if (!a || !b || !p || !q) return false
  const distance = Math.hypot(q.x - p.x, q.y - p.y)
  const overlap = a.radius + b.radius + gap - distance
  if (overlap <= 0.01) return false
  // Discs at the same position separate in a direction derived from their indexes.
  const angle = (i * 7 + j * 3) % 6
  const [ux, uy] =
    distance > 0.01 ? [(q.x - p.x) / distance, (q.y - p.y) / distance] : [Math.cos(angle), Math.sin(angle)]
  move(p, a.bounds, (-ux * overlap) / 2, (-uy * overlap) / 2)
  move(q, b.bounds, (ux * overlap) / 2, (uy * overlap) / 2)
  return true
}

function move(position: { x: number; y: number }, bounds: Rect, dx: number, dy: number): void {
  position.x = clamp(position.x + dx, bounds.left, bounds.right)
  position.y = clamp(position.y + dy, bounds.top, bounds.bottom)
}
