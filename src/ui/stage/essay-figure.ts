import type { NodeId } from '#core/engine/protocol.ts'
import type { UntimedIntervention, Player } from '#runtime/player/player.ts'
import { addResponseCards } from './draw/annotations/response-cards.ts'
import { FaultAnimations } from './draw/animations/faults.ts'
import { attachHighlight } from './draw/highlight/player-highlight.ts'
import { bindStageToPlayer } from './player-binding.ts'
import type { StageClickTarget } from '#ui/state/stage-targets.ts'
import type { StageRenderer } from './draw/stage-renderer.ts'
import { createFaultGestures, type StageGestureHandlers } from './input/fault-gestures.ts'
import { attachKeyboardInput } from './input/keyboard.ts'
import { attachPointerInput } from './input/pointer.ts'
import './stage.css'

export interface EssayFigureCallbacks {
  /** Called with the interventions of each gesture, and must apply them to the player. Omit for a read-only figure. */
  readonly onIntervene?: ((...interventions: readonly UntimedIntervention[]) => void) | undefined
  readonly onError: (error: unknown) => void
}

export interface MountedEssayFigure {
  /** Highlights a node and dims the others. `undefined` clears the highlight. */
  readonly pointAt: (id: NodeId | undefined) => void
  /** Unsubscribes and empties the SVG element. */
  readonly unmount: () => void
}

/**
 * Draws a player's run in `svg`, as a figure in an essay. The caller must advance playback by calling `player.tick`. To
 * show another player, unmount and mount again.
 */
export function mountEssayStageFigure(
  svg: SVGSVGElement,
  player: Player,
  callbacks: EssayFigureCallbacks,
): MountedEssayFigure {
  const { onIntervene, onError } = callbacks
  svg.dataset['figure'] = onIntervene ? 'interactive' : 'static'
  const binding = bindStageToPlayer(svg, player, onError)
  const { renderer } = binding
  renderer.faultEffects = new FaultAnimations(renderer)
  addResponseCards(renderer)
  const cleanups = [binding.dispose, attachHighlight(renderer, player)]
  if (onIntervene) cleanups.push(attachFigureInput(svg, renderer, player, onIntervene))
  return { pointAt: (id) => renderer.spotlightNode(id), unmount: () => cleanups.forEach((stop) => stop()) }
}

/** After a touch is held this long on a figure, dragging draws a line to cut links instead of scrolling the page. */
const HOLD_TO_DRAW_MS = 200

/**
 * Attaches input to an essay figure, which has no menus or tools: a gesture that would open a menu toggles the target's
 * fault instead. Returns a cleanup function.
 */
function attachFigureInput(
  svg: SVGSVGElement,
  renderer: StageRenderer,
  player: Player,
  apply: (...interventions: readonly UntimedIntervention[]) => void,
): () => void {
  const faultGestures = createFaultGestures(player, apply)
  const toggle = (target: StageClickTarget | null): void => (target ? faultGestures.toggleFault(target) : undefined)
  const isDown = (target: StageClickTarget | null): boolean =>
    target?.kind === 'node' && player.world().nodes.some(({ state }) => state.id === target.id && state.up === 'down')
  const handlers: StageGestureHandlers = {
    ...faultGestures,
    openMenu: toggle,
    // A tap only restarts a crashed server. Crashing one takes a long press, as in the app.
    select: (target) => (isDown(target) ? toggle(target) : undefined),
    applyTool: () => false,
    isIntro: () => false,
    getActiveTool: () => null,
  }
  renderer.highlighter.setTabStop(undefined)
  const cleanups = [
    attachPointerInput(svg, renderer, handlers),
    attachKeyboardInput(svg, renderer, handlers),
    preventScrollAfterHold(svg),
  ]
  return () => cleanups.forEach((cleanup) => cleanup())
}

/** Stops the page from scrolling once a finger has rested on the figure, so that it can draw a line there. */
function preventScrollAfterHold(svg: SVGSVGElement): () => void {
  const controller = new AbortController()
  const { signal } = controller
  let touchedAt = 0
  svg.addEventListener('touchstart', ({ timeStamp }) => (touchedAt = timeStamp), { signal, passive: true })
  const onMove = (event: TouchEvent): void => {
    if (event.cancelable && event.timeStamp - touchedAt >= HOLD_TO_DRAW_MS) event.preventDefault()
  }
  svg.addEventListener('touchmove', onMove, { signal, passive: false })
  // Keep the browser's context menu, and keep a long press from toggling the fault twice.
  svg.addEventListener('contextmenu', (event) => event.stopImmediatePropagation(), { signal, capture: true })
  return () => controller.abort()
}
