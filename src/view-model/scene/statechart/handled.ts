import type { Role, NodeId } from '../../../core/engine/protocol.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import { compileStatechart, type LeafState } from '../../../core/engine/statechart.ts'
import {
  getCandidateTransitions,
  getTransitionPath,
  type TransitionDef,
  type StateNodeDef,
} from '../../../core/engine/statechart/traversal.ts'
import type { Timeline, Moment } from '../../../core/engine/timeline.ts'
import type { EngineNote, TraceEvent, TraceEventOf } from '../../../core/engine/trace.ts'

interface Present {
  /** The last event of the present life. */
  readonly last: Handled | undefined
  /** The last one that led from one state to another, or to the same one anew. */
  readonly change: Handled | undefined
}

/** What a node has handled up to a moment, as far as it explains its present state. */
export function presentOf(timeline: Timeline, moment: Moment, node: NodeId, machine: Role['machine']): Present {
  const { trace } = timeline
  let last: Handled | undefined
  for (let id = timeline.traceCount(moment) - 1; id >= 0; id--) {
    const event = trace[id]
    if (!event || event.kind === 'script' || event.node !== node) continue
    if (event.kind === 'state') {
      const cause = trace[event.cause]
      const change = cause && isHappening(cause) ? handledOf(cause, timeline, machine) : undefined
      return { last: last ?? change, change }
    }
    if (!isHappening(event)) continue
    const handled = last ? undefined : handledOf(event, timeline, machine)
    last ??= handled
    if (handled?.edges.some(isMove)) return { last, change: handled }
    if (event.kind === 'start') break
  }
  return { last, change: undefined }
}

type Happening = TraceEventOf<'start' | 'deliver' | 'timer' | 'call'>

/** A guard by its name, and whether it held. */
interface Asked {
  readonly guard: string
  readonly held: boolean
}

/** What a machine made of one event. */
export interface Handled {
  readonly event: Happening
  /** As the machine knows it. */
  readonly type: string
  /** The transitions that it took, in order; none: nothing in its state waits for this. */
  readonly edges: readonly TransitionDef[]
  /** The guards that were asked, in order; empty where that cannot be told afterwards. */
  readonly asked: readonly Asked[]
}

const isHappening = (event: TraceEvent): event is Happening =>
  event.kind === 'start' || event.kind === 'deliver' || event.kind === 'timer' || event.kind === 'call'

/** A transition that leaves a state, if only to enter it again. */
export const isMove = ({ source, target, reenter }: TransitionDef): boolean =>
  target !== undefined && (reenter || target[0] !== source || source.type === 'compound')

const undone: ReadonlySet<string> = new Set<EngineNote>(['outOfDisk', 'notStored'])

/** The engine's stepper for a machine, and the transitions that it has tried, in order. */
const watched = memoizeWeak((machine: Role['machine']) => {
  const tried: { readonly edge: TransitionDef; readonly isTaken: boolean }[] = []
  return { tried, stepper: compileStatechart(machine, (edge, isTaken) => tried.push({ edge, isTaken })) }
})

/** Asks the machine again, as it was right before the event, and compares with what came of it. */
const handledOf = memoizeWeak((event: Happening, timeline: Timeline, machine: Role['machine']): Handled => {
  const atStep = (step: number) => {
    const { nodes, config } = timeline.worldAt(timeline.momentOfStep(step))
    return { config, view: nodes.find(({ state: now }) => now.id === event.node) }
  }
  const { config, view: before } = atStep(event.step - 1)
  const { view: after } = atStep(event.step)
  const type = typeOf(event)
  if (!after || isUndone(timeline, event)) return { event, type, edges: [], asked: [] }
  const { leaf } = after.state
  const { stepper, tried } = watched(machine)
  const began = event.kind === 'start' ? stepper.initial : (before ?? after).state.leaf
  const from = machine.getStateNodeById(began.id)
  const guessed: Handled = { event, type, edges: leadingTo(from, type, leaf), asked: [] }
  // What a node knew as it started nobody has kept.
  if (!before || event.kind === 'start') return guessed

  const { context } = before.state
  const { wall, mono } = after.clock
  // No guard asks for a draw; if one ever does, the comparison finds out.
  const given = { ...fieldsOf(event), type, wall, mono, config, random: () => 0 }
  tried.length = 0
  const stepped = stepper.step({ leaf: began, context }, given)
  if (stepped.leaf.id !== leaf.id) return guessed
  return {
    event,
    type,
    edges: tried.flatMap(({ edge, isTaken }) => (isTaken ? [edge] : [])),
    asked: tried.flatMap(({ edge, isTaken }) =>
      edge.guard === undefined ? [] : [{ guard: edge.guard as string, held: isTaken }],
    ),
  }
})

/** The disk was full: whatever the machine did then never happened. */
function isUndone({ trace }: Timeline, { id, step, node }: Happening): boolean {
  for (let next = id + 1; trace[next]?.step === step; next++) {
    const event = trace[next]
    if (event?.kind === 'note' && event.node === node && undone.has(event.note)) return true
  }
  return false
}

function typeOf(event: Happening): string {
  switch (event.kind) {
    case 'deliver':
      return event.message.type
    case 'timer':
      return `${event.name}Timeout`
    case 'call':
      return 'op'
    case 'start':
      return 'start'
  }
}

function fieldsOf(event: Happening): object {
  if (event.kind === 'deliver') return { from: event.birth.from, message: event.message }
  return event.kind === 'call' ? { op: event.op } : {}
}

/** The first transition for such an event that ends in this leaf, if need be by others that wait for no event. */
function leadingTo(from: StateNodeDef, type: string, leaf: LeafState): readonly TransitionDef[] {
  const ways = getCandidateTransitions(from, type).flatMap((edge) => {
    const { to } = getTransitionPath(from, edge)
    const onward = eventless(to, leaf)
    return to.id === leaf.id || onward.length > 0 ? [[edge, ...onward]] : []
  })
  return ways.find((way) => way.length === 1) ?? ways[0] ?? []
}

/** The shortest way to a leaf by transitions that wait for no event. */
function eventless(from: StateNodeDef, leaf: LeafState): readonly TransitionDef[] {
  const ways: { readonly at: StateNodeDef; readonly way: readonly TransitionDef[] }[] = [{ at: from, way: [] }]
  const seen = new Set([from.id])
  for (const { at, way } of ways) {
    if (at.id === leaf.id) return way
    for (const edge of getCandidateTransitions(at, undefined)) {
      const { to } = getTransitionPath(at, edge)
      if (seen.has(to.id)) continue
      seen.add(to.id)
      ways.push({ at: to, way: [...way, edge] })
    }
  }
  return []
}
