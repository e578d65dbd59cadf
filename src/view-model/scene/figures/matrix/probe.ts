import type { Probe, ProbeHop } from '../../../../core/engine/protocol/figures/matrix.ts'
import {
  distance,
  distanceToRect,
  isRectWithin,
  lerpPoint,
  rectsOverlap,
  type Point,
  type Rect,
} from '../../layout/geometry.ts'
import { getStageBounds, NODE_RIM_WIDTH } from '../../layout/nodes/extents.ts'
import type { StageViewport } from '../../layout/stage-sizes.ts'
import type { FigureCanvas, Mark, TextMark, Tone } from '../figure.ts'
import { drawArrow, getTextRect } from '../marks.ts'

const TONES: Readonly<Record<ProbeHop['kind'], Tone>> = { ping: 'leader', 'ping-req': 'client', ack: 'committed' }

/** Draws a probe's messages on the graph, dashed unless they have arrived. Each kind gets one label, if it has space. */
export function drawProbe({ title, hops }: Probe, graph: StageViewport, canvas: FigureCanvas): readonly Mark[] {
  const { sizes, positions, textWidth } = canvas
  const em = sizes.small
  const reach = sizes.radius + NODE_RIM_WIDTH * sizes.unit
  const marks: Mark[] = []
  const labels = new Map<string, Rect>()
  const addLabel = (label: TextMark): void => {
    const rect = getTextRect(label, textWidth)
    const isFree =
      isRectWithin(rect, getStageBounds(graph)) &&
      [...labels.values()].every((other) => !rectsOverlap(rect, other)) &&
      [...positions.values()].every((center) => distanceToRect(rect, center) > reach)
    if (!isFree || labels.has(label.text)) return
    labels.set(label.text, rect)
    marks.push(label)
  }
  addLabel({ text: title, x: em * 0.8, y: em * 1.2, sizePx: em, anchor: 'start', tone: 'muted', isBold: true })
  for (const { from, to, kind, hasArrived, isLost } of hops) {
    const [a, b] = [positions.get(from), positions.get(to)]
    if (!a || !b || distance(a, b) < 2 * reach + 4) continue
    // Each arrow bends to its left, so that a ping and its ack do not cover each other.
    const normal = { x: (b.y - a.y) / distance(a, b), y: (a.x - b.x) / distance(a, b) }
    const beside = (offset: number): Point => {
      const { x, y } = lerpPoint(a, b, 0.5)
      return { x: x + normal.x * offset, y: y + normal.y * offset }
    }
    const bend = Math.min(em * 1.1, distance(a, b) * 0.08)
    const via = beside(2 * bend)
    const leave = (center: Point) => lerpPoint(center, via, reach / distance(center, via))
    const tone = TONES[kind]
    marks.push(
      ...drawArrow({ from: leave(a), to: leave(b), via }, { tone, strokePx: em * 0.17, isDashed: !hasArrived }),
    )
    const text = isLost ? `${kind} lost` : kind
    const gap = (Math.abs(normal.x) * textWidth(text, em)) / 2 + em * 1.1
    addLabel({ text, ...beside(bend + gap), sizePx: em, tone, isBold: true })
  }
  return marks
}
