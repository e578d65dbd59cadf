import type { Card, CardCell } from '#core/engine/protocol/figures/cards.ts'
import { sum } from '#lib/lists.ts'
import { clamp, type Rect } from '../../layout/geometry.ts'
import type { StageViewport } from '../../layout/stage-sizes.ts'
import type { FigureCanvas, Mark, ShapeMark, TextMark, Tone } from '../figure.ts'
import { boxPath, linePath } from '../marks.ts'

/** The heights of a card's parts, in multiples of the cells' font size. */
const HEIGHTS_EM = { line: 1.5, padding: 0.45, flat: 1.9, tall: 3, bars: 5.5 }
const CELL_PADDING_EM = 0.5
const CELL_GAP_EM = 0.3
/** The size of titles, notes and details relative to the cells, unless that is smaller than the graph's labels. */
const SMALL_TEXT_SCALE = 0.8
/** Beyond this, cells would be unreadable, so a count replaces the last ones. */
const MAX_CELLS = 12

export const isWide = ({ width, height }: StageViewport): boolean => width > height * 1.3

/** Returns the font size of the cells, which grows with the stage. */
export const getCardFontPx = (box: StageViewport, labelPx: number): number =>
  clamp(Math.min(box.width / (isWide(box) ? 52 : 26), box.height / 32), labelPx, labelPx * 1.4)

export const getCardHeight = ({ as, note }: Card, em: number): number =>
  em * (HEIGHTS_EM.line * (note === undefined ? 1 : 2) + HEIGHTS_EM[as ?? 'flat'] + 2 * HEIGHTS_EM.padding)

export interface CardCanvas extends FigureCanvas {
  /** The font size of the cells. */
  readonly em: number
}

const getSmallPx = ({ em, sizes }: CardCanvas): number => Math.max(em * SMALL_TEXT_SCALE, sizes.small * 0.9)

/** Returns a centered line of small text, which shrinks if it is wider than `area`. */
export function drawSmallText(text: string, area: Rect, y: number, canvas: CardCanvas): TextMark {
  const fittingPx = (area.right - area.left) / canvas.textWidth(text, 1)
  return { text, x: (area.left + area.right) / 2, y, sizePx: Math.min(getSmallPx(canvas), fittingPx), tone: 'muted' }
}

export function drawCard(card: Card, rect: Rect, canvas: CardCanvas): readonly Mark[] {
  const { title, as, cells, empty = '', note } = card
  const padding = HEIGHTS_EM.padding * canvas.em
  const line = HEIGHTS_EM.line * canvas.em
  const body = {
    left: rect.left + padding,
    right: rect.right - padding,
    top: rect.top + padding + line,
    bottom: rect.bottom - padding - (note === undefined ? 0 : line),
  }
  const drawLine = (text: string | undefined, y: number) => (text ? [drawSmallText(text, body, y, canvas)] : [])
  return [
    ...drawLine(typeof title === 'string' ? title : title(canvas.at), body.top - line * 0.6),
    ...drawLine(cells.length === 0 ? empty : '', (body.top + body.bottom) / 2),
    ...(as === 'bars' ? drawBars(cells, body, canvas) : drawCells(cells, body, canvas)),
    ...drawLine(note, body.bottom + line * 0.6),
  ]
}

const CELL_STYLES: Readonly<Record<string, Omit<ShapeMark, 'path'> & { readonly textTone?: Tone }>> = {
  plain: { tone: 'muted' },
  open: { tone: 'warning', isDashed: true, textTone: 'warning' },
  confirmed: { tone: 'committed', fill: 'solid', textTone: 'bg' },
  changed: { tone: 'accent', fill: 'soft', textTone: 'accent' },
  out: { tone: 'muted', isDashed: true, textTone: 'muted' },
}

/** Draws a row of cells in the middle of `area`. If they are too wide, all of them shrink. */
export function drawCells(all: readonly CardCell[], area: Rect, canvas: CardCanvas): readonly Mark[] {
  const rest: CardCell = { text: `+${all.length - MAX_CELLS + 1}`, style: 'bare' }
  const cells = all.length > MAX_CELLS ? [...all.slice(0, MAX_CELLS - 1), rest] : all
  const detailScale = getSmallPx(canvas) / canvas.em
  const widthsEm = cells.map(({ text, detail = '', style }) => {
    const content = Math.max(canvas.textWidth(text, 1), canvas.textWidth(detail, detailScale))
    return style === 'bare' ? content : Math.max(1, content) + 2 * CELL_PADDING_EM
  })
  const totalEm = sum(widthsEm) + CELL_GAP_EM * (cells.length - 1)
  const em = Math.min(canvas.em, (area.right - area.left) / totalEm)
  const middle = (area.top + area.bottom) / 2
  let left = (area.left + area.right - totalEm * em) / 2
  return cells.flatMap(({ text, detail, style }, i) => {
    const box = { ...area, left, right: left + (widthsEm[i] ?? 0) * em }
    left = box.right + CELL_GAP_EM * em
    const { textTone: tone, ...boxStyle } = CELL_STYLES[style ?? 'plain'] ?? {}
    const x = (box.left + box.right) / 2
    const y = middle - (detail ? em * 0.55 : 0)
    // A slash would make a detail hard to read.
    const rise = detail ? 0 : (box.bottom - box.top) / 2 - 3
    const strike = linePath({ x: box.left + 3, y: y + rise }, { x: box.right - 3, y: y - rise })
    return [
      ...(style === 'bare' ? [] : [{ ...boxStyle, path: boxPath(box, em * 0.35), strokePx: 1.5, covers: box }]),
      ...(style === 'out' ? [{ path: strike, strokePx: 1.5, tone, covers: box }] : []),
      { text, x, y, sizePx: em, isBold: true, tone },
      ...(detail ? [{ text: detail, x, y: middle + em * 0.7, sizePx: em * detailScale, tone }] : []),
    ]
  })
}

/** Draws a bar for each cell, with its text above and its detail below. */
function drawBars(cells: readonly CardCell[], area: Rect, canvas: CardCanvas): readonly Mark[] {
  const { em, textWidth } = canvas
  const step = (area.right - area.left) / cells.length
  const half = step * 0.4
  const widestEm = Math.max(...cells.flatMap(({ text, detail = '' }) => [textWidth(text, 1), textWidth(detail, 1)]))
  const sizePx = Math.min(em, (2 * half) / widestEm)
  const top = area.top + em * 1.4
  const bottom = area.bottom - em * 1.3
  return cells.flatMap(({ text, detail = '', fraction = 0 }, i): readonly Mark[] => {
    const x = area.left + (i + 0.5) * step
    const bar = { left: x - half, right: x + half, top: bottom - Math.max(1, fraction * (bottom - top)), bottom }
    return [
      { path: boxPath(bar, 3), fill: 'solid', tone: text === '' ? 'line' : 'warning', covers: bar },
      ...(text === '' ? [] : [{ text, x, y: bar.top - em * 0.7, sizePx, isBold: true }]),
      { text: detail, x, y: bottom + em * 0.8, sizePx: Math.min(sizePx, getSmallPx(canvas)), tone: 'muted' },
    ]
  })
}
