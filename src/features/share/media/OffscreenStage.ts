import type { Micros } from '../../../core/engine/protocol.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import type { Run } from '../../../runtime/run.ts'
import { translate } from '../../../lib/i18n.ts'
import { getThemePalette, type DiagramPalette } from '../../../ui/timeline/spacetime/palette.ts'
import { escapeHtml } from '../../../ui/browser/escape-html.ts'
import { getEmbeddedFontCss } from '../../../ui/browser/embedded-fonts.ts'
import { getAtRiskWrites } from '../../../ui/state/at-risk-writes.ts'
import { addResponseCards } from '../../../ui/stage/draw/response-cards.ts'
import { FaultEffects } from '../../../ui/stage/draw/fault-effects.ts'
import { StageRenderer } from '../../../ui/stage/draw/stage-renderer.ts'
import type { FrameClock } from '../../../ui/stage/draw/animator.ts'
import { buildStageFrame } from '../../../ui/stage/draw/frame-diff.ts'
import { hasProtocolOverlay, loadProtocolOverlay, getOverlayVisuals } from '../../../ui/stage/overlay/registry.ts'
import { serialised } from './serialise.ts'
import './pictures.css'
import { formatTime } from '../../../view-model/scene/display-names.ts'
import { getCaption } from '../../../view-model/narration/caption.ts'
import { truncateToWidth, textWidth } from '../../../ui/stage/draw/text-measure.ts'
import { wrapText } from '../../../ui/stage/draw/wrap-text.ts'
import { sizes, type Look } from './frames.ts'

/** Of type, against a laptop's: pictures are looked at small, or from afar. */
const TYPE_SCALE = 1.1

/** What pictures are of. `isVeiled`: lost writes in red would give away the answer to a question that is open. */
export interface Subject {
  readonly run: Run
  readonly isVeiled: boolean
}

/** A stage of its own that nobody sees, for pictures of a run at any moment. */
export class OffscreenStage {
  readonly width: number
  readonly height: number
  private readonly subject: Subject
  private readonly box = document.createElement('div')
  private readonly svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg')
  private readonly drawing: StageRenderer
  private readonly palette: DiagramPalette
  private readonly fonts: string

  /** `clock`: what movements go by; left out, the page's. */
  static async open(subject: Subject, look: Look, clock?: FrameClock): Promise<OffscreenStage> {
    const fonts = await getEmbeddedFontCss()
    return new OffscreenStage(subject, look, fonts, clock)
  }

  private constructor(subject: Subject, { size, theme }: Look, fonts: string, clock: FrameClock | undefined) {
    this.subject = subject
    this.fonts = fonts
    this.palette = getThemePalette(theme)
    const { width, height } = sizes[size]
    this.width = width
    this.height = height
    const { box, svg } = this
    box.className = 'off-stage'
    box.dataset['theme'] = theme
    box.inert = true
    box.style.width = `${width}px`
    box.style.height = `${height - LEGEND_PX}px`
    svg.setAttribute('class', 'stage')
    box.append(svg)
    document.body.append(box)
    this.drawing = new StageRenderer(svg, () => false, clock)
    this.drawing.faultEffects = new FaultEffects(this.drawing)
    addResponseCards(this.drawing)
    this.drawing.resize({ width, height: height - LEGEND_PX, scale: TYPE_SCALE })
  }

  /** The whole picture as an SVG file. `isResting`: as while the run is paused, with words that nobody could read in motion. */
  async svgAt(at: Micros, moment: Moment, isResting: boolean): Promise<string> {
    const { subject, svg, width, height, palette } = this
    const { run, isVeiled } = subject
    const { plan } = run
    svg.toggleAttribute('data-resting', isResting)
    await loadProtocolOverlay(plan.protocol)
    this.drawing.draw({
      ...buildStageFrame(run, moment, at),
      risks: isVeiled ? new Map() : getAtRiskWrites(run, moment),
      overlay: hasProtocolOverlay(plan.protocol) ? getOverlayVisuals(run, moment, at) : undefined,
      isPlaying: !isResting,
    })
    // The layout of very many nodes loads when it is first asked for, just now: by then it is there, and drawn.
    await import('../../../view-model/scene/layout/ring-layout.ts')
    const y = height - LEGEND_PX
    return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img" font-family="'Atkinson Hyperlegible Next Variable', 'Atkinson Hyperlegible Next', system-ui, sans-serif">
<title>${escapeHtml(translate(plan.scenario.title))}</title>
<style>${this.fonts}</style>
<rect width="${width}" height="${height}" fill="${palette.bg}"/>
${serialised(svg)}
${legendOf(run, { at, step: moment.step }, { width, y, palette })}
</svg>
`
  }

  close(): void {
    this.drawing.dispose()
    this.box.remove()
  }
}

/** What stands under the stage in every picture: what it is of, when, and what is happening. */

const LEGEND_PX = 112
const MARGIN_PX = 28
const TITLE_PX = 19
const CAPTION_PX = 24
const LINE_PX = 31
const CAPTION_LINES = 2

interface Placed {
  readonly width: number
  /** Of its upper edge. */
  readonly y: number
  readonly palette: DiagramPalette
}

function legendOf(run: Run, moment: Moment, { width, y, palette }: Placed): string {
  const { plan } = run
  const { tone, text } = getCaption(run, moment)
  const room = width - 2 * MARGIN_PX
  const time = formatTime(moment.at, plan)
  const title = truncateToWidth(translate(plan.scenario.title), TITLE_PX, room - textWidth(time, TITLE_PX) - MARGIN_PX)
  const lines = wrapText(text, (line) => textWidth(line, CAPTION_PX) <= room, CAPTION_LINES)

  const isRtl = document.documentElement.dir === 'rtl'
  const [start, end] = isRtl ? [width - MARGIN_PX, MARGIN_PX] : [MARGIN_PX, width - MARGIN_PX]
  const words = (said: string, x: number, baseline: number, look: string) =>
    `<text x="${x}" y="${y + baseline}" direction="${isRtl ? 'rtl' : 'ltr'}" ${look}>${escapeHtml(said)}</text>`
  const small = `font-size="${TITLE_PX}" fill="${palette.muted}"`
  const large = `font-size="${CAPTION_PX}" font-weight="600" fill="${tone === 'broken' ? palette.lost : palette.ink}"`
  return [
    `<rect y="${y}" width="${width}" height="${LEGEND_PX}" fill="${palette.bg}"/>`,
    `<path d="M0 ${y}H${width}" stroke="${palette.line}" stroke-width="2"/>`,
    words(title, start, 32, `${small} font-weight="700"`),
    words(time, end, 32, `${small} font-weight="600" text-anchor="end" font-variant-numeric="tabular-nums"`),
    ...lines.map((line, place) => words(line, start, 66 + place * LINE_PX, large)),
  ].join('')
}
