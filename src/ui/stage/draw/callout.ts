import {
  placeCallout,
  type CalloutSize,
  type CalloutTarget,
  type CalloutObstacle,
} from '../../../view-model/scene/layout/place-callout.ts'
import { getStageBounds, getNodeRect } from '../../../view-model/scene/layout/node-extents.ts'
import { lerpPoint } from '../../../view-model/scene/layout/geometry.ts'
import type { Occupancy } from '../../../view-model/scene/layout/occupancy.ts'
import type { StageLayout } from '../../../view-model/scene/layout/stage-layout.ts'
import { getSlotRects } from '../../../view-model/scene/layout/node-slots.ts'
import type { StageBox } from '../../../view-model/scene/layout/stage-sizes.ts'
import type { SceneNode } from '../../../view-model/scene/scene.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { useUi, type Callout } from '../../state/ui-store.ts'
import { SvgNode, rounded } from './svg-node.ts'
import type { StageRenderer } from './stage-renderer.ts'
import { fitted, textWidth } from './text-measure.ts'
import { wrapped } from './wrap.ts'

/** What was predicted and what came of it, beside what decided it. Comes right after the first paint. Returns how to take it away. */
export function callOut(drawing: StageRenderer, player: Player): () => void {
  const bubble = new Bubble(drawing.calls)
  const tell = (): void => {
    const { callout } = useUi.getState()
    const { runs, shown } = player.getState()
    if (bubble.say(callout?.run === runs[shown]?.id ? callout : null)) drawing.paint()
  }
  drawing.bring((nodes, layout, ink) => bubble.draw(nodes, layout, ink))
  tell()
  const stops = [
    player.subscribe(tell),
    useUi.subscribe((ui, before) => {
      if (ui.callout !== before.callout) tell()
    }),
  ]
  return () => {
    for (const stop of stops) stop()
  }
}

/** On a laptop; a projector's is 24, which the last row reads. */
const TYPE_PX = 15
/** On a phone. */
const NARROW_PX = 500
const NARROW_TYPE_PX = 14
/** On a stage that is lower than this, as within another page. */
const LOW_PX = 160
const LOW_TYPE_PX = 13
/** On one that is lower still it would hide what it is about; the band says the same. */
const LEAST_PX = 120
const LEADING = 1.32
const MOST_LINES = 3
/** How wide its text may be, in its type: as it is liked best, and where there is less room above or beside. */
const WIDTHS = [17, 25, 12, 40]
const TICK = 'M-4.5,0.3 L-1.3,3.5 L4.8,-3.3'
const CROSS = 'M-4,-4 L4,4 M-4,4 L4,-4'

interface Shape extends CalloutSize {
  readonly lines: readonly { readonly text: string; readonly sign: 'tick' | 'cross' | undefined }[]
}

class Bubble {
  private readonly group: SvgNode<'g'>
  private readonly tie: SvgNode<'line'>
  private readonly end: SvgNode<'circle'>
  private readonly box: SvgNode<'rect'>
  private readonly rows: { readonly sign: SvgNode<'path'>; readonly text: SvgNode<'text'> }[] = []
  private callout: Callout | null = null
  private covered: readonly Occupancy[] = []
  private layout: StageLayout | undefined

  constructor(layer: SvgNode) {
    // The band under the stage says the same, to everybody.
    this.group = layer.add('g', 'callout').set('aria-hidden', 'true').show(false)
    this.tie = this.group.add('line', 'tie')
    this.end = this.group.add('circle', 'end')
    this.box = this.group.add('rect', 'box')
  }

  /** Whether that is news. */
  say(callout: Callout | null): boolean {
    if (callout === this.callout) return false
    this.callout = callout
    this.layout = undefined
    return true
  }

  /** Another layout gives it another place; whatever else is drawn, it stays where it is. Returns what it covers. */
  draw(nodes: readonly SceneNode[], layout: StageLayout, ink: readonly Occupancy[]): readonly Occupancy[] {
    if (layout !== this.layout) this.covered = this.place(nodes, layout, ink)
    // While nodes glide, what is in its way is not yet where it will be.
    this.layout = nodes.every(({ model: look, y }) => layout.positions.get(look.id)?.y === y) ? layout : undefined
    return this.covered
  }

  private place(nodes: readonly SceneNode[], layout: StageLayout, ink: readonly Occupancy[]): readonly Occupancy[] {
    const { callout } = this
    const subject = callout && subjectOf(callout.at, nodes, layout)
    this.group.show(false)
    if (!subject || layout.box.height < LEAST_PX * layout.box.scale) return []
    const { box } = layout
    const px = typeFor(box) * box.scale
    const shapes = shapesOf(callout, px, box.width)
    const ground = { bounds: getStageBounds(box), obstacles: inTheWay(nodes, layout, ink), lineHeight: px * LEADING }
    const placed = placeCallout(subject, shapes, ground)
    const shape = placed && shapes[placed.sizeIndex]
    if (!shape) return []
    const { rect, from, to } = placed
    this.group.show(true)
    this.tie.setAll({ x1: rounded(from.x), y1: rounded(from.y), x2: rounded(to.x), y2: rounded(to.y) })
    this.end.setAll({ cx: rounded(to.x), cy: rounded(to.y), r: rounded(px * 0.22) })
    const { width, height } = shape
    this.box.setAll({ x: rounded(rect.left), y: rounded(rect.top), width, height, rx: rounded(px * 0.5) })
    this.write(shape, rect.left, rect.top, px)
    return [rect]
  }

  private write({ lines }: Shape, left: number, top: number, px: number): void {
    while (this.rows.length < lines.length) {
      this.rows.push({ sign: this.group.add('path', 'sign'), text: this.group.add('text', 'line') })
    }
    for (const [i, { sign, text }] of this.rows.entries()) {
      const line = lines[i]
      const y = top + padding(px) + px * LEADING * (i + 0.5)
      sign.show(line?.sign !== undefined)
      text.show(line !== undefined)
      if (!line) continue
      text.setAll({ x: rounded(left + inset(px)), y: rounded(y + px * 0.34), 'font-size': px }).setText(line.text)
      if (!line.sign) continue
      sign.setAll({ 'data-sign': line.sign, d: line.sign === 'tick' ? TICK : CROSS })
      const at = `translate(${rounded(left + px * 1.15)},${rounded(y)}) scale(${rounded(px / 10)})`
      sign.set('transform', at)
    }
  }
}

const typeFor = ({ width, height, scale }: StageBox): number =>
  height < LOW_PX * scale ? LOW_TYPE_PX : width < NARROW_PX * scale ? NARROW_TYPE_PX : TYPE_PX

const padding = (px: number): number => px * 0.5
/** Before its words: the sign. */
const inset = (px: number): number => px * 2.05

/** A disc, or the middle of a link. Undefined: it is not on this stage. */
function subjectOf([a, b]: Callout['at'], nodes: readonly SceneNode[], layout: StageLayout): CalloutTarget | undefined {
  const node = nodes.find(({ model: look }) => look.id === a)?.model
  const place = node && layout.positions.get(node.id)
  if (!place) return undefined
  const { radius, client, unit } = layout.sizes
  if (b === undefined) return { ...place, radius: (node.client ? client : radius) + 13 * unit }
  const other = layout.positions.get(b)
  return other && { ...lerpPoint(place, other, 0.5), radius: 4 * unit }
}

function shapesOf({ lines }: Callout, px: number, stageWidth: number): readonly Shape[] {
  const most = stageWidth - inset(px) - 2 * px
  const widths = new Set(WIDTHS.map((width) => Math.min(width * px, most)))
  return [...widths].map((width) => {
    const shaped = lines.flatMap(({ text, isCorrect: isRight }) =>
      wrapped(text, (line) => textWidth(line, px) <= width, MOST_LINES).map((line, i) => ({
        text: fitted(line, px, width),
        sign: i > 0 ? undefined : isRight ? ('tick' as const) : ('cross' as const),
      })),
    )
    const widest = Math.max(...shaped.map(({ text }) => textWidth(text, px)))
    return {
      lines: shaped,
      width: Math.ceil(inset(px) + widest + px * 0.8),
      height: Math.ceil(shaped.length * px * LEADING + 2 * padding(px)),
    }
  })
}

const WRITTEN = 40
const KEPT = 4

/** What would be missed: all that is there, and less so the rooms in which more may be written while it stays. */
const inTheWay = (
  nodes: readonly SceneNode[],
  { sizes, slots: rooms }: StageLayout,
  ink: readonly Occupancy[],
): readonly CalloutObstacle[] => [
  ...ink.map((rect) => ({ rect, weight: WRITTEN })),
  ...nodes.flatMap(({ model: look, x, y }) => [
    { rect: getNodeRect({ x, y, client: look.client }, sizes), weight: sizes.crowded ? WRITTEN : KEPT },
    ...getSlotRects(rooms.get(look.id), sizes).map((rect) => ({ rect, weight: KEPT })),
  ]),
]
