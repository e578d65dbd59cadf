/**
 * A figure is a list of shapes. The page, the SVG export and the TikZ export all draw the same list. Lengths are in
 * points, and y grows downwards.
 */

import type { NodeLook } from '#visualizer/scene/nodes/node-look.ts'

export type FigurePoint = readonly [x: number, y: number]

/** The widest figure that fits a page with 16 cm of text. */
export const PAGE_WIDTH_PT = 454
/** The widest figure whose text is still legible on a phone. A wider figure scrolls. */
export const PHONE_WIDTH_PT = 260
export const MIN_FONT_SIZE_PT = 9

/** A colour on the screen. Exports are black and white, so a tone must never be the only cue. */
export type FigureTone = 'muted' | 'selected' | 'past' | 'future' | 'concurrent' | 'right' | 'wrong'

/** Makes a shape interactive on the screen. Exports ignore it. */
export interface FigureClickTarget {
  /** Unique in the figure, and stable across edits, so that the focus stays on the shape. */
  readonly id: string
  /** The accessible name, such as "Event b on P1". */
  readonly label: string
  readonly isPressed?: boolean
  readonly isDraggable?: boolean
}

interface ShapeStyle {
  /** Gives the shape the colors of a node's state on the screen, unless it has a tone. */
  readonly look?: NodeLook
  readonly tone?: FigureTone
  readonly isBold?: boolean
  readonly target?: FigureClickTarget
}

interface OutlineStyle extends ShapeStyle {
  readonly isDashed?: boolean
}

interface ClosedShapeStyle extends OutlineStyle {
  /** `paper` (the default) hides what is behind the shape. `ink` is solid. With `invisible`, only the target remains. */
  readonly fill?: 'paper' | 'ink' | 'none' | 'invisible'
}

export interface LineShape extends OutlineStyle {
  readonly type: 'line'
  readonly points: readonly FigurePoint[]
  /** Draws an arrowhead whose tip is the last point. */
  readonly hasArrow?: boolean
}

export interface CircleShape extends ClosedShapeStyle {
  readonly type: 'circle'
  readonly center: FigurePoint
  readonly radius: number
}

export interface RectShape extends ClosedShapeStyle {
  readonly type: 'rect'
  readonly topLeft: FigurePoint
  readonly width: number
  readonly height: number
}

export interface TextShape extends ShapeStyle {
  readonly type: 'text'
  /** The anchor point. The text is centred on it vertically. */
  readonly at: FigurePoint
  readonly text: string
  /** Defaults to `middle`. */
  readonly anchor?: 'start' | 'middle' | 'end'
  /** At least `MIN_FONT_SIZE_PT`, which is the default. */
  readonly size?: number
  /** Draws the text in the paper's colour, for use on a solid shape. */
  readonly isInverted?: boolean
}

/** The place of a question's answer field. It is an input on the screen, and an empty box in an export. */
export interface AnswerInputShape {
  readonly type: 'input'
  readonly field: string
  readonly center: FigurePoint
  readonly width: number
  readonly height: number
  readonly tone?: FigureTone
}

export type FigureShape = LineShape | CircleShape | RectShape | TextShape | AnswerInputShape

export interface Figure {
  readonly width: number
  readonly height: number
  /** In painting order. Targets receive the keyboard focus in this order. */
  readonly shapes: readonly FigureShape[]
  /** Says what was simplified or left out, because the case is large. */
  readonly notice?: string
}

/** The largest `measureFigureSize` that the page renders. It takes about 100 ms on a laptop. */
export const MAX_FIGURE_SIZE = 3000

/** Counts the shapes. A target counts as another one, and so do 20 characters or points. */
export const measureFigureSize = ({ shapes }: Figure): number =>
  shapes.reduce((size, shape) => {
    const length = shape.type === 'text' ? shape.text.length : shape.type === 'line' ? shape.points.length : 0
    return size + 1 + Number(shape.type !== 'input' && shape.target !== undefined) + length / 20
  }, 0)

export const OMITTED_FIGURE: Figure = { width: 1, height: 1, shapes: [], notice: 'The figure is too large to draw.' }

/** `print` and `wide` aim at `PAGE_WIDTH_PT`, and `narrow` at `PHONE_WIDTH_PT`. Only screens have editing handles. */
export type FigureLayoutMode = 'print' | 'wide' | 'narrow'

/** A user's action on a target, by pointer or keyboard. Points are in the figure's coordinates. */
export type FigureGesture =
  /** `at` is absent if a key activated the target. */
  | { readonly type: 'tap'; readonly target: string; readonly at?: FigurePoint }
  /** `over` is the topmost other target at the end of the drag. */
  | {
      readonly type: 'drag'
      readonly target: string
      readonly from: FigurePoint
      readonly to: FigurePoint
      readonly over?: string
    }
  /** An arrow key on a draggable target. */
  | { readonly type: 'nudge'; readonly target: string; readonly dx: -1 | 0 | 1; readonly dy: -1 | 0 | 1 }
  | { readonly type: 'delete'; readonly target: string }

const ASCII_WIDTHS = Array.from({ length: 128 }, (_, code) => {
  const char = String.fromCodePoint(code)
  if (/[ ,.:;'()[\]|iljtfr]/.test(char)) return 0.38
  return /[mwMW]/.test(char) ? 1 : /[a-z\d]/.test(char) ? 0.6 : /[A-Z]/.test(char) ? 0.76 : 1
})

/** Returns an upper bound on the width of a label, without measuring a font. */
export function estimateTextWidthPt(text: string, size = MIN_FONT_SIZE_PT): number {
  let width = 0
  for (const char of text) width += ASCII_WIDTHS[char.charCodeAt(0)] ?? 1
  return size * width
}
