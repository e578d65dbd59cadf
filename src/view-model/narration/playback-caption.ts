import type { RunMoment } from '#core/engine/timeline.ts'
import { isCaptionWorthy, type TraceEvent } from '#core/engine/trace.ts'
import { getCaptionCues, getReadingMs } from '#runtime/player/caption-pacing.ts'
import type { Playback } from '#runtime/player/pacer.ts'
import type { Player } from '#runtime/player/player.ts'
import type { Run } from '#runtime/run.ts'
import {
  formatEarlierHeading,
  getEventCaption,
  getStageCaption,
  getViolationCaption,
  isCaptionStale,
  type StageCaption,
} from './caption.ts'
import { sortByImportance } from './event-importance.ts'
import { getViolatedProperties } from './verdict-summary.ts'

/**
 * Events often follow each other faster than anyone can read. During playback, a caption therefore stays until it has
 * been read, and is followed by the most important event that has happened since. Reading takes real time, whatever
 * the speed, so the selection depends on the playback and not only on the run.
 */

interface CaptionSelection {
  readonly caption: StageCaption
  /** The time of the playback at which the caption has been read. */
  readonly readAtMs: number
  /** The captioned events since the caption appeared. */
  readonly unread: readonly TraceEvent[]
  /** The events between the caption's event and its appearance. They get their turn if nothing else happens. */
  readonly passedOver: readonly TraceEvent[]
  /** The checks whose current violation has had its caption. */
  readonly reported: readonly string[]
  readonly traceCount: number
}

/** Begins with the caption of the paused run. The events of that very instant, such as a new fault, are still unread. */
function startSelection(run: Run, start: RunMoment): CaptionSelection {
  const { timeline } = run
  const violated = getViolatedProperties(run, start)
  return {
    caption: getStageCaption(run, start),
    readAtMs: 0,
    unread: [],
    passedOver: [],
    reported: violated.filter(({ since = 0 }) => since < start.at).map(({ check }) => check),
    traceCount: timeline.traceCount(timeline.momentAt(start.at - 1)),
  }
}

/** Returns the selection at `moment`, after `nowMs` of playback. Only a red violation interrupts an unread caption. */
function advanceSelection(previous: CaptionSelection, run: Run, moment: RunMoment, nowMs: number): CaptionSelection {
  const traceCount = run.timeline.traceCount(moment)
  const newEvents = run.timeline.trace.slice(previous.traceCount, traceCount).filter(isCaptionWorthy)
  const unread = [...previous.unread, ...newEvents]
  const violated = getViolatedProperties(run, moment)
  const reported = previous.reported.filter((check) => violated.some((verdict) => verdict.check === check))
  const current = { ...previous, unread, reported, traceCount }

  const isRead = nowMs >= previous.readAtMs
  const show = (caption: StageCaption): CaptionSelection => {
    const readAtMs = nowMs + getReadingMs(caption.text)
    return { ...current, caption, readAtMs, unread: [], passedOver: [] }
  }

  const violation = violated.find(({ check }) => !reported.includes(check))
  if (violation) {
    const caption = getViolationCaption(violation, run, moment)
    const interrupts = caption.tone === 'broken' && previous.caption.tone !== 'broken'
    if (isRead || interrupts) return { ...show(caption), reported: [...reported, violation.check] }
  }
  if (!isRead) return current

  // The paused run decides whether a violation is still the latest news, and gives its current text.
  const latest = getStageCaption(run, moment)
  if (latest.tone === 'broken') return latest.text === previous.caption.text ? { ...current, unread: [] } : show(latest)

  const candidates = unread.length > 0 ? unread : previous.passedOver
  const event = candidates.length > 0 ? sortByImportance(run, moment, candidates)[0] : undefined
  if (event) {
    const passedOver = candidates.filter(({ at }) => at > event.at)
    return { ...show(getEventCaption(event, run)), passedOver }
  }

  // A violation that is over, or that other events have followed, gives way to the latest event.
  const isOutdated = previous.caption.eventId === undefined && latest.text !== previous.caption.text
  return isOutdated ? show(latest) : current
}

const selections = new WeakMap<Playback['start'], CaptionSelection>()

/** Returns the selection of a playing run that has no captions by its author. */
function getSelection(player: Player): CaptionSelection | undefined {
  const run = player.run()
  const { status, moment } = player.getState()
  if (status !== 'playing' || getCaptionCues(run.plan).length > 0) return undefined

  const { start, elapsedMs } = player.playback()
  const selection = advanceSelection(selections.get(start) ?? startSelection(run, start), run, moment, elapsedMs)
  selections.set(start, selection)
  return selection
}

/** Returns the caption to show at the playhead. It differs from `getStageCaption` only during playback. */
export function getPlayerCaption(player: Player): StageCaption {
  const run = player.run()
  const { status, moment } = player.getState()
  const selection = getSelection(player)
  if (!selection) return getStageCaption(run, moment, status)

  const { caption, unread, passedOver } = selection
  const event = run.timeline.trace[caption.eventId ?? -1]
  if (!event)
    return isPastViolation(caption, run, moment) ? { ...caption, heading: `Earlier: ${caption.heading}` } : caption

  const isOutlived = unread.length + passedOver.length > 0 || isCaptionStale(run, event, moment)
  return { ...caption, heading: isOutlived ? formatEarlierHeading(event, run) : '' }
}

/** Returns true if the caption reports a violation in words that no longer apply at `moment`. */
function isPastViolation({ heading, text }: StageCaption, run: Run, moment: RunMoment): boolean {
  if (heading === '') return false
  return getViolatedProperties(run, moment).every((verdict) => getViolationCaption(verdict, run, moment).text !== text)
}
