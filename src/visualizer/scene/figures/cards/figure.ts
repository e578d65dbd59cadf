import type { Card, CardsFigure } from '#engine/simulator/protocol/figures/cards.ts'
import type { Rect } from '../../layout/geometry.ts'
import { getStageBounds } from '../../layout/nodes/extents.ts'
import type { Figure, FigureCanvas, Mark } from '../figure.ts'
import { boxPath } from '../marks.ts'
import { drawCard, drawSmallText, getCardFontPx, getCardHeight } from './card.ts'
import { drawCardWithLosses } from './losses.ts'
import { createNodeLayout, fitToStage, placeCards, placeSummary } from './placement.ts'
import { drawArrows, drawParked, drawTrips } from './traffic.ts'

/** More servers than this keep the graph's own layout and rows of cells. */
const MAX_SERVERS = { polygon: 7, star: 9, ring: 12, graph: Infinity }

export function createFigure(full: CardsFigure): Figure {
  const fits = full.servers.length <= MAX_SERVERS[full.shape]
  const data: CardsFigure = fits ? full : { ...full, shape: 'graph', cards: new Map(), parked: [], trips: [] }
  const { shape, summary = [], footnote } = data
  const cards = [...(data.cards?.values() ?? [])]
  const heights = [...cards.slice(0, 1), ...summary].map((card) => getCardHeight(card, 1))
  return {
    description: describe(data),
    placement: {
      key: [shape, ...(data.cards?.keys() ?? []), ...heights, footnote === undefined].join(),
      layOut: createNodeLayout(data),
    },
    hidesRows: cards.length > 0 || data.hidesRows === true,
    isAnimated: cards.some(({ title }) => typeof title !== 'string'),
    draw: (canvas) => (canvas.box.isSmall ? [] : draw(data, canvas)),
  }
}

function draw(full: CardsFigure, figureCanvas: FigureCanvas): readonly Mark[] {
  const { box, sizes, positions } = figureCanvas
  const em = getCardFontPx(box, sizes.small)
  const canvas = { ...figureCanvas, em }
  const data = fitToStage(full, box, em)
  const { cards, summary = [], footnote } = data
  const servers = data.servers.flatMap((id) => positions.get(id) ?? [])
  const summaryAreas = placeSummary(data, servers, canvas)
  return [
    ...drawArrows(data, canvas),
    ...drawTrips(data, canvas),
    ...drawParked(data, canvas),
    ...[...placeCards(data, canvas)].flatMap(([node, rect]): readonly Mark[] => {
      const card = cards?.get(node) as Card
      return [
        { path: boxPath(rect, em * 0.6), fill: 'bg', tone: 'line', strokePx: 1.5, covers: rect, node },
        ...(data.listsValues ? drawCardWithLosses(card, node, rect, canvas) : drawCard(card, rect, canvas)),
      ]
    }),
    ...summary.flatMap((card, i) => drawCard(card, summaryAreas[i] as Rect, canvas)),
    ...(footnote ? drawSmallText(footnote, getStageBounds(box), box.height - em, canvas) : []),
  ]
}

const STYLE_WORDS = { open: 'pending', confirmed: 'confirmed', changed: 'highlighted', out: 'discarded', bare: '' }

function describeCard({ label, title, cells, empty = '', note }: Card): string {
  const texts = cells.map(({ text, detail, style }) =>
    [text, detail, style && STYLE_WORDS[style]].filter(Boolean).join(' '),
  )
  const heading = [label, typeof title === 'string' && title].filter(Boolean).join(', ')
  return `${heading}: ${texts.filter(Boolean).join(', ') || empty}.${note ? ` ${note}.` : ''}`
}

const describe = ({ cards, summary = [], parked = [], footnote = '' }: CardsFigure): string =>
  [
    ...[...(cards?.values() ?? []), ...summary].map(describeCard),
    ...parked.map(({ description }) => description),
    footnote,
  ]
    .join(' ')
    .trim()
