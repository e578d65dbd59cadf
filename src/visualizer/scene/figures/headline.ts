import type { Headline } from '#engine/simulator/protocol/figures/headline.ts'
import type { Rect } from '../layout/geometry.ts'
import { wrapText } from '../text/text-wrapping.ts'
import type { FigureCanvas, TextMark } from './figure.ts'

const LINE_EM = 1.3
const MAX_TEXT_EM = 3

export const describeHeadline = ({ text, notes }: Headline): string => `${text} ${notes.join('; ')}`

/** Draws a headline in the vertical center of `area`, with as many of its notes as fit. */
export function drawHeadline(
  { text, notes }: Headline,
  { left, top, right, bottom }: Rect,
  anchor: 'start' | 'middle',
  { sizes: { small }, textWidth }: FigureCanvas,
): readonly TextMark[] {
  const width = right - left
  const height = bottom - top
  const linePx = small * LINE_EM
  const textPx = Math.min(small * MAX_TEXT_EM, Math.max(small * 1.2, height * 0.25), (0.9 * width) / textWidth(text, 1))
  const lines: string[] = []
  for (const note of notes) {
    const wrapped = wrapText(note, (line) => textWidth(line, small) <= width, Infinity)
    if (textPx * LINE_EM + (lines.length + wrapped.length) * linePx > height) break
    lines.push(...wrapped)
  }
  const x = anchor === 'start' ? left : (left + right) / 2
  const notesTop = (top + bottom + textPx * LINE_EM - lines.length * linePx) / 2
  const style = { x, anchor, key: 'headline' }
  return [
    { ...style, text, y: notesTop - (textPx * LINE_EM) / 2, sizePx: textPx, isBold: true },
    ...lines.map((line, i): TextMark => ({
      ...style,
      text: line,
      y: notesTop + (i + 0.5) * linePx,
      sizePx: small,
      tone: 'muted',
    })),
  ]
}
