import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { RunMoment } from '../../../core/engine/timeline.ts'
import type { Player } from '../../../runtime/player/player.ts'
import type { Run } from '../../../runtime/run.ts'
import type { StageViewport } from '../../../view-model/scene/layout/stage-sizes.ts'
import { getLaneY } from '../../../view-model/scene/spacetime/coordinates.ts'
import { getPreviewDiagram, getSpaceTimeDiagram } from '../../../view-model/scene/spacetime/diagram-model.ts'
import {
  getFollowedLeft,
  layOutDiagram,
  measureDiagram,
  scrollDiagram,
} from '../../../view-model/scene/spacetime/figure-layout.ts'
import { getNodeName } from '../../../view-model/scene/text/format.ts'
import { findViolationNodePath } from '../../stage/draw/annotations/violation-line.ts'
import { truncateToWidth } from '../../stage/draw/svg/text-width.ts'
import type { MountedEssayFigure } from '../../stage/essay-figure.ts'
import type { StaticStageMarkup } from '../../stage/static-stage.ts'
import { getLostOrAtRiskWrites } from '../../state/selectors/at-risk-writes.ts'
import { rectToPolygon, type DiagramDrawingBackend } from './paint/drawing-backend.ts'
import type { PaintInput } from './paint/input.ts'
import { paintSpaceTimeDiagram } from './paint/painter.ts'
import type { DiagramPalette } from './paint/palette.ts'
import { SvgBackend } from './paint/svg-backend.ts'

/** Pictures of the diagram as SVG, for essays, thumbnails and exported images. They need no DOM. */

/** Refers to the page's colors, so that a picture follows the theme. */
const themedPalette = new Proxy({}, { get: (_, token) => `var(--${String(token)})` }) as DiagramPalette

interface PictureOptions {
  readonly palette?: DiagramPalette
  /** Leaves out lost writes and violations, which may answer a question. */
  readonly hidesOutcome?: boolean
  readonly isPlaying?: boolean
  /** Scales the picture to the events so far, instead of the whole run. */
  readonly fitsMoment?: boolean
  readonly focus?: readonly NodeId[] | undefined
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
    const at = { x: left + 8, y: (getLaneY(coords, node) ?? 0) + fontSize * 0.3 }
    pen.text(name, at, { fontSize, color: palette.ink, weight: 700 })
  }
}

/** Returns the markup of the diagram at one moment, for an SVG element of the size of `box`. */
export function drawDiagram(run: Run, moment: RunMoment, box: StageViewport, options: PictureOptions = {}): string {
  const { timeline, plan } = run
  const { palette = themedPalette, hidesOutcome, isPlaying, fitsMoment, focus } = options
  const model = getSpaceTimeDiagram(timeline, moment, 'figure')
  while (!model.advance(moment));
  const view = { ...box, isCausal: plan.scenario.stage?.diagram === 'causal', hidesRoutine: false }
  const {
    coords: start,
    fontSize,
    namesWidth,
  } = layOutDiagram(model, measureDiagram(fitsMoment ? model : getPreviewDiagram(timeline)), view)
  const coords = scrollDiagram(start, getFollowedLeft(model, start, moment.at))
  const outcome =
    hidesOutcome || isPlaying
      ? { writeRisks: new Map() }
      : { writeRisks: getLostOrAtRiskWrites(run, moment), violation: findViolationNodePath(run, moment) }
  const input = { model, coords, palette, fontSize, focus, now: moment.at, dirtyX: coords.left, isStill: !isPlaying }
  const pen = new SvgBackend()
  paintWithNames(pen, { ...input, ...outcome, isDense: false, cone: undefined }, namesWidth)
  return pen.toGroup(namesWidth - coords.left)
}

export function renderStaticDiagram(run: Run, at: Micros, box: StageViewport, hidesOutcome = false): StaticStageMarkup {
  return {
    markup: drawDiagram(run, run.timeline.momentAt(at), box, { hidesOutcome, fitsMoment: true }),
    unit: '1px',
    small: '12px',
  }
}

/** Keeps the diagram of a player's run in `svg`, as a figure in an essay. */
export function mountEssayDiagram(svg: SVGSVGElement, player: Player): MountedEssayFigure {
  let focus: readonly NodeId[] | undefined
  let box = { width: 0, height: 0, scale: 1 }
  const draw = () => {
    const { moment, at, status } = player.getState()
    const options = { focus, isPlaying: status === 'playing' }
    if (box.width > 0) svg.innerHTML = drawDiagram(player.run(), { ...moment, at }, box, options)
  }
  const observer = new ResizeObserver(() => {
    box = { width: svg.clientWidth, height: svg.clientHeight, scale: 1 }
    draw()
  })
  observer.observe(svg)
  svg.dataset['figure'] = 'static'
  svg.setAttribute('role', 'img')
  svg.setAttribute('aria-label', 'Space-time diagram of the messages between nodes')
  const cleanups = [
    player.subscribe(draw),
    player.onFrame(draw),
    () => observer.disconnect(),
    () => svg.replaceChildren(),
  ]
  return {
    pointAt(node) {
      focus = node === undefined ? undefined : [node]
      draw()
    },
    unmount: () => cleanups.forEach((cleanup) => cleanup()),
  }
}
