import { distance, type Point } from '#view-model/scene/layout/geometry.ts'
import { messageIdToKey } from '#view-model/scene/network/packet-model.ts'
import type { UiSelection } from '#ui/state/ui-store.ts'
import type { StageClickTarget } from '#ui/state/stage-targets.ts'
import type { NodeLayoutController } from '../draw/layout-controller.ts'
import { getRingMenuButtonPosition } from '../draw/nodes/ring-labels.ts'
import { MENU_BUTTON_SIZE, type StageMenuButton } from './menu-button.ts'
import type { LinkLayer } from '../draw/network/link-layer.ts'
import type { PacketLayer } from '../draw/network/packet-layer.ts'
import type { NodeLayer } from '../draw/nodes/node-layer.ts'
import type { RegionLabelLayer } from '../draw/annotations/region-label-layer.ts'

export interface StageLayers {
  readonly nodes: NodeLayer
  readonly packets: PacketLayer
  readonly links: LinkLayer
  readonly regions: RegionLabelLayer
}

/** Tracks the hovered, focused and selected targets, and shows the ⋯ menu button beside one of them. */
export class StageTargetHighlighter {
  private readonly layers: StageLayers
  private readonly menuButton: StageMenuButton
  private readonly layoutController: NodeLayoutController
  private hovered: StageClickTarget | undefined
  private focused: StageClickTarget | undefined
  private selected: StageClickTarget | undefined
  private tabStop: SVGElement | undefined

  constructor(layers: StageLayers, menuButton: StageMenuButton, layoutController: NodeLayoutController) {
    this.layers = layers
    this.menuButton = menuButton
    this.layoutController = layoutController
  }

  /** Sets the hovered target. The menu button follows the hovered, else the focused, else the selected target. */
  hover(target: StageClickTarget | undefined): void {
    this.hovered = target
    this.update()
  }

  focus(target: StageClickTarget | undefined): void {
    this.focused = target
    this.update()
  }

  select(selection: UiSelection | null): void {
    this.layers.nodes.highlightOp(selection?.kind === 'op' ? selection.id : undefined)
    const target = selection === null || selection.kind === 'op' ? undefined : selection
    const element = (candidate: StageClickTarget | undefined): SVGElement | undefined =>
      candidate?.kind === 'node' ? this.getElement(candidate) : undefined
    element(this.selected)?.removeAttribute('data-selected')
    element(target)?.setAttribute('data-selected', 'true')
    this.layers.nodes.setSelected(target?.kind === 'node' ? target.id : undefined)
    this.selected = target
    this.update()
  }

  isOnMenuButton(target: EventTarget | null): boolean {
    return this.menuButton.contains(target)
  }

  /** Makes `element` the stage's only tab stop. `undefined` resets it to the first node. */
  setTabStop(element: SVGElement | undefined): void {
    this.tabStop?.setAttribute('tabindex', '-1')
    this.tabStop = element ?? this.layers.nodes.elements()[0]
    this.tabStop?.setAttribute('tabindex', '0')
  }

  /** Returns the elements for keyboard navigation, in groups: nodes, regions, messages by arrival, links. */
  getFocusGroups(): readonly (readonly SVGElement[])[] {
    const { nodes, regions, packets, links } = this.layers
    return [nodes.elements(), regions.elements(), packets.elements(), links.all().map((link) => link.element)]
  }

  private update(): void {
    const targets = new Set([this.hovered, this.focused, this.selected])
    this.layers.nodes.setHovered([...targets].flatMap((target) => (target?.kind === 'node' ? target.id : [])))
    this.updateMenuButton()
  }

  updateMenuButton(): void {
    const target = this.hovered ?? this.focused ?? this.selected
    const position = target && this.findButtonPosition(target)
    if (!target || !position) return this.menuButton.hide()
    this.menuButton.show(target, this.getName(target) ?? '', position.x, position.y)
  }

  private findButtonPosition(target: StageClickTarget): Point | undefined {
    const { layout, positions } = this.layoutController
    if (!layout) return undefined
    switch (target.kind) {
      case 'node': {
        const position = positions.get(target.id)
        const ringSlot = layout.ringSlots?.get(target.id)
        if (position && ringSlot) return getRingMenuButtonPosition(position, ringSlot, layout.sizes)
        const offset = layout.sizes.radius * 0.72 + 9 * layout.sizes.unit
        return position && { x: position.x + offset, y: position.y + offset }
      }
      case 'message': {
        const packet = this.layers.packets.get(messageIdToKey(target.messageId))
        // In a queue of manual delivery, the button would cover the next message.
        if (!packet?.model || packet.model.waitsFor === 'scheduler') return undefined
        return { x: packet.position.x + packet.size.width / 2 + 18, y: packet.position.y }
      }
      case 'link': {
        const link = this.layers.links.get(target.from, target.to)
        // On a short link too, the button must leave the middle free for a click.
        return link?.pointAt(Math.max(0.62, 0.5 + MENU_BUTTON_SIZE / distance(link.a, link.b)))
      }
      // A region's label opens its menu directly.
      case 'region':
        return undefined
    }
  }

  private getName(target: StageClickTarget): string | undefined {
    const { nodes, packets, links } = this.layers
    switch (target.kind) {
      case 'node':
        return nodes.getName(target.id)
      case 'message':
        return packets.get(messageIdToKey(target.messageId))?.model?.name
      case 'link':
        return links.get(target.from, target.to)?.model.name
      case 'region':
        return target.name
    }
  }

  getElement(target: StageClickTarget): SVGElement | undefined {
    const { nodes, packets, links } = this.layers
    switch (target.kind) {
      case 'node':
        return nodes.getElement(target.id)
      case 'message':
        return packets.get(messageIdToKey(target.messageId))?.element
      case 'link':
        return links.get(target.from, target.to)?.element
    }
  }
}
