import type { NodeId } from '../../../core/engine/protocol.ts'
import { lerpPoint } from '../../../view-model/scene/layout/geometry.ts'
import type { StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import type { LinkModel } from '../../../view-model/scene/link-model.ts'
import type { NodePositions } from '../../../view-model/scene/link-geometry.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { textWidth } from './text-measure.ts'
import { strings } from './strings.ts'

/** Where the run hurries through repetition nobody could see it fly: what a client asks is counted on its way instead. */
export class RequestCounter {
  private readonly layer: SvgNode
  private readonly labels = new Map<NodeId, Label>()

  constructor(layer: SvgNode) {
    this.layer = layer
  }

  /** `asked`: who has asked something since the last drawing, as often as they did; undefined: the run does not hurry. */
  draw(
    asked: readonly NodeId[] | undefined,
    links: readonly LinkModel[],
    places: NodePositions,
    sizes: StageSizes,
  ): void {
    if (!asked) {
      for (const label of this.labels.values()) label.close()
      return
    }
    for (const client of new Set(asked)) {
      const label = this.labels.get(client) ?? new Label(this.layer)
      this.labels.set(client, label)
      const link = links.find(
        ({ a, b, client: isClients, idle }) => isClients && !idle && (a === client || b === client),
      )
      const [from, to] = [places.get(link?.a ?? ''), places.get(link?.b ?? '')]
      label.count += asked.filter((id) => id === client).length
      if (from && to) label.draw(lerpPoint(from, to, 0.5), sizes)
    }
  }
}

class Label {
  count = 0
  private readonly group: SvgNode<'g'>
  private readonly ground: SvgNode<'rect'>
  private readonly text: SvgNode<'text'>

  constructor(layer: SvgNode) {
    // The lanes have a tick for each, and the panel says how many there are.
    this.group = layer.add('g', 'tally').set('aria-hidden', 'true').show(false)
    this.ground = this.group.add('rect', 'ground')
    this.text = this.group.add('text', 'times')
  }

  close(): void {
    this.count = 0
    this.group.show(false)
  }

  draw({ x, y }: { readonly x: number; readonly y: number }, { pill }: StageSizes): void {
    const words = strings.times({ count: this.count })
    const [width, height] = [textWidth(words, pill) + pill * 1.6, pill * 1.9]
    this.group.show(this.count > 1).moveTo(x, y)
    this.ground.setAll({ x: rounded(-width / 2), y: rounded(-height / 2), width: rounded(width) })
    this.ground.setAll({ height: rounded(height), rx: rounded(height / 2) })
    this.text.setAll({ y: rounded(pill * 0.34), 'font-size': pill }).setText(words)
  }
}
