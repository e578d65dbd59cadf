import { joinWithAnd } from '#engine/lib/format-text.ts'
import { groupBy } from '#engine/lib/lists.ts'
import { microsToMs, type HandledNodeEvent, type Micros, type Value } from '#engine/simulator/protocol.ts'
import type { OperationRecord } from '#engine/simulator/world.ts'

/** Formatting helpers for verdict messages. The UI may replace their node ids with display names. */

export const formatMicrosAsMs = (at: Micros): string => `${microsToMs(at)} ms`

/** Matches a string that would read as a number, boolean, null or list without quotes. */
const AMBIGUOUS = /^(-?\d+(\.\d+)?(e[+-]?\d+)?|true|false|null|nothing|\[.*\])$/

export const formatValueForVerdict = (value: Value | undefined): string =>
  value === undefined || value === null
    ? 'nothing'
    : typeof value === 'string' && !AMBIGUOUS.test(value)
      ? value || 'the empty string'
      : JSON.stringify(value)

/** Describes an operation: `c1's append of 231 to x`. */
export function describeOperationRecord({ client, op }: OperationRecord): string {
  const what = op.value === undefined ? '' : ` of ${formatValueForVerdict(op.value)}`
  const where = op.key ? ` ${op.value === undefined ? 'of' : 'to'} ${op.key}` : ''
  return `${client}’s ${op.op}${what}${where}`
}

type NodeEvent = Pick<HandledNodeEvent, 'at' | 'node' | 'type' | 'from'>

function verbOf(type: string, count: number): string {
  const was = count === 1 ? 'was' : 'were'
  if (type === 'crash') return 'crashed'
  if (type === 'wipe') return `${was} wiped`
  if (type === 'remove') return `${was} removed`
  return type === 'restart' ? 'restarted without it' : 'discarded it'
}

/** Describes the simultaneous events in which nodes lost a write: `n1 and n2 crashed and n3 was wiped at 2345 ms`. */
export function describeWriteLossEvents(events: readonly NodeEvent[]): string {
  const clauses = [...groupBy(events, ({ type }) => type)].map(
    ([type, group]) => `${joinWithAnd(group.map(({ node }) => node))} ${verbOf(type, group.length)}`,
  )
  const { at = 0, from } = events[0] ?? {}
  return `${joinWithAnd(clauses)} at ${formatMicrosAsMs(at)}${from === undefined ? '' : `, after a message from ${from}`}`
}
