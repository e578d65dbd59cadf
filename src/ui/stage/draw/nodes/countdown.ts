import { arc } from 'd3-shape'
import type { NodeId } from '#core/engine/protocol.ts'
import { placeCountdown, type CountdownPlacement } from '#view-model/scene/layout/annotations/countdown.ts'
import { rectAround } from '#view-model/scene/layout/geometry.ts'
import {
  circularOccupiedArea,
  overlapsOccupiedArea,
  type OccupiedStageArea,
} from '#view-model/scene/layout/occupied-areas.ts'
import type { StageLayout } from '#view-model/scene/layout/stage-layout.ts'
import type { SceneNode } from '#view-model/scene/stage-scene.ts'
import { roundToTenth } from '#view-model/drawing/rounding.ts'
import type { CachedSvgElement } from '../svg/cached-element.ts'
import { textWidth } from '../svg/text-width.ts'

/** The countdown's pie chart shrinks in this many steps. */
const STEPS = 120

/** Draws a pie chart beside a node that shows the time left on a lease or timeout. */
export class CountdownRenderer {
  private readonly group: CachedSvgElement<'g'>
  private readonly rim: CachedSvgElement<'circle'>
  private readonly sector: CachedSvgElement<'path'>
  private readonly text: CachedSvgElement<'text'>
  private layout: StageLayout | undefined
  private widest = ''
  private countdownNodes: readonly NodeId[] = []
  private placement: CountdownPlacement | undefined

  constructor(parent: CachedSvgElement) {
    this.group = parent.addLazy('g', 'countdown')
    this.rim = this.group.add('circle', 'rim')
    this.sector = this.group.add('path', 'sector')
    this.text = this.group.add('text', 'note')
  }

  /** Draws the countdown and returns the covered areas. Omits the label if another node's data has grown into it. */
  draw(
    node: SceneNode,
    layout: StageLayout,
    countdownNodes: readonly NodeId[],
    occupied: readonly OccupiedStageArea[],
  ): readonly OccupiedStageArea[] {
    const { countdown, model } = node
    const { small, crowded } = layout.sizes
    this.group.show(countdown !== undefined && !crowded)
    if (!countdown || crowded) return []
    const widest = countdown.text.replace(/[\d.]+/, '0.00')
    const isSame = layout === this.layout && widest === this.widest && countdownNodes === this.countdownNodes
    if (!this.placement || !isSame) {
      this.layout = layout
      this.countdownNodes = countdownNodes
      this.widest = widest
      const rim = model.client ? layout.sizes.client : layout.sizes.radius
      this.placement = placeCountdown(model.id, rim, textWidth(widest, small), layout, countdownNodes)
    }
    const { radius, towards, x, y } = this.placement
    this.group.moveTo(x, y)
    this.rim.set('r', roundToTenth(radius))
    const endAngle = (Math.round(countdown.fractionLeft * STEPS) / STEPS) * 2 * Math.PI
    this.sector.set('d', arc()({ innerRadius: 0, outerRadius: radius, startAngle: 0, endAngle }) ?? '')
    const center = { x: node.x + x, y: node.y + y }
    const face = circularOccupiedArea(center, radius)
    const textOffset = radius + small * 0.4
    const half = textWidth(widest, small) / 2
    const labelX = center.x + (towards === 'left' ? -1 : 1) * (textOffset + half)
    const label = rectAround({ x: labelX, y: center.y }, half, small * 0.6)
    const showsLabel =
      this.placement.showsLabel &&
      !occupied.some(
        (area) => area.nodeId !== undefined && area.nodeId !== model.id && overlapsOccupiedArea(label, area),
      )
    this.text.show(showsLabel)
    if (!showsLabel) return [face]
    this.text.setTextAt(countdown.text, towards === 'left' ? -textOffset : textOffset, small * 0.35, small)
    this.text.set('text-anchor', towards === 'left' ? 'end' : 'start')
    return [face, label]
  }
}
