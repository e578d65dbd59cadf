import { mountFigure, type MountedFigure } from '../../../ui/stage/figure/mount-figure.ts'
import { ScenarioError } from '../../../core/engine/errors.ts'
import type { Figure, FigureCaption } from '../../../view-model/essay/figure.ts'
import { getAuthoredCaption, getPrecomputedCaption } from '../../../view-model/essay/authored-caption.ts'
import type { UntimedIntervention, Player } from '../../../runtime/player/player.ts'
import { mountStrip } from '../../../ui/timeline/strip/mount-strip.ts'
import { subscribeThrottled } from '../../../ui/state/throttled-subscribe.ts'
import { startAnimationLoop } from '../../../ui/state/animation-loop.ts'
import { strings } from '../strings.ts'
import { leadToLab } from './lab-link.ts'
import { FigureController, type Surroundings } from './FigureController.ts'

export interface Page extends Pick<Surroundings, 'origin' | 'protocolOf' | 'isStill'> {
  /** As `labFrom` gives it. */
  readonly lab: string
  /** Hears every change of what is set or said. */
  readonly onChange: (view: FigureView) => void
  /** Hears that the reader has acted on the stage, or pressed one of its buttons. */
  readonly onTouch: (view: FigureView) => void
  readonly signal: AbortSignal
}

/** Words of the prose that belong to a figure. */
export interface Handle {
  readonly element: HTMLElement
  readonly view: FigureView
  /** To be called when the reader has done something by it. */
  readonly touch: () => void
  readonly signal: AbortSignal
}

type Parts = Pick<HTMLElementTagNameMap, 'a' | 'button' | 'span'> & Pick<SVGElementTagNameMap, 'svg'>

/** What the lab would say: needed only after a touch that the figure has no sentence for. */
let lab: Awaited<ReturnType<typeof importLab>> | undefined
const importLab = () => import('../../../view-model/essay/figure-caption.ts')
const loadLab = async () => (lab = await importLab())

/** One `figure.essay-figure` of the page, kept as its run is: the stage, the sentence and the three tools. */
export class FigureView {
  readonly running: FigureController
  readonly box: HTMLElement
  sentence: FigureCaption = { lead: '', rest: '' }
  stage: MountedFigure | undefined
  private readonly page: Page
  private player: Player | undefined
  private stops: (() => void)[] = []

  constructor(box: HTMLElement, figure: Figure, page: Page) {
    this.box = box
    this.page = page
    const running = new FigureController(figure, { ...page, onChange: () => this.update(), fail: this.fail })
    this.running = running
    const { signal } = page
    this.part('button', '[data-tool="play"]').addEventListener('click', () => void running.toggle(), {
      signal,
    })
    const back = () => {
      running.undo()
      page.onTouch(this)
    }
    this.part('button', '[data-tool="back"]').addEventListener('click', back, { signal })
    // It is there by the time that a hand has done something; if it fails, it is asked for again then.
    box.addEventListener('pointerenter', () => void loadLab().catch(() => {}), { signal, once: true })
    leadToLab(this.part('a', '[data-tool="lab"]'), running, page)
    signal.addEventListener('abort', () => {
      running.stop()
      this.unmount()
    })
  }

  /** What the engine refuses is said in its words. */
  readonly fail = (error: unknown): void => {
    const isRefused = error instanceof ScenarioError
    if (!isRefused) reportError(error)
    this.player?.pause()
    this.box.toggleAttribute('data-failed', true)
    this.say({ lead: '', rest: isRefused ? error.message : strings.cannotShow() })
  }

  private part<Tag extends keyof Parts>(tag: Tag, which = ''): Parts[Tag] {
    const query = tag + which
    const part = this.box.querySelector<Parts[Tag]>(query)
    if (!part) throw new Error(`A figure has no ${query}`)
    return part
  }

  private update(): void {
    if (this.page.signal.aborted) return
    const { shown, canUndo } = this.running
    if (shown && shown.player !== this.player) this.mount(shown.player)
    const isPlaying = shown?.player.getState().status === 'playing'
    this.part('button', '[data-tool="play"]').toggleAttribute('data-playing', isPlaying)
    this.part('span', ':is([data-tool="play"] *)').textContent = isPlaying ? strings.pause() : strings.play()
    const back = this.part('button', '[data-tool="back"]')
    back.setAttribute('aria-disabled', String(!canUndo))
    back.tabIndex = canUndo ? 0 : -1
    this.showShare()
    this.look()
    this.page.onChange(this)
  }

  private mount(player: Player): void {
    this.unmount()
    this.player = player
    const { running, fail } = this
    const onAct = (...lines: readonly UntimedIntervention[]) => {
      try {
        running.act(...lines)
        this.page.onTouch(this)
      } catch (error) {
        fail(error)
      }
    }
    const svg = this.part('svg', '.essay-live')
    const { strip, table } = running.figure
    // What is said of many runs would be untrue of one that was touched.
    const options = { onIntervene: table ? undefined : onAct, onError: fail }
    this.stage = strip ? mountStrip(svg, player.run(), strip) : mountFigure(svg, player, options)
    this.stops = [this.stage.unmount, startAnimationLoop(player, fail)]
    if (running.figure.runs === 'live') this.stops.push(subscribeThrottled(player, () => this.look()))
    else this.stops.push(player.onFrame(() => this.showShare()))
    this.box.toggleAttribute('data-awake', true)
  }

  /** A whole run's sentence is of its end: it stands back until the run has come there. */
  private showShare(): void {
    const share = this.running.shareShown
    this.box.toggleAttribute('data-on-its-way', share !== undefined)
    this.part('span', '.essay-way').style.scale = `${share ?? 1} 1`
  }

  private unmount(): void {
    for (const stop of this.stops.splice(0)) stop()
  }

  private look(): undefined {
    const { figure, setting, shown } = this.running
    const ahead = shown?.setting === setting ? undefined : getPrecomputedCaption(figure, setting)
    if (ahead) this.say(ahead)
    if (ahead || !shown) return
    const [run, { moment }] = [shown.player.run(), shown.player.getState()]
    const sentence = (lab?.getFigureCaption ?? getAuthoredCaption)(figure, shown.setting, run, moment)
    // Nothing is said rather than what was true before.
    this.say(sentence ?? { lead: '', rest: '' })
    if (!sentence) loadLab().then(() => this.look(), this.fail)
  }

  private say(sentence: FigureCaption): void {
    const { lead, rest } = sentence
    if (lead === this.sentence.lead && rest === this.sentence.rest) return
    this.sentence = sentence
    const bold = Object.assign(document.createElement('b'), { textContent: lead })
    this.part('span', '.essay-live').replaceChildren(bold, rest)
    this.page.onChange(this)
  }
}
