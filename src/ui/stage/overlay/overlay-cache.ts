import type { Protocol } from '../../../core/engine/protocol.ts'
import type { Visual } from '../../../core/engine/visuals.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { markPagePartLoading } from '../../browser/prerender-handoff.ts'
import { hasPicture, loadPicture, pictureAt } from './registry.ts'

/** A picture of a whole year takes longer than a frame has; while playing it is made this often. */
const BETWEEN_LOOKS_MS = 100

/** What lies on no node at a player’s playhead. */
export class OverlayCache {
  private readonly player: Player
  private readonly onLoad: () => void
  private protocol: Protocol | undefined
  private marks: readonly Visual[] = []
  private lookedAt = -Infinity

  constructor(player: Player, onLoad: () => void) {
    this.player = player
    this.onLoad = onLoad
  }

  /** Undefined where the protocol has no picture of its own. */
  now(): readonly Visual[] | undefined {
    const run = this.player.run()
    const { protocol } = run.plan
    if (!hasPicture(protocol)) return undefined
    if (protocol !== this.protocol) void this.load(protocol)
    const { status, moment, at } = this.player.getState()
    const now = performance.now()
    if (status === 'playing' && now - this.lookedAt < BETWEEN_LOOKS_MS) return this.marks
    this.lookedAt = now
    this.marks = pictureAt(run, moment, at)
    return this.marks
  }

  private async load(protocol: Protocol): Promise<void> {
    this.protocol = protocol
    const isThere = markPagePartLoading()
    await loadPicture(protocol)
    this.lookedAt = -Infinity
    this.onLoad()
    isThere()
  }
}
