import type { NodeId } from '#engine/simulator/protocol.ts'
import type { RingArc, RingData, RingKey, RingTarget } from '#engine/simulator/protocol/figures/ring.ts'
import { distance, type Point } from '../../layout/geometry.ts'
import type { Figure, FigureCanvas, Mark, Tone } from '../figure.ts'
import { describeHeadline, drawHeadline } from '../headline.ts'
import { createLabelPlacer, type LabelPlacer } from '../label-placer.ts'
import { discPath, drawNodeDisc, linePath } from '../marks.ts'
import { layOutBesideFigure } from '../side-area.ts'
import { drawCurve, labelCurve, routeArrow, toPolyline } from './arrows.ts'
import { bandPath, getPointOn } from './circle.ts'
import { getRingGeometry, layOutOnRing, TOKEN_RADIUS_EM, type RingGeometry } from './geometry.ts'

interface Ring extends RingGeometry, FigureCanvas {
  readonly data: RingData
  readonly placeLabel: LabelPlacer
}

/** The widths of arcs, in multiples of the font size. */
const ARC_EM = { plain: 0.5, changed: 1.2 }
const MAX_LABELED_ARROWS = 24
const MIN_RADIUS_FOR_TWO_NAMES_EM = 9

export function createFigure(data: RingData): Figure {
  const { nodes, tokens = [], keys = [], arrows = [], target } = data
  const isOnRing = nodes.length > 0
  const placement = isOnRing
    ? { key: JSON.stringify([nodes, tokens, keys.map(({ at }) => at)]), layOut: layOutOnRing(data) }
    : { key: 'beside', layOut: layOutBesideFigure }
  return {
    description: `Identifier ring: ${describeHeadline(data.headline)}`,
    placement,
    // A sample of the keys on each node says little if there are too many to draw.
    hidesRows: isOnRing || keys.length === 0,
    hidesLinks: isOnRing,
    draw(canvas) {
      const geometry = getRingGeometry(data, canvas)
      const headline = drawHeadline(data.headline, geometry.headlineArea, 'middle', canvas)
      const { circle } = geometry
      const curves = arrows.flatMap((arrow) => routeArrow(arrow, circle, canvas))
      const placeLabel = createLabelPlacer(canvas, headline, curves.map(toPolyline))
      const ring = { ...canvas, ...geometry, data, placeLabel }
      return [
        { path: discPath(circle, circle.radius), strokePx: 1.5, tone: 'muted' },
        ...drawArcs(ring),
        ...drawTokens(ring),
        ...keys.flatMap((key) => drawKey(key, ring)),
        ...(target ? drawTarget(target, ring) : []),
        ...curves.flatMap((curve) => drawCurve(curve, canvas)),
        ...curves.slice(0, MAX_LABELED_ARROWS).flatMap((curve) => labelCurve(curve, canvas, placeLabel)),
        ...withoutWrappedPart(data.arcs ?? []).flatMap((arc) => labelArc(arc, ring)),
        ...headline,
      ]
    },
  }
}

function getOwner({ data: { owners = [] } }: Ring, node: NodeId): { name: string; isCrashed: boolean; tone: Tone } {
  const index = owners.findIndex((owner) => owner.node === node)
  const owner = owners[index]
  return owner ? { ...owner, tone: index } : { name: node, isCrashed: false, tone: 'muted' }
}

/** Returns where the center of a text goes that keeps `gapPx` from the ring: outside it, or inside if negative. */
function getLabelPoint(
  { circle, sizes: { small }, textWidth }: Ring,
  text: string,
  turns: number,
  gapPx: number,
): Point {
  const { x, y } = getPointOn({ x: 0, y: 0, radius: 1 }, turns)
  const extent = (Math.abs(x) * textWidth(text, small) + Math.abs(y) * small) / 2
  return getPointOn(circle, turns, gapPx + Math.sign(gapPx) * extent)
}

/** Draws each owner's arcs as one shape. Arcs that changed hands are wider, and a crashed owner's are hollow. */
function drawArcs(ring: Ring): readonly Mark[] {
  const paths = new Map<NodeId, string>()
  for (const { from, to, owner, previousOwner } of ring.data.arcs ?? []) {
    const isWide = owner !== previousOwner || getOwner(ring, owner).isCrashed
    const widthPx = ARC_EM[isWide ? 'changed' : 'plain'] * ring.sizes.small
    paths.set(owner, (paths.get(owner) ?? '') + bandPath(ring.circle, ring.spread(from), ring.spread(to), widthPx))
  }
  return [...paths].map(([node, path]): Mark => {
    const { tone, isCrashed } = getOwner(ring, node)
    return isCrashed ? { path, tone, fill: 'bg', strokePx: 1.5, isDashed: true } : { path, tone, fill: 'solid' }
  })
}

/** An arc that passes the top of the ring has two parts. Leaves out the shorter one. */
function withoutWrappedPart(arcs: readonly RingArc[]): readonly RingArc[] {
  const first = arcs[0]
  const last = arcs.at(-1)
  if (!first || !last || first === last) return arcs
  if (first.owner !== last.owner || first.previousOwner !== last.previousOwner) return arcs
  return first.to < 1 - last.from ? arcs.slice(1) : arcs.slice(0, -1)
}

/** Names an arc's old and new owner if they differ, or its owner if no token does. Short arcs have no label. */
function labelArc({ from, to, owner, previousOwner }: RingArc, ring: Ring): readonly Mark[] {
  const { name, tone } = getOwner(ring, owner)
  const isChanged = owner !== previousOwner
  if (!isChanged && ring.data.nodes.length > 0) return []
  const start = ring.spread(from)
  const end = ring.spread(to)
  const { small } = ring.sizes
  if ((end - start) * 2 * Math.PI * ring.circle.radius < 2.5 * small) return []
  const namesBoth = isChanged && ring.circle.radius > MIN_RADIUS_FOR_TWO_NAMES_EM * small
  const text = namesBoth ? `${getOwner(ring, previousOwner).name} → ${name}` : name
  return ring.placeLabel({ text, tone, isBold: isChanged }, getLabelPoint(ring, text, (start + end) / 2, -small))
}

/** Draws the owners' colors around their nodes, their further tokens, and a line to the place of a dragged node. */
function drawTokens(ring: Ring): readonly Mark[] {
  const { data, circle, spread, positions, sizes } = ring
  const halos = (data.owners ?? []).flatMap(({ node }, tone): readonly Mark[] => {
    const position = positions.get(node)
    const ownsArc = data.arcs?.some(({ owner }) => owner === node)
    const path = position && ownsArc && discPath(position, sizes.radius + sizes.small * 0.3)
    return path ? [{ path, tone, fill: 'solid' }] : []
  })
  const tethers = data.nodes.flatMap(({ node, at }): readonly Mark[] => {
    const place = getPointOn(circle, spread(at))
    const position = positions.get(node)
    if (!position || distance(place, position) < sizes.radius) return []
    const { tone } = getOwner(ring, node)
    return [
      { path: linePath(place, position), strokePx: 1, tone },
      { path: discPath(place, sizes.small / 2), fill: 'solid', tone, node },
    ]
  })
  const tokens = (data.tokens ?? []).flatMap(({ node, at }): readonly Mark[] => {
    const { name, tone, isCrashed } = getOwner(ring, node)
    const place = getPointOn(circle, spread(at))
    const radius = sizes.small * TOKEN_RADIUS_EM
    const sizePx = sizes.small * Math.min(0.9, 1.5 / ring.textWidth(name, 1))
    const label = { ...place, text: name, sizePx, isBold: true, tone, node }
    if (isCrashed) return [...drawNodeDisc('crashed', place, radius, node), { ...label, look: 'crashed' }]
    return [{ path: discPath(place, radius), fill: 'bg', strokePx: 2.5, tone, node }, label]
  })
  return [...tethers, ...halos, ...tokens]
}

/** Draws a key in its owner's color. It is hollow until the owner has it. */
function drawKey({ name, at, owner, status }: RingKey, ring: Ring): readonly Mark[] {
  const { tone } = getOwner(ring, owner)
  const turns = ring.spread(at)
  const place = getPointOn(ring.circle, turns)
  const { small } = ring.sizes
  const candidates = [small * 0.85, -small * 0.85].map((gapPx) => getLabelPoint(ring, name, turns, gapPx))
  return [
    { path: discPath(place, small * 0.66), fill: 'bg' },
    { path: discPath(place, small * 0.42), fill: status === 'moving' ? 'bg' : 'solid', strokePx: 2, tone },
    ...ring.placeLabel({ text: name, tone, isBold: status !== 'stays' }, ...candidates),
  ]
}

function drawTarget({ name, at, arc }: RingTarget, ring: Ring): readonly Mark[] {
  const { circle, spread, sizes } = ring
  const { small, radius } = sizes
  const tone = 'warning'
  const turns = spread(at)
  const onRing = getPointOn(circle, turns)
  // A key that a node would cover sticks out beyond it.
  const isCovered = [...ring.positions.values()].some((node) => distance(node, onRing) < radius + small * 0.3)
  const offsetPx = isCovered ? radius + small * 0.5 : 0
  const place = getPointOn(circle, turns, offsetPx)
  const gaps = [offsetPx + small * 0.8, offsetPx + small * 1.6, -offsetPx - small, -radius - small]
  const label = ring.placeLabel(
    { text: name, tone, isBold: true },
    ...gaps.map((gapPx) => getLabelPoint(ring, name, turns, gapPx)),
  )
  const [from = 0, to = 0] = arc?.map(spread) ?? []
  const band = bandPath(circle, from, to > from ? to : to + 1, small * ARC_EM.changed)
  return [
    ...(arc ? [{ path: band, fill: 'bg' } as const, { path: band, fill: 'soft', strokePx: 1, tone } as const] : []),
    { path: discPath(place, small * 0.45), fill: 'solid', tone },
    ...label,
  ]
}
