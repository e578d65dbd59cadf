import type { NodeId } from '../../../core/engine/protocol.ts'
import { findCrackCrossing, type CrackPath } from '../../../view-model/scene/layout/crack-path.ts'
import { lerpPoint, distance, type Point } from '../../../view-model/scene/layout/geometry.ts'
import type { LinkModel } from '../../../view-model/scene/link-model.ts'
import type { NodeModel } from '../../../view-model/scene/node-model.ts'
import type { NodePositions } from '../../../view-model/scene/link-geometry.ts'
import { rounded, type SvgNode } from './svg-node.ts'
import type { Motion } from './motion.ts'

const SWING_MS = 900

/** One end of a link: from there, as far towards the other end as it reaches. */
interface Loose {
  readonly from: Point
  readonly to: Point
  readonly reach: number
  readonly isTorn: boolean
}

/** Links that were hit: those of a server that is killed swing like strings, those that are cut spring back to both ends. */
export class LinkEffects {
  private readonly shape: SvgNode<'path'>
  private readonly motion: Motion
  private links: readonly LinkModel[] = []
  private nodes: readonly NodeModel[] = []

  constructor(layer: SvgNode, motion: Motion) {
    this.shape = layer.later('path', 'string')
    this.motion = motion
  }

  /** `isLive`: what is otherwise than before has happened now. */
  draw(
    links: readonly LinkModel[],
    nodes: readonly NodeModel[],
    places: NodePositions,
    faults: readonly CrackPath[],
    isLive: boolean,
  ): void {
    if (links === this.links) return
    const [whole, up] = [wholeIn(this.links), upIn(this.nodes)]
    this.links = links
    this.nodes = nodes
    if (!isLive) return
    const isKilled = (id: NodeId) => up.has(id) && !upIn(nodes).has(id)
    const loose = links
      .filter(({ idle }) => !idle)
      .flatMap(({ key, a, b, state }): readonly Loose[] => {
        const [from, to] = [places.get(a), places.get(b)]
        if (!from || !to) return []
        if (state !== 'whole' && whole.has(key)) {
          const share = findCrackCrossing(from, to, faults) ?? 0.5
          return [
            { from, to, reach: share, isTorn: true },
            { from: to, to: from, reach: 1 - share, isTorn: true },
          ]
        }
        return isKilled(a) || isKilled(b) ? [{ from, to, reach: 1, isTorn: false }] : []
      })
    if (loose.length === 0) return
    this.motion.run(
      SWING_MS,
      (ageMs) => {
        this.shape.show(true).set('d', loose.map((each) => swung(each, ageMs)).join(''))
        this.shape.set('opacity', Math.round(Math.exp(-ageMs / 320) * 100) / 100)
      },
      () => this.shape.show(false),
    )
  }
}

const wholeIn = (links: readonly LinkModel[]): ReadonlySet<string> =>
  new Set(links.flatMap(({ key, state }) => (state === 'whole' ? key : [])))

const upIn = (nodes: readonly NodeModel[]): ReadonlySet<NodeId> =>
  new Set(nodes.flatMap(({ id, up }) => (up === 'down' ? [] : id)))

/** A damped swing across its own direction; a torn end draws back as well. */
function swung({ from, to, reach, isTorn }: Loose, ageMs: number): string {
  const length = distance(from, to) || 1
  const sway = (isTorn ? 26 : 18) * Math.exp(-ageMs / 200) * Math.cos(ageMs / (isTorn ? 38 : 27))
  const end = reach * (isTorn ? 1 - 0.42 * Math.min(1, ageMs / 340) : 1)
  const beside = (share: number, out: number): Point => {
    const { x, y } = lerpPoint(from, to, share)
    return { x: x - ((to.y - from.y) / length) * out, y: y + ((to.x - from.x) / length) * out }
  }
  const [bend, tip] = [beside(end / 2, isTorn ? -sway : 2 * sway), beside(end, isTorn ? sway : 0)]
  const [start, middle, last] = [from, bend, tip].map(({ x, y }) => `${rounded(x)},${rounded(y)}`)
  return `M${start}Q${middle} ${last}`
}
