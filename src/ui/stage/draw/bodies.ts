import { CROWN_HEIGHT } from '../../../view-model/scene/layout/node-extents.ts'
import { clamp, rectAround, type Rect } from '../../../view-model/scene/layout/geometry.ts'
import { discOccupancy, type Occupancy } from '../../../view-model/scene/layout/occupancy.ts'
import { getClientNameFontSize, hasNameInside, type StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import type { NodeModel } from '../../../view-model/scene/node-model.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { CrashEffect } from './crash-effect.ts'
import { Crowning, votesOf } from './election-effect.ts'
import { pause, person } from './glyphs.ts'
import { fitted, textWidth } from './text-measure.ts'
import type { Motion } from './motion.ts'

/** What a node itself looks like, around (0, 0). */
export interface Body {
  /** `isLive`: it happens now, and is not just where the playhead was put. `room`: how far the stage reaches to the left and to the right. Returns what it covers. */
  draw(look: NodeModel, sizes: StageSizes, isLive: boolean, room: Span): readonly Occupancy[]
}

type Span = Pick<Rect, 'left' | 'right'>

const MIDDLE = { x: 0, y: 0 }

/** A client is a square with a person in it, its name below, and what it holds at its corner. */
export class ClientBody implements Body {
  private readonly focus: SvgNode<'rect'>
  private readonly outer: SvgNode<'rect'>
  private readonly person: SvgNode<'path'>
  private readonly name: SvgNode<'text'>
  private readonly cross: SvgNode<'path'>
  private readonly bars: SvgNode<'path'>
  private readonly badge: Badge

  constructor(group: SvgNode) {
    this.focus = group.add('rect', 'focus')
    this.outer = group.add('rect', 'outer')
    this.person = group.add('path', 'person').set('d', person)
    this.name = group.add('text', 'name')
    this.cross = group.later('path', 'cross')
    this.bars = group.later('path', 'bars').set('d', pause)
    this.badge = new Badge(group)
  }

  draw({ id, name, badge, up }: NodeModel, sizes: StageSizes, _isLive: boolean, room: Span): readonly Occupancy[] {
    const { client, unit } = sizes
    const side = (half: number) => ({ x: -half, y: -half, width: half * 2, height: half * 2, rx: 10 * unit })
    this.outer.setAll(side(client))
    this.focus.setAll(side(client + 12 * unit))
    this.person.set('transform', `scale(${client / 31})`)
    const px = getClientNameFontSize(sizes)
    this.name.show(!sizes.crowded).setAll({ y: client + 7 * unit + px, 'font-size': px })
    // A first name is never cut, however small its owner.
    const called = fitted(name, px, Math.max(2 * (client + 14 * unit), 3.2 * px))
    this.name.setText(called)
    this.cross.show(up === 'down').set('d', crossed(client * 0.72))
    this.bars.show(up === 'paused')
    this.bars.set('transform', `translate(${-client},${-client}) scale(${unit * 1.3})`)
    // Above its corner a long one would lie on the name of whoever stands there: it goes beside the square.
    const half = badgeWidth(badge, sizes) / 2
    const isBrief = half <= client * 0.7
    const towards = client * 0.7 + 2 * half < room.right ? 1 : -1
    const [x, y] = isBrief ? [client, -client] : [towards * (client * 0.7 + half), -client * 0.6]
    return [
      { ...rectAround(MIDDLE, client + 1, client + 1), kind: 'client', nodeId: id },
      rectAround({ x: 0, y: client + 7 * unit + px * 0.65 }, textWidth(called, px) / 2 + 2, px * 0.6),
      ...this.badge.draw(badge, x, y, sizes, room),
    ]
  }
}

/** Four arms, from so far out to so far in: what is written in the middle stays readable. */
const crossed = (arm: number, inner = 0): string =>
  [-1, 1].flatMap((x) => [-1, 1].map((y) => `M${x * arm},${y * arm} L${x * inner},${y * inner}`)).join(' ')

/** A server is a disc with its name and what it is; a leader has a crown. */
export class ServerBody implements Body {
  private readonly focus: SvgNode<'circle'>
  private readonly outer: SvgNode<'circle'>
  private readonly cross: SvgNode<'path'>
  private readonly blow: CrashEffect
  private readonly crowning: Crowning
  private readonly name: SvgNode<'text'>
  private readonly label: SvgNode<'text'>
  private readonly term: SvgNode<'text'>
  private readonly bars: SvgNode<'path'>
  private readonly badge: Badge
  /** What it was while it was up. */
  private kind: NodeModel['kind'] | undefined

  constructor(group: SvgNode, motion: () => Motion) {
    this.focus = group.add('circle', 'focus')
    this.outer = group.add('circle', 'outer')
    this.cross = group.add('path', 'cross')
    this.blow = new CrashEffect(group, motion())
    this.name = group.add('text', 'name')
    this.label = group.add('text', 'label')
    this.term = group.later('text', 'label')
    this.crowning = new Crowning(group, motion())
    this.bars = group.later('path', 'bars').set('d', pause)
    this.badge = new Badge(group)
  }

  draw(look: NodeModel, sizes: StageSizes, isLive: boolean, room: Span): readonly Occupancy[] {
    const { radius, unit } = sizes
    const isDown = look.up === 'down'
    this.outer.set('r', radius)
    this.focus.set('r', radius + 11 * unit)
    this.crowning.draw(look, sizes, isLive)
    this.cross.show(isDown).set('d', crossed(radius * 0.66, radius * 0.47))
    if (!isDown || !isLive) this.blow.stop()
    else if (this.kind) this.blow.strike(this.kind, sizes)
    this.kind = isDown ? undefined : look.kind
    const corner = radius * 0.74
    this.bars.show(look.up === 'paused')
    this.bars.set('transform', `translate(${-corner},${-corner}) scale(${unit * 1.3})`)
    const badge = votesOf(look, sizes) ? '' : look.badge
    // In its corner a long one would lie on the name: there it is on top, beside the crown.
    const isBrief = badgeWidth(badge, sizes) < radius * 0.8
    const beyondName = Math.max(corner, nameHalf(look, sizes) + badgeWidth(badge, sizes) / 2 + 1)
    const beside = look.kind === 'leader' ? 24 * unit + badgeWidth(badge, sizes) / 2 : 0
    const [x, y] = isBrief ? [beyondName, -corner] : [beside, beside > 0 ? -radius - 12 * unit : aboveName(look, sizes)]
    this.write(look, sizes)
    const isCrowned = look.kind === 'leader' || votesOf(look, sizes)
    return [
      { ...discOccupancy(MIDDLE, radius + 1), nodeId: look.id },
      ...(isCrowned
        ? [{ left: -22 * unit, right: 22 * unit, top: -radius - CROWN_HEIGHT * unit, bottom: -radius }]
        : []),
      ...this.badge.draw(badge, x, y, sizes, room),
    ]
  }

  private write(look: NodeModel, sizes: StageSizes): void {
    const { name, label, term } = look
    const { radius } = sizes
    const inside = labelSize(label, sizes)
    const px = nameSize(name, sizes)
    const lines = inside > 0 && label !== '' ? (isTermInside(look, sizes) ? 2 : 1) : 0
    const up = lines * inside * 0.55
    const isNamed = hasNameInside(sizes) && isNamedInside(name, sizes)
    this.name.show(isNamed).setAll({ y: rounded(px * 0.35 - up), 'font-size': px })
    this.name.setText(fitted(name, px, radius * 1.8))
    // Where the name stands beside the disc, the label has the middle.
    const y = isNamed ? px * 0.35 - up + inside * 1.25 : inside * (0.35 - 0.575 * (lines - 1))
    this.label.show(inside > 0).setAll({ y: rounded(y), 'font-size': inside || 1 })
    this.label.setText(label)
    this.term.show(lines > 1).setAll({ y: rounded(y + inside * 1.15), 'font-size': inside || 1 })
    this.term.setText(term)
  }
}

/** A longer name is written beside the disc. */
export const isNamedInside = (name: string, { radius, small, crowded }: StageSizes): boolean =>
  crowded || textWidth(name, small) <= radius * 1.8

/** As large as fits on the disc. */
function nameSize(name: string, { name: size, radius, small }: StageSizes): number {
  return Math.max(Math.min(size, (size * radius * 1.7) / textWidth(name, size)), small)
}

/** How far the name on a disc reaches to the side, where a badge in the corner comes down as far as to it. */
function nameHalf({ name }: NodeModel, sizes: StageSizes): number {
  const px = nameSize(name, sizes)
  const isLevel = sizes.radius * 0.74 - badgeHeight(sizes) / 2 < px * 0.35 + sizes.label * 0.55
  return isLevel && !sizes.crowded ? Math.min(textWidth(name, px) / 2, sizes.radius * 0.9) : 0
}

/** The type in which the label fits on the disc; 0: it does not, and is written beside it. */
export function labelSize(label: string, { label: size, radius }: StageSizes): number {
  // Below the middle a small disc is narrower than it looks.
  const chord = 2 * Math.sqrt(Math.max(radius ** 2 - (radius * 0.06 + size) ** 2, 0))
  const room = Math.min(radius * 1.74, chord * 0.92)
  const fits = (size * room) / Math.max(textWidth(label, size), 1)
  return fits >= size * 0.92 ? Math.min(size, fits) : 0
}

/** Whether the disc is still wide enough for the term below the label; else it is written beside it. */
export function isTermInside({ name, label, term }: NodeModel, sizes: StageSizes): boolean {
  const size = labelSize(label, sizes)
  if (term === '' || size === 0) return false
  const baseline = nameSize(name, sizes) * 0.35 + size * 1.3
  const chord = 2 * Math.sqrt(Math.max(sizes.radius ** 2 - baseline ** 2, 0))
  return textWidth(term, size) <= chord
}

const badgeHeight = ({ label }: StageSizes): number => label * 1.55

/** Where the middle of a badge is on the upper rim, or higher where the name reaches up to there. */
function aboveName({ name }: NodeModel, sizes: StageSizes): number {
  const nameTop = -nameSize(name, sizes) * 0.5
  return Math.min(-sizes.radius, nameTop - badgeHeight(sizes) / 2 - 2)
}

const badgeWidth = (words: string, { label, unit }: StageSizes): number => textWidth(words, label) + 14 * unit

/** `2/3`: the votes of a candidate. */
class Badge {
  private readonly box: SvgNode<'rect'>
  private readonly text: SvgNode<'text'>

  constructor(parent: SvgNode) {
    this.box = parent.later('rect', 'badge-box')
    this.text = parent.later('text', 'badge')
  }

  draw(words: string, wanted: number, y: number, sizes: StageSizes, room: Span): readonly Occupancy[] {
    const { label } = sizes
    const height = badgeHeight(sizes)
    this.box.show(words !== '')
    this.text.show(words !== '')
    if (words === '') return []
    const width = badgeWidth(words, sizes)
    const x = clamp(wanted, room.left + width / 2, room.right - width / 2)
    this.box.setAll({ x: x - width / 2, y: y - height / 2, width, height, rx: height / 2 })
    this.text.setAll({ x, y: y + label * 0.35, 'font-size': label }).setText(words)
    return [rectAround({ x, y }, width / 2, height / 2)]
  }
}
