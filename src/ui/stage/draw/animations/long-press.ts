import type { Point } from '#view-model/scene/layout/geometry.ts'
import type { StageElementSizes } from '#view-model/scene/layout/stage-sizes.ts'
import { getCrackPath } from './crash.ts'
import type { CachedSvgElement } from '../svg/cached-element.ts'
import { easedProgress, type Animator } from './animator.ts'

/** A press on a server that is shorter than this is a click, and does not start the crash animation. */
const CLICK_MS = 200

export class LongPressAnimation {
  private readonly crack: CachedSvgElement<'path'>
  private readonly animator: Animator

  constructor(layer: CachedSvgElement, animator: Animator) {
    this.crack = layer.addLazy('path', 'press-crack').set('pathLength', 1)
    this.animator = animator
  }

  begin(position: Point, { radius }: StageElementSizes, durationMs: number): void {
    this.crack.set('d', `M${getCrackPath(radius)}`).moveTo(position.x, position.y)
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
