import type { Micros, NodeId } from '../../engine/protocol.ts'
import type { ComparedResult } from '../../engine/protocol/results.ts'
import type { TraceEventOf } from '../../engine/trace.ts'
import type { Context } from './context.ts'

/** Selects the notes that the nodes have written since the user's latest action. */

type Note = TraceEventOf<'note'>

/** Returns the notes with these names up to `at`. */
export const getNotesUntil = (at: Micros, { run }: Context, ...names: readonly string[]): readonly Note[] =>
  run.notes(...names).filter((note) => note.at <= at)

/** Returns the notes with these names from the call of the result's request until its return, even after the result. */
export function getNotesOfRequest(
  { request }: ComparedResult,
  { run }: Context,
  ...names: readonly string[]
): readonly Note[] {
  const { calledAt = Infinity, returnedAt = Infinity } = request ?? {}
  return run.notes(...names).filter(({ at }) => at >= calledAt && at <= returnedAt)
}

/** Returns the latest note with one of these names from the call of the result's request until the result. */
export const findNoteBeforeResult = ({ request, at }: ComparedResult, context: Context, ...names: readonly string[]) =>
  getNotesUntil(at, context, ...names).findLast((note) => note.at >= (request?.calledAt ?? 0))

/** Returns the notes that the run without faults does not have at the same node and time. */
export function getNewNotes({ run, healthy }: Context, ...names: readonly string[]): readonly Note[] {
  const toKey = ({ node, note, at }: Note) => `${node} ${note} ${at}`
  const expected = new Set(healthy.notes(...names).map(toKey))
  return run.notes(...names).filter((note) => !expected.has(toKey(note)))
}

/** Returns the `peer` value of each note. */
export const getPeers = (notes: readonly Note[]): readonly NodeId[] => notes.map(({ values }) => String(values['peer']))
