import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { MessageId } from '../../../core/engine/trace.ts'
import type { Point } from '../../../view-model/scene/layout/geometry.ts'
import type { StageLayout } from '../../../view-model/scene/layout/stage-layout.ts'
import { messageIdToKey } from '../../../view-model/scene/packet-model.ts'
import { placePacketLabels, placeUndeliveredMarkers } from '../../../view-model/scene/packet-labels.ts'
import { discOccupancy, type Occupancy } from '../../../view-model/scene/layout/occupancy.ts'
import { getTextSlotRect } from '../../../view-model/scene/layout/node-slots.ts'
import type { StageBox, StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import {
  buildScene,
  type StageFocus,
  type Scene,
  type SceneNode,
  type ScenePacket,
} from '../../../view-model/scene/scene.ts'
import { getCoveredNodes } from '../../../view-model/scene/visibility.ts'
import { Arrangement } from './arrangement.ts'
import { SvgNode } from './svg-node.ts'
import { PartitionLayer } from './partition.ts'
import { Handle } from '../input/menu-button.ts'
import { addHatchings } from './partition.ts'
import { Links } from './links.ts'
import type { FaultEffects } from './fault-effects.ts'
import { Ends } from './undelivered-markers.ts'
import { textWidth } from './text-measure.ts'
import { Motion, type Clock } from './motion.ts'
import { LEAST_FRAMES, diffFrames, type FrameDiff, type Shown } from './frame-diff.ts'
import { Nodes } from './nodes.ts'
import { Packets } from './packets.ts'
import { Receipts } from './receipts.ts'
import { Regions } from './regions.ts'
import { Picture } from './overlay.ts'
import { RequestCounter } from './request-counter.ts'
import { Ties } from './groups.ts'
import { Pointing } from '../input/highlight.ts'

/** Is drawn where `ink` leaves room, and returns what it covers. */
type Later = (
  nodes: readonly SceneNode[],
  layout: StageLayout,
  ink: readonly Occupancy[],
  shown: Shown,
) => readonly Occupancy[]

/** Of what is thrown, in pixels a millisecond. */
const MOST_SPEED = 0.7

/** The whole stage: its layers from the ground up, and what is drawn on each. */
export class StageRenderer {
  readonly links: Links
  readonly pointing: Pointing
  readonly arrangement: Arrangement
  /** What is being drawn across links. */
  readonly stroke: SvgNode<'polyline'>
  /** For what an act does to more than the thing that it hits; it comes after the first paint. */
  blows: FaultEffects | undefined
  /** Where links are, and for what lies beside nodes. */
  readonly wires: SvgNode<'g'>
  readonly crowns: SvgNode<'g'>
  /** For what joins places of the stage, under what is written there. */
  readonly threads: SvgNode<'g'>
  /** For what clients hold. */
  readonly held: SvgNode<'g'>
  /** For what is said about a place of the stage. */
  readonly calls: SvgNode<'g'>
  /** A new movement, on the clock of this drawing. */
  readonly motion: () => Motion
  private readonly svg: SVGSVGElement
  private readonly nodes: Nodes
  private readonly packets: Packets
  private readonly ends: Ends
  private readonly tally: RequestCounter
  private readonly ties: Ties
  private readonly picture: Picture
  private readonly receipts: Receipts
  private readonly regions: Regions
  private readonly fault: PartitionLayer
  private readonly isStill: () => boolean
  private shown: Shown | undefined
  /** From one frame to the next, while the run plays. */
  private stride: Micros = 0
  private spoken: StageFocus | undefined
  private pointed: StageFocus | undefined
  private sizes: StageSizes | undefined
  private readonly later: Later[] = []

  /** `isStill`: do people ask for less motion? `clock`: the page's unless another one is given. */
  constructor(svg: SVGSVGElement, isStill: () => boolean, clock?: Clock) {
    this.svg = svg
    this.isStill = isStill
    const layer = (name: string): SvgNode<'g'> => {
      const brush = new SvgNode('g', name)
      svg.append(brush.node)
      return brush
    }
    const [sides, ties, wires, cracks, signs, threads, regions] = [
      layer('sides'),
      layer('ties'),
      layer('wires'),
      layer('cracks'),
      layer('signs'),
      layer('threads'),
      layer('regions'),
    ]
    this.motion = () => new Motion(isStill, clock)
    this.links = new Links(wires, signs)
    this.wires = wires
    this.threads = threads
    this.regions = new Regions(regions)
    this.ties = new Ties(ties)
    this.picture = new Picture(layer('picture'))
    this.packets = new Packets(layer('packets'), this.motion)
    const under = layer('under')
    this.nodes = new Nodes(layer('nodes'), under, this.motion)
    this.crowns = layer('crowns')
    this.fault = new PartitionLayer({ sides, cracks, words: layer('side-words') }, addHatchings(svg), this.motion())
    this.held = layer('receipts')
    this.receipts = new Receipts(this.held, this.motion)
    this.ends = new Ends(layer('ends'))
    this.tally = new RequestCounter(layer('tallies'))
    this.calls = layer('calls')
    const overlay = layer('overlay')
    this.stroke = overlay.add('polyline', 'stroke').show(false)
    this.arrangement = new Arrangement(
      this.fault,
      this.motion(),
      () => this.paint(),
      () => this.shown && this.draw(this.shown),
    )
    const { nodes, packets, links, regions: named } = this
    this.pointing = new Pointing({ nodes, packets, links, regions: named }, new Handle(overlay), this.arrangement)
    this.fault.onThrough = () => this.paint()
    // The keyboard's focus goes where the message went.
    packets.onEnd = ({ messageId: birth }) => nodes.elementOf(birth.to)?.focus()
  }

  dispose(): void {
    this.arrangement.dispose()
  }

  /** Another size of the box or of its type. */
  resize(box: StageBox): void {
    this.arrangement.resize(box)
    if (this.shown) this.draw(this.shown)
  }

  draw(given: Shown): void {
    const shown = { ...given, hidden: getCoveredNodes(given.plan) ?? given.hidden }
    const news = diffFrames(shown, this.shown)
    this.shown = shown
    this.stride = news.stride
    this.arrangement.update(shown.world, shown.plan, shown.picture !== undefined, news.isLive)
    this.paint(news)
  }

  /** A hand holds a message so far from its place; undefined: it lets go. */
  leads(birth: MessageId, by: Point | undefined): void {
    this.packets.get(messageIdToKey(birth))?.lead(by)
  }

  /** A hand throws a message off its line, from so far away, so many pixels a millisecond. */
  throws(birth: MessageId, from: Point, { x, y }: Point): void {
    // As fast as the eye can follow.
    const share = Math.min(1, MOST_SPEED / Math.hypot(x, y))
    this.packets.thrown = { key: messageIdToKey(birth), from, speed: { x: x * share, y: y * share } }
  }

  /** Everything else fades. */
  speakOf(eye: StageFocus | undefined): void {
    if (JSON.stringify(eye) === JSON.stringify(this.spoken)) return
    this.spoken = eye
    this.paint()
  }

  /** The same while a reader points at a name, whatever is spoken of meanwhile. */
  pointAt(id: NodeId | undefined): void {
    this.pointed = id === undefined ? undefined : { nodes: [id] }
    this.pointing.select(id === undefined ? null : { kind: 'node', id })
    this.paint()
  }

  private get eye(): StageFocus | undefined {
    return this.pointed ?? this.spoken
  }

  /** What comes later is drawn after the rest, from now on. */
  bring(later: Later): void {
    this.later.push(later)
    this.paint()
  }

  /** Once more, since something that came later has changed; `news` is what the run has brought. */
  paint(news?: FrameDiff): void {
    const { shown } = this
    const { layout, places } = this.arrangement
    if (!shown || !layout) return
    const { sizes } = layout
    if (sizes !== this.sizes) this.dress(sizes)
    const scene = buildScene({ ...shown, focus: this.eye, layout, positions: places, motion: !this.isStill() })
    const { partitionLabel: cutText, partitionLabelSlot: cutRoom } = scene
    const ink = [
      ...this.nodes.draw(scene.nodes, layout, news, [
        ...layout.regionLabels.map(({ rect }) => rect),
        ...(cutRoom && cutText ? [getTextSlotRect(cutRoom, sizes)] : []),
        ...scene.groups.flatMap(({ dots }) => dots.map((dot) => discOccupancy(dot, 6 * sizes.unit))),
      ]),
    ]
    this.blows?.draw(scene, shown, this.arrangement, news?.isLive ?? false)
    this.ties.draw(scene.groups, sizes.unit)
    this.regions.draw(layout, this.eye)
    this.picture.draw(shown.picture ?? [], this.arrangement.picture, sizes, this.eye)
    ink.push(...this.receipts.draw(scene, ink, layout))
    // What the network does stands still until a crack is through.
    const isThrough = !this.fault.isRunning
    if (isThrough) ink.push(...this.links.draw(scene.links, places, layout, this.eye, ink))
    for (const draw of this.later) ink.push(...draw(scene.nodes, layout, ink, shown))
    if (isThrough) this.drawTraffic(scene, layout, ink, news)
    this.pointing.placeHandle()
  }

  private drawTraffic(scene: Scene, layout: StageLayout, standing: readonly Occupancy[], news?: FrameDiff): void {
    const { sizes } = layout
    const isFalling = (key: string) => (news?.isLive ?? false) && scene.markers.some((end) => end.key === key)
    const isSeen = ({ model: look }: ScenePacket) => look.arrivesAt - look.sentAt >= LEAST_FRAMES * this.stride
    const { markers: ends, occupied: ink } = placeUndeliveredMarkers(scene.markers, standing, layout, textWidth)
    const packets = placePacketLabels(scene.packets.filter(isSeen), ink, layout, textWidth, !this.shown?.isPlaying)
    this.packets.draw(packets, sizes, this.isStill(), isFalling)
    if (news) this.tally.draw(news.isHurried ? news.asked : undefined, scene.links, this.arrangement.places, sizes)
    this.ends.draw(ends, sizes)
    this.fault.say(scene.partitionLabel, scene.partitionLabelSlot)
  }

  /** What the style sheet needs to know: strokes grow with the discs. */
  private dress(sizes: StageSizes): void {
    this.sizes = sizes
    this.svg.style.setProperty('--u', String(sizes.unit))
    this.svg.style.setProperty('--small', `${sizes.small}px`)
    this.svg.toggleAttribute('data-crowded', sizes.crowded)
  }
}
