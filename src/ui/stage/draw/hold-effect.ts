import type { Point } from '../../../view-model/scene/layout/geometry.ts'
import type { StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import { breakOf } from './crash-effect.ts'
import type { SvgNode } from './svg-node.ts'
import { partOf, type Motion } from './motion.ts'

/** A click is shorter than that. */
const CLICK_MS = 200

/** A server that is held: a crack grows through it. */
export class HoldEffect {
  private readonly crack: SvgNode<'path'>
  private readonly motion: Motion

  constructor(layer: SvgNode, motion: Motion) {
    this.crack = layer.later('path', 'strain').set('pathLength', 1)
    this.motion = motion
  }

  /** `lastsMs`: until it breaks. */
  begin(place: Point, { radius }: StageSizes, lastsMs: number): void {
    this.crack.set('d', `M${breakOf(radius)}`).moveTo(place.x, place.y)
    this.motion.run(lastsMs, (ageMs) => {
      const share = partOf(ageMs, CLICK_MS, lastsMs)
      this.crack.show(share > 0).set('stroke-dasharray', `${Math.round(share * 100) / 100} 1`)
    })
  }

  end(): void {
    this.motion.stop()
    this.crack.show(false)
  }
}
