import type { Schedule } from '#engine/simulator/protocol/figures/schedule.ts'
import type { LabelMark } from '../../highlight.ts'
import type { Rect } from '../../layout/geometry.ts'
import type { StageViewport } from '../../layout/stage-sizes.ts'
import type { NodeNameLookup } from '../../text/format.ts'
import type { Figure } from '../figure.ts'
import { drawWithPlates, getItem, withRings } from '../item-plates.ts'
import { getFigureFontPx } from '../text-blocks.ts'
import { describeDigraph, drawDigraph } from './digraph.ts'
import { drawSteps } from './steps.ts'

/** The schedule's share of the width, or of the height if the graph is below it. */
const STEPS_SHARE = 0.58
/** Its share of the height above a graph whose vertices are on a line. */
const STEPS_SHARE_ABOVE_LINE = 0.66
/** The least widths side by side, in multiples of the stage's minimum font size. */
const MIN_COLUMN_EM = 6.5
const MIN_GRAPH_EM = 13

export const createFigure = (schedule: Schedule, nameOf: NodeNameLookup = String): Figure => ({
  description: `${describeSteps(schedule)} ${describeDigraph(schedule.graph)}`,
  isAnimated: schedule.graph.edges.some(({ timesOutAt, probes }) => timesOutAt !== undefined || probes?.length),
  draw(canvas) {
    const em = getFigureFontPx(canvas)
    const [steps, graph] = splitStage(canvas.box, em, schedule)
    const drawing = {
      draw: (area: Rect) => drawSteps(schedule, area, em, canvas),
      nameOf,
      findSubject: (label: LabelMark) => schedule.columns.find(({ txn }) => txn === getItem(label))?.txn,
      columnWidth: (steps.right - steps.left) / Math.max(1, schedule.columns.length) - em,
    }
    return [
      ...drawWithPlates(drawing, steps, canvas),
      ...withRings(drawDigraph(schedule.graph, graph, em, canvas), canvas),
    ]
  },
})

function describeSteps({ title, steps, footnote = '' }: Schedule): string {
  const sentences = steps.map(({ txn, text, detail }) => `${txn}: ${text}${detail ? ` ${detail}` : ''}.`)
  return `${title}. ${sentences.join(' ') || 'No steps yet.'} ${footnote}`.trim()
}

/** Puts the graph beside the schedule, or below it on a narrow stage. */
function splitStage(box: StageViewport, em: number, { columns, graph }: Schedule): readonly [Rect, Rect] {
  const { width, height, minFontPx = 0 } = box
  const { vertices, order } = graph
  const margin = Math.min(1.4 * em, Math.min(width, height) / 40)
  const all = { left: margin, top: margin, right: width - margin, bottom: height - margin }
  const x = Math.max(width * STEPS_SHARE, columns.length * MIN_COLUMN_EM * minFontPx)
  const y = height * (order || vertices.length <= 2 ? STEPS_SHARE_ABOVE_LINE : STEPS_SHARE)
  return width > 1.25 * height && width - x >= MIN_GRAPH_EM * minFontPx
    ? [
        { ...all, right: x - margin },
        { ...all, left: x + margin },
      ]
    : [
        { ...all, bottom: y },
        { ...all, top: y + margin / 2 },
      ]
}
