import type { NodeId } from '../../../core/engine/protocol.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import { isAuthoredRun } from '../../../core/engine/user-edits.ts'
import type { Occupancy } from '../../../view-model/scene/layout/occupancy.ts'
import type { StageLayout } from '../../../view-model/scene/layout/stage-layout.ts'
import { getConflictIconRect, routeConflictLine } from '../../../view-model/scene/layout/conflict-line.ts'
import type { StageFocus } from '../../../view-model/scene/scene.ts'
import { showsConflictLine } from '../../../view-model/scene/visibility.ts'
import { cueAt, getCues } from '../../../runtime/player/pace.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { isOutcomeHidden } from '../../../runtime/player/spoilers.ts'
import type { Run } from '../../../runtime/run.ts'
import { verdictsAt } from '../../../runtime/verdicts.ts'
import { ANIMATION_MS } from '../../../runtime/player/slow-motion.ts'
import { subscribeThrottled } from '../../state/throttled-subscribe.ts'
import { SvgNode, rounded } from './svg-node.ts'
import type { StageRenderer } from './stage-renderer.ts'
import { partOf, type Motion } from './motion.ts'

const OCTAGON = 'M-6,-14.5 H6 L14.5,-6 V6 L6,14.5 H-6 L-14.5,6 V-6 Z'

type Ends = readonly [NodeId, NodeId]

/**
 * The two who have what cannot both be true, of the promise that broke last: the client that was told OK and the server that let go of its
 * write, or whoever a check names. Undefined: nothing is broken, or nobody has asked yet what will come of it.
 */
export function clashAt(run: Run, moment: Moment): Ends | undefined {
  const { plan, timeline } = run
  if (!showsConflictLine(plan)) return undefined
  if (isAuthoredRun(plan) && getCues(plan).length > 0 && !cueAt(plan, moment.at)?.isBroken) return undefined
  const { operations, nodes } = timeline.worldAt(moment)
  const clientOf = (op: string) => operations.find((record) => record.op.id === op)?.client
  const clashes: { readonly at: number; readonly who: readonly (NodeId | undefined)[] }[] = []
  for (const [op, { lostAt, lostBy }] of run.writeStatusesAt(moment)) {
    if (lostAt !== undefined && lostBy) clashes.push({ at: lostAt, who: [clientOf(op), lostBy.node] })
  }
  for (const { holds, at = 0, until, again, evidence } of verdictsAt(run, moment)) {
    if (holds !== false || at >= plan.endsAt || until !== undefined) continue
    const first = [...(evidence.nodes ?? []), ...(evidence.operations ?? []).map(clientOf)]
    clashes.push(again ? { at: again.at, who: again.nodes } : { at, who: first })
  }
  const isThere = new Set(nodes.map(({ state: now }) => now.id))
  const ends = clashes
    .toSorted((a, b) => b.at - a.at)
    .map(({ who }) => [...new Set(who)].filter((id) => id !== undefined && isThere.has(id)))
    .find((who) => who.length > 1)
  return ends && ([ends[0], ends[1]] as Ends)
}

/** What a client was told is contradicted by what servers store, whichever of them the thread leads to: so that stays dark. */
export const gazeAt = (ends: Ends, { plan }: Run): StageFocus => ({
  nodes: ends,
  stores: plan.nodes.some(({ id, client }) => client && ends.includes(id)),
})

/**
 * A broken promise is drawn where it breaks: a red thread between the two, with the octagon on it. The run waits until it is drawn, where the
 * story has not seen to that. `fadesRest`: not in an essay, whose readers take a pale server for a dead one. Returns how to take it away.
 */
export function joinClash(drawing: StageRenderer, player: Player, fadesRest = true): () => void {
  const thread = new Thread(drawing, drawing.motion())
  const seen = new Set<string>()
  let last: ReturnType<typeof cueAt>
  const beatNow = () => cueAt(player.run().plan, player.getState().moment.at)
  const look = (): undefined => {
    const { status, moment } = player.getState()
    const isPlaying = status === 'playing'
    const run = player.run()
    const beat = beatNow()
    last = beat
    const ends = isOutcomeHidden(player) ? undefined : clashAt(run, moment)
    const isNew = thread.join(ends, isPlaying)
    if (fadesRest) drawing.speakOf(ends ? gazeAt(ends, run) : isPlaying ? beat?.focus : undefined)
    if (!isNew || seen.has(String(ends))) return
    seen.add(String(ends))
    if (!beat) player.holdPlayback(ANIMATION_MS.conflict)
  }
  drawing.bring((_, layout, ink) => thread.draw(layout, ink))
  look()
  const stops = [
    subscribeThrottled(player, look),
    // A new beat of the story does not wait.
    player.onFrame(() => {
      if (beatNow() !== last) look()
    }),
  ]
  return () => stops.forEach((stop) => stop())
}

/** The same for one moment, in a drawing that stands still; nothing fades. */
export function showClash(drawing: StageRenderer, run: Run, moment: Moment): void {
  const ends = clashAt(run, moment)
  const thread = new Thread(drawing, drawing.motion())
  thread.join(ends, false)
  drawing.bring((_, layout, ink) => thread.draw(layout, ink))
}

/** The rest has faded, the thread is drawn, and the octagon has landed, after so many ms. */
const [FADED_MS, DRAWN_MS, LANDED_MS] = [200, 600, 750]

class Thread {
  /** What it passes stays readable. */
  private readonly line: SvgNode<'path'>
  private readonly seal: SvgNode<'g'>
  private readonly octagon: SvgNode<'g'>
  private readonly motion: Motion
  private ends: Ends | undefined

  constructor({ threads, calls }: Pick<StageRenderer, 'threads' | 'calls'>, motion: Motion) {
    // The band under the stage says the same, to everybody.
    this.line = threads.add('path', 'thread').setAll({ pathLength: 1, 'aria-hidden': 'true' })
    this.seal = calls.add('g', 'clash').set('aria-hidden', 'true')
    this.reveal(false)
    this.octagon = this.seal.add('g', 'sign')
    this.octagon.add('path', 'octagon').set('d', OCTAGON)
    this.octagon.add('path', 'exclamation').set('d', 'M0,-8 V2 M0,7.5 V7.6')
    this.motion = motion
  }

  /** Whether it is drawn now. */
  join(ends: Ends | undefined, isPlaying: boolean): boolean {
    const isSame = String(ends) === String(this.ends)
    this.ends = ends
    if (!ends) this.reveal(false)
    if (isSame && isPlaying) return false
    if (ends && isPlaying) {
      this.motion.run(LANDED_MS, (ageMs) => this.show(ageMs))
      return true
    }
    this.motion.stop()
    this.show(LANDED_MS)
    return false
  }

  private reveal(isThere: boolean, isSealed = isThere): void {
    this.line.show(isThere)
    this.seal.show(isSealed)
  }

  private show(ageMs: number): void {
    const drawn = partOf(ageMs, FADED_MS, DRAWN_MS)
    const landed = partOf(ageMs, DRAWN_MS, LANDED_MS)
    // From both ends.
    const half = Math.round(drawn * 500) / 1000
    this.line.set('stroke-dasharray', drawn < 1 ? `${half} ${1 - 2 * half} ${half}` : 'none')
    this.line.set('opacity', drawn > 0 ? 1 : 0)
    this.octagon.setAll({ opacity: rounded(landed), transform: `scale(${rounded(12 - 2 * landed) / 10})` })
  }

  /** Returns what its octagon covers. */
  draw(layout: StageLayout, ink: readonly Occupancy[]): readonly Occupancy[] {
    const way = this.ends && routeConflictLine(this.ends, ink, layout)
    this.reveal(way !== undefined, way?.icon !== undefined)
    if (!way) return []
    const [from, by, to] = way.curve.map(({ x, y }) => `${rounded(x)},${rounded(y)}`)
    this.line.set('d', `M${from} Q${by} ${to}`)
    if (!way.icon) return []
    this.seal.moveTo(way.icon.x, way.icon.y)
    return [getConflictIconRect(way.icon)]
  }
}
