import type { NodeId } from '../../../core/engine/protocol.ts'
import type { UntimedIntervention, Player } from '../../../runtime/player/player.ts'
import { keepAnswers } from '../draw/answers.ts'
import { FaultEffects } from '../draw/fault-effects.ts'
import { joinClash } from '../draw/conflict-line.ts'
import { follow } from '../bind-player.ts'
import { touchesOn } from './gestures.ts'
import '../stage.css'

export interface FigureOptions {
  /** Hears the lines of each act of the reader's hand or keys, and does them: `player.act(...lines)`. Left out: it is only looked at. */
  readonly onAct?: ((...lines: readonly UntimedIntervention[]) => void) | undefined
  /** Hears what goes wrong while it is drawn. */
  readonly fail: (error: unknown) => void
}

export interface MountedFigure {
  /** All others stand back while the reader points at this one's name; undefined: no longer. */
  readonly pointAt: (id: NodeId | undefined) => void
  /** Leaves the element empty. */
  readonly stop: () => void
}

/**
 * A player's run in an `svg.stage` of an essay, at the size that the element has. A page may have many, each with its own player, which it
 * ticks itself. Whatever the player does is drawn; for another player, stop it and mount again.
 */
export function mountFigure(svg: SVGSVGElement, player: Player, { onAct, fail }: FigureOptions): MountedFigure {
  svg.dataset['figure'] = onAct ? 'touched' : 'seen'
  const following = follow(svg, player, fail)
  const { drawing } = following
  drawing.blows = new FaultEffects(drawing)
  keepAnswers(drawing)
  const stops = [following.stop, joinClash(drawing, player, false)]
  if (onAct) stops.push(touchesOn(svg, drawing, player, onAct))
  return { pointAt: (id) => drawing.pointAt(id), stop: () => stops.forEach((stop) => stop()) }
}
