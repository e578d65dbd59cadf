import { estimateTextWidthPt, MIN_FONT_SIZE_PT, type Figure } from './figure.ts'

/** The estimate of a label's width is an upper bound. Real labels are about this much narrower. */
const TYPICAL_WIDTH_RATIO = 0.88

/** For tests: lists labels and inputs that overlap, leave the figure or are too small, and repeated target ids. */
export function findFigureDefects({ width, height, shapes }: Figure): string[] {
  const defects = /NaN|null|undefined/.test(JSON.stringify([width, height, shapes])) ? ['a value is missing'] : []
  const boxes = shapes.flatMap((shape) => {
    if (shape.type === 'input') {
      const [x, y] = shape.center
      return {
        name: shape.field,
        left: x - shape.width / 2,
        width: shape.width,
        top: y - shape.height / 2,
        height: shape.height,
      }
    }
    if (shape.type !== 'text' || shape.text === '') return []
    const { at, text, size = MIN_FONT_SIZE_PT, anchor = 'middle' } = shape
    if (size < MIN_FONT_SIZE_PT) defects.push(`'${text}' is too small`)
    const textWidth = estimateTextWidthPt(text, size) * TYPICAL_WIDTH_RATIO
    const left = at[0] - textWidth * { start: 0, middle: 0.5, end: 1 }[anchor]
    return { name: text, left, width: textWidth, top: at[1] - 0.45 * size, height: 0.9 * size }
  })
  boxes.forEach((a, index) => {
    if (a.left < 0 || a.top < 0 || a.left + a.width > width || a.top + a.height > height)
      defects.push(`'${a.name}' is clipped`)
    for (const b of boxes.slice(index + 1)) {
      if (
        a.left < b.left + b.width &&
        b.left < a.left + a.width &&
        a.top < b.top + b.height &&
        b.top < a.top + a.height
      )
        defects.push(`'${a.name}' overlaps '${b.name}'`)
    }
  })
  const ids = shapes.flatMap((shape) => (shape.type !== 'input' && shape.target ? [shape.target.id] : []))
  return [
    ...defects,
    ...ids.filter((id, index) => ids.indexOf(id) < index).map((id) => `the target '${id}' is repeated`),
  ]
}
