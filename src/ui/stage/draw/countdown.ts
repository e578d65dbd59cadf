import { arc } from 'd3-shape'
import type { NodeId } from '../../../core/engine/protocol.ts'
import { placeCountdown, type CountdownPlacement } from '../../../view-model/scene/layout/place-countdown.ts'
import { rectAround } from '../../../view-model/scene/layout/geometry.ts'
import { discOccupancy, type Occupancy } from '../../../view-model/scene/layout/occupancy.ts'
import type { StageLayout } from '../../../view-model/scene/layout/stage-layout.ts'
import type { CountdownModel } from '../../../view-model/scene/node-model.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { textWidth } from './text-measure.ts'

/** Parts of a turn that can be told apart. */
const STEPS = 120

/** How much is left of a lease or a patience, at a node’s lower right. */
export class Countdown {
  private readonly group: SvgNode<'g'>
  private readonly rim: SvgNode<'circle'>
  private readonly part: SvgNode<'path'>
  private readonly text: SvgNode<'text'>
  private layout: StageLayout | undefined
  private widest = ''
  private dials: readonly NodeId[] = []
  private place: CountdownPlacement | undefined

  constructor(parent: SvgNode) {
    this.group = parent.later('g', 'dial')
    this.rim = this.group.add('circle', 'rim')
    this.part = this.group.add('path', 'part')
    this.text = this.group.add('text', 'word')
  }

  /** `rim`: from the node’s middle to its edge. `dials`: of whom one is shown. Returns what it covers, seen from the node. */
  draw(
    dial: CountdownModel | undefined,
    id: NodeId,
    rim: number,
    layout: StageLayout,
    dials: readonly NodeId[],
  ): readonly Occupancy[] {
    const { small, crowded } = layout.sizes
    this.group.show(dial !== undefined && !crowded)
    if (!dial || crowded) return []
    const widest = dial.text.replace(/[\d.]+/, '0.00')
    const isSame = layout === this.layout && widest === this.widest && dials === this.dials
    if (!this.place || !isSame) {
      this.layout = layout
      this.dials = dials
      this.widest = widest
      this.place = placeCountdown(id, rim, textWidth(widest, small), layout, dials)
    }
    const { radius, towards, x, y, showsLabel: hasWords } = this.place
    this.group.moveTo(x, y)
    this.rim.set('r', rounded(radius))
    const endAngle = (Math.round(dial.fractionLeft * STEPS) / STEPS) * 2 * Math.PI
    this.part.set('d', arc()({ innerRadius: 0, outerRadius: radius, startAngle: 0, endAngle }) ?? '')
    this.text.show(hasWords)
    const face = discOccupancy({ x, y }, radius)
    if (!hasWords) return [face]
    const beside = radius + small * 0.4
    this.text.setAll({ x: rounded(towards === 'left' ? -beside : beside), y: rounded(small * 0.35) })
    this.text
      .set('text-anchor', towards === 'left' ? 'end' : 'start')
      .set('font-size', small)
      .setText(dial.text)
    const half = textWidth(widest, small) / 2
    return [face, rectAround({ x: x + (towards === 'left' ? -1 : 1) * (beside + half), y }, half, small * 0.6)]
  }
}
