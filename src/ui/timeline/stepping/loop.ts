import type { Micros } from '../../../core/engine/protocol.ts'
import type { Player } from '../../../runtime/player/player.ts'
import type { LoopInterval } from '../../../runtime/player/session.ts'
import { formatTime } from '../../../view-model/scene/display-names.ts'
import { strings } from './strings.ts'

export type Edge = 'from' | 'to'

/**
 * The stretch with one of its ends at `at`. Without another end it reaches to that of the run; ends that come the wrong way round
 * change places. Null: nothing would be left of it.
 */
export function withEdge(loop: LoopInterval | undefined, edge: Edge, at: Micros, endsAt: Micros): LoopInterval | null {
  const { from, to }: LoopInterval = { ...(loop ?? { from: 0, to: endsAt }), [edge]: at }
  return from === to ? null : { from: Math.min(from, to), to: Math.max(from, to) }
}

export function loopHere(player: Player, edge: Edge): void {
  const { at, loop } = player.getState()
  const stretch = withEdge(loop, edge, at, player.run().plan.endsAt)
  if (stretch) player.loop(stretch)
}

/** `4.30 s to 4.96 s`; empty while nothing is looped. */
export function loopText(player: Player): string {
  const { loop } = player.getState()
  const { plan } = player.run()
  return loop ? strings.stretch({ from: formatTime(loop.from, plan), to: formatTime(loop.to, plan) }) : ''
}
