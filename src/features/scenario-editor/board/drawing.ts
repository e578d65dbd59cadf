import { msToMicros, type NodeId } from '../../../core/engine/protocol.ts'
import type { World } from '../../../core/engine/world.ts'
import type { Run } from '../../../runtime/run.ts'
import { usesRingLayout } from '../../../view-model/scene/layout/ring-threshold.ts'
import { distance, type Point } from '../../../view-model/scene/layout/geometry.ts'
import { layOutSmallCluster, type StageLayout } from '../../../view-model/scene/layout/stage-layout.ts'
import { layOutLargeCluster } from '../../../view-model/scene/layout/ring-layout.ts'
import type { LayoutNode } from '../../../view-model/scene/layout/stage-columns.ts'
import type { StageBox } from '../../../view-model/scene/layout/stage-sizes.ts'
import type { WriteRisks } from '../../../view-model/scene/node-storage.ts'
import { buildScene, type Scene, type SceneNode } from '../../../view-model/scene/scene.ts'
import { SvgNode } from '../../../ui/stage/draw/svg-node.ts'
import { getRingMenuButtonPosition } from '../../../ui/stage/draw/ring-details.ts'
import { MenuButton } from '../../../ui/stage/input/menu-button.ts'
import { LinkLayer } from '../../../ui/stage/draw/link-layer.ts'
import { Animator } from '../../../ui/stage/draw/animator.ts'
import { NodeLayer } from '../../../ui/stage/draw/node-layer.ts'
import type { At } from '../edits/listed.ts'
import { strings } from '../strings.ts'
import { getPlannedLink, type Plan } from '../../../core/engine/plan.ts'
import { joinWithCommas } from '../../../view-model/scene/display-names.ts'
import type { LinkModel } from '../../../view-model/scene/link-model.ts'
import { ownOf, type Own, usualDelay, type Delay } from '../edits/links.ts'

/** Everybody has just begun. */
const AWAKE = msToMicros(1)
/** A workload may ask for more than anybody waits for: then they have not. */
const AWAKE_STEPS = 1000

const nobody: WriteRisks = new Map()

/** The cluster as it will stand on the stage when its run begins, with the things of the stage itself. */
export class BoardDrawing {
  readonly nodes: NodeLayer
  readonly links: LinkLayer
  readonly menu: MenuButton
  /** From here a link is drawn to another node. */
  readonly sign: MenuButton
  private readonly svg: SVGSVGElement
  private readonly wire: SvgNode<'line'>
  private box: StageBox | undefined
  private run: Run | undefined
  private world: World | undefined
  private layout: StageLayout | undefined
  private scene: Pick<Scene, 'nodes' | 'links'> | undefined
  /** A node on its way with the pointer. */
  private dragged: { readonly id: NodeId; readonly place: Point } | undefined
  private pointed: NodeId | undefined

  constructor(svg: SVGSVGElement) {
    this.svg = svg
    const layer = (name: string): SvgNode<'g'> => {
      const brush = new SvgNode('g', name)
      svg.append(brush.node)
      return brush
    }
    const [wires, signs, under] = [layer('wires'), layer('signs'), layer('under')]
    this.links = new LinkLayer(wires, signs)
    this.wire = wires.add('line', 'new-wire').show(false)
    // In a drawing board nothing happens.
    this.nodes = new NodeLayer(layer('nodes'), under, () => new Animator(() => true))
    const overlay = layer('overlay')
    this.menu = new MenuButton(overlay)
    this.sign = new MenuButton(overlay, signPath, (node) => strings.linkFrom({ node }))
  }

  resize(box: StageBox): void {
    this.box = box
    this.lay()
  }

  show(run: Run): void {
    this.run = run
    const { timeline } = run
    for (let step = 0; step < AWAKE_STEPS && timeline.frontier.at <= AWAKE; step++) timeline.advanceStep()
    this.world = timeline.worldAt(timeline.momentAt(Math.min(AWAKE, timeline.frontier.at)))
    this.lay()
  }

  select(id: NodeId | undefined): void {
    for (const element of this.nodes.elements()) element.removeAttribute('data-selected')
    if (id !== undefined) this.nodes.getElement(id)?.setAttribute('data-selected', 'true')
    this.point(id)
  }

  /** Beside this node are its menu's sign and the sign from which links are drawn. */
  point(id: NodeId | undefined): void {
    this.pointed = id
    this.nodes.setHovered(id === undefined ? [] : [id])
    this.placeSigns()
  }

  /** On a ring everybody has their place. */
  get canMove(): boolean {
    return this.layout?.ringSlots === undefined
  }

  /** `place`: in the drawing's own pixels; undefined: it is where it was again. */
  drag(id: NodeId, place: Point | undefined): void {
    this.dragged = place && { id, place }
    this.paint()
  }

  /** A link that is being drawn. */
  aim(from: NodeId, to: Point | undefined): void {
    const start = this.places().get(from)
    const target = to && this.nodeAt(to)
    for (const element of this.nodes.elements()) element.toggleAttribute('data-aimed', false)
    this.wire.show(start !== undefined && to !== undefined)
    if (!start || !to) return
    const end = target !== undefined && target !== from ? (this.places().get(target) ?? to) : to
    this.wire.setAll({ x1: start.x, y1: start.y, x2: end.x, y2: end.y })
    if (target !== from && target !== undefined) this.nodes.getElement(target)?.toggleAttribute('data-aimed', true)
  }

  nodeAt(point: Point): NodeId | undefined {
    const reach = this.layout?.sizes.radius ?? 0
    return [...this.places()].find(([, place]) => distance(place, point) <= reach + 8)?.[0]
  }

  /** As shares of width and height. */
  shareOf({ x, y }: Point): At {
    const { width = 1, height = 1 } = this.box ?? {}
    return [x / width, y / height]
  }

  /** Where everybody stands, as shares. */
  shares(): ReadonlyMap<NodeId, At> {
    return new Map([...(this.layout?.positions ?? [])].map(([id, place]) => [id, this.shareOf(place)]))
  }

  places(): ReadonlyMap<NodeId, Point> {
    const { layout, dragged } = this
    const places = layout?.positions ?? new Map<NodeId, Point>()
    return dragged ? new Map([...places, [dragged.id, dragged.place]]) : places
  }

  private lay(): void {
    const { run, box } = this
    if (!run || !box) return
    const placeables = run.plan.nodes.map(({ id, client, at }): LayoutNode => ({
      id,
      client,
      ...(at && { at }),
    }))
    const lay = usesRingLayout(placeables.length) ? layOutLargeCluster : layOutSmallCluster
    this.layout = lay(placeables, [], box)
    const { sizes } = this.layout
    this.svg.style.setProperty('--u', String(sizes.unit))
    this.svg.style.setProperty('--small', `${sizes.small}px`)
    this.svg.toggleAttribute('data-crowded', sizes.crowded)
    this.paint()
  }

  private paint(): void {
    const { run, world, layout } = this
    if (!run || !world || !layout) return
    const { plan } = run
    const places = this.places()
    const scene = buildScene({
      world,
      at: AWAKE,
      plan,
      trace: [],
      eventCount: 0,
      risks: nobody,
      layout,
      positions: places,
      motion: false,
    })
    const links = scene.links.map((link) => linkLookOf(link, plan))
    const nodes = scene.nodes.map((node) => nodeLookOf(node, plan))
    this.scene = { nodes, links }
    this.links.draw(links, places, layout)
    this.nodes.draw(nodes, layout)
    this.placeSigns()
  }

  private placeSigns(): void {
    const { layout, pointed } = this
    const place = pointed === undefined ? undefined : this.places().get(pointed)
    const node = this.scene?.nodes.find(({ model: look }) => look.id === pointed)
    if (!layout || !place || !node || pointed === undefined) {
      this.menu.hide()
      this.sign.hide()
      return
    }
    const { name } = node.model
    const berth = layout.ringSlots?.get(pointed)
    const away = layout.sizes.radius * 0.72 + 9 * layout.sizes.unit
    const below = berth
      ? getRingMenuButtonPosition(place, berth, layout.sizes)
      : { x: place.x + away, y: place.y + away }
    const above = { x: place.x + (below.y - place.y), y: place.y - (below.x - place.x) }
    const target = { kind: 'node', id: pointed } as const
    this.menu.show(target, name, below.x, below.y)
    this.sign.show(target, name, above.x, above.y)
  }
}

/** Two nodes and the line between them. */
const signPath =
  'M-7,4.5 a2.5,2.5 0 1 0 5,0 a2.5,2.5 0 1 0 -5,0 M2,-4.5 a2.5,2.5 0 1 0 5,0 a2.5,2.5 0 1 0 -5,0 M-2.6,2.8 L2.6,-2.8'

/** A link tells what it has of its own; those who listen are told every delay. */
function linkLookOf(link: LinkModel, plan: Plan): LinkModel {
  const { scenario, nodes } = plan
  const { a, b } = link
  const ways = [ownOf(scenario, a, b), ownOf(scenario, b, a)]
  const words = [...new Set(ways.map(wordsOf))].filter((text) => text !== '').join(' · ')
  const line = ways.some(({ lossPct }) => lossPct) ? 'lossy' : ways.some(({ delayMs }) => delayMs) ? 'slow' : 'plain'
  const ends = nodes.filter(({ id }) => id === a || id === b)
  const delay = words || delayText(usualDelay(scenario, ...ends))
  const isDrawn = ends.some((from) =>
    ends.some((to) => from !== to && getPlannedLink(plan, from, to).extraDelays?.length),
  )
  const what = isDrawn ? strings.withExtraDelay({ delay }) : delay
  return { ...link, lineStyle: line, faultLabel: words, title: strings.linkTitle({ link: link.name, what }) }
}

const wordsOf = ({ delayMs, lossPct }: Own): string =>
  [
    ...(delayMs ? [delayText(delayMs)] : []),
    ...(lossPct === undefined ? [] : [strings.lossText({ share: lossPct })]),
  ].join(' · ')

const delayText = ([min, max]: Delay): string =>
  min === max ? strings.exactDelay({ ms: min }) : strings.delayText({ min, max })

/** A node tells where it is; what it has not saved yet is nothing to build with. */
function nodeLookOf(node: SceneNode, { nodes }: Plan): SceneNode {
  const { model: look } = node
  const region = nodes.find(({ id }) => id === look.id)?.region ?? ''
  const title = joinWithCommas([look.name, look.label, region].filter((words) => words !== ''))
  return { ...node, model: { ...look, faultLabel: region, title } }
}
