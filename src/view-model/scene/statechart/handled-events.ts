import type { NodeMachine, NodeId } from '../../../core/engine/protocol.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import { compileStatechart, type StatechartLeaf } from '../../../core/engine/compile-statechart.ts'
import {
  getCandidateTransitions,
  getTransitionExitsAndEntries,
  type XStateTransitionDef,
  type XStateNodeDef,
} from '../../../core/engine/statechart/traversal.ts'
import type { Timeline, RunMoment } from '../../../core/engine/timeline.ts'
import type { EngineFailureNoteName, TraceEvent, TraceEventOf } from '../../../core/engine/trace.ts'

interface RecentEvents {
  /** The last event that the node handled since it last started. */
  readonly last: HandledStatechartEvent | undefined
  /** The last event that changed or re-entered a state. */
  readonly change: HandledStatechartEvent | undefined
}

/** Returns the events that explain a node's state at `moment`: the last one handled, and the last state change. */
export function getRecentStatechartEvents(
  timeline: Timeline,
  moment: RunMoment,
  node: NodeId,
  machine: NodeMachine,
): RecentEvents {
  const { trace } = timeline
  let last: HandledStatechartEvent | undefined
  for (let id = timeline.traceCount(moment) - 1; id >= 0; id--) {
    const event = trace[id]
    if (!event || event.kind === 'script' || event.node !== node) continue
    if (event.kind === 'state') {
      const cause = trace[event.cause]
      const trigger = cause && isMachineEvent(cause) ? cause : cause?.kind === 'script' && toStrategyChange(event)
      const change = trigger ? replayEvent(trigger, timeline, machine) : undefined
      return { last: last ?? change, change }
    }
    if (!isMachineEvent(event)) continue
    const handled = last ? undefined : replayEvent(event, timeline, machine)
    last ??= handled
    if (handled?.edges.some(transitionExitsState)) return { last, change: handled }
    if (event.kind === 'start') break
  }
  return { last, change: undefined }
}

type TracedMachineEvent = TraceEventOf<'start' | 'deliver' | 'timer' | 'call'>
type MachineEvent = TracedMachineEvent | ReturnType<typeof toStrategyChange>

/** The trace has no event for a Byzantine server's new strategy, only the script line and the resulting state change. */
const toStrategyChange = memoizeWeak(
  ({ id, at, step, node }: TraceEventOf<'state'>) => ({ kind: 'strategyChange', id, at, step, node }) as const,
)

interface GuardResult {
  readonly guard: string
  readonly passed: boolean
}

/** The transitions and guards that a state machine went through for one event. */
export interface HandledStatechartEvent {
  readonly event: MachineEvent
  /** The event type as the machine names it. */
  readonly type: string
  /** The transitions taken, in order. Empty if the current state ignores the event. */
  readonly edges: readonly XStateTransitionDef[]
  /** The guards evaluated, in order. Empty if they cannot be reconstructed. */
  readonly guards: readonly GuardResult[]
}

const isMachineEvent = (event: TraceEvent): event is TracedMachineEvent =>
  event.kind === 'start' || event.kind === 'deliver' || event.kind === 'timer' || event.kind === 'call'

/** Returns true if a transition exits a state, even if it then re-enters it. */
export const transitionExitsState = ({ source, target, reenter }: XStateTransitionDef): boolean =>
  target !== undefined && (reenter || target[0] !== source || source.type === 'compound')

const DISK_FULL_NOTES: ReadonlySet<string> = new Set<EngineFailureNoteName>(['outOfDisk', 'notStored'])

/** Returns an interpreter for `machine` that records each transition it tries in `tried`. */
const getTracingStepper = memoizeWeak((machine: NodeMachine) => {
  const tried: { readonly edge: XStateTransitionDef; readonly isTaken: boolean }[] = []
  return { tried, stepper: compileStatechart(machine, (edge, isTaken) => tried.push({ edge, isTaken })) }
})

/** Replays an event to find the transitions that it triggered. Guesses them if the replay ends in a different state. */
const replayEvent = memoizeWeak(
  (event: MachineEvent, timeline: Timeline, machine: NodeMachine): HandledStatechartEvent => {
    const atStep = (step: number) => {
      const { nodes, config } = timeline.worldAt(timeline.momentOfStep(step))
      return { config, view: nodes.find(({ state }) => state.id === event.node) }
    }
    const { config, view: before } = atStep(event.step - 1)
    const { view: after } = atStep(event.step)
    const type = getEventType(event)
    if (!after || wasDiscarded(timeline, event)) return { event, type, edges: [], guards: [] }
    const { leaf } = after.state
    const { stepper, tried } = getTracingStepper(machine)
    const startLeaf = event.kind === 'start' ? stepper.initial : (before ?? after).state.leaf
    const from = machine.getStateNodeById(startLeaf.id)
    const guessed: HandledStatechartEvent = { event, type, edges: guessTransitions(from, type, leaf), guards: [] }
    // The context at boot is not recorded, so a start event cannot be replayed.
    if (!before || event.kind === 'start') return guessed

    const { context } = before.state
    const { wall, mono } = after.clock
    // No guard uses `random`. If one ever does, the comparison below catches a different result.
    const input = {
      ...getEventPayload(event),
      strategy: after.state.byzantine,
      type,
      wall,
      mono,
      config,
      random: () => 0,
    }
    tried.length = 0
    const stepped = stepper.step({ leaf: startLeaf, context }, input)
    if (stepped.leaf.id !== leaf.id) return guessed
    return {
      event,
      type,
      edges: tried.flatMap(({ edge, isTaken }) => (isTaken ? [edge] : [])),
      guards: tried.flatMap(({ edge, isTaken }) =>
        edge.guard === undefined ? [] : [{ guard: edge.guard as string, passed: isTaken }],
      ),
    }
  },
)

/** Returns true if handling the event had no effect because the node's disk was full. */
function wasDiscarded({ trace }: Timeline, { id, step, node }: MachineEvent): boolean {
  for (let next = id + 1; trace[next]?.step === step; next++) {
    const event = trace[next]
    if (event?.kind === 'note' && event.node === node && DISK_FULL_NOTES.has(event.note)) return true
  }
  return false
}

function getEventType(event: MachineEvent): string {
  if (event.kind === 'deliver') return event.message.type
  if (event.kind === 'timer') return `${event.name}Timeout`
  return event.kind === 'call' ? 'op' : event.kind
}

function getEventPayload(event: MachineEvent): object {
  if (event.kind === 'deliver') return { from: event.birth.from, message: event.message }
  return event.kind === 'call' ? { op: event.op } : {}
}

/** Guesses the transitions by which an event of `type` led from `from` to `leaf`. Prefers a direct one. */
function guessTransitions(from: XStateNodeDef, type: string, leaf: StatechartLeaf): readonly XStateTransitionDef[] {
  const edges = getCandidateTransitions(from, type)
  // An initial state may be left by eventless transitions alone.
  if (edges.length === 0) return findEventlessPath(from, leaf)
  const paths = edges.flatMap((edge) => {
    const { to } = getTransitionExitsAndEntries(from, edge)
    const onward = findEventlessPath(to, leaf)
    return to.id === leaf.id || onward.length > 0 ? [[edge, ...onward]] : []
  })
  return paths.find((path) => path.length === 1) ?? paths[0] ?? []
}

/** Returns the shortest path of eventless transitions to `leaf`. */
function findEventlessPath(from: XStateNodeDef, leaf: StatechartLeaf): readonly XStateTransitionDef[] {
  const paths = [{ at: from, path: [] as readonly XStateTransitionDef[] }]
  const seen = new Set([from.id])
  for (const { at, path } of paths) {
    if (at.id === leaf.id) return path
    for (const edge of getCandidateTransitions(at, undefined)) {
      const { to } = getTransitionExitsAndEntries(at, edge)
      if (seen.has(to.id)) continue
      seen.add(to.id)
      paths.push({ at: to, path: [...path, edge] })
    }
  }
  return []
}
