import type { Micros, Protocol } from '../../../core/engine/protocol.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import type { Figure, FigureSetting } from '../../../view-model/essay/figure.ts'
import { getFigureStartTime, buildFigureScenario } from '../../../view-model/essay/figure-scenario.ts'
import { getSettingKey, getDefaultSetting } from '../../../view-model/essay/figure-settings.ts'
import { seekToKeyMoment, skipWarmUp } from '../../../view-model/essay/key-moment.ts'
import { createPlayer, type UntimedIntervention, type Player } from '../../../runtime/player/player.ts'
import { Run } from '../../../runtime/run.ts'
import { runTimeSliced } from '../../../ui/state/time-slicing.ts'
import { doAgain } from './replay-actions.ts'
import { BETWEEN_SHOWINGS_MS, isShownUnasked, SHOWINGS, speedOfShowing } from './autoplay.ts'

/** So long a live run that nobody has touched stands at its end; and so long one that was touched is left as it is. */
export const REST_MS = 5000
export const ALONE_MS = 60_000
/** A run that takes long is made once the finger rests. */
const FINGER_RESTS_MS = 180

/** A run on the stage. */
export interface Shown {
  readonly setting: FigureSetting
  readonly player: Player
  /** Where a live one begins, and a whole one stands. */
  readonly at: Micros
  /** So many of its acts were done under an earlier setting. */
  readonly inherited: number
}

export interface Surroundings {
  readonly origin: Scenario
  readonly protocolOf: (scenario: Scenario) => Promise<Protocol>
  /** The reader wants no motion that they have not asked for. */
  readonly isStill: () => boolean
  readonly onChange: () => void
  readonly fail: (error: unknown) => void
}

/** What one figure does over time: what is set, which run is shown, when it plays, and when it begins again. It draws nothing. */
export class FigureController {
  /** As the prose shows it; the run may be a moment behind. */
  setting: FigureSetting
  shown: Shown | undefined
  readonly figure: Figure
  private readonly around: Surroundings
  /** What was shown before each change of the setting. */
  private past: Shown[] = []
  private making: Promise<void> | undefined
  private isSeen = false
  /** Whether it is to play while in sight; undefined: a live one does, unless the reader wants no motion. */
  private wish: 'play' | 'pause' | undefined
  /** How often a whole run is still to be shown by itself: never, once the reader has touched it. */
  private showings = SHOWINGS
  private readonly timers: Partial<Record<'rest' | 'alone' | 'finger', ReturnType<typeof setTimeout>>> = {}

  constructor(figure: Figure, around: Surroundings) {
    this.figure = figure
    this.around = around
    this.setting = getDefaultSetting(figure)
  }

  get canUndo(): boolean {
    return this.past.length > 0 || this.isActedOn
  }

  /** Of a whole run that has not yet come to what its sentence says: how far it is, from 0 to 1. */
  get shareShown(): number | undefined {
    if (!this.shown || this.isLive) return undefined
    const { player, at } = this.shown
    const goal = this.isActedOn ? player.run().plan.endsAt : at
    return player.getState().at < goal ? player.getState().at / goal : undefined
  }

  private get isLive(): boolean {
    return this.figure.runs === 'live'
  }

  private get isActedOn(): boolean {
    return this.shown?.player.getState().canUndo === true
  }

  /** Resolves once the run of the present setting is shown, or has failed. */
  wake(): Promise<void> {
    this.making ??= this.catchUp()
      .catch(this.around.fail)
      .finally(() => (this.making = undefined))
    return this.making
  }

  see(isSeen: boolean): void {
    this.isSeen = isSeen
    if (!isSeen) this.leaveAlone()
    this.steer()
  }

  /** The reader goes on in the prose beside it, which may speak of what they have done: it is not left alone. */
  attend(): void {
    if (this.isSeen) this.leaveAlone()
  }

  /** `isMore`: of the same drag, which is taken back as one. */
  set(name: string, value: number | string, isMore = false): void {
    if (this.setting[name] === value) return
    this.touched()
    if (!isMore && this.shown && this.past.at(-1) !== this.shown) this.past.push(this.shown)
    this.setting = { ...this.setting, [name]: value }
    this.around.onChange()
    if (this.figure.table) this.after('finger', FINGER_RESTS_MS, () => void this.wake())
    else void this.wake()
  }

  /** A verb of the prose. A run that has played untouched for most of its time begins again for it. */
  async say(act: string): Promise<void> {
    await this.wake()
    if (!this.shown) return
    const { player, at } = this.shown
    const isLate = player.getState().at > (at + player.run().plan.endsAt) / 2
    if (this.isLive && !this.isActedOn && isLate) this.afresh()
    this.act(...(this.figure.acts[act] ?? []))
  }

  /** At the playhead; a whole run that is over is played again with it. Throws a `ScenarioError`. */
  act(...lines: readonly UntimedIntervention[]): void {
    if (!this.shown) return
    const { player, setting } = this.shown
    this.touched()
    if (!this.isLive && player.getState().status === 'ended') player.seekToStart()
    player.intervene(...lines)
    if (this.around.isStill() && this.wish !== 'play')
      return this.isLive ? seekToKeyMoment(this.figure, setting, player) : player.seekToEnd()
    this.wish = 'play'
    // At its end, this lets it go on.
    player.play()
    this.steer()
  }

  /** The last act or change of the setting, whichever came later. */
  undo(): void {
    if (!this.shown) return
    const { player, inherited } = this.shown
    this.touched()
    const before = player.session().past.length > inherited ? undefined : this.past.pop()
    if (before) {
      this.setting = before.setting
      this.show(before)
    } else player.undo()
    this.stand()
    this.steer()
  }

  /** Play or Pause. A whole run that is over plays from its beginning. */
  async toggle(): Promise<void> {
    await this.wake()
    if (!this.shown) return
    const { player } = this.shown
    const { status } = player.getState()
    this.showings = 0
    this.wish = status === 'playing' ? 'pause' : 'play'
    if (!this.isLive && this.shareShown === undefined) player.seekToStart()
    else if (status === 'ended') this.afresh()
    this.steer()
  }

  /** Puts a whole run where it shows what its sentence says. */
  stand(): void {
    if (!this.shown || this.isLive) return
    this.wish = undefined
    this.shown.player.seek(this.isActedOn ? Infinity : this.shown.at)
  }

  stop(): void {
    this.isSeen = false
    this.steer()
    Object.values(this.timers).forEach(clearTimeout)
  }

  /** Each run that was begun is shown, so that the stage follows a finger that never rests. */
  private async catchUp(): Promise<void> {
    const { figure } = this
    while (!this.shown || getSettingKey(figure, this.shown.setting) !== getSettingKey(figure, this.setting)) {
      const { setting } = this
      const scenario = buildFigureScenario(figure, this.around.origin, setting)
      const run = Run.create(scenario, await this.around.protocolOf(scenario))
      const at = getFigureStartTime(figure, scenario)
      await playUntil(run, this.isLive ? at : Infinity)
      const player = this.playerOf(run, setting, at)
      // The prose goes on: the same cut, with another rule.
      if (this.shown && this.isLive && this.isActedOn) doAgain(this.shown.player, player)
      this.show({ setting, at, player, inherited: player.session().past.length })
      this.showByItself()
    }
  }

  private playerOf(run: Run, setting: FigureSetting, at: Micros): Player {
    const player = createPlayer({ run, at })
    if (!this.isLive) player.setSpeed(speedOfShowing(run.plan, at))
    else if (this.around.isStill() && this.wish !== 'play') {
      if (Object.keys(this.figure.acts).length > 0) skipWarmUp(player)
      else seekToKeyMoment(this.figure, setting, player)
    }
    const whileShown = (hear: () => void) => () => (player === this.shown?.player ? hear() : undefined)
    player.subscribe(whileShown(() => this.heard()))
    player.onFrame(whileShown(() => this.standIfThere()))
    return player
  }

  private show(shown: Shown): void {
    const before = this.shown
    this.shown = shown
    before?.player.pause()
    if (!this.isLive) this.wish = undefined
    this.heard()
    this.steer()
  }

  private heard(): void {
    if (this.isLive) {
      clearTimeout(this.timers.rest)
      const isOver = this.shown?.player.getState().status === 'ended'
      if (isOver && !this.isActedOn && this.mayPlay()) this.after('rest', REST_MS, () => this.afresh())
    }
    this.around.onChange()
  }

  private showByItself(): void {
    const { shown, figure } = this
    if (!shown || this.showings === 0 || this.around.isStill()) return
    if (!isShownUnasked(figure, shown.player.run().plan, shown.at)) return
    this.showings -= 1
    shown.player.seekToStart()
    this.wish = 'play'
    this.steer()
  }

  private standIfThere(): void {
    if (this.isLive || this.wish !== 'play' || this.isActedOn || this.shareShown !== undefined) return
    this.stand()
    this.after('rest', BETWEEN_SHOWINGS_MS, () => (this.isSeen ? this.showByItself() : undefined))
  }

  private mayPlay(): boolean {
    return this.wish ? this.wish === 'play' : this.isLive && !this.around.isStill()
  }

  /** Only what is in sight plays. */
  private steer(): void {
    const player = this.shown?.player
    if (!this.isSeen || !this.mayPlay()) player?.pause()
    else if (player?.getState().status === 'paused') player.play()
  }

  /** The same setting, without what was done. */
  private afresh(): void {
    if (!this.shown) return
    const { player, setting, at } = this.shown
    const first = player.session().past[0] ?? player.session()
    const run = first.runs[first.shown]?.run ?? player.run()
    this.show({ setting, at, player: this.playerOf(run, setting, at), inherited: 0 })
  }

  private touched(): void {
    this.showings = 0
    this.leaveAlone()
  }

  /** Out of sight all begins again. In sight a number stays where the reader has put it, and so does what stands still. */
  private leaveAlone(): void {
    this.after('alone', ALONE_MS, () => {
      if (this.isActedOn && (!this.isSeen || (this.isLive && this.mayPlay()))) this.afresh()
      if (this.isSeen || this.past.length === 0) return
      this.past = []
      this.setting = getDefaultSetting(this.figure)
      this.around.onChange()
      void this.wake()
    })
  }

  private after(timer: keyof FigureController['timers'], delayMs: number, go: () => void): void {
    clearTimeout(this.timers[timer])
    this.timers[timer] = setTimeout(go, delayMs)
  }
}

/** In turns, so that the page scrolls on meanwhile. */
function playUntil({ timeline }: Run, at: Micros): Promise<void> {
  return runTimeSliced(() => timeline.frontier.at >= at || !timeline.advanceStep())
}
