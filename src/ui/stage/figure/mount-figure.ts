import type { NodeId } from '../../../core/engine/protocol.ts'
import type { UntimedIntervention, Player } from '../../../runtime/player/player.ts'
import { addResponseCards } from '../draw/response-cards.ts'
import { FaultAnimations } from '../draw/fault-effects.ts'
import { attachConflictLine } from '../draw/conflict-line.ts'
import { bindStageToPlayer } from '../bind-player.ts'
import { attachFigureInput } from './figure-input.ts'
import '../stage.css'

export interface FigureCallbacks {
  /** Called with the interventions of each gesture, and must apply them to the player. Omit for a read-only figure. */
  readonly onIntervene?: ((...interventions: readonly UntimedIntervention[]) => void) | undefined
  readonly onError: (error: unknown) => void
}

export interface MountedFigure {
  /** Highlights a node and dims the others. `undefined` clears the highlight. */
  readonly pointAt: (id: NodeId | undefined) => void
  /** Unsubscribes and empties the SVG element. */
  readonly unmount: () => void
}

/**
 * Draws a player's run in an essay's `svg.stage`, at the element's size. The caller ticks the player. To show another
 * player, unmount and mount again.
 */
export function mountFigure(
  svg: SVGSVGElement,
  player: Player,
  { onIntervene, onError }: FigureCallbacks,
): MountedFigure {
  svg.dataset['figure'] = onIntervene ? 'touched' : 'seen'
  const binding = bindStageToPlayer(svg, player, onError)
  const { renderer } = binding
  renderer.faultEffects = new FaultAnimations(renderer)
  addResponseCards(renderer)
  const cleanups = [binding.dispose, attachConflictLine(renderer, player, false)]
  if (onIntervene) cleanups.push(attachFigureInput(svg, renderer, player, onIntervene))
  return { pointAt: (id) => renderer.spotlightNode(id), unmount: () => cleanups.forEach((stop) => stop()) }
}
