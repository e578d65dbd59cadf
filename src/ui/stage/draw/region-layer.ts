import type { CueFocus } from '../../../core/engine/scenario.ts'
import type { StageLayout } from '../../../view-model/scene/layout/stage-layout.ts'
import type { RegionLabel } from '../../../view-model/scene/layout/region-labels.ts'
import { isOutOfFocus } from '../../../view-model/scene/scene.ts'
import { setElementTarget } from '../input/hit-test.ts'
import { SvgNode, roundToTenth } from './svg-node.ts'
import { truncateToWidth } from './text-measure.ts'
import { getAriaLabel } from './aria-labels.ts'

export class RegionLayer {
  private readonly layer: SvgNode
  private readonly labels: {
    readonly group: SvgNode<'g'>
    readonly hit: SvgNode<'rect'>
    readonly text: SvgNode<'text'>
  }[] = []
  private regions: readonly RegionLabel[] = []

  constructor(layer: SvgNode) {
    this.layer = layer
  }

  draw({ regionLabels, sizes: { small } }: StageLayout, focus?: CueFocus): void {
    this.regions = regionLabels
    while (this.labels.length < regionLabels.length) {
      const group = this.layer.add('g', 'thing region').setAll({ role: 'button', tabindex: -1 })
      this.labels.push({ group, hit: group.add('rect', 'hit'), text: group.add('text', 'words') })
    }
    for (const [i, { group, hit, text }] of this.labels.entries()) {
      const region = regionLabels[i]
      group.show(region !== undefined)
      if (!region) continue
      const { name, nodes, rect } = region
      const { left, right, top, bottom } = rect
      setElementTarget(group.node, { kind: 'region', name, nodes })
      group.setAll({
        'aria-label': getAriaLabel(group, 'region', name),
        'data-back': String(isOutOfFocus(focus, ...nodes)),
      })
      hit.setAll({
        x: roundToTenth(left),
        y: roundToTenth(top),
        width: roundToTenth(right - left),
        height: roundToTenth(bottom - top),
        rx: 6,
      })
      text
        .setAll({ x: roundToTenth((left + right) / 2), y: roundToTenth((top + bottom) / 2 + small * 0.34) })
        .setText(truncateToWidth(name, small, right - left))
    }
  }

  elements(): readonly SVGElement[] {
    return this.labels.slice(0, this.regions.length).map(({ group }) => group.node)
  }
}
