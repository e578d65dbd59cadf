/** Chooses the events that show how an algorithm fails or copes after an action. */
import { isCaptionWorthy, type TraceEvent } from '#core/engine/trace.ts'
import { groupBy, uniqueBy } from '#lib/lists.ts'
import { isRetry } from '#view-model/narration/steps/causes.ts'
import type { Context } from '../context.ts'
import { UNSAFE_KINDS, type Result } from '../result.ts'
import type { Group } from './groups.ts'
import { isLost, readHistory, type History, type Note } from './history.ts'
import { selectEvents } from './selection.ts'

const MAX_CAUSES = 7

/** Returns groups of events after the action, each for one step. The most important come first. */
export function rankMechanism(results: readonly Result[], context: Context, history: History): readonly Group[] {
  const { run, previous, from, rules } = context
  const usual = new Set(previous.events.flatMap((event) => (event.kind === 'note' ? event.note : [])))
  const isUnusual = (event: TraceEvent) => event.kind === 'note' && !usual.has(event.note)

  const causes = results.flatMap((result) => {
    const own = readHistory(run.source, run.momentAt(result.since), rules?.premises)
    const groups = selectEvents(result, own, MAX_CAUSES).filter(
      ([first]) => first.at >= from && first.at < result.since,
    )
    return groups.map((group) => ({ group, isUnsafe: UNSAFE_KINDS.has(result.kind) }))
  })
  const deciding = causes.filter(
    ({ group, isUnsafe }) => group[0].kind === 'note' && (isUnsafe || group.some(isUnusual)),
  )
  const others = history.notes.filter(
    (note) => note.at >= from && isUnusual(note) && isCaptionWorthy(note) && !isRetry(note),
  )
  const kinds = new Set(deciding.flatMap(({ group }) => group.map((event) => (event as Note).note)))
  const firsts = [...groupBy(others, ({ note }) => note).values()].flatMap(([first]) =>
    first && !kinds.has(first.note) ? [[first] as const] : [],
  )
  const rest = causes.filter(({ group }) => isLost(group[0]) || group[0].kind === 'call')
  return uniqueBy(
    [...deciding.map(({ group }) => group), ...firsts, ...rest.map(({ group }) => group)],
    ([first]) => first.step,
  )
}
