import type { Scene } from '../../../view-model/scene/scene.ts'
import type { Arrangement } from './arrangement.ts'
import { FallenCrown } from './crown.ts'
import type { Shown } from './frame-diff.ts'
import { LinkEffects } from './link-effects.ts'
import type { Motion } from './motion.ts'
import type { SvgNode } from './svg-node.ts'
import type { Pointing } from '../input/highlight.ts'

/** The parts of the stage renderer that the effects draw on. */
interface StageParts {
  readonly wires: SvgNode<'g'>
  readonly crowns: SvgNode<'g'>
  readonly motion: () => Motion
  readonly pointing: Pointing
}

/** What an act does to more than the thing that it hits: links swing or snap, the crown falls. */
export class FaultEffects {
  private readonly strings: LinkEffects
  private readonly crown: FallenCrown

  constructor({ wires, crowns, motion, pointing }: StageParts) {
    this.strings = new LinkEffects(wires, motion())
    this.crown = new FallenCrown(crowns, motion(), (id) => pointing.elementOf({ kind: 'node', id }))
  }

  draw(scene: Scene, shown: Shown, { layout, places }: Arrangement, isLive: boolean): void {
    if (!layout) return
    const { crown, at, plan, hidden } = shown
    const looks = scene.nodes.map(({ model: look }) => look)
    this.strings.draw(scene.links, looks, places, layout.cracks, isLive)
    const isSecret = [crown?.from, crown?.to].some((id) => id !== undefined && hidden?.has(id))
    this.crown.draw({ lost: isSecret ? undefined : crown, at, layout }, looks, isLive, plan.pace)
  }
}
