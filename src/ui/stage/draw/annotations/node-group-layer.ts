import type { GroupLineModel } from '../../../../view-model/scene/nodes/group-lines.ts'
import type { CachedSvgElement } from '../svg/cached-element.ts'

/** Draws node groups such as chains and shards: a broad line through the nodes, or a line with a dot per replica. */
export class NodeGroupLayer {
  private readonly layer: CachedSvgElement
  private readonly renderers: NodeGroupRenderer[] = []

  constructor(layer: CachedSvgElement) {
    this.layer = layer
  }

  draw(groups: readonly GroupLineModel[], unit: number): void {
    while (this.renderers.length < groups.length) this.renderers.push(new NodeGroupRenderer(this.layer))
    for (const [i, renderer] of this.renderers.entries()) renderer.draw(groups[i], unit)
  }
}

class NodeGroupRenderer {
  private readonly group: CachedSvgElement<'g'>
  private readonly line: CachedSvgElement<'path'>
  private readonly dots: CachedSvgElement<'circle'>[] = []

  constructor(layer: CachedSvgElement) {
    this.group = layer.add('g', 'node-group').set('role', 'img')
    this.line = this.group.add('path', 'line')
  }

  draw(model: GroupLineModel | undefined, unit: number): void {
    this.group.show(model !== undefined)
    if (!model) return
    const { as, d, description, dots, isMissing } = model
    this.group.setAll({ 'data-type': as, 'data-missing': String(isMissing), 'aria-label': description })
    this.line.set('d', d)
    while (this.dots.length < dots.length) this.dots.push(this.group.add('circle', 'replica'))
    for (const [i, circle] of this.dots.entries()) {
      const dot = dots[i]
      circle.show(dot !== undefined)
      if (dot) circle.setRounded({ cx: dot.x, cy: dot.y, r: 6 * unit }).set('data-up', String(dot.isUp))
    }
  }
}
