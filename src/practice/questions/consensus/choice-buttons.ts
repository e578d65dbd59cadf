import { drawLabelledBox, getBoxTableRowHeight, type LabelledBoxStyle } from '#practice/cases/paxos/draw.ts'
import type { FigureLayoutMode, FigureShape } from '#practice/figure/figure.ts'

const LEFT = 4
const GAP = 6

/**
 * Draws a row of buttons below a table, one for each option. An option's value is the id of its target. With a `key`,
 * it marks the right option and a wrong choice. Paper has the options in the answer field instead.
 */
export function drawChoiceButtons(
  options: readonly { readonly value: string; readonly label: string }[],
  chosen: string,
  key: string | undefined,
  table: { readonly right: number; readonly bottom: number },
  layout: FigureLayoutMode,
): { shapes: FigureShape[]; bottom: number } {
  if (layout === 'print') return { shapes: [], bottom: table.bottom }
  const pitch = (table.right - LEFT + GAP) / options.length
  const top = table.bottom + 12
  const bottom = top + getBoxTableRowHeight(layout)
  const shapes = options.flatMap(({ value, label }, at): FigureShape[] => {
    const isPressed = value === chosen
    const x = LEFT + at * pitch
    const drawButton = (style: LabelledBoxStyle) => drawLabelledBox([x, top], pitch - GAP, label, style, layout)
    if (key === undefined)
      return drawButton({
        target: { id: value, label, isPressed },
        ...(isPressed && { tone: 'selected', isBold: true }),
      })
    if (value !== key && !isPressed) return drawButton({ tone: 'muted' })
    const tone = value === key ? 'right' : 'wrong'
    return [
      ...drawButton({ tone, isBold: true }),
      { type: 'text', at: [x + (pitch - GAP) / 2, bottom + 8], text: tone, tone },
    ]
  })
  return { shapes, bottom: bottom + 13 }
}
