import type { Protocol } from '../../../core/engine/protocol.ts'
import type { ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { markPagePartLoading } from '../../browser/page-ready-flag.ts'
import { hasProtocolOverlay, loadProtocolOverlay, getOverlayVisuals } from './registry.ts'

/** Refresh interval during playback. An overlay for a simulated year takes longer than a frame to compute. */
const REFRESH_INTERVAL_MS = 100

/** Loads and caches the protocol overlay at a player's playhead. */
export class ProtocolOverlayCache {
  private readonly player: Player
  private readonly onLoad: () => void
  private protocol: Protocol | undefined
  private visuals: readonly ProtocolVisual[] = []
  private refreshedAt = -Infinity

  constructor(player: Player, onLoad: () => void) {
    this.player = player
    this.onLoad = onLoad
  }

  get(): readonly ProtocolVisual[] | undefined {
    const run = this.player.run()
    const { protocol } = run.plan
    if (!hasProtocolOverlay(protocol)) return undefined
    if (protocol !== this.protocol) void this.load(protocol)
    const { status, moment, at } = this.player.getState()
    const now = performance.now()
    if (status === 'playing' && now - this.refreshedAt < REFRESH_INTERVAL_MS) return this.visuals
    this.refreshedAt = now
    this.visuals = getOverlayVisuals(run, moment, at)
    return this.visuals
  }

  private async load(protocol: Protocol): Promise<void> {
    this.protocol = protocol
    const markLoaded = markPagePartLoading()
    await loadProtocolOverlay(protocol)
    this.refreshedAt = -Infinity
    this.onLoad()
    markLoaded()
  }
}
