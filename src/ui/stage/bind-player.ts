import type { Player } from '../../runtime/player/player.ts'
import { getHiddenNodes } from '../../runtime/player/spoilers.ts'
import { AtRiskWritesCache } from '../state/at-risk-writes.ts'
import { subscribeThrottled } from '../state/throttled-subscribe.ts'
import { watchSize } from './draw/resize-observer.ts'
import { StageRenderer } from './draw/stage-renderer.ts'
import { pageClock } from './draw/motion.ts'
import { shownOf } from './draw/frame-diff.ts'
import { OverlayCache } from './overlay/overlay-cache.ts'

/** A drawing that follows a player. */
export interface Following {
  readonly drawing: StageRenderer
  /** To be called when the size of its type may have changed. */
  readonly measure: () => void
  /** Leaves the element empty. */
  readonly stop: () => void
}

/** Draws a player's run into the element, and knows nothing of the page around it. `fail` hears what goes wrong later on. */
export function follow(svg: SVGSVGElement, player: Player, fail: (error: unknown) => void): Following {
  const safely =
    <In extends readonly unknown[], Out>(work: (...given: In) => Out) =>
    (...given: In): Out | undefined => {
      try {
        return work(...given)
      } catch (error) {
        fail(error)
        return undefined
      }
    }
  const reduced = matchMedia('(prefers-reduced-motion: reduce)')
  const clock = { ...pageClock, request: (step: (now: number) => void) => pageClock.request(safely(step)) }
  const drawing = new StageRenderer(svg, () => reduced.matches, clock)
  const dangers = new AtRiskWritesCache(player)
  const glimpse = new OverlayCache(player, () => redraw())

  const draw = (): void => {
    const { at, moment, status } = player.getState()
    const isPlaying = status === 'playing'
    svg.toggleAttribute('data-resting', !isPlaying)
    drawing.draw({
      ...shownOf(player.run(), moment, at),
      risks: dangers.get(),
      hidden: getHiddenNodes(player).nodes,
      picture: glimpse.now(),
      isPlaying,
    })
  }
  const redraw = safely(draw)

  draw()
  const size = watchSize(
    svg,
    safely((box) => drawing.resize(box)),
  )
  const stops = [
    player.onFrame(redraw),
    player.subscribe(redraw),
    subscribeThrottled(
      player,
      safely(() => dangers.refresh()),
    ),
    size.stop,
    () => drawing.dispose(),
    () => reduced.removeEventListener('change', redraw),
    () => svg.replaceChildren(),
  ]
  reduced.addEventListener('change', redraw)
  return { drawing, measure: size.measure, stop: () => stops.forEach((stop) => stop()) }
}
