import { interpolateNumber } from 'd3-interpolate'
import type { NodeId } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import type { World } from '../../../core/engine/world.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { getEffectivePartition } from '../../../view-model/scene/link-model.ts'
import { usesRingLayout } from '../../../view-model/scene/layout/ring-threshold.ts'
import { fitNodesToStage, scaleFontForNodeCount } from '../../../view-model/scene/layout/fit-to-stage.ts'
import type { Rect } from '../../../view-model/scene/layout/geometry.ts'
import {
  layOutSmallCluster,
  applyPartitionToLayout,
  type StageLayout,
} from '../../../view-model/scene/layout/stage-layout.ts'
import type { LayoutNode } from '../../../view-model/scene/layout/stage-columns.ts'
import type { StageBox } from '../../../view-model/scene/layout/stage-sizes.ts'
import { splitStageForOverlay } from '../../../view-model/scene/overlay-layout.ts'
import type { NodePositions } from '../../../view-model/scene/link-geometry.ts'
import { markPagePartLoading } from '../../browser/prerender-handoff.ts'
import { isNamedInside } from './bodies.ts'
import type { PartitionLayer } from './partition.ts'
import { partOf, type Motion } from './motion.ts'

/** How long nodes take to make room for a new one. */
const MOVE_MS = 250

/** Who stands where. Only who comes or goes moves anybody; a partition is drawn between them. */
export class Arrangement {
  layout: StageLayout | undefined
  /** Where nodes are now: on their way while they move. */
  places: NodePositions = new Map()
  /** Where lies what lies on no node. */
  picture: Rect | undefined
  private readonly fault: PartitionLayer
  private readonly onMove: () => void
  private readonly glide: Motion
  private given: StageBox | undefined
  /** What of it is left to nodes. */
  private box: StageBox | undefined
  private whole: StageLayout | undefined
  private placeables: readonly LayoutNode[] = []
  private sides = ''
  private ids = ''
  private isGliding = false
  private readonly onLoad: () => void
  /** The layout of very many nodes, which few scenarios need. */
  private ring: typeof layOutSmallCluster | undefined

  /** `onMove` is called whenever `places` has changed by itself, `onLoad` when what was asked for can be laid out. */
  constructor(fault: PartitionLayer, glide: Motion, onMove: () => void, onLoad: () => void) {
    this.fault = fault
    this.onMove = onMove
    this.onLoad = onLoad
    this.glide = glide
  }

  dispose(): void {
    this.glide.stop()
    this.fault.dispose()
  }

  /** In another box everything takes its new place at once; where the sentence below takes or leaves room, nodes glide. */
  resize(box: StageBox): void {
    const { given } = this
    this.isGliding = given?.width === box.width && given.scale === box.scale && given.height !== box.height
    this.given = box
    this.divide(this.picture !== undefined)
  }

  private divide(hasPicture: boolean): void {
    if (!this.given) return
    const { nodes, overlay: picture } = splitStageForOverlay(this.given)
    this.box = hasPicture ? nodes : this.given
    this.picture = hasPicture ? picture : undefined
    this.whole = undefined
  }

  /** `isLive`: a partition comes or goes now, and is not just there or gone where the playhead was put. */
  update(world: World, plan: Plan, hasPicture: boolean, isLive: boolean): void {
    if (hasPicture !== (this.picture !== undefined)) this.divide(hasPicture)
    const isNew = this.place(world, plan)
    const parting = getEffectivePartition(world, plan)
    const sides = JSON.stringify(parting)
    if (!this.whole || (!isNew && sides === this.sides)) return
    const isFirst = this.layout === undefined || this.layout.box !== this.whole.box
    this.sides = sides
    this.layout = applyPartitionToLayout(this.whole, this.placeables, parting.sides, parting.along)
    this.fault.lay(this.layout, isFirst || !isLive)
  }

  /** Whether anybody has another place. */
  private place({ nodes }: World, plan: Plan): boolean {
    if (!this.box) return false
    const ids = nodes.map((view) => view.state.id).join()
    if (this.whole && ids === this.ids) return false
    const lay = this.layerOf(nodes.length)
    if (!lay) return false
    const planned = new Map(plan.nodes.map((node) => [node.id, node]))
    const placeables = nodes.map(({ state: { id }, client }) => ({
      ...planned.get(id),
      id,
      client,
      name: getNodeName(plan, id),
    }))
    const isExact = plan.scenario.stage?.exact
    const next = legible(
      scaleFontForNodeCount(this.box, nodes.length),
      (box) => lay(fitNodesToStage(placeables, box, isExact), apartIn(plan), box),
      placeables,
    )
    this.placeables = fitNodesToStage(placeables, next.box, isExact)
    if (this.whole || this.isGliding) this.moveTo(next.positions)
    else {
      this.glide.stop()
      this.places = next.positions
    }
    this.isGliding = false
    this.whole = next
    this.ids = ids
    return true
  }

  /** Undefined until it is loaded. */
  private layerOf(nodes: number): typeof layOutSmallCluster | undefined {
    if (!usesRingLayout(nodes)) return layOutSmallCluster
    if (this.ring) return this.ring
    const load = async () => {
      const isThere = markPagePartLoading()
      const { layOutLargeCluster: ringLayoutOf } = await import('../../../view-model/scene/layout/ring-layout.ts')
      this.ring = ringLayoutOf
      this.onLoad()
      isThere()
    }
    void load()
    return undefined
  }

  private moveTo(next: NodePositions): void {
    const from = this.places
    this.glide.run(MOVE_MS, (ageMs) => {
      const share = partOf(ageMs, 0, MOVE_MS)
      this.places = share === 1 ? next : partWay(from, next, share)
      this.onMove()
    })
  }
}

/** Whom the scenario itself will part: they stand apart from the beginning. */
const apartIn = ({ authored: told }: Plan): readonly (readonly NodeId[])[] =>
  told.script.find((line) => line.do === 'partition')?.sides ?? []

const partWay = (from: NodePositions, to: NodePositions, share: number): NodePositions =>
  new Map(
    [...to].map(([id, place]) => {
      const { x, y } = from.get(id) ?? place
      return [id, { x: interpolateNumber(x, place.x)(share), y: interpolateNumber(y, place.y)(share) }]
    }),
  )

const SMALLER = 0.92
/** Before type, discs are smaller. */
const LEAST_SHARE = 0.5

/** In the largest type in which every server still has its name, on its disc or beside it. */
function legible(
  box: StageBox,
  lay: (box: StageBox) => StageLayout,
  nodes: readonly (LayoutNode & { readonly name: string })[],
): StageLayout {
  const { minScale: leastScale = box.scale } = box
  const layout = lay(box)
  const isNamed = nodes.every(
    ({ id, client, name }) =>
      client || isNamedInside(name, layout.sizes) || (layout.slots.get(id)?.text.lines ?? 0) > 0,
  )
  if (isNamed || box.scale <= leastScale) return layout
  if (box.minRadiusFraction === undefined) return legible({ ...box, minRadiusFraction: LEAST_SHARE }, lay, nodes)
  return legible({ ...box, scale: Math.max(box.scale * SMALLER, leastScale) }, lay, nodes)
}
