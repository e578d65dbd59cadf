import type { Intervention } from '#core/engine/faults/interventions.ts'
import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import type { ResultKind } from '#core/engine/protocol/results.ts'
import { isEndlessRun } from '#core/engine/run/extension.ts'
import { getAddedInterventions, type UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import { getUnansweredQuestions } from '#runtime/player/pause-points.ts'
import type { Player } from '#runtime/player/player.ts'
import { getPlacedFault, isPlayheadAtEnd } from '#runtime/player/session.ts'
import { getTrafficLog } from '#runtime/traffic/log.ts'
import type { StageCaption } from '#view-model/narration/caption.ts'
import { getPlayerCaption } from '#view-model/narration/playback-caption.ts'
import { describeEditWithDuration } from '#view-model/narration/user-edit.ts'
import {
  isSpoiler,
  joinRemarks,
  UNSAFE_KINDS,
  type FaultAnswer,
  type Remark,
  type Result,
} from '#view-model/results/result.ts'
import { formatTime } from '#view-model/scene/text/format.ts'

/** The caption after an edit. The result is its sentence, or its detail once the run or the user has moved on. */
export interface ResultCaptionModel extends StageCaption {
  readonly result?: { readonly kind: ResultKind; readonly line: 'text' | 'detail' }
  /** True if it leaves out what happens without the edit, because the scenario's question is still open. */
  readonly hidesContrast?: boolean
}

export function buildResultCaption(
  player: Player,
  edit: UserScriptEdit,
  answer: FaultAnswer | undefined,
  isFromLink: boolean,
): ResultCaptionModel {
  const { plan } = player.run()
  const { at, status } = player.getState()
  const isScenario = !isEndlessRun(plan)
  const narration = getPlayerCaption(player)
  const heading = describeEdit(player, edit, isFromLink)
  const withHeading = isScenario && narration.tone === 'plain' ? { ...narration, heading } : narration

  const instruction = findInstruction(player, edit, answer)
  if (instruction)
    return { ...toCaption('pending', heading, instruction, ''), result: { kind: 'pending', line: 'text' } }

  const result = findShownResult(player, answer)
  const limit = describeLimit(player, answer)
  if (!result) return { ...withHeading, detail: join(narration.detail, limit) }

  const { kind, text } = result
  const earlier = `Earlier, at ${formatTime(result.since, plan)}`
  const isOld = at > result.until
  const hasMovedOn =
    isSteppedTo(player, result.at) ||
    (result === answer?.results.at(-1) && hasActedSince(player, result.at)) ||
    (isOld && (isScenario ? status === 'playing' : narration.tone === 'broken'))
  if (hasMovedOn && !isPlayheadAtEnd(player.session())) {
    if (kind === 'pending') return withHeading
    return { ...withHeading, detail: `${earlier}. ${text}`, result: { kind, line: 'detail' } }
  }

  // A later request may block the node that has recovered.
  const isLaterRequest = (entry: Intervention) =>
    entry.do === 'op' && msToMicros(entry.atMs) > result.at && msToMicros(entry.atMs) <= at
  const isPast = (isOld && kind !== 'pending') || (kind === 'recovered' && plan.script.some(isLaterRequest))

  const hidesContrast = result.remarks.some(isSpoiler) && hasOpenQuestion(player)
  const detail = join(describeRemarks(result.remarks, player), limit)
  return {
    ...toCaption(kind, join(heading, isPast && `${earlier}:`), text, detail),
    result: { kind, line: 'text' },
    hidesContrast,
  }
}

/** Keeps the result of a dragged fault's previous place, so that the text holds still until the new one is known. */
export function buildStaleCaption(
  player: Player,
  edit: UserScriptEdit,
  previous: FaultAnswer | undefined,
): StageCaption {
  // A sandbox moves its playhead to the result.
  const result = isEndlessRun(player.run().plan) ? previous?.results.at(-1) : findShownResult(player, previous)
  const { kind = 'pending', text = 'Finding the result…', remarks = [] } = result ?? {}
  const heading = describeEditWithDuration(edit, player.run(), player.getState().moment)
  return toCaption(kind, heading, text, describeRemarks(remarks, player))
}

const describeRemarks = (remarks: readonly Remark[], player: Player): string =>
  joinRemarks(hasOpenQuestion(player) ? remarks.filter((remark) => !isSpoiler(remark)) : remarks)

/** Returns a headline that says nothing about the run without the edit. */
export const getNeutralText = ({ isEnding, sentence, text }: Result): string => (isEnding ? sentence : text)

const join = (...texts: readonly (string | false | undefined)[]): string => texts.filter(Boolean).join(' ')

const toCaption = (kind: ResultKind, heading: string, text: string, detail: string): StageCaption => ({
  tone: UNSAFE_KINDS.has(kind) ? 'broken' : 'plain',
  heading,
  text,
  detail,
})

function describeEdit(player: Player, edit: UserScriptEdit, isFromLink: boolean): string {
  const run = player.run()
  const isMoved = getTrafficLog(player).getOrigin(edit.intervention) === 'moved'

  return join(
    describeEditWithDuration(edit, run, player.getState().moment, isFromLink),
    isMoved && 'The algorithm runs only once, so it runs again with this fault.',
  )
}

/** Returns what the user has to do before the fault can have a result. */
function findInstruction(player: Player, { intervention }: UserScriptEdit, answer: FaultAnswer | undefined) {
  const { at, status } = player.getState()
  const isPausedAtEdit = status !== 'playing' && at === msToMicros(intervention.atMs)
  const isPending = (findShownResult(player, answer)?.kind ?? 'pending') === 'pending'
  return isPausedAtEdit && isPending ? 'The run is paused. Add more faults, or press Play.' : undefined
}

function findShownResult(player: Player, answer: FaultAnswer | undefined): Result | undefined {
  const result = answer?.results.findLast(({ at }) => at <= player.getState().at)
  return result && hasOpenQuestion(player) ? { ...result, text: getNeutralText(result) } : result
}

const hasOpenQuestion = (player: Player): boolean =>
  getUnansweredQuestions(player.run().plan, player.session()).length > 0

/** Says what a scenario's answer does not cover. */
function describeLimit(player: Player, answer: FaultAnswer | undefined): string | undefined {
  const { plan } = player.run()
  if (!answer || isEndlessRun(plan)) return undefined
  if (answer.until < plan.endsAt)
    return `This run is long, so what your change does after ${formatTime(answer.until, plan)} is not known.`

  const isCutShort = answer.isCutShort && isPlayheadAtEnd(player.session())
  return isCutShort ? 'The run ends too soon to show the whole effect. Press Play to continue it.' : undefined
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
