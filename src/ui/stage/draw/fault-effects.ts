import type { Scene } from '../../../view-model/scene/scene.ts'
import type { LayoutController } from './layout-controller.ts'
import { FallenCrown } from './fallen-crown.ts'
import type { StageFrame } from './frame-diff.ts'
import { LinkEffects } from './link-effects.ts'
import type { Animator } from './animator.ts'
import type { SvgNode } from './svg-node.ts'
import type { Highlighter } from '../input/highlighter.ts'

interface StageParts {
  readonly linkLayer: SvgNode<'g'>
  readonly crownLayer: SvgNode<'g'>
  readonly createAnimator: () => Animator
  readonly highlighter: Highlighter
}

/** Animates the side effects of a fault: links swing or snap, and the leader's crown falls. */
export class FaultEffects {
  private readonly linkEffects: LinkEffects
  private readonly crown: FallenCrown

  constructor({ linkLayer, crownLayer, createAnimator, highlighter }: StageParts) {
    this.linkEffects = new LinkEffects(linkLayer, createAnimator())
    this.crown = new FallenCrown(crownLayer, createAnimator(), (id) => highlighter.getElement({ kind: 'node', id }))
  }

  draw(scene: Scene, frame: StageFrame, { layout, positions }: LayoutController, isLive: boolean): void {
    if (!layout) return
    const { crown, at, plan, hidden } = frame
    const models = scene.nodes.map(({ model }) => model)
    this.linkEffects.draw(scene.links, models, positions, layout.cracks, isLive)
    const isHidden = [crown?.from, crown?.to].some((id) => id !== undefined && hidden?.has(id))
    this.crown.draw({ lost: isHidden ? undefined : crown, at, layout }, models, isLive, plan.pace)
  }
}
