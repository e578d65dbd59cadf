import { partitionPoint } from '../../../lib/lists.ts'
import type { NodeId, Micros } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import { getRoleChanges, type RoleChange } from '../../../core/engine/role-history.ts'
import type { Moment, Timeline } from '../../../core/engine/timeline.ts'
import type { TraceEvent } from '../../../core/engine/trace.ts'
import { Arrows } from './arrows.ts'
import { Clocks } from './clocks.ts'
import { Order } from './happens-before.ts'
import { isMarked, placeOf } from './places.ts'
import { lastingIn, splitsIn, type Split } from '../fault-intervals.ts'

/** What happened at one node at one instant and has a mark on its lane. */
export interface Mark {
  readonly event: TraceEvent
  readonly node: NodeId
}

/** A frame has room for so many. */
const STEPS_AT_ONCE = 4000

/**
 * All of a run, up to the moment that has been shown, as a space-time diagram needs it. It learns as the run is played: each event is
 * looked at once.
 */
export class DiagramModel {
  readonly order: Order
  readonly arrows: Arrows
  readonly clocks: Clocks
  private readonly timeline: Timeline
  private steps = 0
  private roles: readonly RoleChange[] = []
  private readonly marks: Mark[] = []
  private known: readonly NodeId[]

  constructor(timeline: Timeline) {
    const { plan } = timeline
    this.timeline = timeline
    this.order = new Order(plan.script)
    this.arrows = new Arrows(plan)
    this.clocks = new Clocks(plan)
    const idsOf = (client: boolean) => plan.nodes.filter((node) => node.client === client).map(({ id }) => id)
    this.known = [...idsOf(false), ...idsOf(true)]
  }

  get plan(): Plan {
    return this.timeline.plan
  }

  get trace(): readonly TraceEvent[] {
    return this.timeline.trace
  }

  /** Steps that it knows. */
  get step(): number {
    return this.steps
  }

  /** Who could not reach whom, and when; the same object as long as no fault has begun or ended. */
  get splits(): readonly Split[] {
    return splitsIn(lastingIn(this.timeline, this.order.size))
  }

  /** Who was what, oldest first; the same object as long as nobody has become anything else. */
  get changes(): readonly RoleChange[] {
    return this.roles
  }

  /** Servers, then clients, each in scenario order; then who was added. */
  get lanes(): readonly NodeId[] {
    return this.known
  }

  /** Those in a stretch of time, or all. */
  marksBetween(from: number, to: number): readonly Mark[] {
    return this.marks.slice(this.firstMark(from), this.firstMark(to + 1))
  }

  /** Plays on as far as `moment`, but not more than a frame has room for. False: there is more to learn. */
  advance(moment: Moment): boolean {
    const { timeline } = this
    const known = timeline.momentOfStep(Math.min(moment.step, this.steps + STEPS_AT_ONCE))
    this.steps = known.step
    const roles = getRoleChanges(timeline, known)
    if (roles.length > this.roles.length) this.roles = roles
    const count = timeline.traceCount(known)
    for (let id = this.order.size; id < count; id++) {
      const event = timeline.trace[id]
      if (event) this.learn(event)
    }
    return this.steps >= moment.step
  }

  private learn(event: TraceEvent): void {
    this.order.add(event)
    this.arrows.add(event)
    this.clocks.add(event)
    const node = placeOf(event, this.plan.script)
    if (node === undefined) return
    if (isMarked(event)) this.marks.push({ event, node })
    if (!this.known.includes(node)) this.known = [...this.known, node]
  }

  private firstMark(at: number): number {
    return partitionPoint(this.marks, ({ event }) => event.at < at)
  }
}

const chronicles = new WeakMap<Timeline, DiagramModel>()

/** What is known of a run up to a moment, or as much of it as a frame has room for; what was taken back is told anew. */
export function chronicleOf(timeline: Timeline, moment: Moment): DiagramModel {
  const known = chronicles.get(timeline)
  const chronicle = known && known.step <= moment.step ? known : new DiagramModel(timeline)
  chronicles.set(timeline, chronicle)
  chronicle.advance(moment)
  return chronicle
}

/** On one lane, oldest first. */
export const marksOf = (chronicle: DiagramModel, node: string): readonly Mark[] =>
  chronicle.marksBetween(0, Infinity).filter((mark) => mark.node === node)

/** In time; undefined without any. */
export const nearestMark = (marks: readonly Mark[], at: Micros): Mark | undefined =>
  marks.reduce<Mark | undefined>(
    (best, mark) => (best && Math.abs(best.event.at - at) <= Math.abs(mark.event.at - at) ? best : mark),
    undefined,
  )

/** On each lane, so many on either side of a moment: a list that stays short however long the run is. */
export function marksAround(
  chronicle: DiagramModel,
  at: Micros,
  most: number,
): readonly { readonly node: string; readonly marks: readonly Mark[] }[] {
  return chronicle.lanes.map((node) => {
    const marks = marksOf(chronicle, node)
    const after = marks.findIndex(({ event }) => event.at > at)
    const middle = after < 0 ? marks.length : after
    return { node, marks: marks.slice(Math.max(0, middle - most), middle + most) }
  })
}
