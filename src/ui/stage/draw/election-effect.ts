import type { StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import type { NodeModel } from '../../../view-model/scene/node-model.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { crown } from './glyphs.ts'
import { partOf, type Motion } from './motion.ts'

const VOTE_MS = 120
const LANDING_MS = 200
/** More do not fit above a server, and are written. */
const MOST_VOTES = 5

interface Votes {
  readonly count: number
  readonly needed: number
}

/** `2/3`: two of the three votes that a candidate needs. */
export function votesOf({ kind, badge }: NodeModel, { crowded }: StageSizes): Votes | undefined {
  const [, count, needed] = /^(\d+)\/(\d+)$/.exec(badge) ?? []
  const votes = { count: Number(count), needed: Number(needed) }
  return kind === 'candidate' && !crowded && votes.needed <= MOST_VOTES ? votes : undefined
}

/** Above a server: the votes that it needs, which fill one by one, and the crown that lands on the last. */
export class Crowning {
  private readonly pips: readonly SvgNode<'circle'>[]
  private readonly crown: SvgNode<'path'>
  private readonly motion: Motion
  private isLeader = false
  private needed = 0
  private filled = 0

  constructor(group: SvgNode, motion: Motion) {
    this.pips = Array.from({ length: MOST_VOTES }, () => group.later('circle', 'vote'))
    this.crown = group.later('path', 'crown').set('d', crown)
    this.motion = motion
  }

  /** `isLive`: it happens now, and is not just where the playhead was put. */
  draw(look: NodeModel, sizes: StageSizes, isLive: boolean): void {
    const isLeader = look.kind === 'leader'
    const votes = votesOf(look, sizes)
    const isElected = isLeader && !this.isLeader
    const needed = votes?.needed ?? (isElected ? this.needed : 0)
    const goal = votes?.count ?? needed
    const isSame = isLeader === this.isLeader && needed === this.needed && goal === this.filled
    if (isLive && isSame) return
    const from = isLive ? Math.min(this.filled, goal) : goal
    Object.assign(this, { isLeader, needed: isLeader ? 0 : needed, filled: isLeader ? 0 : goal })
    const votedMs = (goal - from) * VOTE_MS
    const lastsMs = votedMs + (isElected ? LANDING_MS : 0)
    const paint = (ageMs: number): void => {
      const landed = isLeader ? partOf(ageMs, votedMs, lastsMs) : 0
      const count = from + Math.min(goal - from, Math.floor(ageMs / VOTE_MS) + 1)
      this.mark(landed < 1 ? needed : 0, count, sizes)
      this.land(landed, sizes)
    }
    if (isLive && lastsMs > 0) return this.motion.run(lastsMs, paint)
    this.motion.stop()
    paint(Infinity)
  }

  private mark(needed: number, filled: number, { radius, unit }: StageSizes): void {
    for (const [i, pip] of this.pips.entries()) {
      pip.show(i < needed)
      if (i >= needed) continue
      pip.setAll({ cx: rounded((i - (needed - 1) / 2) * 17 * unit), cy: rounded(-radius - 14 * unit) })
      pip.setAll({ r: rounded(6 * unit), 'data-filled': String(i < filled) })
    }
  }

  private land(share: number, { radius, unit }: StageSizes): void {
    const scale = unit * 1.1 * (1.4 - 0.4 * share)
    const y = -radius - 5 * unit - 16 * unit * (1 - share)
    this.crown.show(share > 0).set('opacity', rounded(share))
    this.crown.set('transform', `translate(0,${rounded(y)}) scale(${Math.round(scale * 100) / 100})`)
  }
}
