import { easeCubicOut } from 'd3-ease'
import { line } from 'd3-shape'
import type { StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import type { NodeModel } from '../../../view-model/scene/node-model.ts'
import { ANIMATION_MS } from '../../../runtime/player/slow-motion.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { partOf, type Motion } from './motion.ts'

const FLIES_MS = 900
/** Of each splinter: where on the rim it breaks off, how far it flies, and how large it is. */
const SHARDS: readonly (readonly [turn: number, far: number, size: number])[] = [
  [-2.7, 34, 5],
  [-2.1, 71, 10],
  [-1.2, 67, 8],
  [-0.5, 63, 6],
  [0.3, 59, 11],
  [2.6, 55, 9],
]
const DROP_MS = 80
const DROP_PX = 4
/** Where the disc breaks, from bottom to top, as shares of its radius. */
const BREAK: readonly [number, number][] = [
  [0, 1],
  [-0.16, 0.5],
  [0.14, 0.12],
  [-0.12, -0.3],
  [0.1, -0.62],
  [0, -1],
]

/** The points of that line, for a path. */
export const breakOf = (radius: number): string =>
  line()(BREAK.map(([x, y]) => [rounded(x * radius), rounded(y * radius)]))?.slice(1) ?? ''

/** A server goes down: what it was cracks and drops, and fades until only the grey disc beneath it is left. */
export class CrashEffect {
  private readonly group: SvgNode<'g'>
  private readonly halves: readonly SvgNode<'path'>[]
  private readonly shards: readonly SvgNode<'path'>[]
  private readonly motion: Motion

  constructor(parent: SvgNode, motion: Motion) {
    this.group = parent.add('g', 'blow').show(false)
    this.halves = [0, 1].map(() => this.group.add('path', 'half'))
    this.shards = SHARDS.map(([, , size]) =>
      this.group.add('path', 'shard').set('d', `M0,${-size}L${size},${size * 0.6}L${-size * 0.7},${size}Z`),
    )
    this.motion = motion
  }

  /** `kind`: what it was. */
  strike(kind: NodeModel['kind'], { radius, unit }: StageSizes): void {
    const edge = breakOf(radius)
    this.group.set('data-kind', kind)
    for (const [side, half] of this.halves.entries()) {
      half.set('d', `M0,${-radius} A${radius},${radius} 0 0 ${side} 0,${radius} L${edge} Z`)
    }
    this.motion.run(FLIES_MS, (ageMs) => {
      const fallen = partOf(ageMs, 0, DROP_MS)
      const faded = partOf(ageMs, DROP_MS, ANIMATION_MS.crash)
      this.group.show(ageMs < FLIES_MS).moveTo(0, fallen * DROP_PX)
      for (const [side, half] of this.halves.entries()) {
        half.set('transform', `rotate(${rounded((side === 0 ? -1 : 1) * fallen * 5)},0,${radius})`)
        half.set('opacity', Math.round((1 - faded) * 100) / 100)
      }
      this.scatter(ageMs / FLIES_MS, radius, unit)
    })
  }

  /** Splinters fly from the rim, and fall. */
  private scatter(share: number, radius: number, unit: number): void {
    const out = easeCubicOut(Math.min(1, share * 1.9))
    for (const [i, [turn, far]] of SHARDS.entries()) {
      const away = radius + far * unit * out
      const [x, y] = [Math.cos(turn) * away, Math.sin(turn) * away + 90 * unit * share ** 2]
      this.shards[i]
        ?.set('transform', `translate(${rounded(x)},${rounded(y)}) rotate(${Math.round(turn * 57 + share * 450)})`)
        .set('opacity', rounded(1 - Math.max(0, share - 0.28) / 0.72))
    }
  }

  stop(): void {
    this.motion.stop()
    this.group.show(false)
  }
}
