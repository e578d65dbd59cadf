import { select } from 'd3-selection'
import type { Point } from '../../../view-model/scene/layout/geometry.ts'
import type { StageLayout } from '../../../view-model/scene/layout/stage-layout.ts'
import type { TextSlot } from '../../../view-model/scene/layout/label-slots.ts'
import { ANIMATION_MS } from '../../../runtime/player/slow-motion.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { partOf, type Motion } from './motion.ts'

/** First the crack runs through the stage, then the sides take their tints; it closes the other way round, and leaves a scar for a while. */
const { crack: CRACK_MS, cut: OPENING_MS } = ANIMATION_MS
const SCAR_MS = 1000

const path = (points: readonly Point[]): string =>
  `M${points.map(({ x, y }) => `${rounded(x)},${rounded(y)}`).join('L')}`

/** A partition: the ground of each side, and the cracks between them. */
export class PartitionLayer {
  private readonly sides: SvgNode
  private readonly cracks: SvgNode
  private readonly hatchings: readonly string[]
  private readonly grounds: { tint: SvgNode<'path'>; hatch: SvgNode<'path'> }[] = []
  private readonly lines: { band: SvgNode<'path'>; crack: SvgNode<'path'> }[] = []
  private readonly since: SvgNode<'text'>
  private readonly motion: Motion
  /** Of its opening, in ms. */
  private ageMs = 0
  /** The crack is on its way through the stage: what it stops has not met it yet. */
  isRunning = false
  /** Called when it is through. */
  onThrough: () => void = () => {}

  /** `sides` lies under everything, `cracks` over the links. `hatchings` are the ids of the two. */
  constructor(
    { sides, cracks, words }: { readonly sides: SvgNode; readonly cracks: SvgNode; readonly words: SvgNode },
    hatchings: readonly string[],
    motion: Motion,
  ) {
    this.sides = sides
    this.cracks = cracks
    this.hatchings = hatchings
    this.since = words.add('text', 'since')
    this.motion = motion
    this.open(0)
  }

  dispose(): void {
    this.motion.stop()
  }

  /** Opens the cracks of a layout that has some, and closes those that were there before one that has none. */
  lay(layout: StageLayout, atOnce: boolean): void {
    const isParted = layout.areas.length > 0
    this.isRunning = false
    this.motion.stop()
    if (isParted) this.set(layout)
    if (atOnce) return this.open(isParted ? OPENING_MS : 0)
    if (isParted) {
      this.isRunning = true
      return this.motion.run(OPENING_MS, (ageMs) => this.open(ageMs))
    }
    const from = this.ageMs
    if (from === 0) return
    this.motion.run(
      from,
      (ageMs) => this.open(from - ageMs),
      () => this.scar(),
    )
  }

  /** Since when. */
  say(cutText: string, room: TextSlot | undefined): void {
    this.since.show(cutText !== '' && room !== undefined)
    if (room) this.since.setAll({ x: rounded(room.x), y: rounded(room.y), 'text-anchor': room.anchor }).setText(cutText)
  }

  private set({ areas: grounds, cracks: faults, sizes }: StageLayout): void {
    while (this.grounds.length < grounds.length) {
      this.grounds.push({ tint: this.sides.add('path', 'tint'), hatch: this.sides.add('path', 'hatch') })
    }
    while (this.lines.length < faults.length) {
      const band = this.cracks.add('path', 'band').set('pathLength', 1)
      this.lines.push({ band, crack: this.cracks.add('path', 'crack').set('pathLength', 1) })
    }
    for (const [i, { tint, hatch }] of this.grounds.entries()) {
      const ground = grounds[i]
      tint.show(ground !== undefined)
      hatch.show(ground?.side !== undefined)
      if (!ground) continue
      const outline = `${path(ground.outline)}Z`
      const { side } = ground
      tint.setAll({ d: outline, 'data-side': side === undefined ? '' : side % 2 === 0 ? 'a' : 'b' })
      if (side !== undefined) hatch.setAll({ d: outline, fill: `url(#${this.hatchings[side % 2]})` })
    }
    for (const [i, { band, crack }] of this.lines.entries()) {
      const fault = faults[i]
      band.show(fault !== undefined)
      crack.show(fault !== undefined)
      if (!fault) continue
      const d = path(fault)
      band.setAll({ d, 'stroke-width': rounded(13 * Math.max(sizes.unit, 0.75)) })
      crack.set('d', d)
    }
  }

  /** At first there is nothing to be seen; in the end it is open from end to end, and the sides are in their tints. */
  private open(ageMs: number): void {
    this.ageMs = ageMs
    const ran = partOf(ageMs, 0, CRACK_MS)
    const tinted = partOf(ageMs, CRACK_MS, OPENING_MS)
    this.cracks.show(ran > 0).set('data-scar', 'false')
    this.sides.show(tinted > 0).set('opacity', Math.round(tinted * 100) / 100)
    this.cracks.set('stroke-dasharray', ran >= 1 ? 'none' : `${Math.round(ran * 1000) / 1000} 1`)
    if (!this.isRunning || ran < 1) return
    this.isRunning = false
    this.onThrough()
  }

  private scar(): void {
    this.cracks.show(true).setAll({ 'data-scar': 'true', 'stroke-dasharray': 'none' })
    this.motion.run(
      SCAR_MS,
      () => {},
      () => this.open(0),
    )
  }
}

let count = 0

/** What sides A and B are hatched with; returns their ids, which no other drawing has. */
export function addHatchings(svg: SVGSVGElement): readonly string[] {
  const defs = select(svg).append('defs')
  return [45, -45].map((angle) => {
    const id = `hatching-${count++}`
    defs
      .append('pattern')
      .attr('id', id)
      .attr('width', 9)
      .attr('height', 9)
      .attr('patternUnits', 'userSpaceOnUse')
      .attr('patternTransform', `rotate(${angle})`)
      .append('path')
      .attr('class', 'hatching')
      .attr('d', 'M4.5,0 V9')
    return id
  })
}
