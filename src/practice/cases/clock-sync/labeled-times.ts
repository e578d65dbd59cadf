import { NotationError, type NotationLine } from '../notation.ts'
import { TIME_REMEDY } from './exact-time.ts'

/** Reads an exchange whose times have labels, such as `Client sends request: 8:22:10.300` or `t1 = 1000`. */

/** An `exchange` line that stands for several lines of the text. */
export interface JoinedLine extends NotationLine {
  readonly numbers?: readonly number[]
}

interface LabeledTime {
  readonly line: NotationLine
  /** `t1` to `t4` as in NTP, `t0`, `ts` or `rtt`. */
  readonly role: string
  readonly time: string
}

const MAX_LINE_CHARS = 400
const MAX_TIMES = 4
/** A label, a sign or a word such as `at`, and a time that ends the line, a list item or the words before a label. */
const LABELED_TIME = /(?:and )?(\p{L}.*?)(?: ?[:=] ?| )([+-]?\d[\d:.]*[a-zμ]*)(?:$|[,;] ?| (?=\p{L}))/uy
/** The words before a sign or a number. */
const LABEL = /^(?:and )?(\p{L}[^:=]*?)(?: ?[:=]| [+-]?\d)/u
/** A time that has further numbers before it, as in `T1 = 1 500`. They would become part of the label. */
const SPLIT_TIME = /(?:[:=] ?[+-]?\d\S* .*| \d[^ :=]*(?::\d+)* )[+-]?\d[\d:.]*[a-zμ]*[,; ]*$/u

const ROLES_BY_NAME: readonly (readonly [RegExp, string])[] = [
  [/^(?:rtt|round.?trip(?: time| delay)?)$/, 'rtt'],
  [/^(?:ts|server(?:'s)? (?:time|timestamp|clock))$/, 'ts'],
  // The names of RFC 5905.
  [/^origin(?:ate)?(?: time(?:stamp)?)?$/, 't1'],
  [/^receive timestamp$/, 't2'],
  [/^transmit timestamp$/, 't3'],
  [/^destination(?: time(?:stamp)?)?$/, 't4'],
]

const SENDS = /\b(?:sends?|sent|transmit(?:s|ted)?|leaves|left|departs|replies|responds)\b/
const RECEIVES = /\b(?:receives?|received|arrives?|arrived|arrival|gets|got|reaches)\b/
const RESPONSE = /\b(?:response|reply|answer|replies|responds)\b/

/** Returns the one of two words that a label has. */
function findEither<Word>(label: string, ...choices: readonly (readonly [RegExp, Word])[]): Word | undefined {
  const found = choices.filter(([pattern]) => pattern.test(label))
  return found.length === 1 ? found[0]?.[1] : undefined
}

/** The verb decides together with the message or the machine. If a label names both, they must agree. */
function readEvent(label: string): string | undefined {
  const roles = findEither(
    label,
    [SENDS, { request: 't1', response: 't3', client: 't1', server: 't3' }],
    [RECEIVES, { request: 't2', response: 't4', client: 't4', server: 't2' }],
  )
  const message = findEither(label, [/\brequest\b/, 'request' as const], [RESPONSE, 'response' as const])
  const subject = label.replaceAll(/\b(?:to|from) (?:the )?\w+/g, '')
  const machine = findEither(subject, [/\bclient\b/, 'client' as const], [/\bserver\b/, 'server' as const])

  const [role, other] = new Set([message, machine].flatMap((word) => (word && roles?.[word]) ?? []))
  return other ? undefined : role
}

function readRole(label: string): string | undefined {
  const text = label.toLowerCase().replace(/ (?:at|is)$/, '')
  const [, number] = /\bt_?([0-4])\b/.exec(text) ?? []
  if (number) return `t${number}`
  return ROLES_BY_NAME.find(([pattern]) => pattern.test(text))?.[1] ?? readEvent(text)
}

/** Throws if the text starts with a known label, because then the mistake is in its time. */
function rejectTimeAfterLabel(line: NotationLine, text: string): void {
  const [, label = ''] = LABEL.exec(text) ?? []
  if (readRole(label))
    throw new NotationError(line.number, 'syntax', `The time after '${label}' cannot be read.`, TIME_REMEDY)
}

/** Returns no times unless the whole line consists of times with known labels. Throws `NotationError`. */
function readLabeledTimes(line: NotationLine): LabeledTime[] {
  if (line.text.length > MAX_LINE_CHARS || /^berkeley\b/i.test(line.text)) return []

  const text = line.text
    .replaceAll(/[\s|]+/g, ' ')
    .trim()
    .replace(/^(?:exchange\b:?|\d[.)]|[-*]) /i, '')
  const times: LabeledTime[] = []
  for (let at = 0, previous = 0; at < text.length; previous = at, at = LABELED_TIME.lastIndex) {
    LABELED_TIME.lastIndex = at
    const [written = '', label = '', time = ''] = LABELED_TIME.exec(text) ?? []
    const role = readRole(label)
    if (!role || SPLIT_TIME.test(written)) {
      // An `exchange` line has its own errors.
      if (!/^exchange\b/i.test(line.text))
        for (const start of [at, previous]) rejectTimeAfterLabel(line, text.slice(start))
      return []
    }
    times.push({ line, role, time })
  }
  return times
}

/** The sets of times that make an exchange, each in the order of an `exchange` line. */
const EXCHANGES = ['t1 t2 t3 t4', 't0 t1 t2 t3', 't1 ts t4', 't0 ts t1', 'ts rtt'].map((roles) => roles.split(' '))

const findRoles = (times: readonly LabeledTime[]) =>
  EXCHANGES.find(
    (roles) => roles.length === times.length && roles.every((role) => times.some((time) => time.role === role)),
  )

function toExchange(first: NotationLine, times: readonly LabeledTime[]): JoinedLine {
  const byRole = new Map(times.map(({ role, time }) => [role, time]))
  const roles = findRoles(times)
  if (!roles) {
    const remedy = 'Give one time for each event: request sent, request received, response sent, response received.'
    throw new NotationError(first.number, 'missing', 'These times are not one complete exchange.', remedy)
  }

  const values = roles.map((role) => `${roles.includes('rtt') ? `${role}=` : ''}${byRole.get(role)}`)
  const numbers = [...new Set(times.map(({ line }) => line.number))]
  return { number: first.number, numbers, text: `exchange ${values.join(' ')}` }
}

/** Turns labeled times into `exchange` lines. Throws `NotationError`. */
export function joinLabeledTimes(lines: readonly NotationLine[]): JoinedLine[] {
  const groups: { line: NotationLine; times: LabeledTime[] }[] = []
  let open: LabeledTime[] | undefined
  for (const line of lines) {
    const times = readLabeledTimes(line)
    if (times.length === 0) groups.push({ line, times })
    else if (open && open.length < MAX_TIMES && !findRoles(open)) open.push(...times)
    else groups.push({ line, times: (open = times) })
  }
  return groups.map(({ line, times }) => (times.length > 0 ? toExchange(line, times) : line))
}
