import { NOTATION_NAME_PATTERN, NotationError, stripListBrackets, type NotationLine } from '../notation.ts'

/** A history as a list of invocations and responses, as in Herlihy and Shavit, "The Art of Multiprocessor Programming". */

const NAME = NOTATION_NAME_PATTERN
/** `A q.enq(x)` */
const INVOCATION = new RegExp(String.raw`^(${NAME})(?: ?: ?| )((?:(${NAME})\.)?[\w&-]+ ?\([^()]*\))$`, 'u')
/** `A q:void`, `A q:x` or `A q:Ok(x)` */
const RESPONSE = new RegExp(
  String.raw`^(${NAME})(?: ?: ?| )(${NAME}) ?: ?(?:ok ?\(([^()]*)\)|([^ ()]+)(?:\(\))?)$`,
  'iu',
)
/** `q Enq(x) A` and `q Ok() A`, as in Herlihy and Wing's paper. */
const OBJECT_FIRST = new RegExp(String.raw`^(${NAME}) ([\w&-]+ ?\([^()]*\)) (${NAME})$`, 'u')

const putClientFirst = (event: string): string =>
  event.replace(
    OBJECT_FIRST,
    (_, object: string, call: string, client: string) =>
      `${client} ${object}${/^ok ?\(/i.test(call) ? ':' : '.'}${call}`,
  )

const splitEvents = ({ text }: NotationLine): string[] =>
  text
    .replaceAll(/\s+/g, ' ')
    .split(/;|(?<=>)[ ,]*(?=<)|,(?![^()]*\))/)
    .map((event) => putClientFirst(stripListBrackets(event)))
    .filter((event) => event !== '')

export const isEventList = (lines: readonly NotationLine[]): boolean =>
  lines.some((line) => splitEvents(line).some((event) => RESPONSE.test(event)))

interface Invocation {
  readonly client: string
  readonly number: number
  readonly call: string
  readonly object: string | undefined
  readonly start: number
  /** The result and the times, once there is a response. */
  ending?: string
}

/**
 * Pairs each invocation with its response. Returns each operation as text, with the positions of its two events as
 * times, and on the line of its invocation. Throws `NotationError`.
 */
export function pairEvents(lines: readonly NotationLine[]): { client: string; line: NotationLine }[] {
  const calls: Invocation[] = []
  const open = new Map<string, Invocation>()

  function invoke({ number, text }: NotationLine, start: number): void {
    const [, client = '', call, object] = INVOCATION.exec(text) ?? []
    if (call === undefined) {
      const remedy = 'Write A q.enq(1) for an invocation, and A q:void or A q:1 for a response.'
      throw new NotationError(number, 'syntax', `'${text}' is not an invocation or a response.`, remedy)
    }

    const running = open.get(client)
    if (running) {
      const message = `${client} invokes ${call} before its ${running.call} has a response.`
      throw new NotationError(number, 'range', message, 'Add the response. A client runs one operation at a time.')
    }

    const invocation = { client, number, call, object, start }
    calls.push(invocation)
    open.set(client, invocation)
  }

  function respond({ number, text }: NotationLine, end: number): void {
    const [, client = '', object, inParentheses, result = inParentheses || 'void'] = RESPONSE.exec(text) ?? []
    const running = open.get(client)
    if (!running || (running.object ?? object) !== object) {
      const message = `${client} has no open invocation on ${object}.`
      throw new NotationError(number, 'missing', message, 'Put the invocation before its response.')
    }

    running.ending = `=${result} [${running.start},${end}]`
    open.delete(client)
  }

  const events = lines.flatMap((line) => splitEvents(line).map((text) => ({ number: line.number, text })))
  for (const [i, event] of events.entries()) {
    if (RESPONSE.test(event.text)) respond(event, i + 1)
    else invoke(event, i + 1)
  }

  return calls.map(({ client, number, call, start, ending = ` [${start},inf]` }) => ({
    client,
    line: { number, text: call + ending },
  }))
}
