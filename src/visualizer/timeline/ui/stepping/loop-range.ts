import type { Micros } from '#engine/simulator/protocol.ts'
import type { Player } from '#visualizer/player/player.ts'
import type { PlaybackLoopInterval } from '#visualizer/player/session.ts'
import { formatTime } from '#visualizer/scene/text/format.ts'

export type PlaybackLoopBound = 'from' | 'to'

/**
 * Returns the repeating playback range with its start or end moved to `at`, swapping the two if needed. Without `loop`,
 * starts from the whole run. Returns `null` if the range would be empty.
 */
export function movePlaybackLoopBound(
  loop: PlaybackLoopInterval | undefined,
  edge: PlaybackLoopBound,
  at: Micros,
  endsAt: Micros,
): PlaybackLoopInterval | null {
  const { from, to }: PlaybackLoopInterval = { ...(loop ?? { from: 0, to: endsAt }), [edge]: at }
  return from === to ? null : { from: Math.min(from, to), to: Math.max(from, to) }
}

export function setLoopBoundAtPlayhead(player: Player, edge: PlaybackLoopBound): void {
  const { at, loop } = player.getState()
  const interval = movePlaybackLoopBound(loop, edge, at, player.run().plan.endsAt)
  if (interval) player.loop(interval)
}

/** Formats the repeating playback range as `4.30 s to 4.96 s`, or returns '' if there is none. */
export function formatPlaybackLoop(player: Player): string {
  const { loop } = player.getState()
  const { plan } = player.run()
  return loop ? `${formatTime(loop.from, plan)} to ${formatTime(loop.to, plan)}` : ''
}
