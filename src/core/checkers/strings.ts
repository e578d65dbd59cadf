import { groupBy } from '../../lib/lists.ts'
import { microsToMs } from '../engine/protocol.ts'
import type { StepInfo, Micros, Value } from '../engine/protocol.ts'
import type { OperationRecord } from '../engine/world.ts'

/** How the sentences of all checks name things. Ids stay as they are; whoever shows them may put names there. */

export const atMs = (at: Micros): string => `${microsToMs(at)} ms`

/** Matches a string that would read as a number, boolean, null or list without quotes. */
const AMBIGUOUS = /^(-?\d+(\.\d+)?(e[+-]?\d+)?|true|false|null|nothing|\[.*\])$/

export const valueText = (value: Value | undefined): string =>
  value === undefined || value === null
    ? 'nothing'
    : typeof value === 'string' && !AMBIGUOUS.test(value)
      ? value || 'the empty text'
      : JSON.stringify(value)

/** `c1's append of 231 to x`. */
export function operationText({ client, op }: OperationRecord): string {
  const what = op.value === undefined ? '' : ` of ${valueText(op.value)}`
  const where = op.key === undefined ? '' : ` ${op.value === undefined ? 'of' : 'to'} ${op.key}`
  return `${client}'s ${op.op}${what}${where}`
}

/** `1 write`, `5 writes`. */
export const counted = (count: number, thing: string): string => `${count} ${thing}${count === 1 ? '' : 's'}`

type NodeEvent = Pick<StepInfo, 'at' | 'node' | 'type' | 'from'>

function verbOf(type: string, count: number): string {
  const was = count === 1 ? 'was' : 'were'
  if (type === 'crash') return 'crashed'
  if (type === 'wipe') return `${was} wiped`
  if (type === 'remove') return `${was} removed`
  return type === 'restart' ? 'restarted without it' : 'let go of it'
}

/** Describes the simultaneous events in which nodes lost a write: `n1 and n2 crashed and n3 was wiped at 2345 ms`. */
export function eventsText(events: readonly NodeEvent[]): string {
  const clauses = [...groupBy(events, ({ type }) => type)].map(
    ([type, group]) => `${listed(group.map(({ node }) => node))} ${verbOf(type, group.length)}`,
  )
  const { at = 0, from } = events[0] ?? {}
  return `${listed(clauses)} at ${atMs(at)}${from === undefined ? '' : `, on a message from ${from}`}`
}

/** `n1`, `n1 and n2`, `n1, n2 and n3`. */
export const listed = (names: readonly string[]): string =>
  names.length < 2 ? names.join() : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
