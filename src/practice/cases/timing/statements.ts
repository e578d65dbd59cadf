import { NotationError, parseIntegerInRange, type NotationLine } from '../notation.ts'
import type { Arrival, TimedAction, TimedCase, TimedFamily, TimedVerb } from './model.ts'
import { findProcess, readProcess, splitWords, type TimeReader } from './words.ts'

/** Reads the lines that say what a process does or receives, such as `P1 requests at 2` or `P3 receives b, then a`. */

export interface StatementContext {
  readonly family: TimedFamily
  readonly processes: TimedCase['processes']
  readonly readMs: TimeReader
}

const MAX_TIMESTAMP = 1_000_000

const VERBS: readonly (readonly [Statement['verb'], string])[] = [
  ['hold', 'is (?:initially |already |currently )?in(?:side)? (?:the |its )?(?:critical section|cs)'],
  ['request', 'requests?(?: the critical section| the cs)?'],
  ['start', '(?:starts?|initiates?)(?: an election| the election)?(?: at once)?'],
  ['notice', '(?:notices?|detects?|suspects?)(?: the crash| the failure| the coordinator)?'],
  ['broadcast', '(?:broad|multi)casts?'],
  ['crash', '(?:has |have )?(?:crashed|failed)|crash(?:es)?|fails?'],
  ['restart', 'restarts?|recovers?'],
  ['receive', 'receives?'],
]
const STATEMENT = new RegExp(
  `^(.+?)(?::? |:)(?:${VERBS.map(([, words]) => `(${words})`).join('|')})(?![^ ,:(]):?(.*)$`,
  'i',
)

export interface Statement {
  readonly line: NotationLine
  readonly subjects: readonly number[]
  readonly verb: TimedVerb | 'hold' | 'receive'
  readonly rest: string
}

const describeForms = ({ example }: TimedFamily): string =>
  `Write one statement per line, such as '${example}', 'delay P1->P2 5' or 'P1 crashes at 4'.`

export function readStatement({ family, processes }: StatementContext, line: NotationLine): Statement {
  const [, subjects = '', ...groups] = STATEMENT.exec(line.text) ?? []
  const [verb] = VERBS.find((_, i) => groups[i] !== undefined) ?? []
  const isKnown = verb === 'receive' || (verb && family.verbs.includes(verb === 'hold' ? 'request' : verb))
  if (!verb || !isKnown || splitWords(subjects).length === 0)
    throw new NotationError(line.number, 'syntax', 'This line cannot be read.', describeForms(family))
  const rest = groups.at(-1) ?? ''
  return { line, verb, rest, subjects: splitWords(subjects).map((word) => readProcess(processes, line, word)) }
}

const MESSAGE_NOUN = /^ (?:(?:a|the) )?messages? (?=\S)/i
const MESSAGE_NAME = /^(?!(?:at|after|to)$)[\p{L}\p{N}_']{1,16}$/iu
const SHORT_NAME = /^\p{L}[\d_']*$/u

/** Spaces alone separate only names such as `a` or `m1`, so that `m1 with timestamp 5` is not four messages. */
const listNonNames = (words: readonly string[]): string[] =>
  words.filter((word) => !MESSAGE_NAME.test(word) || (words.length > 1 && !SHORT_NAME.test(word)))

export function readActions(context: StatementContext, statement: Statement): TimedAction[] {
  const { line, subjects } = statement
  const isHeld = statement.verb === 'hold'
  const verb = statement.verb === 'hold' ? 'request' : statement.verb
  if (verb === 'receive') return []

  const phrases = createPhraseReader(context, statement)
  const { atMs, forMs } = takeTimes(phrases, statement)
  const timestamp = verb === 'request' ? takeTimestamp(phrases, line) : undefined
  const after = verb === 'broadcast' ? phrases.take('after(?: delivering| it delivers)?') : undefined

  const rest = phrases.listRest()
  const [extra] = verb === 'broadcast' ? rest.flatMap(listNonNames) : rest.flat()
  if (extra !== undefined)
    throw new NotationError(line.number, 'syntax', `'${extra}' is not expected here.`, describeForms(context.family))

  const messages = verb === 'broadcast' ? rest.flat() : [undefined]
  if (messages.length === 0)
    throw new NotationError(line.number, 'missing', 'The message has no name.', `Write '${context.family.example}'.`)

  return subjects.flatMap((process) =>
    messages.map((message) => ({
      line: line.number,
      verb,
      process,
      atMs,
      forMs,
      timestamp,
      message,
      after,
      ...(isHeld && { isHeld }),
    })),
  )
}

type PhraseReader = ReturnType<typeof createPhraseReader>

/** Reads the phrases after the verb, such as `at 2` and `for 3`, which may be in any order. */
function createPhraseReader({ readMs }: StatementContext, statement: Statement) {
  let rest = ` ${statement.rest.replaceAll(/[()]/g, ' ').replaceAll(/[,;]/g, ' , ')} `.replaceAll(/ +/g, ' ')

  /** Removes the first match of a phrase, and returns the word after it. */
  function take(phrase: string): string | undefined {
    const [found, word] = new RegExp(String.raw` (?:${phrase})(?: ?= ?| )(\S+)`, 'i').exec(rest) ?? []
    if (found) rest = rest.replace(found, '')
    return word
  }

  function takeMs(phrase: string): number | undefined {
    const word = take(phrase)
    return word === undefined ? undefined : readMs(statement.line, word)
  }

  /** Returns the words of each phrase that is left. */
  const listRest = () =>
    rest.split(/ (?:,|and|then)(?= )/i).map((phrase) => splitWords(phrase.replace(MESSAGE_NOUN, ' ')))
  return { take, takeMs, listRest }
}

function takeTimes({ takeMs }: PhraseReader, { line, verb }: Statement): Pick<TimedAction, 'atMs' | 'forMs'> {
  const untilMs = verb === 'hold' ? takeMs('until(?: at| time)?') : undefined
  const atMs = takeMs('at')
  if (verb === 'hold' && atMs) {
    const message = 'Only the start, at 0, can have a process in the critical section.'
    throw new NotationError(line.number, 'range', message, "Remove the time, or write 'until' before it.")
  }
  if (verb !== 'hold' && verb !== 'request') return { atMs }

  const forMs = untilMs ?? takeMs('for')
  if (forMs === 0)
    throw new NotationError(line.number, 'range', 'The critical section cannot take 0.', 'Use a positive time.')
  return { atMs, forMs }
}

function takeTimestamp({ take }: PhraseReader, line: NotationLine): number | undefined {
  const word = take('(?:with )?(?:lamport )?(?:timestamp|ts)')
  return word === undefined ? undefined : parseIntegerInRange(line, word, 'A timestamp', 1, MAX_TIMESTAMP)
}

/** Returns one order for each subject. `broadcasts` has the names of all broadcasts. */
export function readOrders(
  context: StatementContext,
  statement: Statement,
  broadcasts: readonly string[],
): Arrival[][] {
  const { family, processes, readMs } = context
  const { line, subjects } = statement
  const [mainType] = family.messageTypes
  const words = splitOrder(statement.rest).values()
  const takeWord = () => words.next().value ?? ''

  const order: Omit<Arrival, 'to'>[] = []
  for (const word of words) {
    const last = order.at(-1)
    if (broadcasts.includes(word)) {
      order.push({ type: mainType, subject: word })
    } else if (word === 'at' && last && last.atMs === undefined) {
      order[order.length - 1] = { ...last, atMs: readMs(line, takeWord()) }
    } else if (word === 'from' && last && last.from === undefined) {
      order[order.length - 1] = { ...last, from: readProcess(processes, line, takeWord()) }
    } else if (word === 'from' || findProcess(processes, word) >= 0) {
      const from = readProcess(processes, line, word === 'from' ? takeWord() : word)
      order.push({ type: last?.type ?? mainType, from })
    } else {
      order.push(readTypedMessage(context, line, word, broadcasts))
    }
  }

  if (order.length === 0)
    throw new NotationError(line.number, 'missing', 'The line names no message.', 'List them in the order of arrival.')
  return subjects.map((to) => order.map((arrival) => ({ ...arrival, to })))
}

/** Turns `P1's REPLY` into `REPLY from P1`, and leaves out the words and arrows that only join the messages. */
function splitOrder(list: string): string[] {
  const text = list.replaceAll(/(\S+)'s (\S+?)(?=[ ,;]|$)/g, '$2 from $1').replaceAll(/->|</g, ' ')
  return splitWords(text).filter((word) => !/^(?:then|before|first|the)$/i.test(word))
}

/** Reads `REPLY` or `ELECTION(3)`. */
function readTypedMessage(
  { family, processes }: StatementContext,
  line: NotationLine,
  word: string,
  broadcasts: readonly string[],
): Omit<Arrival, 'to'> {
  const [, name = '', subject] = /^([^()]*)(?:\((.+)\))?$/.exec(word) ?? []
  const type = family.messageTypes.find((candidate) => candidate === name.toLowerCase())
  if (type) return { type, subject }

  const types = family.messageTypes.slice(broadcasts.length > 0 ? 1 : 0).map((one) => one.toUpperCase())
  const remedy = `Use one of ${[...broadcasts, ...types].join(', ')}. 'from ${processes[0]?.name}' and 'at 5' may follow it.`
  throw new NotationError(line.number, 'unknown-name', `There is no message ${word}.`, remedy)
}
