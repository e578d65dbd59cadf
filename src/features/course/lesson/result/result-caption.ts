import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import type { ResultKind } from '#core/engine/protocol/results.ts'
import { getAddedInterventions, type UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import type { Player } from '#runtime/player/player.ts'
import { getPlacedFault } from '#runtime/player/session.ts'
import { getTrafficLog } from '#runtime/traffic/log.ts'
import type { StageCaption } from '#view-model/narration/caption.ts'
import type { FaultAnswer, ShownResult } from '#view-model/results/answer.ts'
import { describeEditWithDuration } from '#view-model/narration/user-edit.ts'
import { getPlayerCaption } from '#view-model/narration/playback-caption.ts'
import { formatTime } from '#view-model/scene/text/format.ts'

/** A sandbox's caption after a fault. The result is its sentence, or its detail once the user has moved on. */
export interface ResultCaptionModel extends StageCaption {
  readonly result?: { readonly kind: ResultKind; readonly line: 'text' | 'detail' }
}

const RED_KINDS: ReadonlySet<ResultKind> = new Set(['lost-write', 'split-brain', 'violation'])

export function buildResultCaption(
  player: Player,
  edit: UserScriptEdit,
  answer: FaultAnswer | undefined,
  isFromLink: boolean,
): ResultCaptionModel {
  const run = player.run()
  const { at, moment } = player.getState()
  const narration = getPlayerCaption(player)
  const result = findShownResult(player, edit, answer)
  if (!result) return narration

  const { kind, text } = result
  const isWaiting = kind === 'no-effect-yet'
  const isOld = at > (answer?.until ?? Infinity)
  const isFinal = result === answer?.results.at(-1)
  if (
    isSteppedTo(player, result.at) ||
    (isFinal && hasActedSince(player, result.at)) ||
    (isOld && narration.tone === 'broken')
  ) {
    if (isWaiting) return narration
    return {
      ...narration,
      detail: `Earlier, at ${formatTime(result.at, run.plan)}. ${text}`,
      result: { kind, line: 'detail' },
    }
  }

  const log = getTrafficLog(player)
  const isMoved = log.getOrigin(edit.intervention) === 'moved'
  const hasTraffic = run.plan.script.some((entry) =>
    entry.atMs > edit.intervention.atMs ? log.getOrigin(entry) === 'added' : log.follows(entry, edit.intervention),
  )
  const heading = [
    describeEditWithDuration(edit, run, moment, isFromLink),
    isMoved && 'The algorithm runs only once, so it runs again with this fault.',
    hasTraffic && 'Requests were added to show the effect.',
    isOld && !isWaiting && `Earlier, at ${formatTime(result.at, run.plan)}:`,
  ]
  return {
    tone: RED_KINDS.has(kind) ? 'broken' : 'plain',
    heading: heading.filter(Boolean).join(' '),
    text,
    detail: isWaiting && !isFinal ? describeLatestEvent(narration, player, edit) : result.detail,
    result: { kind, line: 'text' },
  }
}

/** Keeps the result of a dragged fault's previous place, so that the text holds still until the new one is known. */
export function buildStaleCaption(
  player: Player,
  edit: UserScriptEdit,
  previous: FaultAnswer | undefined,
): StageCaption {
  const { kind, text = 'Finding the result…', detail = '' } = previous?.results.at(-1) ?? {}
  const heading = describeEditWithDuration(edit, player.run(), player.getState().moment)
  return { tone: kind && RED_KINDS.has(kind) ? 'broken' : 'plain', heading, text, detail }
}

function findShownResult(
  player: Player,
  { intervention }: UserScriptEdit,
  answer: FaultAnswer | undefined,
): ShownResult | undefined {
  const { at, status } = player.getState()
  const from = msToMicros(intervention.atMs)
  const wait = (reason: string): ShownResult => ({
    kind: 'no-effect-yet',
    at: from,
    text: `No effect yet: ${reason}.`,
    detail: '',
  })

  if (player.world().isManual) {
    const isLatest = player.run().plan.script.findLast(({ atMs }) => msToMicros(atMs) <= at) === intervention
    return isLatest && intervention.do !== 'release' ? wait('you choose which message is delivered next') : undefined
  }
  const result = answer?.results.findLast((candidate) => candidate.at <= at)
  const isPausedAtFault = status === 'paused' && at === from && (result?.kind ?? 'no-effect-yet') === 'no-effect-yet'
  return isPausedAtFault ? wait('the run is paused. Add more faults, or press Play') : result
}

/** Returns true if the user has stepped to an event after the time `since`, and wants to read about that event. */
function isSteppedTo(player: Player, since: Micros): boolean {
  const { status, moment } = player.getState()
  const { at } = player.run().timeline.momentOfStep(moment.step)
  return status === 'paused' && at === moment.at && at > since && !getPlacedFault(player.session())
}

/** Returns true if the user has sent a request or changed a setting after the time `since`. */
function hasActedSince(player: Player, since: Micros): boolean {
  const log = getTrafficLog(player)
  return getAddedInterventions(player.run().plan).some((entry) => {
    const at = msToMicros(entry.atMs)
    return at > since && at <= player.getState().at && log.getOrigin(entry) === undefined
  })
}

/** Returns the narration of an event that follows the fault. The heading already tells of the fault itself. */
function describeLatestEvent(
  { text, heading, eventId = -1 }: StageCaption,
  player: Player,
  edit: UserScriptEdit,
): string {
  const event = player.run().timeline.trace[eventId]
  if (!event || event.kind === 'script' || event.at < msToMicros(edit.intervention.atMs)) return ''
  return heading === '' ? text : `${heading}: ${text}`
}
