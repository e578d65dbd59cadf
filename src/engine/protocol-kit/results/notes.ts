import type { Micros, NodeId } from '#engine/simulator/protocol.ts'
import type { Finding, ResultKind, Subject } from '#engine/simulator/protocol/results.ts'
import type { NoteEvent, TraceEventOf } from '#engine/simulator/trace.ts'
import type { Context } from './context.ts'

/** Selects the notes that the nodes have written since the user's latest action. */

type Note = TraceEventOf<'note'>

/** Returns the notes with these names up to `at`. */
export const getNotesUntil = <N extends string>(
  at: Micros,
  { run }: Context<unknown, N>,
  ...names: readonly NoInfer<N>[]
): readonly NoteEvent<N>[] => run.notes(...names).filter((note) => note.at <= at)

/** Returns the notes with these names from the call of the result's request until its return, even after the result. */
export function getNotesOfRequest<N extends string>(
  { request }: Finding,
  { run }: Context<unknown, N>,
  ...names: readonly NoInfer<N>[]
): readonly NoteEvent<N>[] {
  const { calledAt = Infinity, returnedAt = Infinity } = request ?? {}
  return run.notes(...names).filter(({ at }) => at >= calledAt && at <= returnedAt)
}

/** Returns the latest note with one of these names from the call of the result's request until the result. */
export const findNoteBeforeResult = <N extends string>(
  { request, at }: Finding,
  context: Context<unknown, N>,
  ...names: readonly NoInfer<N>[]
) => getNotesUntil(at, context, ...names).findLast((note) => note.at >= (request?.calledAt ?? 0))

/** Returns the notes that the run without faults does not have at the same node and time. */
export function getNewNotes<N extends string>(
  { run, baseline }: Context<unknown, N>,
  ...names: readonly NoInfer<N>[]
): readonly NoteEvent<N>[] {
  const toKey = ({ node, note, at }: Note) => `${node} ${note} ${at}`
  const expected = new Set(baseline.notes(...names).map(toKey))
  return run.notes(...names).filter((note) => !expected.has(toKey(note)))
}

/** Returns a note of the step in which the delayed message arrives. */
export const findNoteAtArrival = <N extends string>(
  { run, delayed }: Context<unknown, N>,
  ...names: readonly NoInfer<N>[]
): NoteEvent<N> | undefined => run.notes(...names).find(({ node, at }) => node === delayed?.to && at === delayed.at)

/**
 * Compares a note with the one that its node writes without the latest action. Returns the kind of result, and
 * `40 ms later than without this fault`. Returns `undefined` if the note is not later.
 */
export function measureLateness(note: Note, key: string, { previous, second, formatDuration }: Context) {
  const isSameNote = ({ node, values }: Note) => node === note.node && values[key] === note.values[key]
  const usual = previous.notes(note.note).find(isSameNote)
  const lateness = note.at - (usual ?? note).at
  if (lateness <= 0) return undefined

  const kind: ResultKind = lateness < second ? 'tolerated' : 'delayed'
  return { kind, later: `${formatDuration(lateness)} later than without this fault` }
}

export const getPeer = ({ values }: Note): NodeId => String(values['peer'])

export const getPeers = (notes: readonly Note[]): readonly NodeId[] => notes.map(getPeer)

/** Returns the time, the node and the evidence of a finding that one event shows. */
export const aboutEvent = ({ id, at, node }: Pick<Note, 'id' | 'at' | 'node'>, subject: Subject) => ({
  at,
  subject,
  nodes: [node],
  events: [id],
})
