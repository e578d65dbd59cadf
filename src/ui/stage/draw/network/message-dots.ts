import { groupBy } from '#lib/lists.ts'
import type { Player } from '#runtime/player/player.ts'
import type { ScenePacket } from '#view-model/scene/stage-scene.ts'
import { distance, lerpPoint } from '#view-model/scene/layout/geometry.ts'
import type { StageElementSizes } from '#view-model/scene/layout/stage-sizes.ts'
import { getMessageDotRadius } from '#view-model/scene/network/packet-labels.ts'
import { messageIdToKey } from '#view-model/scene/network/packet-model.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { findEnclosingStageTarget, setElementStageTarget } from '../../input/element-targets.ts'
import { CachedSvgElement } from '../svg/cached-element.ts'
import { formatSvgPoint } from '#view-model/drawing/rounding.ts'
import { CROWDED_PACKET_HIT_SIZE, getPacketTailLength } from './packet-layer.ts'
import type { StageRenderer } from '../stage-renderer.ts'
import { getLocalPoint } from '#ui/browser/page-scale.ts'
import './message-dots.css'

/** Up to this many messages, each has its own element. */
const MAX_PACKET_ELEMENTS = { playing: 16, resting: 64 }

/**
 * Draws the many messages of a large cluster as a few paths, because an element for each takes most of a frame. A message
 * gets its own element when the user points at it, navigates to it or selects a fault tool.
 */
export function attachBatchedMessageDots(
  svg: SVGSVGElement,
  renderer: StageRenderer,
  player: Player,
  signal: AbortSignal,
): void {
  const layer = new CachedSvgElement('g', 'message-dots')
  const targets = layer
    .add('path', 'dot-targets')
    .setAll({ 'stroke-width': CROWDED_PACKET_HIT_SIZE, 'stroke-linecap': 'square' })
  const groups = new Map<string, DotGroup>()
  const reduced = matchMedia('(prefers-reduced-motion: reduce)')
  let dots: readonly ScenePacket[] = []
  /** The keys of the messages that keep their element until they arrive. */
  let pinned = new Set<string>()

  renderer.drawMessageDots = (packets, sizes) => {
    if (pinned.size > 0) pinned = new Set(packets.map(({ model }) => model.key).filter((key) => pinned.has(key)))
    const isResting = player.getState().status !== 'playing'
    const isMany = packets.length > MAX_PACKET_ELEMENTS[isResting ? 'resting' : 'playing']
    // With reduced motion, each message shows its number.
    const isBulk = sizes.crowded && isMany && !useUiStore.getState().tool && !reduced.matches
    if (!isBulk && dots.length === 0) return packets
    if (!layer.node.isConnected) renderer.packetLayer.node.before(layer.node)
    const isDot = ({ model }: ScenePacket) => isBulk && model.heldAt === undefined && !pinned.has(model.key)
    dots = packets.filter(isDot)
    const byStyle = groupBy(
      dots,
      ({ model, isDimmed }) => `${model.tone} ${model.routine} ${model.carriesItems} ${isDimmed}`,
    )
    for (const [style, [first]] of byStyle)
      if (first && !groups.has(style)) groups.set(style, new DotGroup(layer, first))
    targets.set(
      'd',
      [...groups].map(([style, group]) => group.draw(byStyle.get(style) ?? [], sizes, isResting)).join(''),
    )
    return packets.filter((packet) => !isDot(packet))
  }

  const pin = (packets: readonly ScenePacket[]): void => {
    for (const { model } of packets) pinned.add(model.key)
    if (packets.length > 0) renderer.paint()
  }
  const onPoint = (event: Event): void => {
    if (event.target === targets.node && event instanceof MouseEvent) {
      const pointer = DOMPoint.fromPoint(getLocalPoint(event, svg)).matrixTransform(layer.node.getCTM()?.inverse())
      const [nearest] = dots.toSorted((a, b) => distance(a, pointer) - distance(b, pointer))
      if (!nearest) return
      // The other listeners then handle the event as if its target were that message.
      setElementStageTarget(targets.node, { kind: 'message', messageId: nearest.model.messageId })
      return pin([nearest])
    }
    const target = findEnclosingStageTarget(event.target)?.target
    if (target?.kind === 'message') pinned.add(messageIdToKey(target.messageId))
  }
  const options = { signal, capture: true }
  for (const type of ['pointerover', 'pointermove', 'pointerdown', 'focusin'])
    window.addEventListener(type, onPoint, options)
  svg.addEventListener('keydown', ({ key }) => ['Tab', 'ArrowUp', 'ArrowDown'].includes(key) && pin(dots), options)
  signal.addEventListener('abort', () => {
    renderer.drawMessageDots = undefined
    layer.node.remove()
  })
}

/** The dots that look the same as one message. */
class DotGroup {
  private readonly tails: CachedSvgElement<'path'>
  private readonly outline: CachedSvgElement<'path'>
  private readonly fill: CachedSvgElement<'path'>
  private readonly isRoutine: boolean

  constructor(layer: CachedSvgElement, { model: { tone, routine, carriesItems }, isDimmed }: ScenePacket) {
    const group = layer.add('g', 'dot-group')
    group.setAll({ 'data-tone': tone, 'data-routine': String(routine), 'data-dimmed': String(isDimmed) })
    group.set('stroke-linecap', carriesItems ? 'square' : 'round')
    this.tails = group.add('path', 'tail')
    this.outline = group.add('path', 'dot-outline')
    this.fill = group.add('path', 'dot-fill')
    this.isRoutine = routine
  }

  /** Draws the dots and returns their path data. */
  draw(dots: readonly ScenePacket[], sizes: StageElementSizes, hasTails: boolean): string {
    const d = dots.map((dot) => `M${formatSvgPoint(dot)}h0`).join('')
    const diameter = 2 * getMessageDotRadius(this.isRoutine, sizes)
    const length = diameter / 2 + getPacketTailLength(this.isRoutine, sizes)
    const toTail = (dot: ScenePacket) => {
      const { start } = dot.path
      return `M${formatSvgPoint(dot)} ${formatSvgPoint(lerpPoint(dot, start, length / Math.max(length, distance(dot, start))))}`
    }
    this.tails.set('d', hasTails ? dots.map(toTail).join('') : '')
    const outlineWidth = this.isRoutine ? 1 : 2
    this.outline.setAll({ d, 'stroke-width': diameter + outlineWidth })
    this.fill.setAll({ d, 'stroke-width': diameter - outlineWidth })
    return d
  }
}
