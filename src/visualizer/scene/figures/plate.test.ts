import { expect, test } from 'vitest'
import type { Card } from '#engine/simulator/protocol/figures/cards.ts'
import type { Schedule } from '#engine/simulator/protocol/figures/schedule.ts'
import type { LabelMark, LossMark, Mark as HighlightMark } from '../highlight.ts'
import { rectsOverlap } from '../layout/geometry.ts'
import type { StageViewport } from '../layout/stage-sizes.ts'
import { estimateTextWidth as textWidth } from '../testing/figure-drawing.ts'
import { slideViewports, testStageViewports } from '../testing/layout-overlaps.ts'
import { drawCardWithLosses } from './cards/losses.ts'
import type { Mark } from './figure.ts'
import { createFigure } from './schedule/figure.ts'
import { getSeparateCanvas } from './separate-canvas.ts'

const getCanvas = (box: StageViewport, marks: readonly HighlightMark[]) => ({
  ...getSeparateCanvas(box),
  at: 0,
  em: 16,
  textWidth,
  highlight: { marks, earlier: [] },
})

const readPlates = (marks: readonly Mark[]): string =>
  marks.flatMap((mark) => ('text' in mark && mark.tone === 'bg' ? mark.text : [])).join(' ')

const txns = ['T1', 'T2', 'T3']
const fullSchedule: Schedule = {
  title: 'Schedule',
  columns: txns.map((txn) => ({ txn, heading: txn, node: 'n1', isSelected: false })),
  steps: Array.from({ length: 30 }, (_, i) => ({ txn: `T${(i % 3) + 1}`, kind: 'done', text: 'read x' })),
  locks: [],
  graph: { title: 'Wait-for graph', vertices: txns.map((id) => ({ id, text: id })), edges: [] },
}

test.each([testStageViewports.laptop, testStageViewports.phone, slideViewports.wideHalf])(
  'a full schedule has room for the label of each transaction, at $width px',
  (box) => {
    const label: LabelMark = { is: 'label', look: 'waiting', node: 'n1', text: 'waits for x', since: 0 }
    const labels = txns.map((txn) => ({ ...label, items: [txn] }))
    const marks = createFigure(fullSchedule).draw(getCanvas(box, labels))
    const areas = marks.filter((mark) => 'path' in mark).flatMap(({ covers, bounds }) => covers ?? bounds ?? [])

    expect(readPlates(marks)).toBe('T1: waits for x T2: waits for x T3: waits for x')
    expect(areas.filter((a) => areas.some((b) => a !== b && rectsOverlap(a, b)))).toEqual([])
  },
)

test('a card shows a discarded value as lost only if its own write is lost', () => {
  const card: Card = {
    title: 'Stored',
    as: 'tall',
    cells: [{ text: 'x = 2', detail: '5 ms', style: 'out', write: 'a' }, { text: 'x = 1' }],
  }
  const draw = (write: string) => {
    const loss = { is: 'loss', status: 'lost', write, text: 'x = 2', client: 'c1', since: 0 } as LossMark
    const rect = { left: 0, top: 0, right: 250, bottom: 90 }
    return drawCardWithLosses(card, 'n1', rect, getCanvas(testStageViewports.laptop, [loss]))
  }

  expect(readPlates(draw('a'))).toBe('x = 2: lost 5 ms')
  expect(readPlates(draw('b'))).toBe('')
})
