import type { Micros, NodeId } from '#core/engine/protocol.ts'
import type { TraceEvent } from '#core/engine/trace.ts'
import { getEventX } from './coordinates.ts'
import type { SpaceTimeDiagramModel } from './diagram-model.ts'
import { getFigureLabel, getLabelKind } from './event-labels.ts'
import type { DiagramExtent, DiagramLayout } from './figure-layout.ts'

/** Keeps both halves of a violation in the figure, such as a commit and the abort that contradicts it. */

/** Returns the labeled events that show what each of `nodes` had done when they violated a guarantee at `at`. */
export function findEvidence(
  model: SpaceTimeDiagramModel,
  nodes: readonly NodeId[],
  at: Micros,
): readonly TraceEvent[] {
  const marks = nodes.length > 0 ? model.marksBetween(0, at) : []

  return nodes.flatMap((id) => {
    const labeled = marks.flatMap(({ event, node }) =>
      node === id && event.kind === 'note' && getFigureLabel(event, model) !== '' ? event : [],
    )
    const outcome = labeled.findLast((event) => getLabelKind(event, model) === 'outcome')
    // A node that contradicts itself has both halves on its own lane.
    const latest = labeled.slice(nodes.length > 1 ? -1 : -2)
    return outcome ? [outcome, ...latest] : latest
  })
}

/** The room beside the evidence. On the right are the last label and the violation's sign. */
const MARGINS_EM = { left: 1, label: 8, sign: 1.5 }

function getRange(evidence: readonly TraceEvent[], { coords, fontSize }: DiagramLayout) {
  const xs = evidence.flatMap((event) => getEventX(coords, event) ?? [])
  if (xs.length === 0) return undefined

  const label = coords.columns ? coords.scale : fontSize * MARGINS_EM.label
  return {
    left: Math.min(...xs) - fontSize * MARGINS_EM.left,
    right: Math.max(...xs) + label + fontSize * MARGINS_EM.sign,
  }
}

/** Returns a larger extent, if the evidence fits the view only with that. */
export function fitEvidence(
  evidence: readonly TraceEvent[],
  extent: DiagramExtent,
  layOut: (extent: DiagramExtent) => DiagramLayout,
): DiagramExtent {
  const measure = (layout: DiagramLayout) => {
    const { left = 0, right = 0 } = getRange(evidence, layout) ?? {}
    return right - left
  }
  const fits = (layout: DiagramLayout) => measure(layout) <= layout.coords.right

  if (evidence.length === 0) return extent
  const layout = layOut(extent)
  if (fits(layout)) return extent

  const needed = (measure(layout) / layout.coords.scale) * ZOOM_SLACK
  const larger = layout.coords.columns ? { ...extent, columns: needed } : { ...extent, span: needed }
  return fits(layOut(larger)) ? larger : extent
}

/** The margins do not shrink with the scale. */
const ZOOM_SLACK = 1.15

/**
 * Returns the scroll position nearest to `left` that shows the evidence, or its later half if it does not fit. The
 * figure can scroll as far as `maxLeft`.
 */
export function revealEvidence(
  evidence: readonly TraceEvent[],
  left: number,
  maxLeft: number,
  layout: DiagramLayout,
): number {
  const range = getRange(evidence, layout)
  if (!range) return left

  const minLeft = Math.min(range.right - layout.coords.right, maxLeft)
  return Math.round(Math.max(0, minLeft, Math.min(left, range.left)))
}
