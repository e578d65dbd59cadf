import type { NodeId } from '#engine/simulator/protocol.ts'
import type { Card } from '#engine/simulator/protocol/figures/cards.ts'
import { NO_HIGHLIGHT, type LossMark, type Mark as HighlightMark } from '../../highlight.ts'
import type { Rect } from '../../layout/geometry.ts'
import { listPlateShapes } from '../../layout/highlight/plate-shapes.ts'
import { toLossPlate } from '../../layout/highlight/plate-texts.ts'
import type { Mark } from '../figure.ts'
import { drawPlate } from '../plate.ts'
import { drawCard, getCardBody, getLegibleRowWidth, type CardCanvas } from './card.ts'

const GAP_PX = 5
/** A plate gives up this much of its padding, to be as high as a cell. */
const SPARE_HEIGHT_EM = 0.7

/**
 * Draws a card of stored values. The writes that its server has lost take the place of the discarded values. If they do
 * not fit, the graph shows them beside the server.
 */
export function drawCardWithLosses(card: Card, node: NodeId, rect: Rect, canvas: CardCanvas): readonly Mark[] {
  const plate = findLossPlate(card, node, canvas)
  if (!plate) return drawCard(card, rect, canvas)

  const cells = card.cells.filter(({ style }) => style !== 'out')
  const body = getCardBody(card, rect, canvas)
  const room = body.right - body.left - getLegibleRowWidth(cells, canvas) - GAP_PX
  const maxHeight = body.bottom - body.top + SPARE_HEIGHT_EM * canvas.em
  const shapes = listPlateShapes(plate, canvas.sizes, canvas.textWidth)
  const shape = shapes.find(({ halfSize }) => 2 * halfSize.x <= room && 2 * halfSize.y <= maxHeight)
  if (!shape) return drawCard(card, rect, canvas)

  const width = 2 * shape.halfSize.x
  return [
    ...drawCard({ ...card, cells, empty: '' }, rect, canvas, width + GAP_PX),
    ...drawPlate(plate, shape, { ...body, right: body.left + width, kind: 'lost', nodeId: node }),
  ]
}

function findLossPlate({ cells }: Card, node: NodeId, { highlight = NO_HIGHLIGHT }: CardCanvas) {
  const findCell = (loss: LossMark) => cells.find(({ write }) => write === loss.write)
  const isLostHere = (mark: HighlightMark): mark is LossMark =>
    mark.is === 'loss' && mark.status === 'lost' && (mark.server === node || findCell(mark) !== undefined)

  const isEarlier = !highlight.marks.some(isLostHere)
  const losses = (isEarlier ? highlight.earlier : highlight.marks).filter(isLostHere)
  if (losses.length === 0) return undefined

  const plate = { ...toLossPlate(node, 'lost', losses), isEarlier }
  const [cell] = losses.length === 1 ? losses.map(findCell) : []
  return cell ? { ...plate, detail: cell.detail } : plate
}
