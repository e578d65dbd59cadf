import type { StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { partOf, type Motion } from './motion.ts'

const PULSE_MS = 120
/** What comes more often than this is a stream: nobody counts its pulses. */
const STREAM_MS = 400

/** Something has arrived: the rim beats once, and only then does the node show what it has made of it. */
export class Pulse {
  private readonly wave: SvgNode<'rect'>
  private readonly motion: Motion
  private beatAt = -Infinity
  private next: (() => void) | undefined

  constructor(group: SvgNode, motion: Motion) {
    this.wave = group.later('rect', 'wave')
    this.motion = motion
  }

  /** `reach`: from the node's middle to its rim. */
  beat(reach: number, isRound: boolean, { unit }: StageSizes): void {
    const now = this.motion.now()
    const isStream = now - this.beatAt < STREAM_MS
    this.beatAt = now
    if (isStream) return
    const half = rounded(reach)
    this.wave.setAll({ x: -half, y: -half, width: half * 2, height: half * 2 })
    this.wave.set('rx', isRound ? half : rounded(half * 0.35))
    const draw = (ageMs: number): void => {
      const share = partOf(ageMs, 0, PULSE_MS)
      const scale = Math.round((1 + (9 * unit * share) / half) * 1000) / 1000
      this.wave.show(share < 1).setAll({ transform: `scale(${scale})`, 'stroke-opacity': rounded(1 - share) })
    }
    this.motion.run(PULSE_MS, draw, () => this.settle())
  }

  /** Does it once the rim has beaten; at once if it does not, or nothing happens now. */
  afterwards(next: () => void, isLive: boolean): void {
    this.next = next
    if (!isLive || !this.motion.isRunning) this.settle()
  }

  private settle(): void {
    const { next } = this
    this.next = undefined
    next?.()
  }
}
