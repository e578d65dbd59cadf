import type { DraggedNodePosition } from '#core/engine/scenario/node-position.ts'
import { hasMainDiagram } from '#core/engine/scenario/main-diagram.ts'
import { drawDiagram } from '#ui/timeline/spacetime/picture.ts'
import type { Micros } from '#core/engine/protocol.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import { getQuestionHiddenNodes } from '#runtime/player/spoilers.ts'
import type { Run } from '#runtime/run.ts'
import { getThemePalette } from '#ui/timeline/spacetime/paint/palette.ts'
import type { DiagramPalette } from '#view-model/spacetime/paint/palette.ts'
import { escapeHtml } from '#view-model/drawing/html.ts'
import { getEmbeddedFontCss } from '#ui/browser/embedded-fonts.ts'
import { getLostOrAtRiskWrites } from '#ui/state/selectors/at-risk-writes.ts'
import { addResponseCards } from '#ui/stage/draw/annotations/response-cards.ts'
import { FaultAnimations } from '#ui/stage/draw/animations/faults.ts'
import { StageRenderer } from '#ui/stage/draw/stage-renderer.ts'
import type { AnimationFrameClock } from '#ui/stage/draw/animations/animator.ts'
import { buildStageFrame } from '#ui/stage/draw/frame-diff.ts'
import { getFigure, loadFigure } from '#ui/stage/figure-registry.ts'
import { serializeSvg } from './svg-serializer.ts'
import './offscreen-stage.css'
import { formatTime } from '#view-model/scene/text/format.ts'
import { getStageCaption } from '#view-model/narration/caption.ts'
import { truncateToWidth, textWidth } from '#ui/stage/draw/svg/text-width.ts'
import { wrapText } from '#view-model/scene/text/text-wrapping.ts'
import { mediaExportSizes, type MediaExportOptions } from './settings.ts'

/** Text is enlarged because exported images are viewed at small sizes or from a distance. */
const FONT_SCALE = 1.1

/** The run to export. `hidesOutcome` omits whatever would give away the answer to an open question. */
export interface RunForMediaExport {
  readonly run: Run
  readonly hidesOutcome: boolean
  readonly movedNodes: readonly DraggedNodePosition[]
}

/** Renders the cluster at any moment of a run as SVG, off screen, for image and video export. */
export class OffscreenStage {
  readonly width: number
  readonly height: number
  private readonly subject: RunForMediaExport
  private readonly container = document.createElement('div')
  private readonly svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg')
  private readonly renderer: StageRenderer
  private readonly palette: DiagramPalette
  private readonly fonts: string

  /** Creates an off-screen renderer. `clock` drives the animations and defaults to the page's clock. */
  static async open(
    subject: RunForMediaExport,
    options: MediaExportOptions,
    clock?: AnimationFrameClock,
  ): Promise<OffscreenStage> {
    const fonts = await getEmbeddedFontCss()
    return new OffscreenStage(subject, options, fonts, clock)
  }

  private constructor(
    subject: RunForMediaExport,
    { size, theme }: MediaExportOptions,
    fonts: string,
    clock: AnimationFrameClock | undefined,
  ) {
    this.subject = subject
    this.fonts = fonts
    this.palette = getThemePalette(theme)
    const { width, height } = mediaExportSizes[size]
    this.width = width
    this.height = height
    const { container, svg } = this
    container.className = 'offscreen-stage'
    container.dataset['theme'] = theme
    container.inert = true
    container.style.width = `${width}px`
    container.style.height = `${height - LEGEND_PX}px`
    svg.setAttribute('class', 'stage')
    container.append(svg)
    document.body.append(container)
    this.renderer = new StageRenderer(svg, () => false, clock)
    this.renderer.faultEffects = new FaultAnimations(this.renderer)
    addResponseCards(this.renderer)
    this.renderer.resize({ width, height: height - LEGEND_PX, scale: FONT_SCALE })
  }

  /** Returns a complete SVG file. `isPaused` adds the labels that are shown only while playback is paused. */
  async renderSvg(at: Micros, moment: RunMoment, isPaused: boolean): Promise<string> {
    const { subject, width, height, palette } = this
    const { run, hidesOutcome } = subject
    const { plan } = run
    const box = { width, height: height - LEGEND_PX, scale: FONT_SCALE }
    const figure = hasMainDiagram(plan.scenario)
      ? drawDiagram(run, { ...moment, at }, box, { palette, hidesOutcome, isPlaying: !isPaused })
      : await this.drawGraph(at, moment, isPaused)
    const y = height - LEGEND_PX
    return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img" font-family="'Atkinson Hyperlegible Next Variable', 'Atkinson Hyperlegible Next', system-ui, sans-serif">
<title>${escapeHtml(plan.scenario.title)}</title>
<style>${this.fonts}</style>
<rect width="${width}" height="${height}" fill="${palette.bg}"/>
${figure}
${renderLegend(run, { at, step: moment.step }, { width, y, palette })}
</svg>
`
  }

  private async drawGraph(at: Micros, moment: RunMoment, isPaused: boolean): Promise<string> {
    const { svg } = this
    const { run, hidesOutcome, movedNodes } = this.subject
    const { plan } = run
    svg.toggleAttribute('data-resting', isPaused)
    await loadFigure(plan)
    const hidden = hidesOutcome ? getQuestionHiddenNodes(plan, at) : undefined
    this.renderer.draw({
      ...buildStageFrame(run, moment, at),
      risks: hidesOutcome ? new Map() : getLostOrAtRiskWrites(run, moment),
      figure: getFigure(run, moment, at, { hidden }),
      hidden,
      movedNodes,
      isPlaying: !isPaused,
    })
    await this.renderer.layoutController.loading
    return serializeSvg(svg)
  }

  close(): void {
    this.renderer.dispose()
    this.container.remove()
  }
}

/** The height of the strip at the bottom of an exported image, which has the title, time and caption. */

const LEGEND_PX = 112
const MARGIN_PX = 28
const TITLE_PX = 19
const CAPTION_PX = 24
const LINE_PX = 31
const CAPTION_LINES = 2

interface LegendLayout {
  readonly width: number
  readonly y: number
  readonly palette: DiagramPalette
}

function renderLegend(run: Run, moment: RunMoment, { width, y, palette }: LegendLayout): string {
  const { plan } = run
  const { tone, text } = getStageCaption(run, moment)
  const maxWidth = width - 2 * MARGIN_PX
  const time = formatTime(moment.at, plan)
  const title = truncateToWidth(plan.scenario.title, TITLE_PX, maxWidth - textWidth(time, TITLE_PX) - MARGIN_PX)
  const lines = wrapText(text, (line) => textWidth(line, CAPTION_PX) <= maxWidth, CAPTION_LINES)

  const textElement = (content: string, x: number, baseline: number, attributes: string) =>
    `<text x="${x}" y="${y + baseline}" ${attributes}>${escapeHtml(content)}</text>`
  const small = `font-size="${TITLE_PX}" fill="${palette.muted}"`
  const large = `font-size="${CAPTION_PX}" font-weight="600" fill="${tone === 'broken' ? palette.lost : palette.ink}"`
  return [
    `<rect y="${y}" width="${width}" height="${LEGEND_PX}" fill="${palette.bg}"/>`,
    `<path d="M0 ${y}H${width}" stroke="${palette.line}" stroke-width="2"/>`,
    textElement(title, MARGIN_PX, 32, `${small} font-weight="700"`),
    textElement(
      time,
      width - MARGIN_PX,
      32,
      `${small} font-weight="600" text-anchor="end" font-variant-numeric="tabular-nums"`,
    ),
    ...lines.map((line, index) => textElement(line, MARGIN_PX, 66 + index * LINE_PX, large)),
  ].join('')
}
