import type { Player } from '../../runtime/player/player.ts'
import { getSpoilerHiddenNodes } from '../../runtime/player/spoilers.ts'
import { AtRiskWritesCache } from '../state/at-risk-writes.ts'
import { subscribeToPlayerThrottled } from '../state/throttled-subscribe.ts'
import { observeStageSize } from './draw/resize-observer.ts'
import { StageRenderer } from './draw/stage-renderer.ts'
import { browserFrameClock } from './draw/animator.ts'
import { buildStageFrame } from './draw/frame-diff.ts'
import { ProtocolOverlayCache } from './overlay/overlay-cache.ts'

export interface StagePlayerBinding {
  readonly renderer: StageRenderer
  /** Measures the stage again. Call it when the text scale may have changed. */
  readonly measure: () => void
  /** Unsubscribes and empties the SVG element. */
  readonly dispose: () => void
}

/** Draws a player's run into `svg` and keeps it up to date. Errors after the first draw go to `onError`. */
export function bindStageToPlayer(
  svg: SVGSVGElement,
  player: Player,
  onError: (error: unknown) => void,
): StagePlayerBinding {
  const guarded =
    <Args extends readonly unknown[], Result>(fn: (...args: Args) => Result) =>
    (...args: Args): Result | undefined => {
      try {
        return fn(...args)
      } catch (error) {
        onError(error)
        return undefined
      }
    }
  const reduced = matchMedia('(prefers-reduced-motion: reduce)')
  const clock = {
    ...browserFrameClock,
    request: (step: (now: number) => void) => browserFrameClock.request(guarded(step)),
  }
  const renderer = new StageRenderer(svg, () => reduced.matches, clock)
  const atRisk = new AtRiskWritesCache(player)
  const overlayCache = new ProtocolOverlayCache(player, () => redraw())

  const draw = (): void => {
    const { at, moment, status } = player.getState()
    const isPlaying = status === 'playing'
    svg.toggleAttribute('data-resting', !isPlaying)
    renderer.draw({
      ...buildStageFrame(player.run(), moment, at),
      risks: atRisk.get(),
      hidden: getSpoilerHiddenNodes(player).nodes,
      overlay: overlayCache.get(),
      isPlaying,
    })
  }
  const redraw = guarded(draw)

  draw()
  const size = observeStageSize(
    svg,
    guarded((box) => renderer.resize(box)),
  )
  const cleanups = [
    player.onFrame(redraw),
    player.subscribe(redraw),
    subscribeToPlayerThrottled(
      player,
      guarded(() => atRisk.refresh()),
    ),
    size.stop,
    () => renderer.dispose(),
    () => reduced.removeEventListener('change', redraw),
    () => svg.replaceChildren(),
  ]
  reduced.addEventListener('change', redraw)
  return { renderer, measure: size.measure, dispose: () => cleanups.forEach((cleanup) => cleanup()) }
}
