import type { Micros } from '#core/engine/protocol.ts'
import type { ComparedResult, DelayedMessage, Result } from '#core/engine/protocol/results.ts'
import type { TraceEvent } from '#core/engine/trace.ts'
import type { OperationRecord } from '#core/engine/world.ts'
import { countWithNoun, plural } from '#lib/format-text.ts'
import { toSentence } from '#view-model/scene/text/event-sentences.ts'
import type { Comparison } from './comparison.ts'
import { getCause } from './observed-run.ts'
import { findCounterpart } from './requests.ts'

/** The sentences about a message that the user has delayed. */

/** Returns the one of `requests` that has led to the delayed message. */
export function findRequestOfDelayed(requests: readonly OperationRecord[], { run, delayed }: Comparison) {
  let event: TraceEvent | undefined = delayed && run.run.timeline.trace[delayed.send]
  while (event && event.kind !== 'call') event = getCause(run, event)
  return requests.find(({ callId }) => callId === event?.id)
}

/** Says whether work that is complete had to wait for the message. */
export function describeWaitForDelayed(
  { fact, at, request }: Pick<ComparedResult, 'fact' | 'at' | 'request'>,
  delayed: DelayedMessage,
  comparison: Comparison,
): string {
  const message = delayed.name
  if (at < delayed.at) return `${fact} without waiting for ${message}`

  const usualAt = request && findCounterpart(request, comparison.previous)?.returnedAt
  if (usualAt === undefined || usualAt >= at) return `${fact}, although ${message} is delayed`
  return `${fact} only ${comparison.formatDuration(at - usualAt)} later, because ${message} is delayed`
}

/**
 * Adds what happens on the delayed message's link to the last result. A delay is tolerated only once the message has
 * arrived, and also if no work depends on it.
 */
export function withDelayRemark<R extends Result>(
  results: readonly R[],
  comparison: Comparison,
): readonly (R | Result)[] {
  const { delayed, names, formatMessage, formatDuration } = comparison
  if (!delayed) return results

  const { from, to, message, dueAt, at } = delayed
  const arrival = `${names(to)} receives ${names(from)}’s ${formatMessage(message)} ${formatDuration(at - dueAt)} late`
  const last = results.at(-1)
  if (!last) {
    const detail = describeLaterMessages(delayed, at, comparison) ?? ''
    return [{ kind: 'tolerated', at, text: `${arrival}, but no request is waiting for it`, detail }]
  }

  const isTolerated = last.kind === 'tolerated'
  const shownAt = isTolerated ? Math.max(last.at, at) : last.at
  const namesMessage = last.text.includes(formatMessage(message)) || Boolean(last.detail)
  const remark = describeLaterMessages(delayed, shownAt, comparison) ?? (isTolerated && !namesMessage && arrival)
  const detail = [last.detail, remark].flatMap((sentence) => (sentence ? toSentence(sentence) : [])).join(' ')
  return [...results.slice(0, -1), { ...last, at: shownAt, detail }]
}

/** Says that later messages on the link have waited behind the delayed one until `at`, or have overtaken it. */
function describeLaterMessages(delayed: DelayedMessage, at: Micros, { run, names, formatMessage }: Comparison) {
  const later = run.events.filter(
    (event) =>
      (event.kind === 'stall' || event.kind === 'deliver') &&
      event.messageId.from === delayed.from &&
      event.node === delayed.to &&
      event.send > delayed.send &&
      event.at < delayed.at &&
      event.at <= at,
  )
  const { length } = later
  if (length === 0) return undefined

  const messages = `${countWithNoun(length, 'later message')} from ${names(delayed.from)} to ${names(delayed.to)}`
  const name = `the delayed ${formatMessage(delayed.message)}`
  return later.some(({ kind }) => kind === 'stall')
    ? `The link is FIFO, so ${messages} ${plural(length, 'waits', 'wait')} behind ${name}`
    : `${messages} ${plural(length, 'overtakes', 'overtake')} ${name}`
}
