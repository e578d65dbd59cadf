import type { CueFocus } from '../../../core/engine/scenario.ts'
import type { StageLayout } from '../../../view-model/scene/layout/stage-layout.ts'
import type { RegionLabel } from '../../../view-model/scene/layout/region-labels.ts'
import { isOutOfFocus } from '../../../view-model/scene/scene.ts'
import { standsFor } from '../input/hit-test.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { fitted } from './text-measure.ts'
import { pressedText } from './aria-labels.ts'

/** The names of regions, each a thing that can be cut off. */
export class Regions {
  private readonly layer: SvgNode
  private readonly drawn: {
    readonly group: SvgNode<'g'>
    readonly hit: SvgNode<'rect'>
    readonly text: SvgNode<'text'>
  }[] = []
  private regions: readonly RegionLabel[] = []

  constructor(layer: SvgNode) {
    this.layer = layer
  }

  draw({ regionLabels: regions, sizes: { small } }: StageLayout, eye?: CueFocus): void {
    this.regions = regions
    while (this.drawn.length < regions.length) {
      const group = this.layer.add('g', 'thing region').setAll({ role: 'button', tabindex: -1 })
      this.drawn.push({ group, hit: group.add('rect', 'hit'), text: group.add('text', 'words') })
    }
    for (const [i, { group, hit, text }] of this.drawn.entries()) {
      const region = regions[i]
      group.show(region !== undefined)
      if (!region) continue
      const { name, nodes, rect } = region
      const { left, right, top, bottom } = rect
      standsFor(group.node, { kind: 'region', name, nodes })
      group.setAll({
        'aria-label': pressedText(group, 'region', name),
        'data-back': String(isOutOfFocus(eye, ...nodes)),
      })
      hit.setAll({
        x: rounded(left),
        y: rounded(top),
        width: rounded(right - left),
        height: rounded(bottom - top),
        rx: 6,
      })
      text
        .setAll({ x: rounded((left + right) / 2), y: rounded((top + bottom) / 2 + small * 0.34) })
        .setText(fitted(name, small, right - left))
    }
  }

  elements(): readonly SVGElement[] {
    return this.drawn.slice(0, this.regions.length).map(({ group }) => group.node)
  }
}
