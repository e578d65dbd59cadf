import { NotationError, parseIntegerInRange, splitListItems, type NotationLine } from '../notation.ts'
import { getUnitMs, type TimedCase } from './model.ts'

/** Reads the times and the processes of a timed case. */

const MAX_PROCESSES = 12
const MAX_ID = 9999
const MAX_TIME_MS = 10_000_000

const TIME_WITH_UNIT =
  /(?<![\p{L}\p{N}_.])(\d+(?:\.\d+)?) ?(?:(ms|msec|milliseconds?)|s|secs?|seconds?)(?![\p{L}\p{N}])/giu

/** Reduces the ways to write a time or a link to one: `at 3s` and `P1<->P2`. */
export const normalizeTimedLine = ({ number, text }: NotationLine): NotationLine => ({
  number,
  text: text
    .replaceAll(/\s+/g, ' ')
    .replaceAll(TIME_WITH_UNIT, (_, value: string, ms?: string) => value + (ms ? 'ms' : 's'))
    .replaceAll(/ time units?\b/gi, '')
    .replaceAll(/\b(?:at )?(?:time )?t ?= ?(?=\d)|\bat time /gi, 'at ')
    .replace(/^(?:initially|at the start)[,:]? (.* is .*)$/i, '$1')
    .replace(/^(at \S+?) ?[:,] ?(.*)$/i, '$2 $1')
    .replaceAll(/ ?(?:↔|<->) ?/g, '<->')
    .replaceAll(/ ?-> ?/g, '->')
    .replace(/^down:? (.*)$|^(.*) (?:is|are) down$/i, '$1$2 crashed')
    .replace(/^(critical|coordinator|voting) (?=section|timeout|set)/i, '$1-'),
})

export type TimeReader = (line: NotationLine, item: string) => number

/** If a case names one unit, all its times have that unit. If it names two, every time needs one. */
export function createTimeReader(lines: readonly NotationLine[]): { unit: TimedCase['unit']; readMs: TimeReader } {
  const units = new Set(
    lines.flatMap(({ text }) => [...text.matchAll(TIME_WITH_UNIT)].map(([, , ms]) => (ms ? 'ms' : 's'))),
  )
  const unit = units.has('ms') ? 'ms' : units.has('s') ? 's' : ''
  const readMs: TimeReader = ({ number }, item) => {
    const [, value, own] = /^(\d+(?:\.\d+)?)(ms|s)?$/.exec(item) ?? []
    if (value === undefined)
      throw new NotationError(number, 'syntax', `'${item}' is not a time.`, 'Write a number such as 3, 2.5s or 40ms.')
    if (own === undefined && units.size > 1 && Number(value) > 0)
      throw new NotationError(
        number,
        'missing',
        `The time ${item} has no unit.`,
        'Add s or ms, as for the other times.',
      )
    const exact = Number(value) * getUnitMs({ unit: own === 's' || own === 'ms' ? own : unit })
    const ms = Number(exact.toFixed(3))
    if (ms <= MAX_TIME_MS && Math.abs(ms - exact) < 1e-7) return ms
    const remedy = `Use at most ${MAX_TIME_MS / getUnitMs({ unit })}${unit}, with at most three decimals.`
    throw new NotationError(number, 'range', `A time cannot be ${item}.`, remedy)
  }
  return { unit, readMs }
}

export const splitWords = (list: string): string[] =>
  splitListItems(list).filter((word) => word.toLowerCase() !== 'and')

/**
 * Reads `3`, `P1 P2 P3`, `3 17 24` or `A=3 B=17`. A process's id is the stated one, or else the number in its name, or
 * else its position. Except on a ring, the processes are sorted by id.
 */
export function readProcesses(line: NotationLine, list: string, isRing: boolean): TimedCase['processes'] {
  const items = listProcessWords(line, list).map((word) => splitProcessWord(line, word))
  const processes = assignIds(line, items)

  const names = new Set(processes.map(({ name }) => name.toLowerCase()))
  const ids = new Set(processes.map(({ id }) => id))
  if (names.size < processes.length || ids.size < processes.length)
    throw new NotationError(line.number, 'duplicate', 'Two processes have the same name or id.', 'Change one of them.')

  return isRing ? processes : processes.toSorted((a, b) => a.id - b.id)
}

function listProcessWords(line: NotationLine, list: string): string[] {
  const words = splitWords(list.replaceAll('->', ' '))
  const isCount = words.length === 1 && /^\d+$/.test(words[0] ?? '')
  const count = isCount ? Number(words[0]) : words.length
  if (count < 2 || count > MAX_PROCESSES) {
    const remedy = "Write 'processes 3', or 'processes A B C'."
    throw new NotationError(line.number, 'range', `There must be 2 to ${MAX_PROCESSES} processes.`, remedy)
  }
  return isCount ? Array.from({ length: count }, (_, i) => `P${i + 1}`) : words
}

function splitProcessWord(line: NotationLine, word: string) {
  const [, name, id] = /^([\p{L}\p{N}_]{1,16})(?:=(.*))?$/u.exec(word) ?? []
  if (name === undefined)
    throw new NotationError(line.number, 'syntax', `'${word}' is not a process.`, 'Use up to 16 letters and digits.')
  return { name, id, number: /\d+$/.exec(name)?.[0] }
}

function assignIds(line: NotationLine, items: readonly ReturnType<typeof splitProcessWord>[]): TimedCase['processes'] {
  const hasIds = items.some(({ id }) => id !== undefined)
  const isNumbered = new Set(items.flatMap(({ number }) => (number ? Number(number) : []))).size === items.length

  return items.map(({ name, id, number }, i) => {
    if (hasIds && id === undefined)
      throw new NotationError(line.number, 'range', `${name} has no id.`, 'Give an id to every process, or to none.')

    const defaultId = isNumbered && number ? number : `${i + 1}`
    return { name, id: parseIntegerInRange(line, id ?? defaultId, 'An id', 0, MAX_ID) }
  })
}

export const findProcess = (processes: TimedCase['processes'], word: string): number =>
  processes.findIndex(({ name }) => name.toLowerCase() === word.toLowerCase())

export function readProcess(processes: TimedCase['processes'], line: NotationLine, word: string): number {
  const process = findProcess(processes, word)
  if (process >= 0) return process
  const remedy = `Use one of ${processes.map(({ name }) => name).join(', ')}, or add it to the processes.`
  throw new NotationError(line.number, 'unknown-name', `There is no process ${word}.`, remedy)
}
