import type { WorksheetAnswer, WorksheetAnswerSection, WorksheetViewState } from '../case-kind.ts'
import { averageBerkeleyClocks, isMeasuredInSeconds, computeOffsetAndDelay } from './solve.ts'
import type { ClockSyncCase, ClockSyncSolution } from './solve.ts'
import {
  formatExactTime as format,
  formatSignedTime,
  absExactTime,
  toExactTime,
  formatTimeInSameNotation,
} from './exact-time.ts'
import { findSelectedClockTime } from './notation.ts'

const formatOperand = (time: bigint): string => (time < 0n ? `(${format(time)})` : format(time))
const subtract = (a: bigint, b: bigint): string => `(${format(a)} − ${formatOperand(b)})`
const formatLike = (model: string, time: bigint): string => formatTimeInSameNotation(model, time, 6).replace('-', '−')

/** Explains the delay, the offset, the error and the new time, in that order. `unit` follows each duration. */
export function explainClockSyncExchange(times: readonly string[], minDelay: string, unit: string): WorksheetAnswer[] {
  const { t1, t2, t3, t4, delay, offset, error, bounds, setTo } = computeOffsetAndDelay(times, minDelay)
  const isCristian = times.length === 3
  const minimum = toExactTime(minDelay)
  const direction = offset === 0n ? 'agree with' : offset > 0n ? 'be behind' : 'be ahead of'
  return [
    {
      statement: `The round-trip delay is ${format(delay)}${unit}`,
      reason: isCristian
        ? `t4 − t1 = ${subtract(t4, t1).slice(1, -1)} = ${format(delay)}.`
        : `(t4 − t1) − (t3 − t2) = ${subtract(t4, t1)} − ${subtract(t3, t2)} = ${format(delay)}.`,
    },
    {
      statement: `The offset is ${formatSignedTime(offset)}${unit}`,
      reason: `${isCristian ? '((ts − t1) + (ts − t4))' : '((t2 − t1) + (t3 − t4))'}/2 = (${subtract(t2, t1)} + ${subtract(t3, t4)})/2 = ${format(offset)}. So the client’s clock is estimated to ${direction} the server’s.`,
    },
    {
      statement: `The error is at most ${format(error)}${unit}`,
      reason: `The estimate assumes that each message took half of the delay, but it can have taken from ${format(minimum)} to ${format(delay - minimum)}. The error is at most ${format(delay)}/2${minimum > 0n ? ` − ${format(minimum)}` : ''} = ${format(error)}, so the true offset is from ${bounds.map(formatSignedTime).join(' to ')}.`,
    },
    {
      statement: `The client sets its clock to ${formatLike(times.at(-1) ?? '', setTo)}`,
      reason: `t4 + offset = ${format(t4)} + ${formatOperand(offset)} = ${format(setTo)}${unit}.`,
    },
  ]
}

function explainBerkeley(parsed: ClockSyncCase, unit: string): WorksheetAnswerSection {
  const { average, clocks } = averageBerkeleyClocks(parsed)
  const used = clocks.flatMap(({ reading, isIgnored }) => (isIgnored ? [] : formatOperand(reading)))
  return {
    title: 'Berkeley algorithm',
    table: [
      ['clock', 'reading', 'adjustment'],
      ...clocks.map(({ name, reading, adjustment }) => [
        name,
        format(reading) + unit,
        formatSignedTime(adjustment) + unit,
      ]),
    ],
    answers: [
      ...clocks
        .filter(({ isIgnored }) => isIgnored)
        .map(({ name, offset }) => ({
          statement: `${name} is left out of the average`,
          reason: `It differs from the coordinator’s clock by ${format(absExactTime(offset))}${unit}, which is more than the tolerance of ${format(toExactTime(parsed.tolerance ?? '0'))}${unit}. It is still adjusted.`,
        })),
      {
        statement: `The average is ${formatLike(parsed.readings[0]?.time ?? '', average)}`,
        reason: `(${used.join(' + ')})/${used.length} = ${format(average)}${unit}. Each clock’s adjustment is the average minus its reading.`,
      },
    ],
  }
}

export function explainClockSyncCase(
  parsed: ClockSyncCase,
  { fields }: ClockSyncSolution,
  view: WorksheetViewState,
): WorksheetAnswerSection[] {
  const unit = isMeasuredInSeconds(parsed) ? ' s' : ''
  const sections: WorksheetAnswerSection[] = parsed.exchanges.map((times, i) => ({
    title: `Exchange ${i + 1} (${times.length === 3 ? 'Cristian’s algorithm' : 'NTP'})`,
    answers: explainClockSyncExchange(times, parsed.minDelay, unit),
  }))
  if (sections.length > 1) {
    const reason = 'No exchange has a lower delay, so none has a tighter error bound.'
    sections.push({ title: 'Best exchange', answers: [{ statement: `Exchange ${fields.best} is the best`, reason }] })
  }
  if (fields.berkeley) sections.push(explainBerkeley(parsed, unit))
  const { index, times, reading } = findSelectedClockTime(parsed, view['selected'])
  return [...(times || reading ? sections.splice(times ? index : -1, 1) : []), ...sections]
}
