import type { Micros, NodeId } from '#core/engine/protocol.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import { isUneditedRun } from '#core/engine/scenario/user-edits.ts'
import { getRectCenter, type OccupiedStageArea } from '#view-model/scene/layout/occupied-areas.ts'
import type { StageLayout } from '#view-model/scene/layout/stage-layout.ts'
import {
  getViolationIconRect,
  routeViolationLine,
  type ViolationLinePath,
} from '#view-model/scene/layout/annotations/violation-line.ts'
import type { StageSpotlight } from '#view-model/scene/stage-scene.ts'
import { shouldDrawViolationLine } from '#view-model/scene/hidden-nodes.ts'
import { isForComparison } from '#view-model/narration/verdict-summary.ts'
import { captionCueAt, getCaptionCues } from '#runtime/player/caption-pacing.ts'
import type { Player } from '#runtime/player/player.ts'
import { isOutcomeHidden } from '#runtime/player/spoilers.ts'
import type { Run } from '#runtime/run.ts'
import { verdictsAt } from '#runtime/verdicts.ts'
import { FAULT_ANIMATION_MS } from '#runtime/player/slow-motion.ts'
import { subscribeThrottled } from '#ui/state/scheduling/throttled-subscription.ts'
import { roundToTenth, formatSvgPoint } from '#view-model/drawing/rounding.ts'
import type { CachedSvgElement } from '../svg/cached-element.ts'
import type { StageRenderer } from '../stage-renderer.ts'
import { easedProgress, type Animator } from '../animations/animator.ts'
import { distance, lerpPoint, rectAround, type Point } from '#view-model/scene/layout/geometry.ts'
import { getArrowheadPath } from '#view-model/drawing/glyphs.ts'
import { textWidth } from '../svg/text-width.ts'

const OCTAGON = 'M-6,-14.5 H6 L14.5,-6 V6 L6,14.5 H-6 L-14.5,6 V-6 Z'

/** Two nodes that contradict each other, or a wait-for cycle that ends with its first node. */
type ConflictPath = readonly NodeId[]

/**
 * Returns the two nodes involved in the latest violation of a guarantee, such as a client and the server that lost its
 * acknowledged write, or else its wait-for cycle. Returns `undefined` if nothing is violated, or if the run is unedited and its current caption is
 * about something else.
 */
export function findViolationNodePath(run: Run, moment: RunMoment): ConflictPath | undefined {
  const latest = findConflicts(run, moment).find(({ ids, isOver }) => ids.length > 1 && !isOver)
  return latest?.isCycle ? [...latest.ids, ...latest.ids.slice(0, 1)] : latest?.ids.slice(0, 2)
}

interface Conflict {
  readonly at: Micros
  readonly ids: readonly NodeId[]
  readonly isCycle?: boolean
  readonly isOver?: boolean
}

/** Returns the violations up to `moment` that a figure may show, with their nodes. The latest comes first. */
export function findConflicts(run: Run, moment: RunMoment): readonly Conflict[] {
  const { plan, timeline } = run
  if (!shouldDrawViolationLine(plan)) return []
  const hasCaptions = isUneditedRun(plan) && getCaptionCues(plan).length > 0
  if (hasCaptions && !captionCueAt(plan, moment.at)?.isBroken) return []
  const { operations, nodes } = timeline.worldAt(moment)
  const clientOf = (op: string) => operations.find((record) => record.op.id === op)?.client
  const present = new Set(nodes.map(({ state }) => state.id))
  const keepPresent = (ids: readonly (NodeId | undefined)[]) =>
    [...new Set(ids)].flatMap((id) => (id !== undefined && present.has(id) ? id : []))

  const conflicts: Conflict[] = []
  for (const [op, { lostAt, lostBy }] of run.writeStatusesAt(moment)) {
    if (lostAt !== undefined && lostBy) conflicts.push({ at: lostAt, ids: keepPresent([clientOf(op), lostBy.node]) })
  }
  for (const verdict of verdictsAt(run, moment)) {
    const { check, holds, at = 0, until, again, evidence } = verdict
    if (holds !== false || at >= plan.endsAt) continue
    if (isForComparison(verdict, plan) && !hasCaptions && !evidence.isCycle) continue
    // Nodes that are stuck without a cycle are not in conflict with each other.
    const isLiveness = plan.protocol.invariants.some(({ id, findWaiting }) => id === check && findWaiting)
    if (isLiveness && evidence.trace === undefined && !evidence.isCycle) continue
    const first = [...(evidence.nodes ?? []), ...(evidence.operations ?? []).map(clientOf)]
    const ids = keepPresent(again?.nodes ?? first)
    const isCycle = !again && evidence.isCycle === true
    conflicts.push({ at: again?.at ?? at, ids, isCycle, isOver: until !== undefined })
  }
  return conflicts.toSorted((a, b) => b.at - a.at)
}

/** Returns what stays undimmed in a violation: its two nodes and, if one is a client, every server's data. */
export const getViolationSpotlight = (ends: ConflictPath, { plan }: Run): StageSpotlight => ({
  nodes: ends,
  stores: plan.nodes.some(({ id, client }) => client && ends.includes(id)),
})

/**
 * Draws a red line between the two nodes involved in a violation. Playback waits for the animation, unless a scripted
 * caption is shown. `dimOthers` dims the other nodes, which readers can mistake for a crash. Returns a cleanup
 * function.
 */
export function attachViolationLine(renderer: StageRenderer, player: Player, dimOthers = true): () => void {
  const line = new ConflictLine(renderer)
  const seen = new Set<string>()
  let lastCue: ReturnType<typeof captionCueAt>
  const currentCue = () => captionCueAt(player.run().plan, player.getState().moment.at)
  const update = (): undefined => {
    const { status, moment } = player.getState()
    const isPlaying = status === 'playing'
    const run = player.run()
    const cue = currentCue()
    lastCue = cue
    const ends = isOutcomeHidden(player) ? undefined : findViolationNodePath(run, moment)
    const isNew = line.setEnds(ends, isPlaying)
    if (dimOthers) renderer.setFocus(ends ? getViolationSpotlight(ends, run) : isPlaying ? cue?.focus : undefined)
    if (!isNew || seen.has(String(ends))) return
    seen.add(String(ends))
    if (!cue) player.holdPlayback(FAULT_ANIMATION_MS.conflict)
  }
  renderer.addDrawHook((_, layout, occupied) => line.draw(layout, occupied))
  update()
  const cleanups = [
    subscribeThrottled(player, update),
    // Update immediately when the caption cue changes.
    player.onFrame(() => currentCue() !== lastCue && update()),
  ]
  return () => cleanups.forEach((cleanup) => cleanup())
}

/** Draws the red line between the nodes involved in a violation, for a still image of the stage. */
export function drawStaticViolationLine(renderer: StageRenderer, run: Run, moment: RunMoment): void {
  const line = new ConflictLine(renderer)
  line.setEnds(findViolationNodePath(run, moment), false)
  renderer.addDrawHook((_, layout, occupied) => line.draw(layout, occupied))
}

/** Animation times: when the other nodes have dimmed, when the line is drawn, and when the icon has landed. */
const FADED_MS = 200
const DRAWN_MS = 600
const LANDED_MS = 750

class ConflictLine {
  /** The red line. It is in a low layer, so that text on its path stays readable. */
  private readonly line: CachedSvgElement<'path'>
  private readonly arrowheads: CachedSvgElement<'path'>
  private readonly labelLayer: CachedSvgElement<'g'>
  private readonly labels: CachedSvgElement<'text'>[] = []
  private readonly icon: CachedSvgElement<'g'>
  private readonly octagon: CachedSvgElement<'g'>
  private readonly animator: Animator
  private ends: ConflictPath | undefined

  constructor({ conflictLayer, calloutLayer, createAnimator }: StageRenderer) {
    // Screen readers get the same information from the caption.
    this.line = conflictLayer.add('path', 'conflict-line').setAll({ pathLength: 1, 'aria-hidden': 'true' })
    this.arrowheads = conflictLayer.addLazy('path', 'conflict-arrows')
    this.labelLayer = calloutLayer
    this.icon = calloutLayer.add('g', 'conflict-icon').set('aria-hidden', 'true')
    this.setVisible(false)
    this.octagon = this.icon.add('g', 'icon')
    this.octagon.add('path', 'octagon').set('d', OCTAGON)
    this.octagon.add('path', 'exclamation').set('d', 'M0,-8 V2 M0,7.5 V7.6')
    this.animator = createAnimator()
  }

  /** Sets the nodes to connect. Returns whether an animation started. */
  setEnds(ends: ConflictPath | undefined, isPlaying: boolean): boolean {
    const isSame = String(ends) === String(this.ends)
    this.ends = ends
    if (!ends) this.setVisible(false)
    if (isSame && isPlaying) return false
    if (ends && isPlaying) {
      this.animator.run(LANDED_MS, (elapsedMs) => this.drawProgress(elapsedMs))
      return true
    }
    this.animator.stop()
    this.drawProgress(LANDED_MS)
    return false
  }

  private setVisible(showLine: boolean, showIcon = showLine): void {
    this.line.show(showLine)
    this.icon.show(showIcon)
    for (const part of [this.arrowheads, ...this.labels]) part.show(false)
  }

  private drawProgress(elapsedMs: number): void {
    const drawn = easedProgress(elapsedMs, FADED_MS, DRAWN_MS)
    const landed = easedProgress(elapsedMs, DRAWN_MS, LANDED_MS)
    const half = Math.round(drawn * 500) / 1000
    this.line.set('stroke-dasharray', drawn < 1 ? `${half} ${1 - 2 * half} ${half}` : 'none')
    this.line.set('opacity', drawn > 0 ? 1 : 0)
    this.octagon.setAll({ opacity: roundToTenth(landed), transform: `scale(${roundToTenth(12 - 2 * landed) / 10})` })
  }

  draw(layout: StageLayout, occupied: readonly OccupiedStageArea[]): readonly OccupiedStageArea[] {
    const [first, second, third] = this.ends ?? []
    if (this.ends && third !== undefined) return this.drawCycle(this.ends, layout, occupied)
    const route =
      first !== undefined && second !== undefined ? routeViolationLine([first, second], occupied, layout) : undefined
    this.setVisible(route !== undefined, route?.icon !== undefined)
    if (!route) return []
    this.line.set('d', formatCurve(route.curve))
    if (!route.icon) return []
    this.icon.moveTo(route.icon.x, route.icon.y)
    return [getViolationIconRect(route.icon)]
  }

  /** Draws an arrow from each node to the node that it waits for. */
  private drawCycle(
    path: ConflictPath,
    layout: StageLayout,
    occupied: readonly OccupiedStageArea[],
  ): readonly OccupiedStageArea[] {
    const { small } = layout.sizes
    const getLabelRect = (center: Point) => rectAround(center, textWidth('waits for', small) / 2 + 4, small * 0.6)
    // Bend the arrows outwards, so that they do not cross. The sum is positive for a clockwise cycle.
    const points = path.flatMap((id) => layout.positions.get(id) ?? [])
    const area = points.reduce((sum, a, i) => sum + a.x * (points[i + 1] ?? a).y - a.y * (points[i + 1] ?? a).x, 0)
    const arrow = { side: area > 1 ? -1 : 1, getLabelRect } as const
    const labelRects: OccupiedStageArea[] = []
    const routes = path.slice(1).flatMap((to, i) => {
      const route = routeViolationLine([path[i] ?? to, to], [...occupied, ...labelRects], layout, arrow)
      if (route?.icon) labelRects.push(getLabelRect(route.icon))
      return route ?? []
    })
    const size = Math.max(20 * layout.sizes.unit, 12)
    this.setVisible(true, false)
    // The line ends inside the arrowhead, which would otherwise have a blunt tip.
    const curves = routes.map(
      ({ curve: [from, by, to] }) => [from, by, lerpPoint(to, by, (size * 0.7) / distance(to, by))] as const,
    )
    this.line.set('d', curves.map(formatCurve).join(' '))
    this.arrowheads.show(true).set('d', routes.map(({ curve: [, by, to] }) => getArrowheadPath(by, to, size)).join(' '))
    for (const [i, { x, y }] of labelRects.map(getRectCenter).entries()) {
      const label = (this.labels[i] ??= this.labelLayer.add('text', 'tag waits-for').set('aria-hidden', 'true'))
      label.show(true).setTextAt('waits for', x, y + small * 0.35)
    }
    return labelRects
  }
}

const formatCurve = ([from, by, to]: ViolationLinePath['curve']): string =>
  `M${formatSvgPoint(from)} Q${formatSvgPoint(by)} ${formatSvgPoint(to)}`
