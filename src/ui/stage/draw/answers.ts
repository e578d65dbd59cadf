import type { NodeId } from '../../../core/engine/protocol.ts'
import { getLastResponses, type LastResponse } from '../../../view-model/scene/last-responses.ts'
import { joinWithCommas } from '../../../view-model/scene/display-names.ts'
import { findResponseSlot, type ResponseCardSize as Sized } from '../../../view-model/scene/layout/response-slots.ts'
import type { Rect } from '../../../view-model/scene/layout/geometry.ts'
import type { Occupancy } from '../../../view-model/scene/layout/occupancy.ts'
import type { StageLayout } from '../../../view-model/scene/layout/stage-layout.ts'
import type { StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import { LINE_HEIGHT } from '../../../view-model/scene/layout/label-slots.ts'
import type { SceneNode } from '../../../view-model/scene/scene.ts'
import { SvgNode, rounded } from './svg-node.ts'
import type { StageRenderer } from './stage-renderer.ts'
import type { LinkDrawing } from './links.ts'
import { textWidth } from './text-measure.ts'
import type { Shown } from './frame-diff.ts'
import { tetherOf } from './tether.ts'
import { strings } from './strings.ts'
import { wrapped } from './wrap.ts'

/** From now on, what each client was told last stays beside them, where there is room for all of it. */
export function keepAnswers(drawing: StageRenderer): void {
  const cards = new Map<NodeId, Card>()
  let last: { readonly of: readonly unknown[]; readonly covered: readonly Occupancy[] } | undefined
  drawing.bring((nodes, layout, ink, shown) => {
    const of = [shown.world, shown.hidden, layout, drawing.arrangement.places, ink.length]
    if (last?.of.every((each, i) => each === of[i])) return last.covered
    const placed = place(answersIn(shown, layout, ink), nodes, layout, ink, drawing.links.all())
    for (const id of placed.keys()) if (!cards.has(id)) cards.set(id, new Card(drawing.held))
    for (const [id, card] of cards) card.draw(placed.get(id), layout.sizes)
    last = { of, covered: [...placed.values()].map(({ room }) => room) }
    return last.covered
  })
}

/** Of a write, a receipt says more. While somebody is hidden, an answer would tell what has become of them. */
function answersIn({ world, trace, plan, hidden }: Shown, { sizes }: StageLayout, ink: readonly Occupancy[]) {
  if (sizes.crowded || (hidden?.size ?? 0) > 0) return []
  const hasReceipt = (client: NodeId) => ink.some(({ kind: is, nodeId: of }) => is === 'receipt' && of === client)
  return getLastResponses(world, trace, plan).filter(
    ({ client, isReadOnly: isQuestion }) => isQuestion || !hasReceipt(client),
  )
}

/** One way to write an answer, and how wide and high its card is then. */
interface Shape extends Sized {
  readonly what: readonly string[]
  readonly said: string
}

interface Placed {
  readonly answer: LastResponse
  readonly shape: Shape
  readonly room: Rect
  readonly owner: SceneNode
}

function place(
  answers: readonly LastResponse[],
  nodes: readonly SceneNode[],
  layout: StageLayout,
  ink: readonly Occupancy[],
  links: readonly LinkDrawing[],
): ReadonlyMap<NodeId, Placed> {
  const standing = nodes.map(({ model: { id, client }, x, y }) => ({ id, client, x, y }))
  const servers = standing.filter(({ client }) => !client)
  const between = links.flatMap(({ look, a, b }) => (look.client ? [] : [[a, b] as const]))
  const taken = [...ink]
  const placed = new Map<NodeId, Placed>()
  for (const answer of answers) {
    const shapes = shapesOf(answer, layout.sizes)
    const owner = nodes.find(({ model: look }) => look.id === answer.client)
    if (!owner) continue
    // To every server, not only to the one that it speaks to just now: else it would hop about.
    const lines = [...between, ...servers.map((server) => [owner, server] as const)]
    const found = findResponseSlot(answer.client, shapes, standing, { occupied: taken, links: lines }, layout)
    if (!found) continue
    placed.set(answer.client, { answer, shape: found.card, room: found.slot, owner })
    taken.push(found.slot)
  }
  return placed
}

/** In its type: how wide its lines may be, and what is around them. */
const WIDTHS = [17, 12, 9.8, 6]
const PADDING = { x: 0.55, y: 0.3 }
const MOST_LINES = 3
/** Of each line, in links that are covered; a card that leaves something out, or parts a key from its value, costs as much as one or more. */
const LINE_COST = 0.3
/** The panel has room for a longer one. */
const LONGEST = 70

/** From the most telling to the smallest; none is cut short. */
function shapesOf({ text: what, detail: said, isOk: isGiven }: LastResponse, { small }: StageSizes): readonly Shape[] {
  // Some systems give each letter whole pixels.
  const wide = (line: string): number => line.length * Math.ceil(textWidth('0', small, 'mono'))
  // A key stays with its value.
  const joined = what.replaceAll(' = ', '\u00a0=\u00a0')
  const within = (text: string, width: number) =>
    (wide(text) <= width * small ? [text] : text.split(/(?<=,) (?=\p{L}+ )/u)).flatMap((clause) =>
      wrapped(clause, (line) => wide(line) <= width * small, Infinity),
    )
  const ways = (what.length > LONGEST ? [] : [joined, what])
    .flatMap((text) => WIDTHS.map((width) => within(text, width)))
    .filter((lines) => lines.length <= MOST_LINES)
  const shape = (lines: readonly string[], below: string): Shape => ({
    what: lines,
    said: below,
    cost:
      LINE_COST * lines.length +
      (below === said ? 0 : 1) +
      (lines.length === 0 ? 1.5 : 0) +
      (lines.some((line) => /^[=→]|[=→]$/.test(line)) ? 1 : 0),
    x: Math.max(textWidth(below, small), ...lines.map(wide)) + 2 * PADDING.x * small,
    y: ((lines.length + (below === '' ? 0 : 1)) * LINE_HEIGHT + 2 * PADDING.y) * small,
  })
  const briefs = isGiven ? ways.map((lines) => shape(lines, '')) : [shape([], said)]
  return [...ways.map((lines) => shape(lines, said)), ...briefs]
}

class Card {
  private readonly group: SvgNode<'g'>
  private readonly tether: SvgNode<'path'>
  private readonly paper: SvgNode<'rect'>
  private readonly what: readonly SvgNode<'text'>[]
  private readonly said: SvgNode<'text'>

  constructor(layer: SvgNode) {
    this.group = layer.add('g', 'reply').set('role', 'img')
    this.tether = this.group.add('path', 'tether')
    this.paper = this.group.add('rect', 'paper').set('rx', 6)
    this.what = Array.from({ length: MOST_LINES }, () => this.group.later('text', 'reply-what'))
    this.said = this.group.later('text', 'reply-by')
  }

  draw(placed: Placed | undefined, sizes: StageSizes): void {
    this.group.show(placed !== undefined)
    if (!placed) return
    const { answer, shape, room, owner } = placed
    const { small } = sizes
    const words = joinWithCommas([answer.text, answer.detail].filter((each) => each !== ''))
    this.group.moveTo(room.left, room.top).set('data-given', String(answer.isOk))
    this.group.set('aria-label', strings.lastAnswer({ client: owner.model.name, answer: words }))
    this.tether.set('d', tetherOf(owner, room, sizes))
    this.paper.setAll({ width: rounded(shape.x), height: rounded(shape.y) })
    const put = (text: SvgNode<'text'>, line: number, written = ''): void => {
      const y = small * (PADDING.y + LINE_HEIGHT * (line + 0.5) + 0.35)
      text.show(written !== '').setAll({ x: rounded(small * PADDING.x), y: rounded(y), 'font-size': small })
      text.setText(written)
    }
    for (const [i, text] of this.what.entries()) put(text, i, shape.what[i])
    put(this.said, shape.what.length, shape.said)
  }
}
