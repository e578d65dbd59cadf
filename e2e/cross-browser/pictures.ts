import { PNG } from 'pngjs'

/** Compares screenshots from different engines. Fonts and line breaks differ slightly, so only gross differences count. */

/** A screenshot is scaled down to one gray value per square of this size. */
const CELL_PX = 24
/** No cell may differ by this much, on a scale from black (0) to white (1). That catches a misdrawn shape. */
const STRONG_DIFFERENCE = 0.4
/** Few cells may differ by this much. That catches missing text or a broken layout. */
const WEAK_DIFFERENCE = 0.05
const MAX_WEAK_SHARE = 0.05

type Cells = readonly (readonly number[])[]

function scaleDown(file: Buffer): Cells {
  const { width, height, data } = PNG.sync.read(file)
  const average = (left: number, top: number) => {
    let sum = 0
    for (let y = top; y < top + CELL_PX; y++)
      for (let x = left; x < left + CELL_PX; x++)
        for (let channel = 0; channel < 3; channel++) sum += data[4 * (y * width + x) + channel] ?? 0
    return sum / (3 * 255 * CELL_PX ** 2)
  }
  const offsets = (size: number) => Array.from({ length: Math.floor(size / CELL_PX) }, (_, i) => i * CELL_PX)
  return offsets(height).map((top) => offsets(width).map((left) => average(left, top)))
}

/** Returns how far each cell is outside the range of the nearby cells in `other`, so that a small shift does not count. */
const compare = (cells: Cells, other: Cells) =>
  cells.flatMap((row, y) =>
    row.map((gray, x) => {
      const nearby = [-1, 0, 1].flatMap((dy) => [-1, 0, 1].flatMap((dx) => other[y + dy]?.[x + dx] ?? []))
      return { x, y, difference: Math.max(0, Math.min(...nearby) - gray, gray - Math.max(...nearby)) }
    }),
  )

/** Describes a gross difference between two PNG files, or returns undefined if there is none. */
export function findGrossDifference(first: Buffer, second: Buffer): string | undefined {
  const a = scaleDown(first)
  const b = scaleDown(second)
  for (const cells of [compare(a, b), compare(b, a)]) {
    const strong = cells.find(({ difference }) => difference > STRONG_DIFFERENCE)
    if (strong) return `The pictures differ strongly at x = ${strong.x * CELL_PX}, y = ${strong.y * CELL_PX}.`
    const share = cells.filter(({ difference }) => difference > WEAK_DIFFERENCE).length / cells.length
    if (share > MAX_WEAK_SHARE) return `The pictures differ in ${Math.round(100 * share)}% of their area.`
  }
  return undefined
}
