import type { NoteEvent, TraceEvent } from '#engine/simulator/trace.ts'
import type { OperationRecord } from '#engine/simulator/world.ts'
import type { Context } from './context.ts'

/** Follows a request's end back through its causes, which tells its notes from those of concurrent requests. */

/** Returns the events that have led from a request's call to its end, latest first. */
export function getResponsePath<N extends string>(
  request: OperationRecord | undefined,
  { run }: Context<unknown, N>,
): readonly TraceEvent<N>[] {
  if (request?.returnId === undefined) return []

  const path = []
  let event = run.eventAt(request.returnId)
  while (event && event.id >= request.callId) {
    path.push(event)
    event = run.eventAt(event.cause)
  }
  return path
}

/** Returns the latest note with one of these names in the steps that have led to a request's end. */
export function findNoteOnPath<N extends string>(
  request: OperationRecord | undefined,
  context: Context<unknown, N>,
  ...names: readonly NoInfer<N>[]
): NoteEvent<N> | undefined {
  for (const start of getResponsePath(request, context)) {
    let event: TraceEvent<N> | undefined = start
    while (event?.step === start.step) {
      if (event.kind === 'note' && names.includes(event.note)) return event
      event = context.run.eventAt(event.id + 1)
    }
  }
  return undefined
}
