import type { Value } from '../engine/protocol.ts'
import type { Call, OpKind, When } from './history.ts'
import { casOf } from './linearizability/problem.ts'
import { jsonText, literalText } from './literals.ts'
import { atMs, valueText as plainText } from './strings.ts'

/** How the sentences about a history name its calls. */

/**
 * A client that goes on as another process after an unknown outcome, `c1 (2)`, keeps its session: a session is a person's or an
 * application's, not a connection's (Terry et al., PDIS 1994, §2).
 */
export const sessionOf = ({ process }: Pick<Call, 'process'>): string => process.replace(/ \(\d+\)$/, '')

/** Whoever has a name keeps it; a file may number its processes only: `process 3`. */
export function clientText(call: Pick<Call, 'process'>): string {
  const client = sessionOf(call)
  return /^\d/.test(client) ? `process ${client}` : client
}

/** `at 300 ms`; of a file that tells no times, `on line 12`; of one that has no lines either, `at event 12`. */
function placeText(unit: When['unit'], place: number): string {
  if (unit === 'us') return `at ${atMs(place)}`
  return unit === 'line' ? `on line ${place}` : `at event ${place}`
}

export function whenCalled({ when, location = when }: Pick<Call, 'when' | 'location'>): string {
  return placeText(location.unit, location.start)
}

export function whenAnswered({ when, location = when }: Call): string {
  return location.end === undefined ? 'later' : placeText(location.unit, location.end)
}

const LONGEST = 40
/** A map can differ from another anywhere, so more of it is shown. */
const LONGEST_LITERAL = 160

const fullText = (value: Value): string =>
  Array.isArray(value) ? jsonText(value) : (literalText(value) ?? plainText(value))

/** Texts and lists that are too long for a sentence show their end, where what is new stands. */
export function valueText(value: Value): string {
  const text = fullText(value)
  const longest = literalText(value) === undefined ? LONGEST : LONGEST_LITERAL
  return text.length <= longest ? text : `…${text.slice(-longest)}`
}

/** Texts for two values. If shortening makes them look equal, the texts show the first difference instead. */
export function contrast(a: Value, b: Value, shorten = valueText): readonly [string, string] {
  const [one, other] = [fullText(a), fullText(b)]
  if (one === other || shorten(a) !== shorten(b)) return [shorten(a), shorten(b)]
  let at = 0
  while (one[at] === other[at]) at++
  const from = Math.max(0, at - LONGEST / 2)
  const excerpt = (text: string) => `${from > 0 ? '…' : ''}${text.slice(from, from + LONGEST)}…`
  return [excerpt(one), excerpt(other)]
}

/** What somebody did who put it there: `wrote 2`. */
export const wroteText = (value: Value): string => (value === null ? 'emptied it' : `wrote ${valueText(value)}`)

/** `c1 read x = 1 at 300 ms`. */
export const readText = (call: Call): string =>
  `${clientText(call)} read ${call.key === '' ? '' : `${call.key} = `}${valueText(call.output)} ${whenAnswered(call)}`

/** How a call is named, where it is not by its own name; what stands before its key; and whether what it was given is said. */
const manners: Partial<Record<OpKind, { readonly noun?: string; readonly at?: string; readonly takes?: true }>> = {
  write: { at: 'to', takes: true },
  append: { at: 'to', takes: true },
  add: { at: 'to', takes: true },
  broadcast: { at: 'to', takes: true },
  generate: { noun: 'request' },
  enqueue: { at: 'in', takes: true },
  dequeue: { at: 'from' },
  cas: { noun: 'compare-and-set' },
  txn: { noun: 'transaction' },
}

/** `write of 2`. */
export const deedText = ({ does, input }: Call): string =>
  `${manners[does]?.noun ?? does}${manners[does]?.takes ? ` of ${valueText(input)}` : ''}`

/** `c1's write of 2`, where the key was named already. */
export const briefText = (call: Call): string => `${clientText(call)}'s ${deedText(call)}`

/** `c1's write of 2 to x`. */
export function callText(call: Call): string {
  const { does, key } = call
  if (does === 'txn') return briefText(call)
  const text = `${briefText(call)}${key === '' ? '' : ` ${manners[does]?.at ?? 'of'} ${key}`}`
  if (does !== 'cas') return text
  const [expected, next] = casOf(call)
  return `${text} from ${valueText(expected)} to ${valueText(next)}`
}

/** What became of it, and when: `c2's read of x answered 1 at 300 ms`. */
export function answerText(call: Call): string {
  const { does, output } = call
  const what =
    does === 'read' || does === 'dequeue' || does === 'txn'
      ? `answered ${does === 'txn' ? stepsText(output) : valueText(output)}`
      : output === false
        ? 'was refused'
        : does === 'cas'
          ? 'matched'
          : 'was acknowledged'
  return `${callText(call)} ${what} ${whenAnswered(call)}`
}

const stepsText = (output: Value): string =>
  Array.isArray(output)
    ? (output as readonly (readonly Value[])[])
        .map(
          ([does, key, value = null]) =>
            `${String(key)} ${does === 'r' || does === 'read' ? 'is' : 'becomes'} ${valueText(value)}`,
        )
        .join(', ')
    : valueText(output)

/** Limits a statement about writes to the call's key, because another key may have received the same value. */
export const toKeyText = ({ key }: Call): string => (key === '' ? '' : ` to ${key}`)
