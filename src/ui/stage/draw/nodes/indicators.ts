import type { StageElementSizes } from '../../../../view-model/scene/layout/stage-sizes.ts'
import type { NodeViewModel } from '../../../../view-model/scene/nodes/node-model.ts'
import type { CachedSvgElement } from '../svg/cached-element.ts'

const DIFF_BADGE_RADIUS = 10

/** A ≠ badge at the upper left of a node whose state differs in the compared run. */
export class NodeDiffersBadge {
  private readonly group: CachedSvgElement<'g'>

  constructor(node: CachedSvgElement<'g'>) {
    this.group = node.addLazy('g', 'diff-badge')
    this.group.add('circle', 'diff-disc').set('r', DIFF_BADGE_RADIUS)
    const sign = this.group.add('text', 'unequal').setText('≠')
    sign.set('y', DIFF_BADGE_RADIUS / 2)
  }

  draw(differs: boolean, client: boolean, { client: half, radius }: StageElementSizes): void {
    const offset = client ? half : radius * 0.78
    this.group.moveTo(-offset, -offset).show(differs)
  }
}

/** A timer other than the node's main timer is shown only when at most this fraction of it is left. */
const TIMER_VISIBLE_FRACTION = 1 / 3

/** An arc around a node that shows the time left on its timer, clockwise from the top. */
export class NodeTimerArc {
  private readonly arc: CachedSvgElement

  constructor(parent: CachedSvgElement, client: boolean) {
    this.arc = parent.addLazy(client ? 'rect' : 'circle', 'timer').set('pathLength', 100)
    if (!client) this.arc.set('transform', 'rotate(-90)')
  }

  draw(remaining: number | undefined, radius: number, { up, isMainTimer }: NodeViewModel): void {
    const isShown = remaining !== undefined && remaining > 0.004 && (isMainTimer || remaining <= TIMER_VISIBLE_FRACTION)
    this.arc.show(isShown)
    if (!isShown) return
    // Round to about half a pixel, to avoid invisible DOM updates.
    this.arc.set('stroke-dasharray', `${Math.round(remaining * 500) / 5} 100`)
    this.arc.set('data-paused', String(up === 'paused')).set('data-main', String(isMainTimer))
    if (this.arc.node instanceof SVGCircleElement) this.arc.set('r', radius)
    else this.arc.setAll({ x: -radius, y: -radius, width: radius * 2, height: radius * 2, rx: radius * 0.42 })
  }
}
