import type { NodeGroupModel } from '../../../view-model/scene/node-groups.ts'
import { SvgNode, rounded } from './svg-node.ts'

/** Nodes that belong together: a broad line through them, or beside them one with a dot for each copy. */
export class Ties {
  private readonly layer: SvgNode
  private readonly drawn: TieDrawing[] = []

  constructor(layer: SvgNode) {
    this.layer = layer
  }

  draw(ties: readonly NodeGroupModel[], unit: number): void {
    while (this.drawn.length < ties.length) this.drawn.push(new TieDrawing(this.layer))
    for (const [i, drawing] of this.drawn.entries()) drawing.draw(ties[i], unit)
  }
}

class TieDrawing {
  private readonly group: SvgNode<'g'>
  private readonly line: SvgNode<'path'>
  private readonly dots: SvgNode<'circle'>[] = []

  constructor(layer: SvgNode) {
    this.group = layer.add('g', 'tie').set('role', 'img')
    this.line = this.group.add('path', 'line')
  }

  draw(tie: NodeGroupModel | undefined, unit: number): void {
    this.group.show(tie !== undefined)
    if (!tie) return
    const { as, d, description: says, dots, isMissing } = tie
    this.group.setAll({ 'data-as': as, 'data-missing': String(isMissing), 'aria-label': says })
    this.line.set('d', d)
    while (this.dots.length < dots.length) this.dots.push(this.group.add('circle', 'copy'))
    for (const [i, circle] of this.dots.entries()) {
      const dot = dots[i]
      circle.show(dot !== undefined)
      if (dot)
        circle.setAll({
          cx: rounded(dot.x),
          cy: rounded(dot.y),
          r: rounded(6 * unit),
          'data-up': String(dot.isUp),
        })
    }
  }
}
