import { expect, test } from 'vitest'
import type { Card } from '#engine/simulator/protocol/figures/cards.ts'
import { isRectWithin } from '../../layout/geometry.ts'
import { estimateTextWidth } from '../../testing/figure-drawing.ts'
import { slideViewports } from '../../testing/layout-overlaps.ts'
import { drawLegibleMarks, getTextRect } from '../marks.ts'
import { getSeparateCanvas } from '../separate-canvas.ts'
import { drawCard } from './card.ts'

const canvas = { ...getSeparateCanvas(slideViewports.standardHalf), at: 0, textWidth: estimateTextWidth, em: 20 }
const requests = ['(1, S1)', '(2, S2)', '(3, S3)', '(4, S4)']
const card: Card = { title: 'Queue by (timestamp, node)', cells: requests.map((text) => ({ text })) }

test.each([
  ['wraps its cells if it is high enough', 160, requests],
  ['counts the cells that do not fit', 115, ['(1, S1)', '3 hidden']],
])('a card on a slide %s', (_, bottom, cells) => {
  const rect = { left: 0, top: 0, right: 250, bottom }
  const marks = drawLegibleMarks({ description: '', draw: () => drawCard(card, rect, canvas) }, canvas)
  const texts = marks.filter((mark) => 'text' in mark)

  expect(texts.map(({ text }) => text)).toEqual(['Queue by (timestamp,', 'node)', ...cells])
  expect(texts.filter((text) => text.sizePx < 20 || !isRectWithin(getTextRect(text, estimateTextWidth), rect))).toEqual(
    [],
  )
})
