import type { NodeId } from '../../../core/engine/protocol.ts'
import { joinWithCommas } from '../../../view-model/scene/display-names.ts'
import { placeNodeCaption, type NodeCaption, type CaptionLine } from '../../../view-model/scene/layout/node-captions.ts'
import { getStageBounds, RIM_WIDTH } from '../../../view-model/scene/layout/node-extents.ts'
import { translateOccupancy, type Occupancy } from '../../../view-model/scene/layout/occupancy.ts'
import type { StageLayout } from '../../../view-model/scene/layout/stage-layout.ts'
import type { RingSlot } from '../../../view-model/scene/layout/ring-placement.ts'
import { getTextSlotRect, type NodeSlots } from '../../../view-model/scene/layout/node-slots.ts'
import { hasNameInside, type StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import { LINE_HEIGHT } from '../../../view-model/scene/layout/label-slots.ts'
import { isSameNodeModel, type NodeModel } from '../../../view-model/scene/node-model.ts'
import type { SceneNode } from '../../../view-model/scene/scene.ts'
import { standsFor } from '../input/hit-test.ts'
import { ClientBody, isNamedInside, isTermInside, labelSize, ServerBody, type Body } from './bodies.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { ClockFace } from './clock-face.ts'
import { detailsOf, headline } from './details.ts'
import { Countdown } from './countdown.ts'
import { fitted, textWidth } from './text-measure.ts'
import type { Motion } from './motion.ts'
import type { FrameDiff } from './frame-diff.ts'
import { inkOf, type LaidPile } from './collection.ts'
import { laidInLines, laidUnder, Piles } from './collections.ts'
import { Pulse } from './pulse.ts'
import { pressedText } from './aria-labels.ts'
import { strings } from './strings.ts'

const nothing = { isLive: false, reached: new Map<NodeId, readonly string[]>() }

/** All nodes. Elements come and go only where the scenario's own nodes do. */
export class Nodes {
  private readonly layer: SvgNode
  private readonly under: SvgNode
  private readonly drawn = new Map<NodeId, NodeDrawing>()
  private chosen: string | undefined
  private differing: ReadonlySet<NodeId> = new Set()
  private shown: readonly SceneNode[] = []
  private layout: StageLayout | undefined
  private pointed: readonly NodeId[] = []
  private details: ReadonlyMap<NodeId, NodeSlots> = new Map()
  /** Who shows how much is left of something; the same array as long as they are the same. */
  private dials: readonly NodeId[] = []
  private readonly motion: () => Motion

  /** `under` takes what is written beside them; packets pass below it. `motion` makes a new one. */
  constructor(layer: SvgNode, under: SvgNode, motion: () => Motion) {
    this.layer = layer
    this.under = under
    this.motion = motion
  }

  /** Words about them yield to `written`, and to each other. Returns all that is covered then. */
  draw(
    nodes: readonly SceneNode[],
    layout: StageLayout,
    news?: FrameDiff,
    written: readonly Occupancy[] = [],
  ): readonly Occupancy[] {
    const isSame =
      layout === this.layout &&
      nodes.length === this.shown.length &&
      nodes.every(({ model: look }, i) => isSameNodeModel(look, this.shown[i]?.model))
    this.shown = nodes
    this.layout = layout
    if (!isSame) this.detail()
    const dials = nodes.flatMap(({ model: look, countdown: dial }) => (dial ? look.id : []))
    if (dials.join() !== this.dials.join()) this.dials = dials
    const ink = [...written]
    for (const node of nodes) {
      const { id } = node.model
      let drawing = this.drawn.get(id)
      if (!drawing) {
        drawing = new NodeDrawing(this.layer, this.under, node.model, this.motion)
        this.drawn.set(id, drawing)
        drawing.piles.choose(this.chosen)
        drawing.differ(this.differing.has(id))
      }
      ink.push(...drawing.draw(node, layout, this.dials, this.details.get(id), news))
    }
    for (const node of nodes) {
      const words = this.drawn.get(node.model.id)?.write(node, layout, ink, this.details.has(node.model.id))
      if (words) ink.push(words)
    }
    if (nodes.length === this.drawn.size) return ink
    for (const [id, drawing] of this.drawn) {
      if (nodes.some((node) => node.model.id === id)) continue
      drawing.remove()
      this.drawn.delete(id)
    }
    return ink
  }

  /** What is said on demand only is said about these; the first matters most. */
  point(ids: readonly NodeId[]): void {
    if (ids.join() === this.pointed.join()) return
    this.pointed = ids
    if (!this.layout?.ringSlots) return
    this.detail()
    this.draw(this.shown, this.layout)
  }

  private detail(): void {
    const { shown, pointed, layout } = this
    const looks = shown.map((node) => node.model)
    if (layout) this.details = detailsOf(looks, pointed, layout)
  }

  /** Rings what this operation has left on the nodes. */
  choose(op: string | undefined): void {
    this.chosen = op
    for (const { piles } of this.drawn.values()) piles.choose(op)
  }

  /** Marks those that are in another state in the run beside this one. */
  differ(ids: ReadonlySet<NodeId>): void {
    this.differing = ids
    for (const [id, drawing] of this.drawn) drawing.differ(ids.has(id))
  }

  /** In the order of the scenario. */
  elements(): readonly SVGElement[] {
    return [...this.drawn.values()].map((drawing) => drawing.element)
  }

  elementOf(id: NodeId): SVGElement | undefined {
    return this.drawn.get(id)?.element
  }

  nameOf(id: NodeId): string | undefined {
    return this.drawn.get(id)?.name
  }
}

class NodeDrawing {
  private readonly group: SvgNode<'g'>
  /** On a ring a node has its stretch of it, however small its disc is. */
  private readonly hit: SvgNode<'rect'>
  private readonly body: Body
  private readonly words: NodeWords
  /** What the node stores stands beside it and is no part of the button: a button is hit in its middle. */
  private readonly store: SvgNode<'g'>
  private readonly ring: Ring
  private readonly dial: Countdown
  private readonly pulse: Pulse
  private readonly face: ClockFace
  private readonly unequal: Differs
  private differs = false
  readonly piles: Piles
  private look: NodeModel | undefined
  private layout: StageLayout | undefined
  private room: NodeSlots | undefined
  private laid: readonly LaidPile[] = []
  /** What it covers with all that lies on it, seen from its middle. */
  private ink: readonly Occupancy[] = []

  constructor(layer: SvgNode, under: SvgNode, look: NodeModel, motion: () => Motion) {
    this.group = layer.add('g', 'thing node').setAll({ role: 'button', tabindex: -1 })
    this.hit = this.group.later('rect', 'hit')
    this.ring = new Ring(this.group, look.client)
    this.pulse = new Pulse(this.group, motion())
    this.body = look.client ? new ClientBody(this.group) : new ServerBody(this.group, motion)
    this.face = new ClockFace(this.group, motion())
    this.unequal = new Differs(this.group)
    this.store = under.add('g', 'store')
    this.piles = new Piles(this.store, motion())
    this.words = new NodeWords(under)
    this.dial = new Countdown(this.store)
    standsFor(this.group.node, { kind: 'node', id: look.id })
  }

  get element(): SVGElement {
    return this.group.node
  }

  get name(): string | undefined {
    return this.look?.name
  }

  remove(): void {
    this.group.node.remove()
    this.store.node.remove()
    this.words.remove()
  }

  differ(differs: boolean): void {
    this.differs = differs
    const { look, layout } = this
    if (look && layout) this.unequal.draw(differs, look.client, layout.sizes)
    this.group.set('aria-description', differs ? strings.differs() : '')
  }

  /** `detail`: the room for what is said about it on demand. Returns what it covers. */
  draw(
    {
      model: look,
      x,
      y,
      timerFractionLeft: ring,
      countdown: dial,
      isDimmed: isBack,
      isStoreDimmed: isStoreBack,
    }: SceneNode,
    layout: StageLayout,
    dials: readonly NodeId[],
    detail: NodeSlots | undefined,
    { isLive, reached }: Pick<FrameDiff, 'isLive' | 'reached'> = nothing,
  ): readonly Occupancy[] {
    const { sizes } = layout
    const place = layout.positions.get(look.id)
    const room = detail ?? layout.slots.get(look.id)
    if (!place || !room) return []
    this.group.moveTo(x, y)
    this.store.moveTo(x, y)
    this.group.set('data-back', String(isBack))
    for (const part of [this.store, this.words.group]) part.set('data-back', String(isStoreBack))
    const rim = look.client ? sizes.client : sizes.radius
    this.ring.draw(sizes.crowded && !detail ? undefined : ring, rim + 7 * sizes.unit, look.up === 'paused')
    const dialled = this.dial.draw(dial, look.id, rim, layout, dials)
    const offset = look.clock && look.clock.wall - look.clock.at
    this.face.draw(sizes.crowded ? undefined : offset, rim * 0.74, sizes.unit, isLive)
    const brought = isLive ? reached.get(look.id) : undefined
    if (brought) this.pulse.beat(rim, !look.client, sizes)
    if (!isSameNodeModel(look, this.look) || layout !== this.layout || room !== this.room) {
      if (look.store !== this.look?.store || room !== this.room)
        this.laid = (look.wraps ? laidInLines : laidUnder)(look.store, room.cells, place, sizes)
      const { laid } = this
      this.look = look
      this.layout = layout
      this.room = room
      this.group.setAll({
        'aria-label': pressedText(this.group, look.client ? 'client' : 'server', look.title),
        'data-kind': look.kind,
        'data-up': look.up,
        'data-stale': String(look.stale),
        'data-amiss': String(look.isBadgeError),
        'data-client': String(look.client),
      })
      const berth = layout.ringSlots?.get(look.id)
      this.hit.show(berth !== undefined)
      if (berth) this.hit.setAll(hitOf(berth, sizes))
      const { left, right } = getStageBounds(layout.box)
      this.ink = [
        ...this.body.draw(look, sizes, isLive, { left: left - place.x, right: right - place.x }),
        ...laid.flatMap((pile) => inkOf(pile, sizes)).map((ink) => ({ ...ink, nodeId: look.id })),
      ]
      this.unequal.draw(this.differs, look.client, sizes)
      this.pulse.afterwards(() => this.piles.draw(laid, sizes, isLive && (brought ?? [])), isLive)
    }
    // On a ring nothing is written where anything else is.
    return sizes.crowded ? [] : [...this.ink, ...dialled].map((ink) => translateOccupancy(ink, { x, y }))
  }

  /** What its disc does not say, where `ink` leaves room; returns where that is. `isDetailed`: on a ring, somebody has asked for it. */
  write(
    { model: look, clock, x, y }: SceneNode,
    layout: StageLayout,
    ink: readonly Occupancy[],
    isDetailed: boolean,
  ): Occupancy | undefined {
    const { sizes } = layout
    const [place, room] = [layout.positions.get(look.id), this.room?.text]
    if (!place || !room) return undefined
    const lines = linesOf(look, clock, sizes, sizes.crowded && !isDetailed)
    if (sizes.crowded) {
      const shown = lines
        .slice(0, room.lines)
        .map(({ kind: as, text }) => ({ kind: as, text: fitted(text, sizes.small, room.width) }))
      const there = { ...room, x: room.x + x - place.x, y: room.y + y - place.y }
      this.words.draw(look, { lines: shown, slot: there }, sizes, isDetailed)
      return undefined
    }
    const rim = (look.client ? sizes.client : sizes.radius) + RIM_WIDTH * sizes.unit
    const above = Math.max(rim, ...this.ink.map(({ top }) => -top))
    const below = Math.max(rim, ...this.ink.map(({ bottom }) => bottom)) + 1
    const about = placeNodeCaption(lines, { x, y, beside: rim, above, below }, ink, layout, textWidth)
    this.words.draw(look, about, sizes, false)
    return about && getTextSlotRect(about.slot, sizes)
  }
}

const FINGER = 44

function hitOf({ inward, arcLength: stretch }: RingSlot, { radius }: StageSizes) {
  const height = Math.max(radius * 2, FINGER)
  const width = Math.min(stretch, Math.max(height, radius * 2.4))
  const turn = (Math.atan2(inward.x, -inward.y) * 180) / Math.PI
  return { x: -width / 2, y: -height / 2, width, height, transform: `rotate(${rounded(turn)})` }
}

/** A few lines near a node: what its disc is too small for, its trouble or the state of what it stores, its own clock. */
class NodeWords {
  readonly group: SvgNode<'g'>
  private readonly lines: SvgNode<'text'>[] = []

  constructor(layer: SvgNode) {
    this.group = layer.add('g', 'node-words')
  }

  remove(): void {
    this.group.node.remove()
  }

  draw(look: NodeModel, about: NodeCaption | undefined, { small }: StageSizes, isDetailed: boolean): void {
    const lines = about?.lines ?? []
    if (about) this.group.moveTo(about.slot.x, about.slot.y).set('text-anchor', about.slot.anchor)
    this.group.set('data-kind', look.kind).set('data-detailed', String(isDetailed))
    this.group.set('data-risk', String(look.faultLabel === '' && look.storageWarning !== ''))
    while (this.lines.length < lines.length) this.lines.push(this.group.add('text', ''))
    for (const [i, text] of this.lines.entries()) {
      const line = lines[i]
      text.show(line !== undefined)
      if (line) text.setAll({ class: line.kind, y: rounded(small * (0.35 + LINE_HEIGHT * i)) }).setText(line.text)
    }
  }
}

/** In its type: nobody reads a longer one beside a node. */
const LONGEST_LINE = 30

/** What is written near a node, what would be missed most first. */
function linesOf(look: NodeModel, clock: string, sizes: StageSizes, isTiny: boolean): readonly CaptionLine[] {
  const { small } = sizes
  const texts = isTiny
    ? { aside: nameBeside(look, sizes) }
    : { aside: aside(look, sizes), trouble: look.faultLabel || look.storageWarning, clock }
  return Object.entries(texts).flatMap(([as, text]) =>
    text === '' ? [] : { kind: as, text: fitted(text, small, LONGEST_LINE * small) },
  )
}

function aside(look: NodeModel, sizes: StageSizes): string {
  if (sizes.crowded) return headline(look, sizes)
  const isInside = !look.client && labelSize(look.label, sizes) > 0
  // That it is down is worth as much as its name.
  if (!look.client && !isNamedInside(look.name, sizes))
    return isInside || look.up === 'up' ? look.name : joinWithCommas([look.name, look.label])
  if (isInside) return isTermInside(look, sizes) ? '' : look.term
  return [look.label, look.term].filter((word) => word !== '').join(', ')
}

const nameBeside = ({ client, name }: NodeModel, sizes: StageSizes): string =>
  client || !hasNameInside(sizes) ? name : ''

const RADIUS = 10

/** At the shoulder of a node that is in another state in the run beside this one: ≠. */
class Differs {
  private readonly group: SvgNode<'g'>

  constructor(node: SvgNode<'g'>) {
    this.group = node.later('g', 'differs')
    this.group.add('circle', 'seal').set('r', RADIUS)
    this.group
      .add('text', 'unequal')
      .set('y', RADIUS / 2)
      .setText('≠')
  }

  draw(differs: boolean, client: boolean, { client: half, radius }: StageSizes): void {
    const away = client ? half : radius * 0.78
    this.group.moveTo(-away, -away).show(differs)
  }
}

/** Only what is about to happen is worth a second line. */
const LAST_PART = 1 / 3

/** The thin line around a node: what is left of the timer that runs next, in its last third, clockwise from the top. */
class Ring {
  private readonly arc: SvgNode

  constructor(parent: SvgNode, client: boolean) {
    this.arc = parent.later(client ? 'rect' : 'circle', 'timer').set('pathLength', 100)
    if (!client) this.arc.set('transform', 'rotate(-90)')
  }

  /** `reach`: from the node's middle to the line. */
  draw(left: number | undefined, reach: number, paused: boolean): void {
    const isShown = left !== undefined && left > 0.004 && left <= LAST_PART
    this.arc.show(isShown)
    if (!isShown) return
    // Half a pixel of the line is all that anybody can see.
    this.arc.set('stroke-dasharray', `${Math.round(left * 500) / 5} 100`)
    this.arc.set('data-paused', String(paused))
    if (this.arc.node instanceof SVGCircleElement) this.arc.set('r', reach)
    else this.arc.setAll({ x: -reach, y: -reach, width: reach * 2, height: reach * 2, rx: reach * 0.42 })
  }
}
