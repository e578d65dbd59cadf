import { select } from 'd3-selection'
import type { StageLayout } from '#view-model/scene/layout/stage-layout.ts'
import type { TextLabelSlot } from '#view-model/scene/layout/label-slots.ts'
import { FAULT_ANIMATION_MS } from '#runtime/player/slow-motion.ts'
import { roundToTenth } from '#view-model/drawing/rounding.ts'
import type { CachedSvgElement } from '../svg/cached-element.ts'
import { formatPolyline } from '../svg/polyline.ts'
import { easedProgress, type Animator } from '../animations/animator.ts'

/** Durations of the partition animation: until the dividing line is drawn, and until the sides are tinted. */
const { crack: CRACK_MS, cut: OPENING_MS } = FAULT_ANIMATION_MS
const SCAR_MS = 1000

/** Draws a network partition: a tinted area for each side, and the cracks between them. */
export class PartitionLayer {
  private readonly sides: CachedSvgElement
  private readonly cracks: CachedSvgElement
  private readonly hatchIds: readonly string[]
  private readonly areaNodes: { tint: CachedSvgElement<'path'>; hatch: CachedSvgElement<'path'> }[] = []
  private readonly crackNodes: { band: CachedSvgElement<'path'>; crack: CachedSvgElement<'path'> }[] = []
  private readonly label: CachedSvgElement<'text'>
  private readonly animator: Animator
  private elapsedMs = 0
  /** True while the partition's dividing line is still being drawn. Messages are not yet shown as blocked. */
  isSpreading = false
  onCrackComplete: () => void = () => {}

  /** `sides` is the bottom layer and `cracks` is above the links. `hatchIds` are the ids of the two hatch patterns. */
  constructor(
    { sides, cracks, labels }: Record<'sides' | 'cracks' | 'labels', CachedSvgElement>,
    hatchIds: readonly string[],
    animator: Animator,
  ) {
    this.sides = sides
    this.cracks = cracks
    this.hatchIds = hatchIds
    this.label = labels.add('text', 'partition-time')
    this.animator = animator
    this.drawOpening(0)
  }

  dispose(): void {
    this.animator.stop()
  }

  /** Shows the layout's network partition, or removes the old one if it has none. Animates unless `immediate`. */
  update(layout: StageLayout, immediate: boolean): void {
    const isPartitioned = layout.areas.length > 0
    this.isSpreading = false
    this.animator.stop()
    if (isPartitioned) this.drawShapes(layout)
    if (immediate) return this.drawOpening(isPartitioned ? OPENING_MS : 0)
    if (isPartitioned) {
      this.isSpreading = true
      return this.animator.run(OPENING_MS, (elapsedMs) => this.drawOpening(elapsedMs))
    }
    const from = this.elapsedMs
    if (from === 0) return
    const drawClosing = (elapsedMs: number) => this.drawOpening(from - elapsedMs)
    this.animator.run(from, drawClosing, () => this.showScar())
  }

  drawLabel(text: string, slot: TextLabelSlot | undefined): void {
    this.label.show(text !== '' && slot !== undefined)
    if (slot) this.label.setTextAt(text, slot.x, slot.y).set('text-anchor', slot.anchor)
  }

  private drawShapes({ areas, cracks, sizes }: StageLayout): void {
    while (this.areaNodes.length < areas.length) {
      this.areaNodes.push({ tint: this.sides.add('path', 'tint'), hatch: this.sides.add('path', 'hatch') })
    }
    while (this.crackNodes.length < cracks.length) {
      const band = this.cracks.add('path', 'band').set('pathLength', 1)
      this.crackNodes.push({ band, crack: this.cracks.add('path', 'crack').set('pathLength', 1) })
    }
    for (const [i, { tint, hatch }] of this.areaNodes.entries()) {
      const area = areas[i]
      tint.show(area !== undefined)
      hatch.show(area?.side !== undefined)
      if (!area) continue
      const outline = `${formatPolyline(area.outline)}Z`
      const { side } = area
      tint.setAll({ d: outline, 'data-side': side === undefined ? '' : side % 2 === 0 ? 'a' : 'b' })
      tint.set('data-isolated', String(area.isIsolated === true))
      if (side !== undefined) hatch.setAll({ d: outline, fill: `url(#${this.hatchIds[side % 2]})` })
    }
    for (const [i, { band, crack }] of this.crackNodes.entries()) {
      const points = cracks[i]
      band.show(points !== undefined)
      crack.show(points !== undefined)
      if (!points) continue
      const d = formatPolyline(points)
      band.setAll({ d, 'stroke-width': roundToTenth(13 * Math.max(sizes.unit, 0.75)) })
      crack.set('d', d)
    }
  }

  private drawOpening(elapsedMs: number): void {
    this.elapsedMs = elapsedMs
    const spread = easedProgress(elapsedMs, 0, CRACK_MS)
    const tinted = easedProgress(elapsedMs, CRACK_MS, OPENING_MS)
    this.cracks.show(spread > 0).set('data-healed', 'false')
    this.sides.show(tinted > 0).set('opacity', Math.round(tinted * 100) / 100)
    this.cracks.set('stroke-dasharray', spread >= 1 ? 'none' : `${Math.round(spread * 1000) / 1000} 1`)
    if (!this.isSpreading || spread < 1) return
    this.isSpreading = false
    this.onCrackComplete()
  }

  private showScar(): void {
    this.cracks.show(true).setAll({ 'data-healed': 'true', 'stroke-dasharray': 'none' })
    this.animator.run(
      SCAR_MS,
      () => {},
      () => this.drawOpening(0),
    )
  }
}

let nextPatternId = 0

/** Adds the hatch patterns for the two sides to `svg`. Returns their ids, which are unique in the page. */
export function addHatchPatterns(svg: SVGSVGElement): readonly string[] {
  const defs = select(svg).append('defs')
  return [45, -45].map((angle) => {
    const id = `hatching-${nextPatternId++}`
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
