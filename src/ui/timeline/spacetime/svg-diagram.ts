import type { RunMoment } from '#core/engine/timeline.ts'
import type { Player } from '#runtime/player/player.ts'
import type { Run } from '#runtime/run.ts'
import type { StageViewport } from '#view-model/scene/layout/stage-sizes.ts'
import { getLaneY } from '#view-model/scene/spacetime/coordinates.ts'
import { getPreviewDiagram, getSpaceTimeDiagram, hasPreview } from '#view-model/scene/spacetime/diagram-model.ts'
import {
  getFollowedLeft,
  layOutDiagram,
  measureDiagram,
  scrollDiagram,
} from '#view-model/scene/spacetime/figure-layout.ts'
import { rectAround, type Point } from '#view-model/scene/layout/geometry.ts'
import type { NodeLook } from '#view-model/scene/nodes/node-look.ts'
import { getLaneLookAt } from '#view-model/scene/spacetime/role-spans.ts'
import { getNodeName } from '#view-model/scene/text/format.ts'
import { textWidth, truncateToWidth } from '#ui/stage/draw/svg/text-width.ts'
import { lineSegment, rectToPolygon, type DiagramDrawingBackend } from './paint/drawing-backend.ts'
import type { PaintInput } from './paint/input.ts'
import { paintSpaceTimeDiagram } from './paint/painter.ts'
import type { DiagramPalette } from './paint/palette.ts'
import { SvgBackend } from './paint/svg-backend.ts'

/** Draws the diagram as SVG, without React and the checkers. `picture.ts` adds the outcome of the run. */

/** Refers to the page's colors, so that a picture follows the theme. */
const themedPalette = new Proxy({}, { get: (_, token) => `var(--${String(token)})` }) as DiagramPalette

export interface SvgDiagramOptions extends Partial<
  Pick<PaintInput, 'palette' | 'focus' | 'preview' | 'writeRisks' | 'violation' | 'drawsCut'>
> {
  readonly isPlaying?: boolean
  /** Scales the picture to the events so far, instead of the whole run. */
  readonly fitsMoment?: boolean
}

/** Paints the diagram with the names of its lanes, in a margin of `namesWidth` on its left. */
export function paintWithNames(pen: DiagramDrawingBackend, input: PaintInput, namesWidth: number): void {
  const { model, coords, palette, fontSize } = input
  paintSpaceTimeDiagram(pen, input)
  // The margin covers whatever reaches beyond the left edge.
  const left = coords.left - namesWidth
  pen.polygons([rectToPolygon({ left, right: coords.left, top: 0, bottom: coords.height })], palette.bg)
  for (const node of coords.lanes) {
    const name = truncateToWidth(getNodeName(model.plan, node), fontSize, namesWidth - 8)
    const start = { x: left + 8, y: getLaneY(coords, node) ?? 0 }
    paintName(pen, input, name, getLaneLookAt(model.roleChanges, node, input.now), start)
  }
}

const lookFills = { leader: 'leader', holder: 'committed', candidate: 'candidate-soft', crashed: 'crashed' } as const

/** Paints a lane's name as `.node-name` in `node-looks.css` does, for pictures that have no style sheet. */
function paintName(pen: DiagramDrawingBackend, input: PaintInput, name: string, look: NodeLook, start: Point): void {
  const { palette, fontSize } = input
  const baseline = { x: start.x, y: start.y + fontSize * 0.3 }
  const style = { fontSize, color: palette.ink, weight: 700 } as const
  if (look === 'plain') return pen.text(name, baseline, style)

  const halfWidth = textWidth(name, fontSize) / 2
  const box = rectAround({ x: start.x + halfWidth, y: start.y }, halfWidth + fontSize * 0.25, fontSize * 0.65)
  const corners = rectToPolygon(box)
  const fill = palette[lookFills[look]]
  pen.polygons([corners], fill)

  if (look === 'candidate') {
    pen.lines([[...corners, ...corners.slice(0, 1)]], { color: palette.candidate, widthPx: 2, dash: [4, 4] })
    pen.text(name, baseline, style)
  } else if (look === 'crashed') {
    pen.lines([lineSegment(box.left, start.y, box.right, start.y)], { color: palette.ink, widthPx: 1.5 })
    pen.text(name, baseline, style)
  } else {
    pen.text(name, baseline, { ...style, color: palette.bg })
  }
}

/** Lays out the diagram at one moment, scrolled to its latest events if they do not all fit `box`. */
export function layOutSvgDiagram({ timeline, plan }: Run, moment: RunMoment, box: StageViewport, fitsMoment = false) {
  const model = getSpaceTimeDiagram(timeline, moment, 'figure')
  while (!model.advance(moment));
  const view = { ...box, isCausal: plan.scenario.stage?.diagram === 'causal', hidesRoutine: false }
  const layout = layOutDiagram(model, measureDiagram(fitsMoment ? model : getPreviewDiagram(timeline)), view)
  return { ...layout, model, coords: scrollDiagram(layout.coords, getFollowedLeft(model, layout.coords, moment.at)) }
}

/** Returns the markup of the diagram at one moment, for an SVG element of the size of `box`. */
export function drawSvgDiagram(run: Run, moment: RunMoment, box: StageViewport, options: SvgDiagramOptions): string {
  const { palette = themedPalette, writeRisks = new Map(), isPlaying, fitsMoment, ...marks } = options
  const { model, coords, fontSize, namesWidth } = layOutSvgDiagram(run, moment, box, fitsMoment)
  const input = { model, coords, palette, fontSize, now: moment.at, dirtyX: coords.left, isStill: !isPlaying }
  const pen = new SvgBackend()
  paintWithNames(pen, { ...input, ...marks, writeRisks, isDense: false, cone: undefined }, namesWidth)
  return pen.toGroup(namesWidth - coords.left)
}

/** Fills `svg` with the markup from `draw`, and again whenever the player or the size changes. */
export function bindDiagramToPlayer(svg: SVGSVGElement, player: Player, draw: typeof drawSvgDiagram) {
  let box = { width: 0, height: 0, scale: 1 }
  const redraw = () => {
    const { moment, at, status } = player.getState()
    if (box.width > 0) svg.innerHTML = draw(player.run(), { ...moment, at }, box, { isPlaying: status === 'playing' })
  }
  const observer = new ResizeObserver(() => {
    box = { width: svg.clientWidth, height: svg.clientHeight, scale: 1 }
    redraw()
  })
  observer.observe(svg)
  svg.setAttribute('role', 'img')
  svg.setAttribute('aria-label', 'Space-time diagram of the messages between nodes')
  const cleanups = [
    player.subscribe(redraw),
    player.onFrame(redraw),
    () => observer.disconnect(),
    () => svg.replaceChildren(),
  ]
  return { redraw, dispose: () => cleanups.forEach((cleanup) => cleanup()) }
}

/** Shows the main diagram of a page until the app has loaded. */
export const bindEarlyDiagram = (svg: SVGSVGElement, player: Player) =>
  bindDiagramToPlayer(svg, player, (run, moment, box, options) => {
    const preview = hasPreview(run.plan) ? getPreviewDiagram(run.timeline) : undefined
    return drawSvgDiagram(run, moment, box, { ...options, preview })
  })
