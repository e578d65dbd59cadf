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
import { LayoutController } from './layout-controller.ts'
import { SvgNode } from './svg-node.ts'
import { PartitionLayer } from './partition-layer.ts'
import { MenuButton } from '../input/menu-button.ts'
import { addHatchPatterns } from './partition-layer.ts'
import { LinkLayer } from './link-layer.ts'
import type { FaultEffects } from './fault-effects.ts'
import { UndeliveredMarkers } from './undelivered-markers.ts'
import { textWidth } from './text-measure.ts'
import { Animator, type FrameClock } from './animator.ts'
import { MIN_VISIBLE_FRAMES, diffFrames, type FrameDiff, type StageFrame } from './frame-diff.ts'
import { NodeLayer } from './node-layer.ts'
import { PacketLayer } from './packet-layer.ts'
import { ReceiptLayer } from './receipt-layer.ts'
import { RegionLayer } from './region-layer.ts'
import { OverlayLayer } from './overlay-layer.ts'
import { RequestCounter } from './request-counter.ts'
import { NodeGroupLayer } from './node-groups.ts'
import { Highlighter } from '../input/highlighter.ts'

/** An extra drawing step. Draws outside the `occupied` areas and returns the areas that it covers. */
type DrawHook = (
  nodes: readonly SceneNode[],
  layout: StageLayout,
  occupied: readonly Occupancy[],
  frame: StageFrame,
) => readonly Occupancy[]

/** Maximum speed of a flung message, in pixels per millisecond. */
const MAX_FLING_SPEED = 0.7

/** Renders the SVG stage: creates its layers from bottom to top and draws each frame on them. */
export class StageRenderer {
  readonly links: LinkLayer
  readonly highlighter: Highlighter
  readonly layoutController: LayoutController
  /** The line that the user is drawing across links. */
  readonly stroke: SvgNode<'polyline'>
  /** Animations for crashes and cuts. Loaded after the first paint. */
  faultEffects: FaultEffects | undefined
  readonly linkLayer: SvgNode<'g'>
  readonly crownLayer: SvgNode<'g'>
  readonly conflictLayer: SvgNode<'g'>
  readonly receiptLayer: SvgNode<'g'>
  readonly calloutLayer: SvgNode<'g'>
  readonly createAnimator: () => Animator
  private readonly svg: SVGSVGElement
  private readonly nodes: NodeLayer
  private readonly packets: PacketLayer
  private readonly undelivered: UndeliveredMarkers
  private readonly requestCounter: RequestCounter
  private readonly nodeGroups: NodeGroupLayer
  private readonly protocolOverlay: OverlayLayer
  private readonly receipts: ReceiptLayer
  private readonly regions: RegionLayer
  private readonly partition: PartitionLayer
  private readonly isMotionReduced: () => boolean
  private frame: StageFrame | undefined
  /** Simulated time between the last two frames during playback. */
  private elapsedUs: Micros = 0
  private captionFocus: StageFocus | undefined
  private hoverFocus: StageFocus | undefined
  private sizes: StageSizes | undefined
  private readonly drawHooks: DrawHook[] = []

  constructor(svg: SVGSVGElement, isMotionReduced: () => boolean, clock?: FrameClock) {
    this.svg = svg
    this.isMotionReduced = isMotionReduced
    const layer = (name: string): SvgNode<'g'> => {
      const group = new SvgNode('g', name)
      svg.append(group.node)
      return group
    }
    const [sides, groupLayer, linkLayer, cracks, icons, conflictLayer, regions] = [
      layer('sides'),
      layer('ties'),
      layer('wires'),
      layer('cracks'),
      layer('signs'),
      layer('threads'),
      layer('regions'),
    ]
    this.createAnimator = () => new Animator(isMotionReduced, clock)
    this.links = new LinkLayer(linkLayer, icons)
    this.linkLayer = linkLayer
    this.conflictLayer = conflictLayer
    this.regions = new RegionLayer(regions)
    this.nodeGroups = new NodeGroupLayer(groupLayer)
    this.protocolOverlay = new OverlayLayer(layer('picture'))
    this.packets = new PacketLayer(layer('packets'), this.createAnimator)
    const nodeLabels = layer('under')
    this.nodes = new NodeLayer(layer('nodes'), nodeLabels, this.createAnimator)
    this.crownLayer = layer('crowns')
    this.partition = new PartitionLayer(
      { sides, cracks, labels: layer('side-words') },
      addHatchPatterns(svg),
      this.createAnimator(),
    )
    this.receiptLayer = layer('receipts')
    this.receipts = new ReceiptLayer(this.receiptLayer, this.createAnimator)
    this.undelivered = new UndeliveredMarkers(layer('ends'))
    this.requestCounter = new RequestCounter(layer('tallies'))
    this.calloutLayer = layer('calls')
    const overlay = layer('overlay')
    this.stroke = overlay.add('polyline', 'stroke').show(false)
    this.layoutController = new LayoutController(
      this.partition,
      this.createAnimator(),
      () => this.paint(),
      () => this.frame && this.draw(this.frame),
    )
    const { nodes, packets, links, regions: regionLayer } = this
    this.highlighter = new Highlighter(
      { nodes, packets, links, regions: regionLayer },
      new MenuButton(overlay),
      this.layoutController,
    )
    this.partition.onCrackComplete = () => this.paint()
    // When a focused message disappears, move the focus to its receiver.
    packets.onFocusLost = ({ messageId }) => nodes.getElement(messageId.to)?.focus()
  }

  dispose(): void {
    this.layoutController.dispose()
  }

  resize(box: StageBox): void {
    this.layoutController.resize(box)
    if (this.frame) this.draw(this.frame)
  }

  draw(input: StageFrame): void {
    const frame = { ...input, hidden: getCoveredNodes(input.plan) ?? input.hidden }
    const diff = diffFrames(frame, this.frame)
    this.frame = frame
    this.elapsedUs = diff.elapsedUs
    this.layoutController.update(frame.world, frame.plan, frame.overlay !== undefined, diff.isLive)
    this.paint(diff)
  }

  dragMessage(messageId: MessageId, offset: Point | undefined): void {
    this.packets.get(messageIdToKey(messageId))?.setDragOffset(offset)
  }

  /** Flings a message off its link, from the offset `from`, with a velocity in pixels per millisecond. */
  flingMessage(messageId: MessageId, from: Point, { x, y }: Point): void {
    // Limit the speed, so that the animation stays visible.
    const scale = Math.min(1, MAX_FLING_SPEED / Math.hypot(x, y))
    this.packets.fling = { key: messageIdToKey(messageId), from, velocity: { x: x * scale, y: y * scale } }
  }

  /** Sets the elements that the caption refers to, and dims everything else. */
  setFocus(focus: StageFocus | undefined): void {
    if (JSON.stringify(focus) === JSON.stringify(this.captionFocus)) return
    this.captionFocus = focus
    this.paint()
  }

  /** Selects a node and dims the rest while the reader hovers over its name. Overrides `setFocus`. */
  spotlightNode(id: NodeId | undefined): void {
    this.hoverFocus = id === undefined ? undefined : { nodes: [id] }
    this.highlighter.select(id === undefined ? null : { kind: 'node', id })
    this.paint()
  }

  private get focus(): StageFocus | undefined {
    return this.hoverFocus ?? this.captionFocus
  }

  /** Adds a drawing step that runs in every paint, after the nodes and links. */
  addDrawHook(hook: DrawHook): void {
    this.drawHooks.push(hook)
    this.paint()
  }

  /** Repaints the current frame. `diff` is given only for a new frame. */
  paint(diff?: FrameDiff): void {
    const { frame } = this
    const { layout, positions } = this.layoutController
    if (!frame || !layout) return
    const { sizes } = layout
    if (sizes !== this.sizes) this.applySizes(sizes)
    const scene = buildScene({ ...frame, focus: this.focus, layout, positions, motion: !this.isMotionReduced() })
    const { partitionLabel, partitionLabelSlot } = scene
    const occupied = [
      ...this.nodes.draw(scene.nodes, layout, diff, [
        ...layout.regionLabels.map(({ rect }) => rect),
        ...(partitionLabelSlot && partitionLabel ? [getTextSlotRect(partitionLabelSlot, sizes)] : []),
        ...scene.groups.flatMap(({ dots }) => dots.map((dot) => discOccupancy(dot, 6 * sizes.unit))),
      ]),
    ]
    this.faultEffects?.draw(scene, frame, this.layoutController, diff?.isLive ?? false)
    this.nodeGroups.draw(scene.groups, sizes.unit)
    this.regions.draw(layout, this.focus)
    this.protocolOverlay.draw(frame.overlay ?? [], this.layoutController.overlayRect, sizes, this.focus)
    occupied.push(...this.receipts.draw(scene, occupied, layout))
    // Links and messages are frozen until the crack has crossed the stage.
    const isCrackDone = !this.partition.isSpreading
    if (isCrackDone) occupied.push(...this.links.draw(scene.links, positions, layout, this.focus, occupied))
    for (const draw of this.drawHooks) occupied.push(...draw(scene.nodes, layout, occupied, frame))
    if (isCrackDone) this.drawTraffic(scene, layout, occupied, diff)
    this.highlighter.updateMenuButton()
  }

  private drawTraffic(scene: Scene, layout: StageLayout, reserved: readonly Occupancy[], diff?: FrameDiff): void {
    const { sizes } = layout
    const isFalling = (key: string) => (diff?.isLive ?? false) && scene.markers.some((marker) => marker.key === key)
    const isVisible = ({ model }: ScenePacket) => model.arrivesAt - model.sentAt >= MIN_VISIBLE_FRAMES * this.elapsedUs
    const { markers, occupied } = placeUndeliveredMarkers(scene.markers, reserved, layout, textWidth)
    const packets = placePacketLabels(
      scene.packets.filter(isVisible),
      occupied,
      layout,
      textWidth,
      !this.frame?.isPlaying,
    )
    this.packets.draw(packets, sizes, this.isMotionReduced(), isFalling)
    if (diff)
      this.requestCounter.draw(
        diff.isTooFast ? diff.callers : undefined,
        scene.links,
        this.layoutController.positions,
        sizes,
      )
    this.undelivered.draw(markers, sizes)
    this.partition.drawLabel(scene.partitionLabel, scene.partitionLabelSlot)
  }

  /** Passes the sizes to CSS, so that stroke widths scale with the discs. */
  private applySizes(sizes: StageSizes): void {
    this.sizes = sizes
    this.svg.style.setProperty('--u', String(sizes.unit))
    this.svg.style.setProperty('--small', `${sizes.small}px`)
    this.svg.toggleAttribute('data-crowded', sizes.crowded)
  }
}
