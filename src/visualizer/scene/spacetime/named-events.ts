import type { Micros, NodeId } from '#engine/simulator/protocol.ts'
import type { TraceEvent, TraceEventOf } from '#engine/simulator/trace.ts'
import { formatList } from '../text/format.ts'
import type { SpaceTimeDiagramModel } from './diagram-model.ts'

/**
 * The events of a textbook's diagram: a, b, c and so on. A protocol marks them with the values of its `laneLabels` notes:
 * `event` and `time` for an event, `checkpoint` for a checkpoint, `rollbackTo` for a return to a checkpoint, and
 * `snapshot` for recording a part of a global snapshot.
 */

export interface NamedEvent {
  /** The trace id of the note. */
  readonly id: number
  readonly step: number
  readonly at: Micros
  readonly node: NodeId
  readonly name: string
  readonly time: string | undefined
  /** The number of earlier events on the same lane. */
  readonly index: number
  /** The trace id of the send that this event receives. */
  readonly receives: number | undefined
}

interface Rollback {
  readonly node: NodeId
  readonly at: Micros
  readonly to: Micros
}

interface NamedEventIndex {
  size: number
  readonly byStep: Map<number, NamedEvent>
  readonly byLane: Map<NodeId, NamedEvent[]>
  readonly checkpoints: Map<string, TraceEventOf<'note'>>
  /** The notes with which the nodes recorded their states, by snapshot. */
  readonly snapshots: Map<string | number, TraceEventOf<'note'>[]>
  readonly rollbacks: Rollback[]
  readonly undone: Set<NamedEvent>
  readonly undoneCheckpoints: Set<TraceEvent>
}

const indexes = new WeakMap<SpaceTimeDiagramModel, NamedEventIndex>()

/** Returns the named events and the rollbacks that the diagram has so far. Each trace event is processed once. */
export function getNamedEvents(diagram: SpaceTimeDiagramModel): Readonly<NamedEventIndex> {
  const index: NamedEventIndex = indexes.get(diagram) ?? {
    size: 0,
    byStep: new Map(),
    byLane: new Map(),
    checkpoints: new Map(),
    snapshots: new Map(),
    rollbacks: [],
    undone: new Set(),
    undoneCheckpoints: new Set(),
  }
  indexes.set(diagram, index)
  for (const event of diagram.trace.slice(index.size, diagram.order.size)) addNote(index, event, diagram)
  index.size = diagram.order.size
  return index
}

function addNote(index: NamedEventIndex, note: TraceEvent, { plan, trace }: SpaceTimeDiagramModel): void {
  if (note.kind !== 'note' || plan.protocol.laneLabels?.[note.note] === undefined) return

  const { event: name, checkpoint, rollbackTo, snapshot } = note.values
  if (checkpoint !== undefined) index.checkpoints.set(`${note.node} ${checkpoint}`, note)
  if (snapshot !== undefined) index.snapshots.set(snapshot, [...(index.snapshots.get(snapshot) ?? []), note])
  if (rollbackTo !== undefined) addRollback(index, note, index.checkpoints.get(`${note.node} ${rollbackTo}`))
  if (name !== undefined) addEvent(index, note, String(name), trace[note.cause])
}

/** Without a `restored` checkpoint, the node returns to its initial state. */
function addRollback(index: NamedEventIndex, { node, at }: TraceEventOf<'note'>, restored: TraceEvent | undefined) {
  index.rollbacks.push({ node, at, to: restored?.at ?? 0 })

  const isUndone = (event: NamedEvent | TraceEventOf<'note'>) =>
    event.node === node && (!restored || event.id > restored.id)
  for (const checkpoint of index.checkpoints.values()) if (isUndone(checkpoint)) index.undoneCheckpoints.add(checkpoint)
  for (const event of index.byLane.get(node) ?? []) if (isUndone(event)) index.undone.add(event)
}

function addEvent(index: NamedEventIndex, note: TraceEventOf<'note'>, name: string, cause: TraceEvent | undefined) {
  const { id, step, at, node, values } = note
  const lane = index.byLane.get(node) ?? []
  const receives = cause?.kind === 'deliver' ? cause.send : undefined
  const event = { id, step, at, node, name, time: values.time?.toString(), index: lane.length, receives }

  lane.push(event)
  index.byLane.set(node, lane)
  index.byStep.set(step, event)
}

/** Returns the named event to which a trace event belongs. A message belongs to its send event. */
export function findNamedEvent(diagram: SpaceTimeDiagramModel, id: number | undefined): NamedEvent | undefined {
  const event = diagram.trace[id ?? -1]
  if (event?.kind === 'script') return undefined
  // The copy of a duplicated message can be sent in a later step.
  const send =
    event?.kind === 'send' &&
    event.messageId.copy > 0 &&
    diagram.arrows.findByMessageId({ ...event.messageId, copy: 0 })
  return getNamedEvents(diagram).byStep.get((send ? diagram.trace[send.id] : event)?.step ?? -1)
}

/** Returns the sends of a chain of messages from `first` to `second`, or `undefined` unless `first` happened before. */
export function findCausalMessageChain(
  diagram: SpaceTimeDiagramModel,
  first: NamedEvent,
  second: NamedEvent,
): readonly number[] | undefined {
  /** The earliest event of each lane that `first` reaches, with the chain that leads to it. */
  const reached = new Map([[first.node, { step: first.step, chain: [] as readonly number[] }]])
  for (const { node, step, receives } of getNamedEvents(diagram).byStep.values()) {
    if (step > second.step) break
    const sender = reached.has(node) ? undefined : findNamedEvent(diagram, receives)
    const from = sender && reached.get(sender.node)
    if (from && receives !== undefined && from.step <= sender.step)
      reached.set(node, { step, chain: [...from.chain, receives] })
  }
  return first.step < second.step ? reached.get(second.node)?.chain : undefined
}

export function getSentMessageName({ plan, trace }: SpaceTimeDiagramModel, id: number): string {
  const send = trace[id]
  return send?.kind === 'send' ? plan.protocol.label(send.message).text : ''
}

/** Returns a sentence that says whether two different events are ordered or concurrent. */
export function describeCausalOrder(diagram: SpaceTimeDiagramModel, a: NamedEvent, b: NamedEvent): string {
  const [first, second] = a.step < b.step ? [a, b] : [b, a]
  const text = describeOrder(diagram, first, second)
  return first.time && second.time ? `${text} Their timestamps are ${first.time} and ${second.time}.` : text
}

function describeOrder(diagram: SpaceTimeDiagramModel, first: NamedEvent, second: NamedEvent): string {
  const chain = findCausalMessageChain(diagram, first, second)
  if (!chain)
    return `${first.name} ∥ ${second.name}: the events are concurrent, because no chain of messages leads from one to the other.`

  const ordered = `${first.name} → ${second.name}: ${first.name} happened before ${second.name}`
  if (chain.length === 0) return `${ordered} in the same process.`
  return `${ordered}, through ${formatList(chain.map((id) => getSentMessageName(diagram, id)))}.`
}
