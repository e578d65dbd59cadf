/** The one result that a player's caption, figures and timeline show. */
import { isSameJsonValue } from '#engine/lib/json-equality.ts'
import { createWeakCache, memoizeWeak } from '#engine/lib/memoize.ts'
import type { Player } from '#visualizer/player/player.ts'
import { isOutcomeHidden } from '#visualizer/player/spoilers.ts'
import { getCaptionStep, getPlayerCaption } from '#visualizer/captions/playback-caption.ts'
import { toHighlight } from '#visualizer/results/highlight.ts'
import type { Result } from '#visualizer/results/result.ts'
import { findViolationResult } from '#visualizer/results/violation-result.ts'
import { isTrueAt, NO_HIGHLIGHT, type Highlight } from '#visualizer/scene/highlight.ts'
import { subscribeThrottled } from './scheduling/throttled-subscription.ts'
import { getShownStep } from './why.ts'
import { getOpenRun, subscribeToOpenRun } from './open-run.ts'

/** Each source is asked about the playhead, and returns `undefined` if the caption there is about something else. */
interface Sources {
  /** The result of the user's edit, which is `null` until it is known. */
  readonly edit?: (() => Result | null | undefined) | undefined
}

interface Shown {
  sources: Sources
  highlight: Highlight
  readonly listeners: Set<() => void>
}

const getShown = memoizeWeak((_player: Player): Shown => ({
  sources: {},
  highlight: NO_HIGHLIGHT,
  listeners: new Set(),
}))

export function setHighlightSources(player: Player, sources: Sources): void {
  const shown = getShown(player)
  shown.sources = { ...shown.sources, ...sources }
  for (const listener of shown.listeners) listener()
}

const limitCache = createWeakCache<Result | undefined>()

export function getLimitResult(player: Player): Result | undefined {
  const { findLimitResult } = getOpenRun(player)
  if (!findLimitResult || isOutcomeHidden(player)) return undefined
  return limitCache(player, [player.session(), player.getState(), findLimitResult], findLimitResult)
}

/** Returns the result of the user's edit or of the chosen limit, or else the run's own violation. */
export function getShownResult(player: Player): Result | undefined {
  const ofEdit = getShown(player).sources.edit?.()
  if (ofEdit !== undefined) return ofEdit ?? undefined
  if (isOutcomeHidden(player)) return undefined

  const { moment } = player.getState()
  return getLimitResult(player) ?? findViolationResult(player.run(), moment, () => getPlayerCaption(player))
}

function findHighlight(player: Player): Highlight {
  const { why, counterexampleStep } = getOpenRun(player)
  const marks = (why ? getShownStep(why) : counterexampleStep?.step)?.marks
  if (marks) return { marks, earlier: [] }

  const result = getShownResult(player)
  if (!result && isOutcomeHidden(player)) return NO_HIGHLIGHT

  const highlight = toHighlight(result, player.run(), player.getState().moment)
  // The marks of an earlier result would draw the eye away from the step.
  const step = getCaptionStep(player)
  const isLaterStep = result !== undefined && step?.kind === 'event' && step.followsAction && step.at > result.at
  return isLaterStep ? { marks: [], earlier: [...highlight.marks, ...highlight.earlier] } : highlight
}

const highlightCache = createWeakCache<Highlight>()

/** Returns the same object while the highlight is unchanged. It runs the checkers, so do not call it in every frame. */
export function getHighlight(player: Player): Highlight {
  const shown = getShown(player)
  const next = highlightCache(player, [player.session(), player.getState(), shown.sources, getOpenRun(player)], () =>
    findHighlight(player),
  )

  if (!isSameJsonValue(next, shown.highlight)) shown.highlight = next
  return shown.highlight
}

/** Calls `onChange` with each new highlight, but not with the present one. Returns an unsubscribe function. */
export function subscribeHighlight(player: Player, onChange: (highlight: Highlight) => void): () => void {
  let last = getHighlight(player)
  const poll = (): undefined => {
    const next = getHighlight(player)
    if (next === last) return
    last = next
    onChange(next)
  }

  const { listeners } = getShown(player)
  listeners.add(poll)
  const cleanups = [
    () => listeners.delete(poll),
    subscribeThrottled(player, poll),
    subscribeToOpenRun(player, ['why', 'counterexampleStep', 'findLimitResult'], poll),
    // A mark must not outlast its truth until the next poll.
    player.onFrame((at) => last.marks.every((mark) => isTrueAt(mark, at)) || poll()),
  ]
  return () => cleanups.forEach((cleanup) => cleanup())
}
