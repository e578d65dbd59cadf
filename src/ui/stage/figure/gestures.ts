import type { UntimedIntervention, Player } from '../../../runtime/player/player.ts'
import type { StageTarget } from '../../state/stage-target.ts'
import type { StageRenderer } from '../draw/stage-renderer.ts'
import { breakingOf, type GestureHandlers } from '../input/gestures.ts'
import { listenToKeys } from '../input/keyboard.ts'
import { listenToPointers } from '../input/pointer.ts'

/** A finger that has rested so long has not come to scroll. */
const RESTED_MS = 200

/**
 * The lab's grammar without its menus, tools and panel: a key that would open a menu does the one thing that can be done to its target.
 * Returns how to stop listening.
 */
export function touchesOn(
  svg: SVGSVGElement,
  drawing: StageRenderer,
  player: Player,
  play: (...lines: readonly UntimedIntervention[]) => void,
): () => void {
  const breaking = breakingOf(player, play)
  const strike = (target: StageTarget | null): void => (target ? breaking.strike(target) : undefined)
  const isDown = (target: StageTarget | null): boolean =>
    target?.kind === 'node' && player.world().nodes.some(({ state: now }) => now.id === target.id && now.up === 'down')
  const grammar: GestureHandlers = {
    ...breaking,
    openMenu: strike,
    // A server is held until it breaks, as in the lab: whoever only taps it to see what it is has spared it.
    select: (target) => (isDown(target) ? strike(target) : undefined),
    use: () => false,
    isForgiving: () => false,
    held: () => null,
  }
  drawing.pointing.makeTabStop(undefined)
  const stops = [listenToPointers(svg, drawing, grammar), listenToKeys(svg, drawing, grammar), drawAfterRest(svg)]
  return () => stops.forEach((stop) => stop())
}

/** A finger that moves up or down at once scrolls the page. One that sets out sideways, or rests first, draws. */
function drawAfterRest(svg: SVGSVGElement): () => void {
  const stop = new AbortController()
  const { signal } = stop
  let touchedAt = 0
  svg.addEventListener('touchstart', ({ timeStamp }) => (touchedAt = timeStamp), { signal, passive: true })
  const onMove = (event: TouchEvent): void => {
    if (event.cancelable && event.timeStamp - touchedAt >= RESTED_MS) event.preventDefault()
  }
  svg.addEventListener('touchmove', onMove, { signal, passive: false })
  // The other button is the browser's here, and a long press must not strike twice.
  svg.addEventListener('contextmenu', (event) => event.stopImmediatePropagation(), { signal, capture: true })
  return () => stop.abort()
}
