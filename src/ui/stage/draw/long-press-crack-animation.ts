import type { Point } from '../../../view-model/scene/layout/geometry.ts'
import type { StageElementSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import { getCrashedNodeCrackPath } from './crash-animation.ts'
import type { CachedSvgElement } from './cached-svg-element.ts'
import { easedProgress, type SingleAnimationRunner } from './animator.ts'

/** A press on a server that is shorter than this is a click, and does not start the crash animation. */
const CLICK_MS = 200

export class LongPressCrackAnimation {
  private readonly crack: CachedSvgElement<'path'>
  private readonly animator: SingleAnimationRunner

  constructor(layer: CachedSvgElement, animator: SingleAnimationRunner) {
    this.crack = layer.addLazy('path', 'press-crack').set('pathLength', 1)
    this.animator = animator
  }

  begin(position: Point, { radius }: StageElementSizes, durationMs: number): void {
    this.crack.set('d', `M${getCrashedNodeCrackPath(radius)}`).moveTo(position.x, position.y)
    this.animator.run(durationMs, (elapsedMs) => {
      const progress = easedProgress(elapsedMs, CLICK_MS, durationMs)
      this.crack.show(progress > 0).set('stroke-dasharray', `${Math.round(progress * 100) / 100} 1`)
    })
  }

  end(): void {
    this.animator.stop()
    this.crack.show(false)
  }
}
