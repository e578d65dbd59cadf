import { easeBounceOut, easeCubicInOut, easeCubicOut } from 'd3-ease'
import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import { getCrownRestPosition, type LostCrown } from '../../../view-model/scene/crown.ts'
import { lerpPoint, type Point } from '../../../view-model/scene/layout/geometry.ts'
import type { StageLayout } from '../../../view-model/scene/layout/stage-layout.ts'
import type { NodeModel } from '../../../view-model/scene/node-model.ts'
import type { SvgNode } from './svg-node.ts'
import { rounded } from './svg-node.ts'
import { crown } from './glyphs.ts'
import type { Motion } from './motion.ts'

const FALL_MS = 780
const FLIGHT_MS = 620
/** It lies on its side. */
const TURNED = 100

interface Drawn {
  readonly lost: LostCrown | undefined
  readonly at: Micros
  readonly layout: StageLayout
}

/** The crown falls from a leader that is lost, lies there while nobody leads, and flies to whoever is elected. */
export class FallenCrown {
  private readonly shape: SvgNode<'path'>
  private readonly motion: Motion
  private readonly elementOf: (id: NodeId) => Element | undefined
  private drawn: Drawn | undefined
  /** Whoever is to wear it goes without one until it lands. */
  private awaiting: Element | undefined

  constructor(layer: SvgNode, motion: Motion, elementOf: (id: NodeId) => Element | undefined) {
    this.elementOf = elementOf
    this.shape = layer.later('path', 'crown fallen').set('d', crown)
    this.motion = motion
  }

  /** `isLive`: it happens now, and lasts as long as it is drawn for; else the moment says how far it has come. `pace`: the run's. */
  draw(next: Drawn, nodes: readonly NodeModel[], isLive: boolean, pace: number): void {
    const before = this.drawn
    this.drawn = next
    const { lost, at, layout } = next
    const isSame = before?.lost?.since === lost?.since && before?.lost?.to === lost?.to
    if (isSame && before?.layout === layout && (isLive || before.at === at)) return
    const rest = lost && getCrownRestPosition(lost.from, nodes, layout)
    const [from, to] = [lost?.from, lost?.to].map((id) => id && layout.positions.get(id))
    if (!lost || !rest || !from || layout.sizes.crowded) return this.hide()
    const { radius, unit } = layout.sizes
    const above = ({ x, y }: Point): Point => ({ x, y: y - radius - 5 * unit })
    const side = Math.sign(rest.x - from.x) || 1
    const lastsMs = lost.to === undefined ? FALL_MS : FLIGHT_MS
    const paint = (ageMs: number): void => {
      const share = Math.min(1, Math.max(0, ageMs / lastsMs))
      if (lost.to === undefined) {
        const start = above(from)
        const x = start.x + (rest.x - start.x) * easeCubicOut(share)
        const y = start.y + (rest.y - start.y) * easeBounceOut(share)
        return this.put({ x, y }, side * TURNED * easeCubicOut(share), unit)
      }
      if (!to || share === 1) return this.hide()
      const way = easeCubicInOut(share)
      const { x, y } = lerpPoint(rest, above(to), way)
      this.put({ x, y: y - 110 * unit * Math.sin(Math.PI * way) }, side * TURNED * (1 - way), unit)
    }
    this.await(lost.to)
    // Where nodes have moved meanwhile, it goes on from as far as the moment says.
    const fromMs = isSame ? (at - lost.since) / pace : 0
    if (isLive && fromMs < lastsMs) return this.motion.run(lastsMs - fromMs, (ageMs) => paint(fromMs + ageMs))
    this.motion.stop()
    // Right when it happens it stands in its telling moment.
    paint(at === lost.since ? Infinity : (at - lost.since) / pace)
  }

  private put({ x, y }: Point, turned: number, unit: number): void {
    this.shape
      .show(true)
      .set(
        'transform',
        `translate(${rounded(x)},${rounded(y)}) rotate(${rounded(turned)}) scale(${rounded(unit * 1.1)})`,
      )
  }

  private hide(): void {
    this.motion.stop()
    this.await(undefined)
    this.shape.show(false)
  }

  private await(id: NodeId | undefined): void {
    this.awaiting?.removeAttribute('data-awaiting')
    this.awaiting = id === undefined ? undefined : this.elementOf(id)
    this.awaiting?.setAttribute('data-awaiting', 'crown')
  }
}
