import { estimateTextWidthPt, MIN_FONT_SIZE_PT, type Figure, type FigureShape } from './figure.ts'

/** The estimate of a label's width is an upper bound. Real labels are about this much narrower. */
const TYPICAL_WIDTH_RATIO = 0.88

interface Box {
  readonly name: string
  readonly left: number
  readonly top: number
  readonly width: number
  readonly height: number
}

/** For tests: lists labels and inputs that overlap, leave the figure or are too small, and repeated target ids. */
export function findFigureDefects(figure: Figure): string[] {
  const { width, height, shapes } = figure
  const lacksValue = /NaN|null|undefined/.test(JSON.stringify([width, height, shapes]))
  return [
    ...(lacksValue ? ['a value is missing'] : []),
    ...findSmallLabels(shapes),
    ...findMisplacedBoxes(figure),
    ...findRepeatedTargets(shapes),
  ]
}

function findSmallLabels(shapes: readonly FigureShape[]): string[] {
  return shapes
    .filter((shape) => shape.type === 'text')
    .filter(({ text, size = MIN_FONT_SIZE_PT }) => text !== '' && size < MIN_FONT_SIZE_PT)
    .map(({ text }) => `'${text}' is too small`)
}

function findMisplacedBoxes(figure: Figure): string[] {
  const boxes = figure.shapes.flatMap((shape) => toBox(shape) ?? [])
  const defects: string[] = []
  for (const [index, box] of boxes.entries()) {
    if (isClipped(box, figure)) defects.push(`'${box.name}' is clipped`)
    for (const other of boxes.slice(index + 1))
      if (overlaps(box, other)) defects.push(`'${box.name}' overlaps '${other.name}'`)
  }
  return defects
}

function toBox(shape: FigureShape): Box | undefined {
  if (shape.type === 'input') {
    const { field, center, width, height } = shape
    return { name: field, left: center[0] - width / 2, top: center[1] - height / 2, width, height }
  }
  if (shape.type !== 'text' || shape.text === '') return undefined

  const { at, text, size = MIN_FONT_SIZE_PT, anchor = 'middle' } = shape
  const width = estimateTextWidthPt(text, size) * TYPICAL_WIDTH_RATIO
  const left = at[0] - width * { start: 0, middle: 0.5, end: 1 }[anchor]
  return { name: text, left, top: at[1] - 0.45 * size, width, height: 0.9 * size }
}

const isClipped = ({ left, top, width, height }: Box, figure: Figure): boolean =>
  left < 0 || top < 0 || left + width > figure.width || top + height > figure.height

const overlaps = (a: Box, b: Box): boolean =>
  a.left < b.left + b.width && b.left < a.left + a.width && a.top < b.top + b.height && b.top < a.top + a.height

function findRepeatedTargets(shapes: readonly FigureShape[]): string[] {
  const ids = shapes.flatMap((shape) => (shape.type !== 'input' && shape.target ? [shape.target.id] : []))
  return ids.filter((id, index) => ids.indexOf(id) < index).map((id) => `the target '${id}' is repeated`)
}
