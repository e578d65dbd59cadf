import type { Micros } from '#core/engine/protocol.ts'
import type { ComparedResult, DelayedMessage, Result } from '#core/engine/protocol/results.ts'
import { countWithNoun, plural } from '#lib/format-text.ts'
import { toSentence } from '#view-model/scene/text/event-sentences.ts'
import { findCounterpart } from '../finding/requests.ts'
import type { Context } from './context.ts'

/** The sentences about a message that the user has delayed. */

/** Says whether work that is complete had to wait for the message. */
export function describeWaitForDelayed(
  { fact, at, request }: Pick<ComparedResult, 'fact' | 'at' | 'request'>,
  delayed: DelayedMessage,
  context: Context,
): string {
  const message = delayed.name
  if (at < delayed.at) return `${fact} without waiting for ${message}`

  const usualAt = request && findCounterpart(request, context.previous)?.returnedAt
  if (usualAt === undefined || usualAt >= at) return `${fact}, although ${message} is delayed`
  return `${fact} only ${context.formatDuration(at - usualAt)} later, because ${message} is delayed`
}

/**
 * Adds what happens on the delayed message's link to the last result. A delay is tolerated only once the message has
 * arrived, and also if no work depends on it.
 */
export function withDelayRemark<R extends Result>(results: readonly R[], context: Context): readonly (R | Result)[] {
  const { delayed, names, formatMessage, formatDuration } = context
  if (!delayed) return results

  const { from, to, message, dueAt, at } = delayed
  const arrival = `${names(to)} receives ${names(from)}’s ${formatMessage(message)} ${formatDuration(at - dueAt)} late`
  const last = results.at(-1)
  if (!last) {
    const detail = describeLaterMessages(delayed, at, context) ?? ''
    return [{ kind: 'tolerated', at, nodes: [to], text: `${arrival}, but no request is waiting for it`, detail }]
  }

  const isTolerated = last.kind === 'tolerated'
  const shownAt = isTolerated ? Math.max(last.at, at) : last.at
  const remark = describeLaterMessages(delayed, shownAt, context) ?? (isTolerated && !last.detail && arrival)
  const detail = [last.detail, remark].flatMap((sentence) => (sentence ? toSentence(sentence) : [])).join(' ')
  return [...results.slice(0, -1), { ...last, at: shownAt, detail }]
}

/** Says that later messages on the link have waited behind the delayed one until `at`, or have overtaken it. */
function describeLaterMessages(delayed: DelayedMessage, at: Micros, { run, names, formatMessage }: Context) {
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
