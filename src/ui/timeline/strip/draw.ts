import { SvgNode, roundToTenth } from '../../stage/draw/svg-node.ts'
import { truncateToWidth, textWidth } from '../../stage/draw/text-measure.ts'
import { wrapText } from '../../stage/draw/wrap-text.ts'
import type { Micros } from '../../../core/engine/protocol.ts'
import type { StripSpec } from '../../../view-model/essay/figure.ts'
import { joinWithCommas } from '../../../view-model/scene/display-names.ts'
import { isPhone, LABEL_FONT_PX, type StageBox } from '../../../view-model/scene/layout/stage-sizes.ts'
import { tickEvery } from '../pane/axis.ts'
import type { Bar, Strip, StripLane } from './strip.ts'
import { lengthText, unitFor } from './units.ts'
import type { Waiting } from './work.ts'
import { strings } from './strings.ts'

/** Where things go, in px. */
interface Sheet {
  readonly px: number
  readonly left: number
  readonly right: number
  /** From one lane to the next, and the height of a bar. */
  readonly pitch: number
  readonly bar: number
  readonly xOf: (at: Micros) => number
}

/** In its type. */
const [MARGIN, TITLE, AXIS, MOST_PITCH, MOST_BAR] = [0.9, 2, 2.2, 4, 2.1]
/** Of the strip's width. */
const NAMES = 0.22

/** Replaces what is in the element by the strip, which stands in the middle of the box. Each lane has its node's id as `data-node`. */
export function drawStrip(svg: SVGSVGElement, strip: Strip, spec: StripSpec, box: StageBox): void {
  const { extent, groups } = strip
  const px = (isPhone(box) ? LABEL_FONT_PX - 1 : LABEL_FONT_PX + 1) * box.scale
  const lanes = groups.flatMap((group) => group.lanes)
  const fixed = (AXIS + TITLE * groups.filter(({ title }) => title !== '').length) * px
  const rows = rowsOf(lanes)
  const pitch = Math.min(MOST_PITCH * px, (box.height - fixed - 2 * MARGIN * px) / Math.max(1, rows))
  const names = Math.min(box.width * NAMES, Math.max(0, ...lanes.map(({ name }) => textWidth(name, px))))
  const [left, right] = [names + 1.6 * MARGIN * px, box.width - MARGIN * px]
  const share = (at: Micros) => Math.min(1, Math.max(0, (at - extent[0]) / (extent[1] - extent[0])))
  const xOf = (at: Micros) => left + share(at) * (right - left)
  const sheet: Sheet = { px, left, right, pitch, bar: Math.min(pitch * 0.68, MOST_BAR * px), xOf }

  const root = new SvgNode('g', 'strip').set('font-size', roundToTenth(px))
  const top = (box.height - fixed - pitch * rows + MARGIN * px) / 2
  const grid = root.add('g', 'strip-axis').set('aria-hidden', 'true')
  const stretches: (readonly [number, number])[] = []
  let y = top
  for (const { title, lanes: own } of groups) {
    if (title !== '') {
      y += TITLE * px
      const heading = root.add('text', 'strip-title').setText(title)
      heading.setAll({ x: roundToTenth(MARGIN * px), y: roundToTenth(y - 0.4 * px) })
    }
    stretches.push([y, y + rowsOf(own) * pitch])
    drawOverlaps(root, own, y, sheet)
    for (const lane of own) {
      y += rowsOf([lane]) * pitch
      drawLane(root, lane, y - pitch / 2, strip, sheet)
    }
  }
  drawAxis(grid, strip, spec, stretches, sheet)
  svg.replaceChildren(root.node)
}

/** A queue is as high as so many lanes. */
const QUEUE_ROWS = 4
/** Of a shorter one the drawing stays low. */
const LONG_QUEUE = 50

const rowsOf = (lanes: readonly StripLane[]): number =>
  lanes.reduce((sum, { queue }) => sum + (queue ? QUEUE_ROWS : 1), 0)

/** Time is counted from the left edge. `stretches`: from where to where down the groups of lanes reach. */
function drawAxis(
  layer: SvgNode,
  { extent: [from, to] }: Strip,
  spec: StripSpec,
  stretches: readonly (readonly [number, number])[],
  { px, left, right, xOf }: Sheet,
): void {
  const unit = unitFor(to - from, spec)
  const room = textWidth(lengthText(to - from, spec), px) + 1.5 * px
  // In hundredths of the unit, of which `tickEvery` makes whole numbers.
  const step = unit.ms * 10
  const every = step * tickEvery(((right - left) * step) / (to - from), room)
  const bottom = stretches.at(-1)?.[1] ?? 0
  for (let passed = 0; passed <= to - from; passed += every) {
    const x = roundToTenth(xOf(from + passed))
    const down = stretches.map(([upper, lower]) => `M${x},${roundToTenth(upper)} V${roundToTenth(lower)}`)
    layer.add('path', 'strip-grid').set('d', down.join(' '))
    const text = passed === 0 ? '0' : lengthText(passed, spec, unit)
    if (x + textWidth(text, px) / 2 > right + MARGIN * px) continue
    layer
      .add('text', 'strip-tick')
      .setAll({ x, y: roundToTenth(bottom + 1.3 * px) })
      .setText(text)
  }
}

/** Where two seem to lead at once. */
function drawOverlaps(layer: SvgNode, lanes: readonly StripLane[], top: number, { pitch, xOf }: Sheet): void {
  const reigns = lanes.flatMap(({ bars }) => bars.filter(({ is }) => is === 'leads'))
  for (const [i, a] of reigns.entries()) {
    for (const b of reigns.slice(i + 1)) {
      const [x, end] = [xOf(Math.max(a.from, b.from)), xOf(Math.min(a.to, b.to))]
      const shade = {
        x: roundToTenth(x),
        y: roundToTenth(top),
        width: roundToTenth(end - x),
        height: roundToTenth(lanes.length * pitch),
      }
      if (end > x) layer.add('rect', 'strip-both').setAll(shade)
    }
  }
}

/** `y`: of its middle. */
function drawLane(layer: SvgNode, lane: StripLane, y: number, { extent: [from, to] }: Strip, sheet: Sheet): void {
  const { px, left, right, bar: height, xOf } = sheet
  const bars = lane.bars.filter((bar) => bar.to >= from && bar.from <= to)
  const told = [...new Set(bars.map(({ text }) => text))].filter((text) => text !== '').slice(0, 3)
  const group = layer.add('g', 'strip-lane').moveTo(0, y).set('role', 'img')
  group.setAll({ 'data-node': lane.node ?? '', 'data-client': String(lane.isClient) })
  group.set('aria-label', told.length > 0 ? strings.lane({ name: lane.name, bars: joinWithCommas(told) }) : lane.name)
  const room = left - 1.5 * MARGIN * px
  const lines = wrapText(lane.name, (line) => textWidth(line, px) <= room, 2)
  for (const [i, line] of lines.entries()) {
    const name = group.add('text', 'strip-name').setText(truncateToWidth(line, px, room))
    name.setAll({ x: roundToTenth(left - 0.6 * px), y: roundToTenth(px * (0.35 + 1.1 * (i - (lines.length - 1) / 2))) })
  }
  group.add('path', 'strip-line').set('d', `M${roundToTenth(left)},0 H${roundToTenth(right)}`)
  if (lane.queue) drawQueue(group, lane.queue, sheet)
  // One path for each kind: there may be a thousand bars.
  for (const is of new Set(bars.map((bar) => bar.is))) {
    const outlines = bars.filter((bar) => bar.is === is).map((bar) => outlineOf(bar, sheet))
    group.add('path', 'strip-bars').setAll({ 'data-is': is, d: outlines.join('') })
  }
  for (const bar of bars) write(group, bar, bars, sheet)
  for (const at of lane.dots.filter((each) => from <= each && each <= to)) {
    const dot = { cx: roundToTenth(xOf(at)), cy: roundToTenth(height / 2), r: roundToTenth(px * 0.3) }
    group.add('circle', 'strip-dot').setAll(dot)
  }
}

/** It rises from the lane's line, and says how long it is at its end. */
function drawQueue(lane: SvgNode, queue: readonly Waiting[], { px, pitch, xOf }: Sheet): void {
  const [first, last] = [queue[0], queue.at(-1)]
  if (!first || !last) return
  const most = Math.max(LONG_QUEUE, ...queue.map(({ count }) => count))
  const yOf = (count: number) => roundToTenth(-(count / most) * ((QUEUE_ROWS - 0.5) * pitch - 1.5 * px))
  const ridge = queue.map(({ at, count }) => `L${roundToTenth(xOf(at))},${yOf(count)}`).join('')
  lane.add('path', 'strip-queue').set('d', `M${roundToTenth(xOf(first.at))},0${ridge}V0z`)
  const text = strings.inQueue({ count: last.count })
  const x = roundToTenth(xOf(last.at) - textWidth(text, px) / 2)
  lane
    .add('text', 'strip-text')
    .setAll({ x, y: yOf(last.count) - px * 0.5, 'data-where': 'beside' })
    .setText(text)
  lane.set('aria-description', text)
}

/** In px: the thinnest bar, and what parts two that are wide enough to be told apart. */
const [THINNEST, SEAM] = [1, 1.5]

function outlineOf({ from, to }: Bar, { bar, xOf }: Sheet): string {
  const whole = xOf(to) - xOf(from)
  const width = roundToTenth(whole > 3 * SEAM ? whole - SEAM : Math.max(whole + 0.1, THINNEST))
  return `M${roundToTenth(xOf(from))},${roundToTenth(-bar / 2)}h${width}v${roundToTenth(bar)}h${-width}z`
}

/** On the bar; or, where it matters, beside it if nothing is there, else above it. */
function write(lane: SvgNode, bar: Bar, all: readonly Bar[], { px, left, right, bar: height, xOf }: Sheet): void {
  const [start, end] = [xOf(bar.from), xOf(bar.to)]
  const wide = textWidth(bar.text, px) + 0.6 * px
  const put = (x: number, where: string, y = px * 0.35): void => {
    const text = lane.add('text', 'strip-text').setText(bar.text)
    text.setAll({ x: roundToTenth(x), y: roundToTenth(y), 'data-is': bar.is, 'data-where': where })
  }
  if (bar.text === '') return
  if (wide <= end - start && height >= px * 1.1) return put((start + end) / 2, 'on')
  if (!bar.isTold) return
  const isFree = (x: number): boolean =>
    x >= left &&
    x + wide <= right &&
    all.every((other) => other === bar || xOf(other.to) < x || xOf(other.from) > x + wide)
  const beside = [end, start - wide].find(isFree)
  if (beside !== undefined) return put(beside + wide / 2, 'beside')
  put(Math.min(Math.max((start + end) / 2, left + wide / 2), right - wide / 2), 'beside', -height / 2 - px * 0.3)
}
