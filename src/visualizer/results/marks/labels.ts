import type { Micros, NodeId } from '#engine/simulator/protocol.ts'
import { resultLabels, type NodeLabel } from '#engine/simulator/protocol/results.ts'
import type { LabelLook, LabelMark, Mark } from '#visualizer/scene/highlight.ts'
import type { Candidate } from '../candidate.ts'
import { UNSAFE_KINDS } from '../result.ts'

/** Gives the words at a result's nodes their look, their event and their time. */

/** If more nodes have the same label, the first ones stand for the others. */
const MAX_NODES = 4

/** The subjects that some figures draw in place of nodes. */
const ITEM_TYPES: ReadonlySet<string> = new Set(['transaction', 'task', 'block', 'lock'])

export function toLabelMarks(label: NodeLabel, result: Candidate): readonly LabelMark[] {
  const { text, detail, nodes = result.nodes, items = getItems(result) } = label
  const marks = nodes.slice(0, MAX_NODES).map((node): LabelMark => {
    const look = getLook(node, label, result)
    return { is: 'label', look, node, text, detail, items, event: findEvent(node, result), since: result.since }
  })
  return endBy(getEnd(label, result), marks)
}

/** Shortens the marks to a time, and leaves out those that would begin later. */
export function endBy<M extends Mark>(end: Micros | undefined, marks: readonly M[]): readonly M[] {
  if (end === undefined) return marks
  return marks.filter(({ since }) => since < end).map((mark) => ({ ...mark, until: Math.min(mark.until ?? end, end) }))
}

export const isRunning = (node: NodeId, { since, context }: Candidate): boolean =>
  context.run.worldAt(since).nodes.some(({ state }) => state.id === node && state.up === 'up')

function getLook(node: NodeId, { isNotice }: NodeLabel, result: Candidate): LabelLook {
  const { kind } = result
  if (kind === 'diverged' || kind === 'stale-read' || UNSAFE_KINDS.has(kind)) return 'wrong'
  return kind === 'blocked' && !isNotice && isRunning(node, result) ? 'waiting' : 'notice'
}

/** The work of a node that has stopped is stuck, but the node does not wait. */
export const withoutStoppedWaits = (marks: readonly Mark[], result: Candidate): readonly Mark[] =>
  marks.map((mark) => (mark.is === 'label' && !isRunning(mark.node, result) ? { ...mark, look: 'notice' } : mark))

function getEnd({ until, isNotice }: NodeLabel, { kind, request, context }: Candidate): Micros | undefined {
  if (until !== undefined) return until < context.run.to ? until : undefined
  return kind === 'blocked' && !isNotice ? request?.returnedAt : undefined
}

function getItems({ subject: { type, id }, request }: Candidate): readonly string[] | undefined {
  const item = ITEM_TYPES.has(type) ? id : request?.op.key
  return item === undefined ? undefined : [item]
}

/** Returns the node's latest event among those that show the result. */
function findEvent(node: NodeId, { what, events = [], request, note, since, context }: Candidate): number | undefined {
  // The note of a missing output is an event of the other run.
  const output = what.is === 'noOutput' ? undefined : note

  return [request?.callId, ...events, output?.id, request?.returnId]
    .flatMap((id) => (id === undefined ? [] : (context.run.eventAt(id) ?? [])))
    .findLast((event) => event.kind !== 'script' && event.node === node && event.at <= since)?.id
}

/** Returns the label of a result about which only its kind and its nodes are known. */
export function getDefaultLabel(result: Candidate): NodeLabel {
  const { kind, nodes, since, context } = result
  if (kind === 'declared-dead') {
    const isAlive = nodes.every((id) => isRunning(id, result))
    return { text: isAlive ? 'alive, declared dead' : 'declared dead', detail: describeAccuser(result) }
  }

  const text = resultLabels[kind].toLowerCase()
  if (nodes.length > 0) return { text }

  const servers = context.run.serversAt(since).map(({ id }) => id)
  const stopped = servers.filter((id) => !isRunning(id, result))
  return stopped.length > 0 ? { nodes: stopped, text: 'not running' } : { nodes: servers, text }
}

function describeAccuser({ events: [id = -1] = [], nodes, context }: Candidate): string | undefined {
  const event = context.run.eventAt(id)
  return event?.kind === 'note' && !nodes.includes(event.node) ? `by ${context.names(event.node)}` : undefined
}
