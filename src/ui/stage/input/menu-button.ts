import type { StageTarget } from '../../state/stage-target.ts'
import { SvgNode } from '../draw/svg-node.ts'
import { dotsGlyph } from '../draw/glyphs.ts'
import { setElementTarget } from './hit-test.ts'
import { strings } from '../draw/strings.ts'

/** Width of the menu button in pixels, including padding. */
export const MENU_BUTTON_SIZE = 30

/** The ⋯ button beside the hovered, focused or selected target. Opens its context menu without a right click. */
export class MenuButton {
  private readonly group: SvgNode<'g'>
  private readonly getLabel: (thing: string) => string
  private target: StageTarget | undefined

  /** The scenario editor passes its own `glyph` and `getLabel`. */
  constructor(layer: SvgNode, glyph = dotsGlyph, getLabel = (thing: string) => strings.menuOf({ thing })) {
    this.getLabel = getLabel
    this.group = layer.add('g', 'handle').setAll({ role: 'button', tabindex: -1, 'aria-label': strings.menu() })
    this.group.add('circle', 'hit').set('r', 22)
    this.group.add('circle', 'disc').set('r', 13)
    this.group.add('path', 'dots').set('d', glyph)
    this.hide()
  }

  contains(target: EventTarget | null): boolean {
    return target instanceof Node && this.group.node.contains(target)
  }

  show(target: StageTarget, name: string, x: number, y: number): void {
    if (target !== this.target) {
      this.target = target
      setElementTarget(this.group.node, target)
      this.group.set('aria-label', this.getLabel(name))
    }
    this.group.show(true).moveTo(x, y)
  }

  hide(): void {
    this.group.show(false)
  }
}
