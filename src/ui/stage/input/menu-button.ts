import type { StageClickTarget } from '#ui/state/stage-targets.ts'
import { CachedSvgElement } from '../draw/svg/cached-element.ts'
import { ellipsisGlyph } from '#view-model/drawing/glyphs.ts'
import { setElementStageTarget } from './element-targets.ts'

/** Width of the menu button in pixels, including padding. */
export const MENU_BUTTON_SIZE = 30

/** The ⋯ button beside the hovered, focused or selected target. Opens its context menu without a right click. */
export class StageMenuButton {
  private readonly group: CachedSvgElement<'g'>
  private readonly getLabel: (name: string) => string
  private target: StageClickTarget | undefined

  /** `glyph` is the SVG path of the button's icon. `getLabel` builds its accessible name from the target's name. */
  constructor(layer: CachedSvgElement, glyph = ellipsisGlyph, getLabel = (name: string) => `Actions for ${name}`) {
    this.getLabel = getLabel
    this.group = layer.add('g', 'menu-button').setAll({ role: 'button', tabindex: -1, 'aria-label': 'Menu' })
    this.group.add('circle', 'hit').set('r', 22)
    this.group.add('circle', 'disc').set('r', 13)
    this.group.add('path', 'dots').set('d', glyph)
    this.hide()
  }

  contains(target: EventTarget | null): boolean {
    return target instanceof Node && this.group.node.contains(target)
  }

  show(target: StageClickTarget, name: string, x: number, y: number): void {
    if (target !== this.target) {
      this.target = target
      setElementStageTarget(this.group.node, target)
      this.group.set('aria-label', this.getLabel(name))
    }
    this.group.show(true).moveTo(x, y)
  }

  hide(): void {
    this.group.show(false)
  }
}
