import type { MessageId } from '../../../core/engine/trace.ts'
import type { UntimedIntervention, Player } from '../../../runtime/player/player.ts'
import { interventionForTool, fits } from '../tools/tool.ts'
import type { StageTarget, FaultTool } from '../../state/stage-target.ts'
import { dropLine, flightOf, regionLine, toggleLine } from './intervention-builders.ts'
import { strokeInterventions, type FinishedStroke } from './stroke.ts'
import type { Point } from '../../../view-model/scene/layout/geometry.ts'

/** What pointing means, whichever way it is done: by mouse, by finger or by key. */
export interface GestureHandlers {
  /** `client`: in the window's pixels. */
  openMenu(target: StageTarget, client: Point): void
  select(target: StageTarget | null): void
  /** With a tool in the hand, everything that is pointed at is for that. Whether there is one. */
  use(target: StageTarget | undefined, client: Point): boolean
  /** Whether it is a server, which can be held until it breaks. */
  breaks(target: StageTarget): boolean
  /** A newcomer's line need not reach across: it goes on by itself to the edges of the stage. */
  isForgiving(): boolean
  /** The tool in the hand. */
  held(): FaultTool | null
  /** Drops a message, cuts or heals a link or a region, kills a server or brings it back; a client has its menu. */
  strike(target: StageTarget): void
  /** What a stroke has crossed: cut, or healed where all of it is cut already. */
  cutAll(stroke: FinishedStroke): void
}

/** What breaks and mends: the same on every stage, in the lab or in a figure. `play` does the lines of one act. */
export function breakingOf(
  player: Player,
  play: (...lines: readonly UntimedIntervention[]) => void,
): Pick<GestureHandlers, 'breaks' | 'strike' | 'cutAll'> {
  const isThere = (birth: MessageId): boolean => flightOf(birth, player.world()) !== undefined
  const breaks = (target: StageTarget): boolean => fits('kill', target, player.world(), player.run().plan)
  return {
    breaks,
    strike(target) {
      // It may have arrived between the press and the release.
      if (target.kind === 'message' && isThere(target.messageId)) play(dropLine(target.messageId))
      if (target.kind === 'link') play(toggleLine(target.from, target.to, player.world()))
      if (target.kind === 'region') play(regionLine(target.nodes, player.world()))
      if (target.kind === 'node') {
        const line = breaks(target) && interventionForTool('kill', target, player.world())
        if (line) play(line)
      }
    },
    cutAll(stroke) {
      const lines = strokeInterventions(stroke, player.world(), player.run().plan)
      if (lines.length > 0) play(...lines)
    },
  }
}
