import type { Point } from './geometry.ts'

/** Space reserved for a label. `x` is the text's anchor, and `y` the vertical center of its first line. */
export interface TextLabelSlot extends Point {
  readonly anchor: 'start' | 'middle' | 'end'
  /** Maximum number of lines; 0 if there is no space. */
  readonly lines: number
  readonly width: number
}

/** Line height as a multiple of the font size. */
export const LABEL_LINE_HEIGHT_EM = 1.3

export function singleLineLabelSlot(
  x: number,
  y: number,
  anchor: TextLabelSlot['anchor'],
  width: number,
): TextLabelSlot {
  return { x, y, anchor, lines: 1, width }
}

export const emptyTextLabelSlot = ({ x, y }: Point): TextLabelSlot => ({
  ...singleLineLabelSlot(x, y, 'middle', 0),
  lines: 0,
})
