import type { StageTarget } from '../../state/stage-target.ts'
import { SvgNode } from '../draw/svg-node.ts'
import { dots } from '../draw/glyphs.ts'
import { standsFor } from './hit-test.ts'
import { strings } from '../draw/strings.ts'

/** How wide it is, with some air. */
export const HANDLE = 30

/** The ⋯ beside what is pointed at, focused or selected: the menu for those who do not know the right button. */
export class Handle {
  private readonly group: SvgNode<'g'>
  private readonly titled: (thing: string) => string
  private target: StageTarget | undefined

  /** The board of the editor has another one, with a sign and words of its own. */
  constructor(layer: SvgNode, sign = dots, titled = (thing: string) => strings.menuOf({ thing })) {
    this.titled = titled
    this.group = layer.add('g', 'handle').setAll({ role: 'button', tabindex: -1, 'aria-label': strings.menu() })
    this.group.add('circle', 'hit').set('r', 22)
    this.group.add('circle', 'disc').set('r', 13)
    this.group.add('path', 'dots').set('d', sign)
    this.hide()
  }

  isAt(target: EventTarget | null): boolean {
    return target instanceof Node && this.group.node.contains(target)
  }

  show(target: StageTarget, name: string, x: number, y: number): void {
    if (target !== this.target) {
      this.target = target
      standsFor(this.group.node, target)
      this.group.set('aria-label', this.titled(name))
    }
    this.group.show(true).moveTo(x, y)
  }

  hide(): void {
    this.group.show(false)
  }
}
