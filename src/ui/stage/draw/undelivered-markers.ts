import type { StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import { getMarkerScale, type PlacedMarker } from '../../../view-model/scene/packet-labels.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { endings } from './glyphs.ts'

/** Where messages ended, and why: a fixed set of signs that are used again and again. */
export class Ends {
  private readonly layer: SvgNode
  private readonly drawings: EndDrawing[] = []

  constructor(layer: SvgNode) {
    this.layer = layer
  }

  draw(ends: readonly PlacedMarker[], sizes: StageSizes): void {
    while (this.drawings.length < ends.length) this.drawings.push(new EndDrawing(this.layer))
    for (const [i, drawing] of this.drawings.entries()) drawing.draw(ends[i], sizes)
  }
}

class EndDrawing {
  private readonly group: SvgNode<'g'>
  private readonly sign: SvgNode<'g'>
  private readonly outline: SvgNode<'path'>
  private readonly stroke: SvgNode<'path'>
  private readonly text: SvgNode<'text'>

  constructor(layer: SvgNode) {
    this.group = layer.add('g', 'end').set('role', 'img')
    this.sign = this.group.add('g', 'sign')
    this.outline = this.sign.add('path', 'rim')
    this.stroke = this.sign.add('path', 'stroke')
    this.text = this.group.add('text', 'word')
  }

  draw(end: PlacedMarker | undefined, sizes: StageSizes): void {
    this.group.show(end !== undefined)
    if (!end) return
    this.group.moveTo(end.x, end.y).setAll({ 'aria-label': end.title, 'data-why': end.reason })
    this.group.set('opacity', Math.round(end.opacity * 20) / 20)
    const { outline, sign } = endings[end.reason]
    this.sign.set('transform', `scale(${rounded(getMarkerScale(sizes))})`)
    this.outline.set('d', outline)
    this.stroke.set('d', sign)
    this.text
      .setAll({ x: rounded(end.labelOffset.x), y: rounded(end.labelOffset.y + sizes.small * 0.35) })
      .setText(end.text)
  }
}
