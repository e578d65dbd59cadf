import { msToMicros } from '#core/engine/protocol.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import type { TraceEvent } from '#core/engine/trace.ts'
import { groupBy } from '#lib/lists.ts'
import { getEventKind, sortByImportance } from '#runtime/player/event-importance.ts'
import type { Run } from '#runtime/run.ts'
import { getEventCaption, getRecentNarratedEvents } from '#view-model/narration/caption.ts'
import { formatVerdictTitle, getRunVerdictSummary } from '#view-model/narration/verdict-summary.ts'
import type { SeekableEventItem } from './SeekableEventList.tsx'

/** Only the run's latest events compete for the list, so that old ones make room. In seconds of playback. */
const RECENT = { seconds: 120, maxEvents: 1000 }
/** Further events of one kind, like the votes of an election, only fill the places that remain. */
const MAX_PER_KIND = 2

/** Returns the violations and the most important recent events up to `moment`, at most `count`, in time order. */
export function selectKeyEvents(run: Run, moment: RunMoment, count: number): readonly SeekableEventItem[] {
  const violations = getRunVerdictSummary(run, moment).violated.flatMap((verdict) => {
    const { check, since } = verdict
    const text = `Violated: ${formatVerdictTitle(verdict)}`
    return since === undefined ? [] : { key: check, at: since, text, isViolation: true }
  })
  const shownViolations = violations.slice(0, MAX_PER_KIND)

  const events = rankRecentEvents(run, moment)
    .slice(0, count - shownViolations.length)
    .toSorted((a, b) => a.id - b.id)
    .map((event) => ({ key: String(event.id), at: event.at, text: getEventCaption(event, run).text }))
  return [...events, ...shownViolations].toSorted((a, b) => a.at - b.at)
}

function rankRecentEvents(run: Run, moment: RunMoment): readonly TraceEvent[] {
  const { plan } = run
  const latest = getRecentNarratedEvents(run, moment, RECENT.maxEvents)
  const from = (latest[0]?.at ?? 0) - msToMicros(plan.pace * RECENT.seconds)
  const getKind = (event: TraceEvent) => getEventKind(event, plan)

  // The caption of a fault also names the earlier faults of its kind at the same instant.
  const isRepeatedFault = (event: TraceEvent, next: TraceEvent | undefined) =>
    event.kind === 'script' && getKind(event) !== 'op' && next?.at === event.at && getKind(next) === getKind(event)
  const recent = latest.filter((event, i) => event.at >= from && !isRepeatedFault(event, latest[i - 1]))

  const ranked = sortByImportance(run, moment, recent)
  const firstOfKinds = new Set([...groupBy(ranked, getKind).values()].flatMap((kind) => kind.slice(0, MAX_PER_KIND)))
  return ranked.toSorted((a, b) => Number(firstOfKinds.has(b)) - Number(firstOfKinds.has(a)))
}
