/** Zooms and scrolls a figure to the marked events, such as a commit and the abort that contradicts it. */
import type { Micros } from '#engine/simulator/protocol.ts'
import type { Mark } from '../highlight.ts'
import type { SpaceTimeDiagramModel } from './diagram-model.ts'
import { getLatestX, type DiagramExtent, type DiagramLayout } from './figure-layout.ts'
import { listSpots } from './mark-positions.ts'

export interface FramedMarks {
  readonly model: SpaceTimeDiagramModel
  readonly marks: readonly Mark[]
  /** If it is given, the latest events at this time must stay in view too. */
  readonly now?: Micros | undefined
}

const MARGIN_EM = 2
/** The room for the labels after the last marked event, if the diagram goes on that far. */
const LABEL_ROOM_EM = 10
/** The margins do not shrink with the scale. */
const ZOOM_SLACK = 1.1
/** Any further, and the messages could not be told apart. */
const MAX_ZOOM_OUT = 2

/** Returns the left edges that would show each marked event, and the right edge that shows all of them. */
function getEdges({ model, marks, now }: FramedMarks, { coords, fontSize }: DiagramLayout) {
  const margin = fontSize * MARGIN_EM
  const xs = marks.flatMap((mark) => listSpots({ model, coords }, mark)).map(({ x }) => x)
  const latestX = now === undefined ? 0 : getLatestX(model, coords, now)
  return { lefts: xs.map((x) => x - margin), right: Math.max(latestX, ...xs.map((x) => x + margin)) }
}

/** Returns a larger extent, if the marks fit the view only with that. */
export function fitMarks(
  framed: FramedMarks,
  extent: DiagramExtent,
  layOut: (extent: DiagramExtent) => DiagramLayout,
): DiagramExtent {
  const countViews = (layout: DiagramLayout) => {
    const { lefts, right } = getEdges(framed, layout)
    return (right - Math.min(right, ...lefts)) / layout.coords.right
  }

  const layout = layOut(extent)
  const views = countViews(layout)
  if (views <= 1 || views > MAX_ZOOM_OUT) return extent

  const { right: width, scale, columns } = layout.coords
  const needed = ((views * width) / scale) * ZOOM_SLACK
  const larger = columns ? { ...extent, columns: needed } : { ...extent, span: needed }
  return countViews(layOut(larger)) <= 1 ? larger : extent
}

/**
 * Returns the scroll position nearest to `left` that shows the marks, or the later ones if they do not all fit. At
 * `followedLeft`, the figure shows its latest events.
 */
export function revealMarks(framed: FramedMarks, left: number, followedLeft: number, layout: DiagramLayout): number {
  if (framed.marks.length === 0) return left

  const { lefts, right } = getEdges(framed, layout)
  const minLeft = right - layout.coords.right
  const reachable = lefts.filter((edge) => edge >= minLeft)
  if (reachable.length === 0) return left

  const roomyLeft = Math.min(minLeft + layout.fontSize * LABEL_ROOM_EM, followedLeft)
  const wanted = Math.max(left, minLeft, roomyLeft)
  return Math.round(Math.max(0, Math.min(wanted, ...reachable)))
}
