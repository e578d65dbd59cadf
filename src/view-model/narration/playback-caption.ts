import { offers } from '#core/engine/capabilities.ts'
import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import { isEndlessRun } from '#core/engine/run/extension.ts'
import { isRunUneditedUpTo } from '#core/engine/scenario/user-edits.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import type { TraceEvent } from '#core/engine/trace.ts'
import { getCaptionCues, getPlayheadAdvanceUs, getReadingMs } from '#runtime/player/caption-pacing.ts'
import { findOutdatedTime } from '#runtime/player/current-events.ts'
import { isFaultEvent, sortByImportance } from '#runtime/player/event-importance.ts'
import type { Playback } from '#runtime/player/pacer.ts'
import type { Player } from '#runtime/player/player.ts'
import type { Run } from '#runtime/run.ts'
import {
  getEventCaption,
  getPlainCaption,
  getRecentNarratedEvents,
  getStageCaption,
  getViolationCaption,
  type StageCaption,
} from './caption.ts'
import { getViolatedProperties } from './verdict-summary.ts'

/**
 * During playback, the caption is true of what is on screen: it is about an event that the picture still shows, or about
 * a guarantee that is still violated. Events often follow each other faster than anyone can read, so an event gets a
 * caption only if it will last long enough. If no event does, the caption is a line that claims nothing about the run.
 * Reading takes real time, so the selection depends on the playback and not only on the run.
 */

// All durations in ms are real time.

/** An event gets a caption if it lasts this long. */
const MIN_EVENT_MS = 2000
/** No caption is meant to appear for less time than this. */
const MIN_SHOWN_MS = 1000
/** A run is idle after this many seconds of playback at its pace without a captioned event. */
const IDLE_SECONDS = 8
/** Only this many of the latest events compete for the caption. */
const MAX_CANDIDATES = 12

const BUSY_HINT = 'Pause or step to read about each event.'

interface Frame extends Playback {
  readonly run: Run
  readonly moment: RunMoment
  readonly speed: number
}

/** The caption while no event has one: the author's summary, the caption of the paused run, or a hint. */
type Line = 'summary' | 'paused' | 'hint'

/** The subject of a caption: an event, a violated check, or else a line. */
interface Subject {
  readonly event?: TraceEvent
  readonly check?: string
  readonly isRed?: boolean
  readonly line?: Line
  /** The real time for which it stays before another event may replace it. */
  readonly minMs: number
}

interface Selection extends Subject {
  /** The time of the playback at which the caption appeared. */
  readonly shownAtMs: number
  /** The trace id of the newest event that has had a caption. No older event gets one. */
  readonly newestId: number
  /** The checks whose current violation has had its caption. */
  readonly reported: readonly string[]
}

/** Returns where the playhead will be after `durationMs`. */
const predictTime = ({ run, moment, pacing }: Frame, durationMs: number): Micros =>
  moment.at + getPlayheadAdvanceUs(run.plan, moment.at, durationMs, pacing)

/** Returns the time of the next key event that is slow enough for a caption. */
const findNextKeyTime = ({ keyEvents, moment, speed }: Frame): Micros =>
  keyEvents.find(({ from, minDurationMs }) => from > moment.at && minDurationMs >= MIN_SHOWN_MS * speed)?.from ??
  Infinity

/** Returns true if the run is known to leave an event's caption on screen for `durationMs`. */
function willLast(frame: Frame, event: TraceEvent, durationMs: number): boolean {
  const { plan, timeline } = frame.run
  const isKnownToEnd = !isEndlessRun(plan) && timeline.frontier.at >= plan.endsAt
  const knownUntil = isKnownToEnd ? Infinity : timeline.frontier.at
  const until = Math.min(knownUntil, findOutdatedTime(timeline, event), findNextKeyTime(frame))
  return predictTime(frame, durationMs) <= until
}

const isIdleSince = ({ run, moment }: Frame, event: TraceEvent): boolean =>
  moment.at - event.at > msToMicros(IDLE_SECONDS * run.plan.pace)

/** Returns true if the picture has moved on from an event. The last moments before a key event count as its phase. */
function isOutdated(frame: Frame, event: TraceEvent): boolean {
  const { run, moment } = frame
  if (moment.at < findOutdatedTime(run.timeline, event)) return false

  const recent = getRecentNarratedEvents(run, moment, MAX_CANDIDATES)
  const followsFault = recent.some((later) => later.id > event.id && isFaultEvent(later, run.plan))
  const bridgeMs = MIN_SHOWN_MS / Math.max(frame.speed, 1)
  return followsFault || predictTime(frame, bridgeMs) < findNextKeyTime(frame)
}

/** Returns the most important of the events after `newestId` that the picture shows, and will show for `durationMs`. */
function findCurrentEvent(frame: Frame, newestId: number, durationMs: number): TraceEvent | undefined {
  const { run, moment } = frame
  const candidates = getRecentNarratedEvents(run, moment, MAX_CANDIDATES).filter(
    (event) =>
      event.id > newestId &&
      !isIdleSince(frame, event) &&
      moment.at < findOutdatedTime(run.timeline, event) &&
      (durationMs === 0 || willLast(frame, event, durationMs)),
  )
  return candidates.length > 0 ? sortByImportance(run, moment, candidates)[0] : undefined
}

/** Begins with what the paused run shows, such as a request or a fault that the user has just added. */
function startSelection(frame: Frame): Selection {
  const { run, start } = frame
  const violated = getViolatedProperties(run, start)
  const reported = violated.filter(({ since = 0 }) => since < start.at).map(({ check }) => check)
  const empty = { minMs: 0, shownAtMs: 0, newestId: -1, reported }

  const paused = getStageCaption(run, start)
  const violation = violated.find((verdict) => getViolationCaption(verdict, run, start).text === paused.text)
  if (violation) return { ...empty, check: violation.check, isRed: paused.tone === 'broken', minMs: MIN_EVENT_MS }

  const latest = getRecentNarratedEvents(run, start, MAX_CANDIDATES)
  const newestId = latest.find(({ at }) => at !== latest[0]?.at)?.id ?? -1
  const event = start.at > 0 ? findCurrentEvent(frame, newestId, 0) : undefined
  return event
    ? { ...empty, event, minMs: MIN_EVENT_MS, newestId: event.id }
    : { ...empty, line: chooseLine(frame, 'paused'), newestId }
}

/** Returns the selection for a frame. */
function advanceSelection(previous: Selection, frame: Frame): Selection {
  const violated = getViolatedProperties(frame.run, frame.moment)
  const isViolated = (check: string) => violated.some((verdict) => verdict.check === check)
  const reported = previous.reported.filter(isViolated)
  const shown = { ...previous, reported }

  const isOver = shown.event ? isOutdated(frame, shown.event) : shown.check !== undefined && !isViolated(shown.check)
  const isReplaceable = isOver || frame.elapsedMs - shown.shownAtMs >= shown.minMs
  const subject = chooseSubject({ frame, violated, shown, isOver, isReplaceable })
  if (!subject) return shown

  const newestId = Math.max(shown.newestId, subject.event?.id ?? -1)
  return { ...subject, shownAtMs: frame.elapsedMs, newestId, reported: reported.concat(subject.check ?? []) }
}

/** The facts that decide the next caption. */
interface Situation {
  readonly frame: Frame
  readonly violated: ReturnType<typeof getViolatedProperties>
  readonly shown: Selection
  /** True if the shown caption is no longer true of the picture. */
  readonly isOver: boolean
  /** True if the shown caption is over, or there was time to read it. */
  readonly isReplaceable: boolean
}

/**
 * Returns the next subject, or undefined if the caption stays. In order of priority, it is a new violation, a key
 * event, another event, or a line. Only a red violation and a key event may interrupt a caption.
 */
function chooseSubject(situation: Situation): Subject | undefined {
  const { frame, shown, isReplaceable } = situation

  const violation = findNewViolation(situation)
  if (violation) return violation
  if (shown.check !== undefined && !isReplaceable) return undefined

  const key = frame.keyEvents.find(({ from, to }) => from <= frame.moment.at && frame.moment.at < to)
  if (key) {
    if (key.event.id === shown.event?.id) return undefined

    const mayInterrupt = isReplaceable || shown.line === undefined || frame.speed <= 1
    if (mayInterrupt && willLast(frame, key.event, MIN_SHOWN_MS)) return { event: key.event, minMs: MIN_EVENT_MS }
  }

  if (!isReplaceable) return undefined
  return findNextEvent(situation) ?? findNextLine(situation)
}

function findNewViolation({ frame, violated, shown, isReplaceable }: Situation): Subject | undefined {
  const { run, moment, keyEvents } = frame
  const isInOpening = keyEvents.some(({ to }) => to > moment.at)

  for (const violation of violated.filter(({ check }) => !shown.reported.includes(check))) {
    const { tone, text } = getViolationCaption(violation, run, moment)
    const isRed = tone === 'broken'
    const isItsTurn = isRed ? isReplaceable || !shown.isRed : isReplaceable && !isInOpening
    if (isItsTurn) return { check: violation.check, isRed, minMs: getReadingMs(text) }
  }
  return undefined
}

function findNextEvent({ frame, violated, shown }: Situation): Subject | undefined {
  const event = findCurrentEvent(frame, shown.newestId, MIN_EVENT_MS)
  if (!event) return undefined

  // A violation stays until something else happens.
  const violatedSince = violated.find(({ check }) => check === shown.check)?.since
  const isNews = violatedSince === undefined || (event.at > violatedSince && event.kind !== 'return')
  return isNews ? { event, minMs: MIN_EVENT_MS } : undefined
}

function findNextLine({ frame, shown, isOver }: Situation): Subject | undefined {
  const isIdle = shown.event !== undefined && isIdleSince(frame, shown.event)
  const hasTimeForLine = predictTime(frame, MIN_EVENT_MS) < findNextKeyTime(frame)
  const line = chooseLine(frame, shown.line)
  const isOtherLine = shown.line !== undefined && shown.line !== line

  const isDue = isOver || isOtherLine || (isIdle && hasTimeForLine)
  return isDue ? { line, minMs: MIN_SHOWN_MS } : undefined
}

/** The author's summary may be untrue of an edited run. If that run is idle, it gets the caption of a paused run. */
function chooseLine(frame: Frame, line: Line | undefined): Line {
  const { run, moment } = frame
  if (isRunUneditedUpTo(run.plan, moment.at)) return 'summary'

  const [latest] = getRecentNarratedEvents(run, moment, 1)
  const isIdle = latest === undefined || isIdleSince(frame, latest)
  const staysIdle = latest === undefined || line === 'paused' || willLast(frame, latest, MIN_EVENT_MS)
  return isIdle && staysIdle && findNextKeyTime(frame) === Infinity ? 'paused' : 'hint'
}

function describeSelection({ event, check, line }: Selection, { run, moment }: Frame): StageCaption {
  if (event) return getEventCaption(event, run)

  const violation = check && getViolatedProperties(run, moment).find((verdict) => verdict.check === check)
  if (violation) return getViolationCaption(violation, run, moment)

  if (line === 'paused') return getStageCaption(run, moment)
  const showsSummary = line === 'summary' && offers(run.plan.protocol, 'explanations')
  return getPlainCaption(showsSummary ? run.plan.authored.question : BUSY_HINT)
}

const selections = new WeakMap<Playback['start'], Selection>()

/** Returns the caption to show at the playhead. It differs from `getStageCaption` only during playback. */
export function getPlayerCaption(player: Player): StageCaption {
  const run = player.run()
  const { status, moment, speed } = player.getState()
  const isPacedForReading = getCaptionCues(run.plan).length > 0 || player.world().isManual
  if (status !== 'playing' || isPacedForReading) return getStageCaption(run, moment, status)

  const frame = { ...player.playback(), run, moment, speed }
  const selection = advanceSelection(selections.get(frame.start) ?? startSelection(frame), frame)
  selections.set(frame.start, selection)
  return describeSelection(selection, frame)
}
